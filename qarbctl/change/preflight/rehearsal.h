/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The part of a rehearsal that runs in the surroundings of a daemon. */
#ifndef QARBCTL_CHANGE_PREFLIGHT_REHEARSAL_H
#define QARBCTL_CHANGE_PREFLIGHT_REHEARSAL_H

#include "qarbctl/change/tasks/job.h"

/* Each ends the program with one line if the unit could not do its work.
 * out: outcome, for the checks of the new file. */

/* Try corosync, the arbiters and all checks in a copy of qarbd's unit. */
void rehearsal_qarbd(const struct job *job, struct check_outcome outcome[CHECKS_MAX]);
/* Try the rights of the stand-in in a copy of the unit corosync-qdevice, and run the heuristics
 * there. Other checks get CHECK_NONE, and so do all if there can be no copy. */
void rehearsal_qdevice(const struct job *job, struct check_outcome outcome[CHECKS_MAX]);

#endif
