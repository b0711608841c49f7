/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The edits of corosync.conf that this node's corosync has not loaded. */
#ifndef QARBCTL_CHANGE_PREFLIGHT_UNLOADED_EDITS_H
#define QARBCTL_CHANGE_PREFLIGHT_UNLOADED_EDITS_H

#include "qarbctl/change/tasks/job.h"

/* End the program if corosync would reject the reload of the new file, or lose a member by it. */
void unloaded_edits_require_reload(const struct job *job);
/* Print a note for the plan that names the edited keys, if there are any. End the program if
 * qarbd is to take over without a reload, and one of them belongs to the device. */
void unloaded_edits_rehearse(const struct job *job);
/* For the way back, if corosync has rejected the new file: put back the keys that it has deleted.
 * returns: whether it now has the old value of every key that the change sets or removes. */
bool unloaded_edits_restore(const struct job *job);

#endif
