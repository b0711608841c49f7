/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qarbctl alone: gives quorum to the last node. It takes over the votes of the device in its own
 * corosync.conf, because a change with corosync-quorumtool lasts only until the next reload or
 * reboot. qarbd keeps running, so that this node holds an arbiter that returns.
 */
#include <string.h>
#include <unistd.h>

#include "model/config_key.h"
#include "model/timing.h"
#include "qarbctl/change/maintenance.h"
#include "qarbctl/change/node.h"
#include "sys/clock.h"

static const char alone_help[] =
	"Usage: qarbctl alone [OPTION]...\n"
	"Give this node quorum although its arbiter is gone, or cold_start waits for a node.\n"
	"\n"
	"      --others-are-off  confirm that all other nodes are switched off and stay off\n"
	"      --undo            return to the usual votes, once a node or the arbiter is back\n"
	"  -y, --yes             do not ask before the change\n"
	"  -n, --dry-run         check and show the plan, but change nothing\n";

static struct conf before, edited, usual;
static struct config config; /* of the usual file */

/* Put the file in force, and wait for quorum. */
static bool alone_switch(const struct conf *f)
{
	uint64_t end_ms = clock_now_ms() + 20000 + config.policy.outage_ms +
			  2 * timing_own_takeover_ms(&config.policy);

	if (!change_write(CTL_CONFIG, f->text, 0644) || !CHANGE_RUN("corosync-cfgtool", "-R"))
		return false;
	while (f != &before && change_signal == 0 && clock_now_ms() < end_ms) {
		clock_sleep_ms(
			500); /* votequorum counts again only after the reload has returned */
		if (CHANGE_ASK("corosync-quorumtool", "-s"))
			return true;
	}
	return f == &before;
}

static bool alone_save(const struct conf *f)
{
	return change_write(CHANGE_ALONE, f->text, 0600);
}

/* Quorum can be lost for a moment when the votes fall. in: f, NULL to switch the mode off. */
static bool alone_maintain(const struct conf *f)
{
	return !maintenance_is_ours() || (f != NULL ? maintenance_on() : maintenance_off());
}

enum alone_task { TAKE_VOTES = 1, LIFT_COLD_START = 2, UNDO = 4 };

static const struct alone_step {
	unsigned tasks;
	const char *sentence;
	bool (*run)(const struct conf *f);
	const struct conf *file;
} steps[] = {
	{ TAKE_VOTES | LIFT_COLD_START, "Save corosync.conf as " CHANGE_ALONE, alone_save, &usual },
	{ TAKE_VOTES, "Take the votes of the device, and wait for quorum", alone_switch, &edited },
	{ LIFT_COLD_START, "Set cold_start: any, and wait for quorum", alone_switch, &edited },
	{ UNDO, "Switch maintenance mode on", alone_maintain, &usual },
	{ LIFT_COLD_START | UNDO, "Restore the saved settings", alone_switch, &usual },
	{ UNDO, "Switch maintenance mode off, unless it was on before", alone_maintain, NULL },
	{ 0 },
};

static void alone_require_others_off(const struct ipc_status *s)
{
	if (s->arb.view.members.count != 1)
		COMMAND_FAIL(COMMAND_UNSAFE, "this node must be the only member");
	for (uint32_t i = 0; i < s->arb.arbiter_count; i++) {
		const struct peer_status *peers = s->arb.disk[i].peer;

		for (const struct peer_status *p = peers; p < peers + NODES_MAX; p++)
			if (p->node_id != s->arb.node_id &&
			    (p->reach == REACH_OK ||
			     (p->state == SLOT_RUNNING && status_usable(s, i) &&
			      p->silent_ms < s->arb.policy.dead_ms)))
				COMMAND_FAIL(COMMAND_UNSAFE, "node %u is not off: it writes to %s",
					     p->node_id, s->disk[i].name);
	}
}

static void alone_require_other_votes(const struct ipc_status *s)
{
	if (s->arb.view.members.count < 2 && !status_has_vote(s))
		COMMAND_FAIL(COMMAND_UNSAFE, "this node would lose quorum: first start the other "
					     "nodes, or repair the arbiter");
}

/* The question may have waited for hours. */
static void alone_check_again(enum alone_task task)
{
	const struct ipc_status *s = &ctl_answer(&(struct ipc_request){ .type = IPC_STATUS })
					      ->status;
	size_t size;

	if (strcmp(ctl_load(CTL_CONFIG, &size), before.text) != 0)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     CTL_CONFIG " was edited meanwhile: nothing was changed");
	if (task == UNDO)
		alone_require_other_votes(s);
	else
		alone_require_others_off(s);
}

