/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/storage/watch.h"

#include <errno.h>
#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>

#include "sys/clock.h"
#include "witness/storage/clusters.h"
#include "witness/log.h"

enum { WATCH_TICK_MS = 500, WATCH_TEXT_SIZE = 256 };

enum storage_state storage_watch_judge(const struct journal_stats *stats)
{
	int error = stats->last_error;

	if (stats->flush_us_running / 1000 >= STORAGE_HANG_MS)
		return STORAGE_HANGS;
	if (error == EROFS || error == EPERM || error == EACCES)
		return STORAGE_READ_ONLY;
	if (error == ENOSPC || error == EDQUOT)
		return STORAGE_FULL;
	return error != 0 ? STORAGE_FAILS : STORAGE_WORKS;
}

enum storage_state storage_watch_state(void)
{
	struct journal_stats stats;

	journal_stats(&stats);
	return storage_watch_judge(&stats);
}

void storage_watch_explain(const struct journal_stats *stats, char *text, size_t size)
{
	enum storage_state state = storage_watch_judge(stats);

	if (state == STORAGE_HANGS)
		(void)snprintf(text, size,
			       "a write to the storage has been hanging for %" PRIu64
			       " s; no failover can be decided: %s",
			       stats->flush_us_running / 1000000, storage_state_remedy(state));
	else if (stats->last_error == ENOMEM)
		(void)snprintf(text, size,
			       "the witness is out of memory, so no failover can be decided: give "
			       "it more memory, or fewer clusters");
	else if (state != STORAGE_WORKS)
		(void)snprintf(text, size,
			       "the last write to the storage failed: %s; no failover can be "
			       "decided: %s",
			       strerror(stats->last_error), storage_state_remedy(state));
}

/* Every other flush counts as a test. So no test begins while a failover is being written. */
static void *test_forever(void *unused)
{
	while (!clusters.stopping) {
		bool works = storage_watch_state() == STORAGE_WORKS;

		journal_flush_if_idle(works ? STORAGE_TEST_MS : STORAGE_RETRY_MS);
		clock_sleep_ms(WATCH_TICK_MS);
	}
	return unused;
}

/* This has a thread of its own, because every thread that writes may hang. */
static void *log_forever(void *unused)
{
	enum storage_state logged = STORAGE_WORKS;

	while (!clusters.stopping) {
		char text[WATCH_TEXT_SIZE] = "the storage works again";
		struct journal_stats stats;
		enum storage_state state;

		journal_stats(&stats);
		state = storage_watch_judge(&stats);
		if (state != logged) {
			storage_watch_explain(&stats, text, sizeof(text));
			log_line(state == STORAGE_WORKS ? LOG_INFO : LOG_ERR, "%s", text);
		}
		logged = state;
		clock_sleep_ms(WATCH_TICK_MS);
	}
	return unused;
}

int storage_watch_start(void)
{
	pthread_t thread;
	int error = pthread_create(&thread, nullptr, test_forever, nullptr);

	return error != 0 ? error : pthread_create(&thread, nullptr, log_forever, nullptr);
}
