/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence_qarb: a fence agent that orders a node, through the arbiters, to fence itself, and waits
 * until the node is certainly dead (verdict.c). The local qarbd writes the order and reads the
 * arbiters, because only one process may write a slot.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/util.h"
#include "cli/command.h"
#include "fence-bridge/agent/agent.h"
#include "sys/clock.h"

/* Exit codes of fence agents. */
enum { AGENT_SUCCEEDED = 0, AGENT_FAILED = 1, AGENT_IS_OFF = 2 };

enum { AGENT_POLL_MS = 200 };

static struct ipc_status agent_status; /* too large for the stack */

/* Pacemaker logs standard error, and shows it as the reason for a failed fencing. */
#define agent_log(...) (void)command_refuse(AGENT_FAILED, __VA_ARGS__)

/* Fetch a fresh agent_status, or log why that fails. */
static bool agent_read_status(void)
{
	const char *error = daemon_status(&agent_status);

	if (error != NULL)
		agent_log("%s", error);
	return error == NULL;
}

/* ---- finding the node ---- */

static uint32_t agent_find(const struct ipc_status *s, const char *plug)
{
	char *end;
	unsigned long id;

	for (uint32_t i = 0; i < s->node_count; i++)
		if (s->node[i].name[0] != 0 && strcmp(s->node[i].name, plug) == 0)
			return s->node[i].node_id;
	id = strtoul(plug, &end, 10);
	for (uint32_t i = 0; i < s->node_count; i++)
		if (plug[0] >= '1' && plug[0] <= '9' && *end == 0 && s->node[i].node_id == id)
			return s->node[i].node_id;
	return 0;
}

/* Read the status. returns: the id of the node that the parameter "plug" names, or 0. */
static uint32_t agent_target(const struct agent_options *o)
{
	uint32_t node_id;

	if (o->plug[0] == 0) {
		agent_log("plug is missing: specify the node to fence");
		return 0;
	}
	if (!agent_read_status())
		return 0;
	node_id = agent_find(&agent_status, o->plug);
	if (node_id == 0)
		agent_log("%s: corosync's nodelist has no such node", o->plug);
	return node_id;
}

/* ---- off and reboot ---- */

/* Could the death of this node ever be proven? */
static bool agent_can_fence(const struct agent_options *o, enum verdict v,
			    const struct verdict_evidence *f)
{
	if (v == VERDICT_NO_SLOT || v == VERDICT_NEVER || v == VERDICT_LEFT) {
		agent_log("%s: refused: %s", o->plug, verdict_text(v));
		return false;
	}
	if (o->unsafe_silence_s > 0)
		return true;
	if (!f->watchdog_armed) {
		agent_log("%s: refused: it has no armed watchdog, so its silence would prove "
			  "nothing (set watchdog: DEVICE in quorum.device.qarb)",
			  o->plug);
		return false;
	}
	if (agent_status.arb.policy.on_poison != SELF_REBOOT) {
		agent_log("%s: refused: with on_poison: stop, a poisoned node keeps running",
			  o->plug);
		return false;
	}
	return true;
}

/* Poison each incarnation once. A restarted daemon needs a new order.
 * in, out: poisoned, the incarnation that has been poisoned. returns: why that failed, or NULL. */
static const char *agent_poison(const struct agent_options *o, uint32_t node_id,
				const struct verdict_memory *memory, uint64_t *poisoned)
{
	uint64_t incarnation = verdict_poison_target(memory, agent_status.arb.now_ms);
	const char *trouble;

	if (incarnation == *poisoned || incarnation == 0)
		return NULL;
	trouble = daemon_poison(node_id);
	if (trouble != NULL)
		return trouble;
	*poisoned = incarnation;
	if (o->verbose)
		agent_log("%s: ordered to fence itself", o->plug);
	return NULL;
}

