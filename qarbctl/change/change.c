/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The order of a change: the checks, the steps, and the way back. node.c has the actions. */
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/crc32c.h"
#include "config/confile.h"
#include "disk/blknet.h"
#include "disk/witness.h"
#include "model/timing.h"
#include "qarbctl/change/node.h"
#include "qarbctl/change/operations.h"
#include "qarbctl/disk/disk.h"
#include "sys/child.h"

enum { SSH_FAILED = 255, CHANGE_WAIT_MS = 900000 };

enum step_id { SAVE, MAINTAIN, STOP, INITIALISE, WRITE, RELOAD, START, VOTE, ENABLE, RESUME, DONE };

/* The actions are separated by blanks. One that begins with "1:" is done by one node only. */
static const struct step {
	const char *sentence;
	uint32_t needs; /* flags */
	const char *actions;
	const char *undo;
} steps[DONE] = {
	[SAVE] = { "Save the old corosync.conf and any new keys on all nodes", 0, "save",
		   "restore-keys" },
	[MAINTAIN] = { "Switch maintenance mode on", FLAG_MAINTENANCE, "1:maintenance-on",
		       "1:maintenance-off" },
	[STOP] = { "Stop the quorum device on all nodes", FLAG_PAUSE, "stop", "start await-vote" },
	[INITIALISE] = { "Initialise the arbiters", FLAG_INITIALISE, "1:initialise",
			 "1:initialise 1:release" },
	[WRITE] = { "Write corosync.conf on all nodes", 0, "1:publish write",
		    "1:publish write reload" },
	[RELOAD] = { "Reload corosync.conf", 0, "reload", NULL },
	[START] = { "Start qarbd on all nodes", FLAG_PAUSE, "start", "stop" },
	[VOTE] = { "Wait for the vote on all nodes", 0, "await-vote", NULL },
	/* The change works now, so these steps are never undone. */
	[ENABLE] = { "Let qarbd start with corosync from now on", FLAG_PAUSE, "enable 1:release",
		     NULL },
	[RESUME] = { "Switch maintenance mode off", FLAG_MAINTENANCE, "1:maintenance-off", NULL },
};

static struct node_file before, after;
static const char *unfinished; /* the new file of an unfinished change, or NULL */
static uint32_t flags;
static uint32_t self; /* the index of this node */
static bool use_ssh;
static const char *host[NODES_MAX];
static uint64_t lost;  /* a bit for each index of a node that has dropped out */
static int input_fd;   /* what each action reads */
static char *said;     /* by the last action */
static int check_code; /* the exit code of the last action that failed */

void change_begin(struct conf *f)
{
	const char *old = node_load(NODE_SAVED "/old.conf");

	(void)setvbuf(stdout, NULL, _IOLBF, 0);
	if (access(CHANGE_ALONE, F_OK) == 0)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "this node runs alone: first run 'qarbctl alone --undo'");
	conf_load(f, NULL);
	unfinished = node_load(NODE_SAVED "/new.conf");
	/* The saved files mean nothing if corosync.conf was edited since. */
	if (old != NULL && unfinished != NULL &&
	    (node_same(f->text, old) || node_same(f->text, unfinished)))
		conf_begin(f, old);
	else
		unfinished = NULL;
	node_parse(&before, f->text);
}

/* returns: the exit code of one action on one node. */
static int call(uint32_t n, const char *action)
{
	const char *id = status_text("%u", after.config.nodes.node_id[n]);
	const char *const argv[] = { "qarbctl", "step", QARB_VERSION,
				     action,	id,	status_text("%u", flags),
				     NULL };
	bool here = n == self;
	/* Only the wait for the vote is cut short by a signal. */
	bool patient = strcmp(action, "await-vote") != 0 || (flags & (FLAG_BACK | FLAG_ONE_WAY));
	const struct child_options o = { .function = here ? step_main : NULL,
					 .input_fd = input_fd,
					 .drop_stdout = true,
					 .timeout_ms = CHANGE_WAIT_MS,
					 .interrupt = &change_signal,
					 .grace_ms = patient ? CHANGE_WAIT_MS : 0 };

	(void)lseek(input_fd, 0, SEEK_SET);
	free(said);
	return child_run(here ? argv + 1 : change_ssh(after.config.node_name[n], host[n], argv), &o,
			 &said);
}

static void repeat_said(uint32_t n)
{
	char *rest = said;

	for (const char *line; (line = strsep(&rest, "\r\n")) != NULL;)
		if (line[0] != 0)
			(void)command_refuse(0, "%s: %s", after.config.node_name[n],
					     line + (strncmp(line, "qarbctl: ", 9) == 0 ? 9 : 0));
}

