/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence_qarb: a fence agent that orders a node, through the arbiters, to fence itself, and waits
 * until the node is certainly dead (verdict.c). The local qarbd writes the order and reads the
 * arbiters, because only one process may write a slot.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/number.h"
#include "base/util.h"
#include "cli/command.h"
#include "fence-bridge/agent/agent.h"
#include "client/ipc.h"
#include "sys/clock.h"

/* Exit codes of fence agents. */
enum { AGENT_SUCCEEDED = 0, AGENT_FAILED = 1, AGENT_IS_OFF = 2 };

enum { AGENT_POLL_MS = 200 };

static struct ipc_status agent_status; /* too large for the stack */

/* Pacemaker logs standard error, and shows it as the reason for a failed fencing. */
#define agent_log(...) (void)command_refuse(AGENT_FAILED, __VA_ARGS__)
#define agent_fail(...) COMMAND_FAIL(AGENT_FAILED, __VA_ARGS__)

/* Fetch a fresh agent_status, or exit. */
static void agent_read_status(void)
{
	const char *error = daemon_status(&agent_status);

	if (error != nullptr)
		agent_fail("%s", error);
	if (!policy_has_slots(&agent_status.arb.policy))
		agent_fail("no node can be fenced through the arbiter: " NEEDS_WITNESS);
}

/* Read the status. returns: the id of the node that the parameter "plug" names, or exits. */
static uint32_t agent_target(const char *plug)
{
	const struct ipc_status *s = &agent_status;
	uint64_t id;

	if (plug[0] == 0)
		agent_fail("plug is missing: specify the node to fence");
	(void)ipc_wake(IPC_WAKE_WAIT_MS);
	agent_read_status();
	for (uint32_t i = 0; i < s->node_count; i++)
		if (strcmp(s->node[i].name, plug) == 0)
			return s->node[i].node_id;
	for (uint32_t i = 0; i < s->node_count; i++)
		if (plug[0] != '0' && number_read(plug, UINT32_MAX, &id) &&
		    s->node[i].node_id == id)
			return s->node[i].node_id;
	agent_fail("%s: corosync's nodelist has no such node", plug);
}

/* ---- off and reboot ---- */

/* Exit if the death of this node could never be proven. */
static void agent_require_proof(const struct agent_options *o, enum verdict v,
				const struct verdict_evidence *f)
{
	if (v == VERDICT_NO_SLOT || v == VERDICT_NEVER || v == VERDICT_LEFT)
		agent_fail("%s: refused: %s", o->plug, verdict_text(v));
	if (o->unsafe_silence_s == 0 && !f->watchdog_armed)
		agent_fail("%s: refused: it has no armed watchdog, so its silence would prove "
			   "nothing (set watchdog: DEVICE in quorum.device.qarb)",
			   o->plug);
	if (o->unsafe_silence_s == 0 && agent_status.arb.policy.on_poison != SELF_REBOOT)
		agent_fail("%s: refused: with on_poison: stop, a poisoned node keeps running",
			   o->plug);
}

/* Poison each incarnation once. A restarted daemon needs a new order.
 * in, out: poisoned, the incarnation that has been poisoned. returns: why that failed, or
 * nullptr. */
static const char *agent_poison(const struct agent_options *o, uint32_t node_id,
				const struct verdict_memory *memory, uint64_t *poisoned)
{
	uint64_t incarnation = verdict_poison_target(memory, agent_status.arb.now_ms);
	const char *trouble;

	if (incarnation == *poisoned || incarnation == 0)
		return nullptr;
	trouble = daemon_poison(node_id);
	if (trouble != nullptr)
		return trouble;
	*poisoned = incarnation;
	if (o->verbose)
		agent_log("%s: ordered to fence itself", o->plug);
	return nullptr;
}