static int agent_fence(const struct agent_options *o)
{
	uint64_t end_ms = clock_now_ms() + (uint64_t)o->power_timeout_s * 1000;
	uint64_t unsafe_ms = (uint64_t)o->unsafe_silence_s * 1000, poisoned = 0;
	uint32_t node_id = agent_target(o);
	struct verdict_memory memory = { 0 };
	struct verdict_evidence f;
	enum verdict v, last = VERDICT_RUNNING;

	if (node_id == 0)
		return AGENT_FAILED;
	if (node_id == agent_status.arb.node_id)
		return command_refuse(AGENT_FAILED, "%s: refused: a node does not fence itself",
				      o->plug);
	memory.never_joined = daemon_never_joined(node_id);
	v = verdict_evaluate(&agent_status.arb, node_id, &memory, unsafe_ms, &f);
	if (v != VERDICT_DEAD && !agent_can_fence(o, v, &f))
		return AGENT_FAILED;
	memory.never_joined = false; /* the node may join while this agent waits */
	for (;;) {
		const char *trouble;

		if (v != last && o->verbose)
			agent_log("%s: %s", o->plug, verdict_text(v));
		last = v;
		if (v == VERDICT_DEAD || v == VERDICT_UNSAFE || v == VERDICT_REBOOTED)
			break;
		/* Retry an order that failed, and keep going if a status request fails. */
		trouble = agent_poison(o, node_id, &memory, &poisoned);
		if (clock_now_ms() >= end_ms)
			return command_refuse(AGENT_FAILED,
					      "%s: not known to be dead after %u s: %s%s%s",
					      o->plug, o->power_timeout_s, verdict_text(v),
					      trouble != NULL ? "; " : "",
					      trouble != NULL ? trouble : "");
		clock_sleep_ms(AGENT_POLL_MS);
		if (daemon_status(&agent_status) == NULL)
			v = verdict_evaluate(&agent_status.arb, node_id, &memory, unsafe_ms, &f);
	}
	if (v == VERDICT_UNSAFE)
		agent_log("%s: assumed dead after %u s of silence, without proof (unsafe_silence)",
			  o->plug, o->unsafe_silence_s);
	if (v == VERDICT_REBOOTED && o->action == AGENT_OFF)
		return command_refuse(
			AGENT_FAILED,
			"%s: the node has rebooted instead of staying off: use the action reboot",
			o->plug);
	return AGENT_SUCCEEDED;
}

/* ---- the other actions ---- */

static int agent_power_status(const struct agent_options *o)
{
	struct verdict_memory memory = { 0 };
	struct verdict_evidence f;
	uint32_t node_id = agent_target(o);
	enum verdict v = VERDICT_RUNNING;

	if (node_id == 0)
		return AGENT_FAILED;
	memory.never_joined = daemon_never_joined(node_id);
	if (node_id != agent_status.arb.node_id)
		v = verdict_evaluate(&agent_status.arb, node_id, &memory,
				     (uint64_t)o->unsafe_silence_s * 1000, &f);
	if (o->action == AGENT_ON && v != VERDICT_RUNNING)
		return command_refuse(AGENT_FAILED,
				      "%s: a node cannot be switched on through the arbiters (%s)",
				      o->plug, verdict_text(v));
	if (v != VERDICT_RUNNING && v != VERDICT_DEAD)
		return command_refuse(AGENT_FAILED, "%s: %s", o->plug, verdict_text(v));
	(void)printf("Status: %s\n", v == VERDICT_DEAD ? "OFF" : "ON");
	return v == VERDICT_DEAD ? AGENT_IS_OFF : AGENT_SUCCEEDED;
}

static int agent_list(void)
{
	if (!agent_read_status())
		return AGENT_FAILED;
	for (uint32_t i = 0; i < agent_status.node_count; i++)
		if (agent_status.node[i].node_id != agent_status.arb.node_id &&
		    agent_status.node[i].name[0] != 0)
			(void)printf("%s,\n", agent_status.node[i].name);
	return AGENT_SUCCEEDED;
}

