/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: a small or old fault must not excuse what a missing rule does. */
#include <string.h>

#include "tests/sim/pair/world.h"

struct trial {
	const char *name;
	const char *rule;      /* that is switched off */
	const char *violation; /* how it begins */
	struct plan plan;
};

/* clang-format off */
#define STEP(ms, fault, id, value) { (ms), (fault), (id), (value) }
#define TWO_VOTES "two nodes have the vote"
/* Node 2 goes back to corosync-qdevice, and gets the vote when the server drops node 1. */
#define STOCK_TAKES_OVER \
	STEP(65000, SWAP, 2, 0), STEP(65000, STOP, 2, 0), STEP(65500, START, 2, 0), \
	STEP(71000, SPLIT, 0, 0), STEP(80000, CUT, 1, 0), STEP(95000, END, 0, 0)
/* Node 2 holds the vote, and node 1 boots behind a split. Then this fault comes, and node 2 is cut off. */
#define HOLDER_HAS(fault, value) .fences = { true, true }, .needs_fencing = true, .step = { \
	STEP(10000, POWER_OFF, 1, 0), STEP(17500, FENCE, 1, 0), STEP(18000, SPLIT, 0, 0), \
	STEP(18000, POWER_ON, 1, 0), STEP(21000, fault, 2, value), STEP(22000, CUT, 2, 0), \
	STEP(49000, MEND, 2, 0), STEP(90000, END, 0, 0) }

static const struct trial trials[] = {
	{ "a daemon that hangs for 0.1 s", "cut_off_node_waits_on", "Q1", { .fences = { true, true }, .step = {
		STEP(10000, CUT, 1, 0), STEP(10000, SPLIT, 0, 0), STEP(10000, POWER_OFF, 2, 0),
		STEP(17000, STALL_DECIDER, 1, 100), STEP(40000, END, 0, 0) } } },
	{ "a delay of 1 ms", "only_a_qarbd_is_trusted_to_wait", TWO_VOTES, { .step = {
		STEP(64000, SLOW, 1, 1), STOCK_TAKES_OVER } } },
	{ "a stall of 1 ms", "only_a_qarbd_is_trusted_to_wait", TWO_VOTES, { .step = {
		STEP(64000, STALL_DECIDER, 1, 1), STOCK_TAKES_OVER } } },
	{ "a connection that was lost a minute ago", "only_a_qarbd_is_trusted_to_wait", TWO_VOTES, { .step = {
		STEP(5000, RESET, 1, 0), STOCK_TAKES_OVER } } },
	{ "the algorithm lms", "only_a_qarbd_is_trusted_to_wait", TWO_VOTES, { .lms = true, .step = {
		STOCK_TAKES_OVER } } },
	{ "a holder's voter that stalls for 1 ms", "the_server_keeps_the_lease", TWO_VOTES,
		{ HOLDER_HAS(STALL_VOTER, 1) } },
	{ "a report of fencing that changes nothing", "the_server_keeps_the_lease", TWO_VOTES,
		{ HOLDER_HAS(FENCES, 1) } },
};
/* clang-format on */

static bool begins_with(const char *violation, const char *start)
{
	return violation != nullptr && strncmp(violation, start, strlen(start)) == 0;
}

static bool trial_is_noticed(struct world *w, const struct trial *t)
{
	bool passes = world_run(w, &t->plan, 1, false) == nullptr;
	const char *violation;

	CHECK(release_today.switch_off(t->rule));
	violation = world_run(w, &t->plan, 1, false);
	CHECK(release_today.switch_off(nullptr));
	return passes && begins_with(violation, t->violation);
}

/* No rule's absence keeps two working daemons from polling, so this state is made by hand. */
static bool idle_daemons_are_noticed(struct world *w)
{
	static const struct plan plan = { .step = { { .at_ms = 20000, .fault = END } } };

	if (world_run(w, &plan, 1, false) != nullptr)
		return false;
	for (uint32_t i = 0; i < 2; i++) {
		w->node[i].corosync.syncing = true;
		w->node[i].announced.alone = true;
	}
	announced_judge(w);
	return begins_with(w->violation, "Q2");
}

bool excuses_try(struct world *w, uint32_t number, const char **name, bool *noticed)
{
	if (number < ARRAY_SIZE(trials)) {
		*name = trials[number].name;
		*noticed = trial_is_noticed(w, &trials[number]);
	} else if (number == ARRAY_SIZE(trials)) {
		*name = "a common ring that waits for no failed daemon";
		*noticed = idle_daemons_are_noticed(w);
	}
	return number <= ARRAY_SIZE(trials);
}