static bool is_member(uint32_t n)
{
	struct disk_ring ring;

	return disk_ring_ask(after.config.nodes.node_id[n], &ring) == RC_OK && ring.joined;
}

/* Share the flags with the commands on the other nodes, if there are any, and note lost nodes.
 * in: known, the nodes that were lost before.  returns: whether all is well. */
static bool meet(uint64_t known)
{
	bool failed;

	if (change_signal != 0 && (flags & FLAG_BACK) == 0)
		flags |= FLAG_SIGNAL;
	if (!use_ssh)
		flags |= peers_meet(flags, &lost);
	for (uint32_t n = 0; n < after.config.nodes.count; n++) {
		if (use_ssh && n != self && !is_member(n))
			lost |= 1ULL << n;
		if ((lost & ~known) >> n & 1)
			command_warn("%s has dropped out", after.config.node_name[n]);
	}
	failed = (flags & FLAG_FAILED) != 0;
	flags = (flags & ~(uint32_t)FLAG_FAILED) | (lost != 0 ? FLAG_LOST : 0);
	return !failed && lost == known;
}

/* returns: whether the action succeeded on the remaining nodes, and no node dropped out. */
static bool act(const char *action)
{
	bool once = strncmp(action, "1:", 2) == 0;
	uint32_t count = after.config.nodes.count;
	/* If another node drops out, this node should still have its vote and its saved files. */
	bool self_last = strcmp(action, "stop") == 0 || strcmp(action, "forget") == 0;
	uint64_t known = lost;

	for (uint32_t i = 0; i < count && (flags & FLAG_FAILED) == 0 && lost == known; i++) {
		uint32_t n = (self + i + self_last) % count;
		bool here = n == self;
		int code;

		/* Without ssh, the first remaining node does what only one node does. */
		if (here ? once && !use_ssh && n != (uint32_t)__builtin_ctzll(~lost)
			 : once || !use_ssh || (lost >> n & 1))
			continue;
		code = call(n, once ? action + 2 : action);
		repeat_said(n);
		if (!here && (code == SSH_FAILED || code == CHILD_TIMED_OUT)) {
			lost |= 1ULL << n;
		} else if (code != 0) {
			flags |= FLAG_FAILED;
			check_code = code;
		}
	}
	return meet(known);
}

static bool is_needed(enum step_id s)
{
	return (flags & steps[s].needs) == steps[s].needs;
}

/* returns: how many of the steps before this one are needed. */
static uint32_t count_before(enum step_id s)
{
	uint32_t count = 0;

	while (s-- > 0)
		count += is_needed(s);
	return count;
}

/* Do or undo a step. returns: as act(). */
static bool take(enum step_id s)
{
	bool back = (flags & FLAG_BACK) != 0;
	const char *actions = back ? steps[s].undo : steps[s].actions;
	char list[64], *rest = list;

	if (!is_needed(s) || actions == NULL)
		return true;
	(void)printf("[%s%u/%u] %s\n", back ? "undo " : "", count_before(s) + 1, count_before(DONE),
		     steps[s].sentence);
	(void)snprintf(list, sizeof(list), "%s", actions);
	while (rest != NULL)
		if (!act(strsep(&rest, " ")))
			return false;
	return true;
}

/* Like take(), but a step during which a node drops out is repeated without that node. */
static bool insist(enum step_id s)
{
	uint64_t known;

	do {
		known = lost;
		if (take(s))
			return true;
	} while (lost != known);
	return false;
}

/* in: when, the condition for going on.  returns: false. */
static bool leave_unfinished(const char *when)
{
	return command_refuse(0,
			      "%s, run the same command again to finish the change, or go back "
			      "with 'qarbctl setup --undo'",
			      when);
}

/* Remove the saved files, unless a node is missing. */
static bool close_change(void)
{
	return (lost == 0 && act("forget")) || leave_unfinished("when all nodes are up");
}

static bool finish(enum step_id s)
{
	flags = (flags & ~(uint32_t)FLAG_BACK) | FLAG_ONE_WAY;
	for (; s < DONE; s++)
		if (!insist(s))
			return leave_unfinished("when the cause is removed");
	return close_change() && puts("vote: YES on all nodes") >= 0;
}

/* A node that is lost while its qarbd may be running can win a split with the new file. Then the
 * others must not return to the old one, by which they could have quorum, too.
 * in: failed, the last step that was begun; why, for the message.
 * returns: whether all is as before. */
