/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * If corosync ends without answering a call, libqb notices that only after 2 s. But after a clean
 * stop the other nodes have their next ring at once, and need this node's slot to decide it. So a
 * second thread reports the end.
 *
 * The voter then connects again until it succeeds. When the end is certain, the other nodes need
 * not wait for the takeover time. A broken connection alone is no proof.
 */
#include "qarbd/voter/voter.h"

#include <sys/epoll.h>

#include "qarbd/shared/log.h"
#include "sys/clock.h"
#include "sys/thread.h"

enum { ENDWATCH_STACK = 256 * 1024 };

static int endwatch_fd = -1;

/* returns: whether corosync has ended. */
static bool endwatch_check(struct shm *m)
{
	/* Read this first, so that it cannot be a poll of a later instance than the report's. */
	uint64_t started_ms = atomic_load(&m->poll_started_ms);
	struct voter_report report;

	if (LATEST_GET(&m->voter, &report) == 0 || report.host_life == 0)
		return true;
	if (!session_corosync_gone(&report))
		return false;
	atomic_store(&m->ended_life, report.host_life);
	(void)atomic_compare_exchange_strong(&m->poll_started_ms, &started_ms, 0);
	shm_wake(m, PROC_DECIDER);
	return true;
}

static void *endwatch_run(void *user)
{
	for (;;) {
		struct epoll_event e;
		uint64_t until_ms;

		if (epoll_wait(endwatch_fd, &e, 1, -1) != 1)
			continue;
		until_ms = clock_now_ms() + SESSION_LOST_MS;
		while (!endwatch_check(user) && clock_now_ms() < until_ms)
			clock_sleep_ms(SESSION_LOST_RETRY_MS);
	}
	return nullptr;
}

void endwatch_start(struct shm *m)
{
	endwatch_fd = epoll_create1(EPOLL_CLOEXEC);
	if (endwatch_fd < 0 || !thread_start(endwatch_run, m, ENDWATCH_STACK))
		log_warning("qarbd-voter cannot start a thread: it may notice the end of corosync "
			    "2 s late");
}

void endwatch_add(int fd)
{
	struct epoll_event e = { .events = EPOLLRDHUP | EPOLLONESHOT };

	(void)epoll_ctl(endwatch_fd, EPOLL_CTL_ADD, fd, &e);
}
