/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/supervisor/hang.h"

#include <string.h>
#include <sys/wait.h>

#include "base/util.h"
#include "sys/clock.h"

enum {
	HANG_LIMIT_MS = 1000,
	HANG_LIMIT_MIN_MS = 100,
	HANG_COMPUTE_MS = 2000, /* CPU time for a large CIB, or for certificates */
	HANG_BUSY_MS = 20,	/* CPU time after which the threads are read again */
	HANG_LOOKS = 4,		/* within the limit, if the child may hang */
	HANG_LOOPS_MAX = 6,
	HANG_LOOPS_FORGET_MS = 3600000,
};

/* A normal lease lasts for at least two intervals after a hang has begun. */
uint32_t hang_limit_ms(const struct shm *m, const struct policy *policy)
{
	if (!atomic_load(&m->quorum_is_fragile))
		return HANG_LIMIT_MS;
	return min_u32(max_u32(policy->interval_ms, HANG_LIMIT_MIN_MS), HANG_LIMIT_MS);
}

/* A pause of the whole daemon lies between two looks, and that of a virtual machine can even count
 * as CPU time. So one step never reaches the limit. */
static uint64_t hang_step_ms(uint64_t from_ms, uint64_t to_ms, uint32_t limit_ms)
{
	return min_u64(to_ms - from_ms, limit_ms / 2);
}

/* The kernel does not report a child that a debugger or a drill holds. */
static bool hang_is_stopped(int32_t pid)
{
	siginfo_t info = { 0 };

	return waitid(P_PID, (id_t)pid, &info, WSTOPPED | WNOHANG | WNOWAIT) == 0 &&
	       info.si_pid == pid;
}

/* Only the decider has nothing to wait for within a round. */
static bool hang_is_blocked(const struct shm *m, uint32_t id, int32_t pid)
{
	struct thread t;

	if (id != PROC_DECIDER || atomic_load(&m->deciding_pid) != pid)
		return false;
	return threads_read_one(pid, pid, &t) && t.asleep;
}

static enum hang_kind hang_find_still(const struct shm *m, uint32_t id, int32_t pid)
{
	if (hang_is_stopped(pid))
		return HANG_STOPPED;
	return hang_is_blocked(m, id, pid) ? HANG_BLOCKED : HANG_NONE;
}

/* returns: the CPU time that this thread was seen to use without any sleep. */
static uint64_t hang_looped_ms(const struct hang *h, const struct thread *t, uint32_t limit_ms)
{
	for (uint32_t i = 0; i < h->threads.count; i++) {
		const struct thread *old = &h->threads.thread[i];

		if (old->id == t->id && old->sleeps == t->sleeps)
			return h->looped_ms[i] + hang_step_ms(old->cpu_ms, t->cpu_ms, limit_ms);
	}
	return 0;
}

/* returns: the longest loop of any thread. */
static uint64_t hang_follow_threads(struct hang *h, uint32_t limit_ms)
{
	uint64_t looped_ms[THREADS_MAX] = { 0 };
	uint64_t longest_ms = 0;
	struct threads now = { 0 };

	threads_read(h->pid, &now);
	for (uint32_t i = 0; i < now.count; i++) {
		looped_ms[i] = hang_looped_ms(h, &now.thread[i], limit_ms);
		longest_ms = max_u64(longest_ms, looped_ms[i]);
	}
	h->threads = now;
	memcpy(h->looped_ms, looped_ms, sizeof(looped_ms));
	return longest_ms;
}

/* On a very slow machine, the loop may have been useful work. So each successor gets twice the
 * time, and one of them finishes. */
static uint64_t hang_loop_limit_ms(const struct hang *h, uint32_t id, uint32_t limit_ms)
{
	bool computes = id != PROC_DECIDER && id != PROC_VOTER;

	return (uint64_t)(computes ? HANG_COMPUTE_MS : limit_ms) << h->loops;
}

static bool hang_find_loop(struct hang *h, const struct shm *m, uint32_t id, uint32_t limit_ms)
{
	uint64_t cpu_ms = clock_cpu_ms(h->pid);
	uint64_t looped_ms;

	if (cpu_ms < h->cpu_ms + HANG_BUSY_MS)
		return false;
	h->cpu_ms = cpu_ms;
	h->due_ms = h->look_ms + limit_ms / HANG_LOOKS;
	looped_ms = hang_follow_threads(h, limit_ms);
	/* A service that is only flooded with requests answers with a round. */
	if (looped_ms != 0)
		shm_wake(m, id);
	if (h->look_ms >= h->last_loop_ms + HANG_LOOPS_FORGET_MS)
		h->loops = 0;
	if (looped_ms < hang_loop_limit_ms(h, id, limit_ms))
		return false;
	h->loops = min_u32(h->loops + 1, HANG_LOOPS_MAX);
	h->last_loop_ms = h->look_ms;
	return true;
}

enum hang_kind hang_look(struct hang *h, const struct shm *m, uint32_t id, int32_t pid,
			 uint32_t limit_ms)
{
	enum hang_kind still = hang_find_still(m, id, pid);
	uint32_t rounds = atomic_load(&m->rounds[id]);
	uint64_t now_ms = clock_now_ms();

	if (pid != h->pid)
		*h = (struct hang){ .pid = pid,
				    .loops = h->loops,
				    .last_loop_ms = h->last_loop_ms };
	if (rounds != h->rounds) {
		h->rounds = rounds;
		h->still = HANG_NONE;
		h->looped_ms[0] = 0; /* /proc lists the main thread first */
	}
	if (still == h->still)
		h->still_ms += hang_step_ms(h->look_ms, now_ms, limit_ms);
	else
		h->still_ms = 0;
	h->still = still;
	h->look_ms = now_ms;
	if (still != HANG_NONE) {
		h->due_ms = now_ms + limit_ms / HANG_LOOKS;
		return h->still_ms >= limit_ms ? still : HANG_NONE;
	}
	h->due_ms = now_ms + limit_ms;
	return hang_find_loop(h, m, id, limit_ms) ? HANG_LOOPING : HANG_NONE;
}
