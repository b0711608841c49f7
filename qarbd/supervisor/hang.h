/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds a child that a signal has stopped. Silence proves nothing, because a child may wait for
 * corosync, a disk, syslog or a processor, and its successor would wait as well.
 *
 * The supervisor kills a child that has been stopped for a second. If quorum depends on a vote
 * without a grace, interval_ms replaces that second, so that the repair can fit into the short
 * lease. Nothing is killed during a shutdown or self-fencing, nor a process that a debugger holds.
 *
 * A child that loops is not restarted. If the vote depends on that child, the vote ends with its
 * lease.
 */
#ifndef QARBD_SUPERVISOR_HANG_H
#define QARBD_SUPERVISOR_HANG_H

#include "qarbd/shared/shm.h"

/* What the earlier looks have shown of one child. It begins with zeros. */
struct hang {
	int32_t stopped_pid; /* 0: it was not stopped at the last look */
	uint64_t stopped_ms; /* for how long */
	uint64_t look_ms;
	uint64_t due_ms; /* for the next look */
};

/* How long a child may stay stopped now. */
uint32_t hang_limit_ms(const struct shm *m, const struct policy *policy);
/* Look at a child of the caller. Call this again at h->due_ms or earlier, and after each SIGCHLD.
 * returns: whether the child has reached the limit. */
bool hang_look(struct hang *h, int32_t pid, uint32_t limit_ms);

#endif