static bool undo(enum step_id failed, const char *why)
{
	enum step_id earlier = failed > STOP && failed < START ? RELOAD : VOTE;
	enum step_id s = (flags & FLAG_RESUMED) != 0 ? earlier : failed;
	bool monitored = failed <= MAINTAIN && is_needed(MAINTAIN);

	if (s >= INITIALISE && (flags & FLAG_ONE_WAY) != 0)
		return command_refuse(0, "there is no way back: run the change's command again");
	flags |= FLAG_BACK;
	if (s >= START && (lost != 0 || (monitored && !act("1:maintenance-on")) || !take(START))) {
		if (failed >= START && lost != 0)
			(void)finish(START);
		else
			(void)leave_unfinished("when all nodes are up and can stop qarbd");
		return false;
	}
	if (s >= START && !use_ssh && !meet(lost)) /* as in run_steps() */
		return leave_unfinished("when all nodes are up");
	for (s = s < START ? s + 1 : START; s-- > 0;)
		if (!insist(s))
			return leave_unfinished("the undo has failed. When the cause is removed");
	return close_change() && command_refuse(1, "%s: the cluster is as it was before", why);
}

static bool run_steps(void)
{
	enum step_id s = SAVE;

	for (; s <= VOTE && (s != INITIALISE || (flags & FLAG_ONE_WAY) == 0); s++) {
		/* A split can leave one side a meeting ahead. So one meeting lies between going
		 * back and going on, and a side for which it fails does neither. */
		if (s == START && !use_ssh && !meet(lost))
			return leave_unfinished("when all nodes are up");
		if (!take(s) || (flags & FLAG_SIGNAL) != 0) {
			(void)undo(s, (flags & FLAG_SIGNAL) != 0 ? "interrupted" : "failed");
			return false;
		}
	}
	return finish(s);
}

/* out: line, the key that this node has for a witness or can fetch from it; empty if none. */
static void find_key(const struct config *c, uint32_t i, char line[KEYFILE_LINE_SIZE])
{
	/* ssh stays in the foreground, so that it can ask for a password. */
	const struct child_options o = { .drop_stderr = true, .timeout_ms = CHANGE_WAIT_MS };
	char why[KEYFILE_WHY_SIZE], *path, *text;
	struct credentials own;
	struct witness_address a;
	int code;

	if (witnessaddr_parse(c->arbiter[i].device, &a) != NULL || !a.tls)
		return;
	if (node_reaches(c, i) || strstr(blknet_why(), "key") == NULL) {
		if (credentials_load(&own, CREDENTIALS_DIR, c->arbiter[i].key, &a, why) &&
		    own.key.size != 0)
			keyfile_format(&own.key, line);
		return;
	}
	if (strncmp(blknet_why(), "no keys", 7) != 0)
		command_warn("%s: %s", c->arbiter[i].device, blknet_why());
	(void)printf("Fetching the key from root@%s\n", a.host[0]);
	path = status_text("/var/lib/qarb-witness/tls/cluster-%s.psk", a.export);
	code = child_run((const char *const[]){ CHANGE_SSH, "--", a.host[0], "cat", path, NULL },
			 &o, &text);
	if (code == SSH_FAILED || code < 0)
		COMMAND_FAIL(COMMAND_FAILED,
			     "'ssh root@%s' fails: copy %s from there to " CREDENTIALS_DIR
			     "/%s.psk on this node, and run this command again",
			     a.host[0], path, a.host[0]);
	if (code != 0 || strchr(text, ':') == NULL)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s has no key for %s: run 'qarb-witness add %s' there", a.host[0],
			     a.export, a.export);
	(void)snprintf(line, KEYFILE_LINE_SIZE, "%s", text);
	free(text);
}

static void make_input(void)
{
	static char keys[ARBITERS_MAX][KEYFILE_LINE_SIZE]; /* ssh asks for a password only once */
	bool good;

	input_fd = memfd_create("change", MFD_CLOEXEC);
	good = dprintf(input_fd, "%s%c%s%c", before.text, 0, after.text, 0) > 0;
	for (uint32_t i = 0; i < ARBITERS_MAX; i++) {
		char *key = keys[i];

		if ((flags & (FLAG_INITIALISE | FLAG_BACK)) == FLAG_INITIALISE && key[0] == 0)
			find_key(&after.config, i, key);
		good = good && dprintf(input_fd, "%s%c", key, 0) > 0;
	}
	if (!good)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
}

