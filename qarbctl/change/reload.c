/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Corosync refuses a reload while a new membership synchronises, such as after a node has booted.
 * corosync-cfgtool does not try again, and only its output has the code of the error. */
#include "qarbctl/change/reload.h"

#include <string.h>

#include "qarbctl/node/local.h"
#include "sys/clock.h"

enum {
	RELOAD_WAIT_MS = 60000, /* twice votequorum's default wait for a silent device */
	RELOAD_PAUSE_MS = 250,
};

static void reload_report(void)
{
	const char *code = strstr(change_output, "CS_ERR_");
	const char *why = code != NULL ? code : change_output;

	(void)command_refuse(COMMAND_FAILED,
			     "corosync-cfgtool -R failed: %.*s (see 'journalctl -u corosync')",
			     (int)strcspn(why, "\n"), why);
}

bool reload_corosync(void)
{
	uint64_t end_ms = clock_now_ms() + RELOAD_WAIT_MS;

	while (!CHANGE_ASK("corosync-cfgtool", "-R")) {
		if (strstr(change_output, "CS_ERR_TRY_AGAIN") == NULL || clock_now_ms() >= end_ms) {
			reload_report();
			return false;
		}
		clock_sleep_ms(RELOAD_PAUSE_MS);
	}
	return true;
}
