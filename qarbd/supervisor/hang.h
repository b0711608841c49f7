/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds a child that hangs (architecture.md#hangs). Silence proves nothing, because a child may
 * wait for corosync, a disk, syslog or a processor. So the supervisor asks the kernel what the
 * child does.
 */
#ifndef QARBD_SUPERVISOR_HANG_H
#define QARBD_SUPERVISOR_HANG_H

#include "qarbd/shared/shm.h"

/* threads.c: what /proc shows of the threads of a process. */

enum { THREADS_MAX = 32 }; /* more than any child has */

struct thread {
	int32_t id;
	bool asleep; /* in a system call, but not waiting for a disk */
	uint64_t cpu_ms;
	uint64_t sleeps; /* how often it has begun to wait for anything */
};

struct threads {
	uint32_t count;
	struct thread thread[THREADS_MAX];
};

/* returns: false if the thread has ended, or /proc cannot be read. */
bool threads_read_one(int32_t pid, int32_t id, struct thread *t);
void threads_read(int32_t pid, struct threads *all);

/* hang.c */

enum hang_kind { HANG_NONE = 0, HANG_STOPPED, HANG_BLOCKED, HANG_LOOPING };

/* What the earlier looks have shown of one child. It begins with zeros. */
struct hang {
	int32_t pid;
	uint64_t look_ms;
	uint64_t due_ms; /* for the next look */
	uint32_t rounds;
	enum hang_kind still; /* why it stood still at the last look */
	uint64_t still_ms;
	uint64_t cpu_ms; /* of the process when `threads` was read */
	struct threads threads;
	uint64_t looped_ms[THREADS_MAX]; /* each thread's CPU time since it last slept */
	/* These two are kept for the next process. */
	uint32_t loops; /* how many processes in a row were found looping */
	uint64_t last_loop_ms;
};

/* How long a child may stand still now. */
uint32_t hang_limit_ms(const struct shm *m, const struct policy *policy);
/* Look at a child of the caller. Call this again at h->due_ms or earlier, and after each SIGCHLD.
 * in: id, an enum proc_id.  returns: how the child hangs, if it must be killed. */
enum hang_kind hang_look(struct hang *h, const struct shm *m, uint32_t id, int32_t pid,
			 uint32_t limit_ms);

#endif