/* Try the node's name, and then its address. returns: whether ssh can log in. */
static bool find_host(const struct conf *f, uint32_t n)
{
	int code;

	host[n] = after.config.node_name[n];
	code = call(n, "identify");
	if (code == SSH_FAILED &&
	    (host[n] = node_address(f, after.config.nodes.node_id[n])) != NULL)
		code = call(n, "identify");
	if (code == COMMAND_USAGE)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s has another release of qarb than this node (" QARB_VERSION
			     "): first install the same release on all nodes",
			     after.config.node_name[n]);
	repeat_said(n);
	if (code > 0 && code != SSH_FAILED)
		COMMAND_FAIL(COMMAND_FAILED, "every node needs this release of qarb, and corosync");
	return code == 0;
}

/* Without ssh, the commands go on only if all of them have the same digest. */
static uint32_t digest_of_change(void)
{
	uint32_t release = crc32c_sum(QARB_VERSION, strlen(QARB_VERSION));

	return release + crc32c_sum(after.text, strlen(after.text)) + (flags & FLAG_BACK);
}

static void find_nodes(const struct change_options *o, const struct conf *f)
{
	struct config *c = &after.config;

	for (uint32_t n = 0; n < c->nodes.count; n++) {
		const char *address = node_address(f, c->nodes.node_id[n]);

		if (c->node_name[n][0] == 0 && address != NULL)
			(void)snprintf(c->node_name[n], NAME_SIZE, "%s", address);
		if (!is_member(n))
			COMMAND_FAIL(COMMAND_UNSAFE, "all nodes must be up, and %s is not a member",
				     c->node_name[n]);
	}
	use_ssh = !peers_join(&c->nodes, &self) && !o->no_ssh;
	make_input();
	if (!use_ssh)
		(void)puts("The same command must run on every node at the same time.");
	for (uint32_t n = 0; use_ssh && n < c->nodes.count; n++)
		use_ssh = find_host(f, n);
	if (!use_ssh)
		peers_await(c, digest_of_change());
}

bool node_may_maintain(void)
{
	return CHANGE_ASK("crm_attribute", "--query", "--name", NODE_MAINTENANCE_MARK) ||
	       (CHANGE_ASK("crm_attribute", "--query", "--quiet", "--default=off", "--name",
			   "maintenance-mode") &&
		strpbrk(change_output, "tTyY1") == NULL && strcasecmp(change_output, "on") != 0);
}

/* Without qarbd these agents fail, and Pacemaker would move services. */
static bool needs_maintenance(void)
{
	return node_may_maintain() &&
	       CHANGE_ASK("cibadmin", "--query", "--xpath",
			  "//resources//*[@provider='qarb' or @type='fence_qarb']");
}

static void choose_steps(const struct change_options *o)
{
	static struct config_problems ignored;
	const struct config *old = &before.config, *new = &after.config;
	bool overlap = false;
	bool all_stay = old->policy.arbiter_count == new->policy.arbiter_count;

	for (uint32_t i = 0; i < old->policy.arbiter_count; i++) {
		overlap |= node_has_arbiter(new, &old->arbiter[i]);
		all_stay &= node_has_arbiter(new, &old->arbiter[i]);
	}
	/* If the file stays the same, the change is a repair. */
	if (!all_stay || o->initialise || node_same(before.text, after.text))
		flags |= FLAG_PAUSE | FLAG_INITIALISE;
	if (config_reload_check(old, new, &ignored) != RC_OK ||
	    (new->watchdog[0] != 0 && config_watchdog_ms(new) > config_watchdog_ms(old)))
		flags |= FLAG_PAUSE;
	if ((flags & FLAG_PAUSE) != 0 && needs_maintenance())
		flags |= FLAG_MAINTENANCE;
	/* An old file that qarbd refuses may have two_node. */
	if (before.qarb && old->nodes.count == 0)
		flags |= FLAG_ONE_WAY;
	/* A new set of arbiters makes its first decision only when all of them are there. */
	for (uint32_t i = 0; overlap && !all_stay && i < old->policy.arbiter_count; i++)
		if (!node_has_arbiter(new, &old->arbiter[i]) && !node_reaches(old, i))
			flags |= FLAG_ONE_WAY;
}

/* Without ssh, each command shows the warnings of its own node. */
static void print_node_warnings(void)
{
	for (uint32_t n = 0; n < after.config.nodes.count; n++) {
		const char *name = after.config.node_name[n];
		char *rest;

		if (n != self && !use_ssh)
			continue;
		if (call(n, "warn") != 0)
			(void)printf("warning: %s: its warnings are not known\n", name);
		rest = said;
		for (const char *line; (line = strsep(&rest, "\r\n")) != NULL;)
			if (line[0] != 0)
				(void)printf("warning: %s: %s\n", name, line);
	}
}

