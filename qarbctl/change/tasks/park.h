/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How the members keep quorum through a change if they need the device for that. Their qarbd is not
 * stopped and masked, but parked: it is restarted, and opens no arbiter. It then votes only because
 * `qarbctl alone` is in force. Like systemd's mask, the file that parks it (sys/parkmark.h)
 * outlasts a reboot. The vote of `alone` does not.
 *
 * If the members only hold the vote of an arbiter that has died, the plan says when it runs out.
 * Members without quorum get it from the new arbiters. The checks do not wait for an arbiter from
 * which qarbd gets no answer. The command waits until `alone` has ended.
 *
 * Maintenance mode is switched on if quorum could be lost for some seconds: with outage_ms 0, or if
 * qarbd does not run. It also keeps several members with a quorum disk from evicting each other.
 * With ffsplit and fewer than half of all votes, `alone` stays in force after the change, and the
 * reload costs quorum for about a second, in maintenance mode. On Proxmox VE that case is refused.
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
