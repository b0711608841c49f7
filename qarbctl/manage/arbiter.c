/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl arbiter: lists, adds, replaces and removes the arbiters of a running cluster. */
#include <string.h>

#include "qarbctl/change/change.h"
#include "qarbctl/change/edit/device.h"
#include "qarbctl/change/tasks/past_changes.h"
#include "qarbctl/change/edit/rest_key.h"
#include "qarbctl/change/edit/bucket_times.h"
#include "qarbctl/health/health.h"
#include "qarbctl/manage/sync.h"
#include "qarbctl/node/unfinished.h"
#include "qarbctl/node/declare.h"

static const char arbiter_help[] =
	"Usage: qarbctl arbiter list\n"
	"       qarbctl arbiter add [OPTION]... NEW...\n"
	"       qarbctl arbiter replace [OPTION]... OLD NEW\n"
	"       qarbctl arbiter remove [OPTION]... OLD...\n"
	"       qarbctl arbiter sync [OPTION]...\n"
	"Show or change the arbiters of the whole cluster.  NEW is witness:HOST, a bucket, or the\n"
	"path of a disk.  OLD may also be a name that list shows, and it may be dead.\n"
	"sync brings the nodes up to date that were off during a change.\n"
	"\n"
	"      --others-are-off  confirm that the missing nodes are switched off, and leave them "
	"out\n" CHANGE_HELP;

static const struct ipc_request request = { .type = IPC_STATUS };

/* Does this node's qarbd use the arbiter, and could it after a restart? */
static bool arbiter_is_sound(uint32_t index)
{
	static struct ipc_response r;

	return ctl_ask_running(&request, &r) == COMMAND_DONE && status_usable(&r.status, index) &&
	       r.status.disk[index].failure_code != FAILURE_HEADER_LOST &&
	       !r.status.arb.disk[index].renewed;
}

/* The first `going` words name the arbiters to remove. The other words are added. */
static int arbiter_change(struct change_options *o, char **word, int going, int words)
{
	static struct config old;
	static struct conf f;
	char *list[2 * ARBITERS_MAX];
	uint32_t count = 0, gone = 0;

	change_begin(&f);
	if (config_suits_qdevice(&f.items))
		return command_refuse(COMMAND_FAILED,
				      "the arbiter is a qnetd: move to a witness or "
				      "a disk with 'qarbctl setup ARBITER'");
	ctl_validate(&f.items, &old);
	for (int i = 0; i < going; i++) {
		uint32_t at = conf_find_arbiter(&old, word[i]), none = old.policy.arbiter_count;
		/* A second run of `replace` finds only the new arbiter. */
		uint32_t next = going < words ? conf_find_arbiter(&old, word[going])
					      : ARBITERS_MAX + 1;

		gone |= 1U << at;
		if (at == none && next < none && !past_changes_had_arbiter(word[i]))
			return command_refuse(
				COMMAND_FAILED,
				"%s is not an arbiter, and %s already is one: the order is OLD NEW",
				word[i], word[going]);
		if (at == none)
			command_warn("%s is not an arbiter: see 'qarbctl arbiter list'", word[i]);
		if (at == none && next == none)
			return COMMAND_FAILED;
		/* An arbiter that was emptied is replaced by itself. */
		o->initialise = at == next && !arbiter_is_sound(at);
	}
	for (uint32_t i = 0; i < old.policy.arbiter_count; i++)
		if (!(gone & 1U << i))
			list[count++] = old.arbiter[i].name;
	for (int i = going; i < words; i++)
		list[count++] = word[i];
	if (count == 0)
		return command_refuse(COMMAND_UNSAFE,
				      "no arbiter would be left: replace it instead");
	conf_set_arbiters(&f, list, count);
	rest_key_follow_arbiters(&f);
	bucket_times_fit(&f, o, STORE_NEW_BUCKETS);
	return change_apply(o, &f);
}

int arbiter_main(int argc, char **argv)
{
	struct change_options o = { .of_arbiters = true };
	const struct command_option options[] = {
		{ "others-are-off", 0, .flag = &o.others_are_off, .unsafe = true },
		CHANGE_OPTIONS(o),
		{ 0 },
	};
	const struct command_line line = { "arbiter", arbiter_help,	options,
					   1,	      1 + ARBITERS_MAX, "a command" };
	const struct ipc_response *r;

	ctl_parse(&line, &argc, &argv);
	if (strcmp(argv[0], "add") == 0 && argc > 1)
		return arbiter_change(&o, argv + 1, 0, argc - 1);
	if (strcmp(argv[0], "replace") == 0 && argc == 3)
		return arbiter_change(&o, argv + 1, 1, 2);
	if (strcmp(argv[0], "remove") == 0 && argc > 1)
		return arbiter_change(&o, argv + 1, argc - 1, argc - 1);
	if (strcmp(argv[0], "sync") == 0 && argc == 1 && o.no_ssh)
		return command_refuse(COMMAND_USAGE, "arbiter sync needs ssh");
	if (strcmp(argv[0], "sync") == 0 && argc == 1)
		return sync_nodes(&o);
	if (strcmp(argv[0], "list") != 0 || argc != 1)
		return command_refuse(COMMAND_USAGE,
				      "arbiter %s: must be list, add NEW..., replace OLD NEW, "
				      "remove OLD... or sync",
				      argv[0]);
	ctl_wake();
	r = ctl_answer(&request);
	health_print_table(health_judge(r), NODES_MAX);
	for (uint32_t i = 0; i < r->status.arb.arbiter_count; i++)
		(void)printf("%s is %s\n", r->status.disk[i].name, r->status.disk[i].device);
	return COMMAND_DONE;
}