static void print_plan(const struct conf *f)
{
	static struct config_problems warnings;
	const struct config *c = &after.config;

	(void)printf("Plan for cluster %s (", c->cluster_name);
	for (uint32_t n = 0; n < c->nodes.count; n++)
		(void)printf("%s%s", c->node_name[n], n + 1 < c->nodes.count ? ", " : "):\n");
	for (enum step_id s = SAVE; s < DONE; s++) {
		if (is_needed(s))
			(void)printf("  %u. %s\n", count_before(s) + 1, steps[s].sentence);
		for (uint32_t i = 0; s == INITIALISE && is_needed(s) && i < c->policy.arbiter_count;
		     i++)
			(void)printf("       %s%s\n", c->arbiter[i].device, c->arbiter[i].label);
	}
	confile_show(stdout, "note: ", &f->notes);
	config_warn(&f->items, c, &warnings);
	if (c->policy.end_consensus &&
	    CHANGE_ASK("cibadmin", "--query", "--scope", "configuration"))
		operations_warn(change_output, timing_detection_ms(&c->policy), &warnings);
	confile_show(stdout, "warning: ", &warnings);
	print_node_warnings();
	if ((flags & FLAG_ONE_WAY) != 0)
		(void)printf(
			"note: the old setup is broken: there is no way back from step %u on.\n",
			count_before(INITIALISE) + 1);
	if ((flags & FLAG_PAUSE) != 0)
		(void)puts(
			"Quorum and services stay, if no node fails while the device is stopped.");
}

/* An unfinished change keeps its choice.  returns: the file to go on with. */
static const struct conf *ask_routers(const struct change_options *o, const struct conf *f)
{
	if (o->without_routers == NULL || lost != 0 || (flags & FLAG_RESUMED) != 0)
		return f;
	if (act("routers"))
		return f;
	/* The files differ only in the check, so the rest of after.config stays. */
	memset(&after.config.heuristics, 0, sizeof(after.config.heuristics));
	free(after.text);
	after.text = strdup(node_raise_version(o->without_routers->text, before.text));
	(void)close(input_fd);
	make_input();
	return o->without_routers;
}

static int refuse_after_check(void)
{
	return command_refuse(check_code == COMMAND_UNSAFE ? COMMAND_UNSAFE : COMMAND_FAILED,
			      "a check failed: nothing was changed");
}

/* The question may have waited for hours, so everything is checked again.
 * in: maintains, whether this node found that the change needs maintenance mode. */
static bool plan_still_holds(const struct change_options *o, bool maintains)
{
	if ((flags & FLAG_PAUSE) != 0 && needs_maintenance() != maintains) {
		check_code = command_refuse(COMMAND_UNSAFE, "maintenance mode or the resources "
							    "of qarb were changed meanwhile");
		flags |= FLAG_FAILED;
	}
	if (!meet(0) || !act("unedited"))
		return false;
	return o->undo || act("check");
}

int change_apply(const struct change_options *o, const struct conf *f)
{
	bool unchanged = unfinished == NULL && !o->initialise && node_same(before.text, f->text);
	bool maintains;

	if (o->undo ? unfinished == NULL : unchanged && !o->repair)
		return puts("Nothing to do.") < 0;
	if (!o->undo && unfinished != NULL && !node_same(f->text, unfinished))
		return command_refuse(COMMAND_UNSAFE, "another change is unfinished: run its "
						      "command again, or 'qarbctl setup --undo'");
	if (!o->undo)
		ctl_validate(&f->items, &after.config);
	if (geteuid() != 0)
		return command_refuse(COMMAND_NOT_PERMITTED, "not permitted: this needs root");
	node_parse(&after, o->undo ? unfinished : node_raise_version(f->text, before.text));
	flags = (unfinished != NULL ? FLAG_RESUMED : 0U) | (o->undo ? FLAG_BACK : 0U);
	choose_steps(o);
	maintains = (flags & FLAG_MAINTENANCE) != 0;
	find_nodes(o, f);
	if (meet(0) && unchanged && (flags & FLAG_RESUMED) == 0 && act("voting"))
		return puts("Nothing to do.\nvote: YES on all nodes") < 0;
	f = ask_routers(o, f);
	if (lost != 0 || !act(o->undo ? "unedited" : "check"))
		return refuse_after_check();
	if (o->undo)
		(void)puts("Plan: take all nodes back to " NODE_SAVED "/old.conf.");
	else
		print_plan(f);
	change_confirm(o);
	if (!meet(0))
		return command_refuse(COMMAND_FAILED, "nothing was changed");
	if (!plan_still_holds(o, maintains))
		return refuse_after_check();
	change_catch_signals();
	return (o->undo ? undo(SAVE, "undone") : run_steps()) ? COMMAND_DONE : COMMAND_FAILED;
}
