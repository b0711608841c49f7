/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Starts, restarts and reaps the supervisor's child processes. */
#ifndef QARBD_SUPERVISOR_CHILDREN_H
#define QARBD_SUPERVISOR_CHILDREN_H

#include "qarbd/shared/shm.h"

struct children {
	struct shm *m;
	void (*after_fork)(void); /* runs in the child, to release the supervisor's resources */
	struct {
		uint32_t used; /* starts that count against the limit */
		uint64_t refill_ms;
	} rate[PROC_COUNT];
	uint64_t next_log_ms; /* when to log again that the service process cannot start */
};

/* Start the processes that are needed and not running. A process that keeps dying is started once
 * per second.  returns: whether a process is still missing. */
bool children_start_missing(struct children *c);
/* If `stopping` is set, the daemon is shutting down, and the exits are not logged. */
void children_reap(struct children *c, bool stopping);
bool children_all_ended(const struct children *c);
/* in: spared, the one process that is not killed, or PROC_COUNT. */
void children_kill(const struct children *c, uint32_t spared);

#endif