static int agent_fence(const struct agent_options *o)
{
	uint64_t end_ms = clock_now_ms() + (uint64_t)o->power_timeout_s * 1000;
	uint64_t unsafe_ms = (uint64_t)o->unsafe_silence_s * 1000, poisoned = 0;
	uint32_t node_id = agent_target(o->plug);
	struct verdict_memory memory = {};
	struct verdict_evidence f;
	enum verdict v, last = VERDICT_RUNNING;

	if (node_id == agent_status.arb.node_id)
		agent_fail("%s: refused: a node does not fence itself", o->plug);
	memory.never_joined = daemon_never_joined(node_id);
	v = verdict_evaluate(&agent_status.arb, node_id, &memory, unsafe_ms, &f);
	if (v != VERDICT_DEAD)
		agent_require_proof(o, v, &f);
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
			agent_fail("%s: not known to be dead after %u s: %s%s%s", o->plug,
				   o->power_timeout_s, verdict_text(v),
				   trouble != nullptr ? "; " : "",
				   trouble != nullptr ? trouble : "");
		(void)ipc_wake(0); /* a rest must not begin meanwhile */
		clock_sleep_ms(AGENT_POLL_MS);
		if (daemon_status(&agent_status) == nullptr)
			v = verdict_evaluate(&agent_status.arb, node_id, &memory, unsafe_ms, &f);
	}
	if (v == VERDICT_UNSAFE)
		agent_log("%s: assumed dead after %u s of silence, without proof (unsafe_silence)",
			  o->plug, o->unsafe_silence_s);
	if (v == VERDICT_REBOOTED && o->action == AGENT_OFF)
		agent_fail(
			"%s: the node has rebooted instead of staying off: use the action reboot",
			o->plug);
	return AGENT_SUCCEEDED;
}

/* ---- the other actions ---- */

static int agent_power_status(const struct agent_options *o)
{
	struct verdict_memory memory = {};
	struct verdict_evidence f;
	uint32_t node_id = agent_target(o->plug);
	enum verdict v = VERDICT_RUNNING;

	memory.never_joined = daemon_never_joined(node_id);
	if (node_id != agent_status.arb.node_id)
		v = verdict_evaluate(&agent_status.arb, node_id, &memory,
				     (uint64_t)o->unsafe_silence_s * 1000, &f);
	if (o->action == AGENT_ON && v != VERDICT_RUNNING)
		agent_fail("%s: a node cannot be switched on through the arbiters (%s)", o->plug,
			   verdict_text(v));
	if (v != VERDICT_RUNNING && v != VERDICT_DEAD)
		agent_fail("%s: %s", o->plug, verdict_text(v));
	(void)printf("Status: %s\n", v == VERDICT_DEAD ? "OFF" : "ON");
	return v == VERDICT_DEAD ? AGENT_IS_OFF : AGENT_SUCCEEDED;
}

static int agent_list(void)
{
	agent_read_status();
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

	agent_read_status();
	for (uint32_t i = 0; i < s->arbiter_count; i++) {
		const struct disk_status *d = &s->disk[i];

		fit += d->phase == DISK_BEATING && d->shared && d->beat_age_ms < s->policy.dead_ms;
	}
	if (2 * fit <= s->arbiter_count)
		agent_fail("only %u of %u arbiters are usable on this node", fit, s->arbiter_count);
	return AGENT_SUCCEEDED;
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

static void agent_read_input(struct agent_options *o)
{
	char *line = nullptr;
	size_t room = 0;

	while (getline(&line, &room, stdin) >= 0) {
		line[strcspn(line, "\n")] = 0;
		if (options_line(o, line) != RC_OK)
			agent_fail("%s", o->error);
	}
	free(line);
}

static void agent_read_arguments(struct agent_options *o, int argc, char **argv)
{
	static const char *const names[] = { "action", "plug", "power_timeout", "unsafe_silence" };
	const char *values[ARRAY_SIZE(names)] = { nullptr };
	const struct command_option options[] = {
		{ .name = "action", .letter = 'o', .text = &values[0] },
		{ .name = "plug", .letter = 'n', .text = &values[1] },
		{ .name = "power-timeout", .letter = 't', .text = &values[2] },
		{ .name = "unsafe-silence", .text = &values[3] },
		{ .name = "verbose", .letter = 'v', .flag = &o->verbose },
		{ .name = "version", .letter = 'V', .flag = &command_version_wanted },
		{ .name = nullptr },
	};
	const struct command_line line = { "", agent_help, options, 0, 0, nullptr };
	int code = command_read(&line, &argc, &argv);

	/* Not COMMAND_USAGE: from a fence agent, exit code 2 means that the node is off. */
	if (code != COMMAND_GO_ON)
		command_exit(code == COMMAND_DONE ? AGENT_SUCCEEDED : AGENT_FAILED);
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		if (values[i] != nullptr && options_set(o, names[i], values[i]) != RC_OK)
			agent_fail("%s", o->error);
}

int main(int argc, char **argv)
{
	struct agent_options o;

	command_program = "fence_qarb";
	options_init(&o);
	if (argc > 1)
		agent_read_arguments(&o, argc, argv);
	else
		agent_read_input(&o);
	return agent_run(&o);
}
