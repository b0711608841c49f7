/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Corosync refuses a reload while a new membership synchronises, such as after a node has booted.
 * Its tools do not try again, and only their output has the code of the error. */
#include "qarbctl/change/tasks/reload.h"

#include <stdio.h>
#include <string.h>

#include "qarbctl/node/local.h"
#include "qarbctl/node/node.h"
#include "sys/clock.h"

enum {
	RELOAD_WAIT_MS = 60000, /* twice votequorum's default wait for a silent device */
	RELOAD_PAUSE_MS = 250,
};

static void reload_report(const char *const argv[])
{
	const char *code = strstr(local_output, "CS_ERR_");
	const char *why = code != nullptr ? code : local_output;

	(void)command_refuse(COMMAND_FAILED, "%s %s failed: %.*s (see 'journalctl -u corosync')",
			     argv[0], argv[1], (int)strcspn(why, "\n"), why);
}

static bool reload_run_tool(const char *const argv[])
{
	uint64_t end_ms = clock_now_ms() + RELOAD_WAIT_MS;

	while (!local_run(argv, false)) {
		if (strstr(local_output, "CS_ERR_TRY_AGAIN") == nullptr || clock_now_ms() >= end_ms)
			return false;
		clock_sleep_ms(RELOAD_PAUSE_MS);
	}
	return true;
}

bool reload_corosync(void)
{
	static const char *const argv[] = { "corosync-cfgtool", "-R", nullptr };

	if (reload_run_tool(argv))
		return true;
	reload_report(argv);
	return false;
}

/* The reload can leave the other members with the quorum of the higher votes (corosync.md).
 * Setting the expected votes makes all of them count again. */
bool reload_usual_votes(const char *text)
{
	static struct node_file file;
	char expected[sizeof("4294967295")];
	const char *const argv[] = { "corosync-quorumtool", "-e", expected, nullptr };

	node_parse(&file, text);
	(void)snprintf(expected, sizeof(expected), "%u",
		       config_total_votes(&file.cluster) + file.device_votes);
	if (!reload_corosync())
		return false;
	/* Votequorum refuses a number that would end this node's quorum, or that is below the
	 * members' votes. In both cases there is nothing to lower. */
	if (reload_run_tool(argv) || strstr(local_output, "CS_ERR_INVALID_PARAM") != nullptr)
		return true;
	reload_report(argv);
	return false;
}