/* Could this node fence now? */
static int agent_monitor(void)
{
	const struct arb_status *s = &agent_status.arb;
	uint32_t fit = 0;

	if (!agent_read_status())
		return AGENT_FAILED;
	for (uint32_t i = 0; i < s->arbiter_count; i++) {
		const struct disk_status *d = &s->disk[i];

		fit += d->phase == DISK_BEATING && d->shared && d->beat_age_ms < s->policy.dead_ms;
	}
	if (2 * fit > s->arbiter_count)
		return AGENT_SUCCEEDED;
	return command_refuse(AGENT_FAILED, "only %u of %u arbiters are usable on this node", fit,
			      s->arbiter_count);
}

static int agent_run(const struct agent_options *o)
{
	switch (o->action) {
	case AGENT_REBOOT:
	case AGENT_OFF:
		return agent_fence(o);
	case AGENT_ON:
	case AGENT_STATUS:
		return agent_power_status(o);
	case AGENT_MONITOR:
		return agent_monitor();
	case AGENT_LIST:
		return agent_list();
	case AGENT_METADATA:
		(void)fputs(metadata_xml, stdout);
		break;
	case AGENT_VALIDATE: /* the values were checked when they were read */
	case AGENT_ACTIONS:
		break;
	}
	return AGENT_SUCCEEDED;
}

/* ---- options ---- */

static const char agent_help[] =
	"Usage: fence_qarb [-o ACTION] [-n NODE] [OPTION]...\n"
	"Without arguments, name=value lines are read from standard input.\n"
	"\n"
	"  -o, --action=ACTION      reboot (default), off, on, status, list, monitor,\n"
	"                           metadata or validate-all\n"
	"  -n, --plug=NODE          node name in corosync.conf, or node id\n"
	"  -t, --power-timeout=SEC  how long to wait for proof that the node is dead (default 50)\n"
	"  --unsafe-silence=SEC     UNSAFE: assume that a node is dead after SEC of silence\n"
	"  -v, --verbose            print what the agent is waiting for\n"
	"  -V, --version            print the version and exit\n"
	"  -h, --help               print this and exit\n";

static bool agent_read_input(struct agent_options *o)
{
	char *line = NULL;
	size_t room = 0;
	bool good = true;

	while (good && getline(&line, &room, stdin) >= 0) {
		line[strcspn(line, "\n")] = 0;
		good = options_line(o, line) == RC_OK;
	}
	free(line);
	if (!good)
		agent_log("%s", o->error);
	return good;
}

/* returns: COMMAND_GO_ON, or the exit code. */
static int agent_read_arguments(struct agent_options *o, int argc, char **argv)
{
	static const char *const names[] = { "action", "plug", "power_timeout", "unsafe_silence" };
	const char *values[ARRAY_SIZE(names)] = { NULL };
	const struct command_option options[] = {
		{ .name = "action", .letter = 'o', .text = &values[0] },
		{ .name = "plug", .letter = 'n', .text = &values[1] },
		{ .name = "power-timeout", .letter = 't', .text = &values[2] },
		{ .name = "unsafe-silence", .text = &values[3] },
		{ .name = "verbose", .letter = 'v', .flag = &o->verbose },
		{ .name = "version", .letter = 'V', .flag = &command_version_wanted },
		{ .name = NULL },
	};
	const struct command_line line = { "", agent_help, options, 0, 0, NULL };
	int code = command_read(&line, &argc, &argv);

	/* Not COMMAND_USAGE: from a fence agent, exit code 2 means that the node is off. */
	if (code != COMMAND_GO_ON)
		return code == COMMAND_DONE ? AGENT_SUCCEEDED : AGENT_FAILED;
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		if (values[i] != NULL && options_set(o, names[i], values[i]) != RC_OK)
			return command_refuse(AGENT_FAILED, "%s", o->error);
	return COMMAND_GO_ON;
}

int main(int argc, char **argv)
{
	struct agent_options o;
	int code = COMMAND_GO_ON;

	command_program = "fence_qarb";
	options_init(&o);
	if (argc > 1)
		code = agent_read_arguments(&o, argc, argv);
	else if (!agent_read_input(&o))
		code = AGENT_FAILED;
	return code == COMMAND_GO_ON ? agent_run(&o) : code;
}
