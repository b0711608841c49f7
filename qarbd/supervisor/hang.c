/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/supervisor/hang.h"

#include <sys/wait.h>

#include "base/util.h"
#include "sys/clock.h"

enum {
	HANG_LIMIT_MS = 1000,
	HANG_LIMIT_MIN_MS = 100,
	HANG_LOOKS = 4, /* within the limit, while the child is stopped */
};

/* A short lease lasts for at least two intervals after a hang has begun. */
uint32_t hang_limit_ms(const struct shm *m, const struct policy *policy)
{
	if (!atomic_load(&m->quorum_is_fragile))
		return HANG_LIMIT_MS;
	return min_u32(max_u32(policy->interval_ms, HANG_LIMIT_MIN_MS), HANG_LIMIT_MS);
}

/* The kernel does not report a child that a debugger or a drill holds. */
static bool hang_is_stopped(int32_t pid)
{
	siginfo_t info = {};

	return waitid(P_PID, (id_t)pid, &info, WSTOPPED | WNOHANG | WNOWAIT) == 0 &&
	       info.si_pid == pid;
}

bool hang_look(struct hang *h, int32_t pid, uint32_t limit_ms)
{
	uint64_t now_ms = clock_now_ms();

	if (!hang_is_stopped(pid)) {
		*h = (struct hang){ .due_ms = now_ms + limit_ms };
		return false;
	}
	if (pid != h->stopped_pid)
		*h = (struct hang){ .stopped_pid = pid, .look_ms = now_ms };
	/* A pause of the whole daemon lies between two looks, so one step never reaches the limit.
	 */
	h->stopped_ms += min_u64(now_ms - h->look_ms, limit_ms / 2);
	h->look_ms = now_ms;
	h->due_ms = now_ms + limit_ms / HANG_LOOKS;
	return h->stopped_ms >= limit_ms;
}
