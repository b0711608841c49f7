/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The last line of a change that has not reached its goal. Scripts and people may read only that.
 */
#ifndef QARBCTL_CHANGE_LAST_LINE_H
#define QARBCTL_CHANGE_LAST_LINE_H

#include "qarbctl/change/steps/run_steps.h"

/* Each function prints the line.  returns: the exit code. */

/* A check has failed, or a node has dropped out, before the first step. */
int last_line_refused(const struct change *change);
/* All steps were undone. This asks the nodes whether they have the vote again. */
int last_line_undone(struct change *change);
int last_line_unfinished(const struct change *change, enum run_steps_end end);

#endif
