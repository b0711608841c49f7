/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How the members keep quorum through a change if they need the device for that. Their qarbd is not
 * stopped and masked, but parked: it is restarted, and opens no arbiter. It then votes only because
 * `qarbctl alone` is in force. Like systemd's mask, the file that parks it (sys/parkmark.h)
 * outlasts a reboot. The vote of `alone` does not.
 */
#ifndef QARBCTL_CHANGE_TASKS_PARK_H
#define QARBCTL_CHANGE_TASKS_PARK_H

#include "qarbctl/change/tasks/job.h"

bool park_is_needed(const struct job *job);
/* Whether this node has a quorum that the decree may fail to carry through the change. */
bool park_may_drop_quorum(const struct job *job);
/* Whether a member would evict a parked one, if the command died before it has parked both. */
bool park_may_evict(const struct job *job);
/* Put `qarbctl alone` in force or renew it, if this node has a quorum to keep. A failure ends the
 * task. */
void park_keep_quorum(const struct job *job);
/* Restart qarbd without its arbiters, or with those that corosync has loaded. */
bool park_begin(const struct job *job);
bool park_end(const struct job *job);
/* Wait for the end of a decree that is no longer needed. */
void park_await_usual_vote(const struct job *job);

#endif