static int alone_run(const struct change_options *o, enum alone_task task)
{
	uint32_t count = 0, number = 0;
	bool good = true;

	(void)puts("Plan for this node:");
	for (const struct alone_step *s = steps; s->tasks != 0; s++)
		if (s->tasks & task)
			(void)printf("  %u. %s\n", ++count, s->sentence);
	if (task != UNDO)
		(void)puts("If another node still runs the services, this destroys their data.");
	change_confirm(o);
	alone_check_again(task);
	change_catch_signals();
	for (const struct alone_step *s = steps; good && s->tasks != 0; s++) {
		if (!(s->tasks & task))
			continue;
		(void)printf("[%u/%u] %s\n", ++number, count, s->sentence);
		(void)fflush(stdout);
		good = s->run(s->file);
	}
	if (!good && !(alone_switch(&before) && (task != UNDO || alone_maintain(NULL))))
		return command_refuse(COMMAND_FAILED, "cannot go back: run this command again");
	if (good ? task != TAKE_VOTES : strcmp(before.text, usual.text) == 0)
		(void)unlink(CHANGE_ALONE);
	if (!good)
		return command_refuse(COMMAND_FAILED, "%s: corosync.conf is as it was before",
				      change_signal != 0 ? "interrupted"
							 : "no quorum, or a step failed");
	(void)puts("This node has quorum.");
	if (task != UNDO)
		(void)puts("If Pacemaker cannot fence a node, run 'stonith_admin --confirm NODE'.");
	if (task == TAKE_VOTES)
		(void)puts("As soon as a node or the arbiter is back, run 'qarbctl alone --undo'.");
	return COMMAND_DONE;
}

/* Take only the edited keys from the saved file, so that later changes of other keys stay. */
static void alone_recall(const char *votes_key)
{
	const char *const keys[] = { votes_key, DEVICE "votes", QARB "cold_start" };

	conf_load(&edited, CHANGE_ALONE);
	for (size_t i = 0; i < ARRAY_SIZE(keys); i++)
		if (config_find(&edited.items, keys[i]) != NULL)
			conf_set(&usual, keys[i], config_find(&edited.items, keys[i]));
		else
			conf_remove(&usual, keys[i]);
}

static int alone_begin(const struct change_options *o, const struct ipc_status *s,
		       const char *votes_key, bool saved)
{
	uint32_t total = config_total_votes(&config), own = 0;
	bool can_vote;

	alone_require_others_off(s);
	for (uint32_t i = 0; i < config.nodes.count; i++)
		own += config.nodes.node_id[i] == s->arb.node_id ? config.nodes.votes[i] : 0;
	can_vote = status_current(s) && s->fitness.fit &&
		   (config.policy.algorithm == ALGORITHM_LMS || 2 * own >= total);
	if (s->arb.quorate && !saved && (can_vote || 2 * own > total))
		return puts("Nothing to do: this node has quorum.") < 0;
	conf_begin(&edited, usual.text);
	conf_set(&edited, QARB "cold_start", "any");
	if (can_vote && !config_is_alone(&before.items))
		return alone_run(o, LIFT_COLD_START);
	conf_set_number(&edited, votes_key, total + (own == 0));
	conf_set(&edited, DEVICE "votes", "0");
	conf_remove(&edited, "quorum.expected_votes");
	return alone_run(o, TAKE_VOTES);
}

int alone_main(int argc, char **argv)
{
	struct change_options o = { 0 };
	bool off = false, undo = false, saved = access(CHANGE_ALONE, F_OK) == 0;
	const struct command_option options[] = {
		{ "others-are-off", 0, .flag = &off, .unsafe = true },
		{ "undo", 0, .flag = &undo },
		{ "yes", 'y', .flag = &o.yes },
		{ "dry-run", 'n', .flag = &o.dry_run },
		{ 0 },
	};
	const struct command_line line = { "alone", alone_help, options, 0, 0, NULL };
	const char *votes_key;
	const struct ipc_status *s;

	ctl_parse(&line, &argc, &argv);
	if (off == undo)
		return command_refuse(COMMAND_USAGE, "either --others-are-off or --undo is needed");
	s = &ctl_answer(&(struct ipc_request){ .type = IPC_STATUS })->status;
	conf_load(&before, NULL);
	conf_begin(&usual, before.text);
	votes_key = conf_node_key(&usual, s->arb.node_id, "quorum_votes");
	if (saved)
		alone_recall(votes_key);
	ctl_validate(&usual.items, &config);
	if (off)
		return alone_begin(&o, s, votes_key, saved);
	if (!saved)
		return puts("Nothing to do: this node has its usual votes.") < 0;
	alone_require_other_votes(s);
	return alone_run(&o, UNDO);
}
