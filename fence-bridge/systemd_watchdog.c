/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/systemd_watchdog.h"

#include <glib.h>

#include "sys/clock.h"
#include "sys/notify.h"

enum {
	ALIVE_TIMEOUT_MS = 10000,
	ALIVE_FEED_MS = 2000,
};

static gpointer systemd_watchdog_run(gpointer user)
{
	for (;;) {
		(void)notify_watchdog(ALIVE_TIMEOUT_MS);
		clock_sleep_ms(ALIVE_FEED_MS);
	}
	return user;
}

void systemd_watchdog_start(void)
{
	GThread *thread = g_thread_try_new("alive", systemd_watchdog_run, nullptr, nullptr);

	if (thread != nullptr)
		g_thread_unref(thread);
}
