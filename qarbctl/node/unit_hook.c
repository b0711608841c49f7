/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `qarbctl unit-hook` is not for administrators. qarb's units and its generator run it:
 *
 *   started       after the start of qarbd, while Pacemaker still waits for that unit
 *   wait          is the last step before Pacemaker starts
 *   asked         is the process of qarb-wait.service
 *   ended         after each end of Pacemaker, to note whether the next one may wait
 *   stopping      before qarbd gets SIGTERM, to show it the reason
 *   has-no-disk   succeeds only if corosync.conf is valid, and all its arbiters are remote
 */
#include <stdlib.h>
#include <string.h>

#include "model/kind.h"
#include "qarbctl/node/node.h"
#include "qarbctl/node/boot_wait.h"
#include "sys/clock.h"
#include "sys/stopmark.h"

enum { UNIT_HOOK_FENCED_MS = 10000 };

static bool system_is(const char *state)
{
	/* This command fails in every state but "running". */
	(void)LOCAL_ASK("systemctl", "is-system-running");
	return strcmp(local_output, state) == 0;
}

static bool system_boots(void)
{
	return system_is("initializing") || system_is("starting");
}

/* Each line has the number of a job, its unit, its type and its state. */
static bool has_job(const char *unit, const char *type)
{
	return LOCAL_ASK("systemctl", "list-jobs", "--no-legend", unit) &&
	       strstr(local_output, text_make("%s ", type)) != nullptr;
}

static const struct config_items *unit_hook_read(void)
{
	static struct conf f;
	char *text = node_load_conf(CTL_CONFIG);

	conf_begin(&f, text != nullptr ? text : "");
	free(text);
	return &f.items;
}

static bool unit_hook_has_watchdog(void)
{
	const char *device = config_find(unit_hook_read(), QARB "watchdog");

	return device != nullptr && device[0] == '/';
}

static bool has_no_disk(void)
{
	static struct config_problems problems;
	static struct config c;

	if (config_parse(unit_hook_read(), &c, &problems) != RC_OK)
		return false;
	for (uint32_t i = 0; i < c.policy.arbiter_count; i++)
		if (!kind_of(c.arbiter[i].device)->is_remote)
			return false;
	return true;
}

/* After a quick boot, fence_qarb on another node must report its success before Pacemaker joins.
 * Otherwise Pacemaker learns of its own fencing, and stops. */
static void await_fencer(void)
{
	if (unit_hook_has_watchdog() && system_boots())
		clock_sleep_ms(UNIT_HOOK_FENCED_MS);
}

static bool mark_stop(void)
{
	if (system_is("stopping") && !node_mark(STOPMARK_HALTING, true))
		return false;
	if (has_job("corosync.service", "stop") || has_job("corosync.service", "restart"))
		return node_mark(STOPMARK_WITH_COROSYNC, true);
	if (has_job("qarbd.service", "restart"))
		return node_mark(STOPMARK_RESTARTING, true);
	return true;
}

int unit_hook_main(int argc, char **argv)
{
	if (argc == 2 && strcmp(argv[1], "started") == 0) {
		await_fencer();
		return COMMAND_DONE;
	}
	if (argc == 2 && strcmp(argv[1], "wait") == 0)
		return boot_wait_run() ? COMMAND_DONE : COMMAND_FAILED;
	if (argc == 2 && strcmp(argv[1], "asked") == 0)
		return boot_wait_free_command(system_boots()) ? COMMAND_DONE : COMMAND_FAILED;
	if (argc == 2 && strcmp(argv[1], "ended") == 0)
		return boot_wait_note_end(getenv("EXIT_STATUS")) ? COMMAND_DONE : COMMAND_FAILED;
	if (argc == 2 && strcmp(argv[1], "stopping") == 0)
		return mark_stop() ? COMMAND_DONE : COMMAND_FAILED;
	if (argc == 2 && strcmp(argv[1], "has-no-disk") == 0)
		return has_no_disk() ? COMMAND_DONE : COMMAND_FAILED;
	return command_refuse(COMMAND_USAGE, "unit-hook is only for qarbd.service: see qarbd(8)");
}
