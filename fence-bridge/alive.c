/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/alive.h"

#include <glib.h>
#include <stdatomic.h>
#include <unistd.h>

#include "sys/clock.h"
#include "sys/notify.h"

enum {
	ALIVE_TIMEOUT_MS = 10000,
	ALIVE_FEED_MS = 2000,
	ALIVE_LOOP_MS = 5000, /* CPU time that no round needs */
};

static _Atomic bool alive_had_round = true;

static gpointer alive_run(gpointer user)
{
	uint64_t round_cpu_ms = 0;

	for (;;) {
		uint64_t cpu_ms = clock_cpu_ms(getpid());

		if (atomic_exchange(&alive_had_round, false))
			round_cpu_ms = cpu_ms;
		if (cpu_ms < round_cpu_ms + ALIVE_LOOP_MS)
			(void)!notify_watchdog(ALIVE_TIMEOUT_MS);
		clock_sleep_ms(ALIVE_FEED_MS);
	}
	return user;
}

void alive_start(void)
{
	GThread *thread = g_thread_try_new("alive", alive_run, NULL, NULL);

	if (thread != NULL)
		g_thread_unref(thread);
}

void alive_note_round(void)
{
	atomic_store(&alive_had_round, true);
}
