/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pairsim: what the rule for a newcomer gains, and what it must not change. Each comparison plays
 * the same seeds with the rule and without it. The last two keep a timer from taking its place.
 */
#include "tests/sim/pair/world.h"

enum { SETTLED_MS = 20000, DECIDED_MS = 90000 };

/* A pair that keeps the active partition, with any algorithm, tie breaker and token. */
static void choose_pair(struct rng *rng, struct plan *plan)
{
	static const uint32_t tokens_ms[] = { 3000, 5000, 10000 };

	*plan = (struct plan){ .fences = { true, true } };
	plan->lms = rng_chance(rng, 5000);
	plan->tie_breaker = (enum tie_breaker)rng_below(rng, 3);
	plan->token_ms = tokens_ms[rng_below(rng, ARRAY_SIZE(tokens_ms))];
}

/* returns: a time from a cut until corosync has noticed it. */
static uint32_t choose_delay_ms(struct rng *rng, const struct plan *plan)
{
	return (uint32_t)rng_below(rng, plan->token_ms * TOTEM_DETECTION_TENTHS / 10);
}

/* The node is reset, and boots behind a split before its peer has given it up. */
static void write_quick_reboot(struct rng *rng, struct plan *plan, uint32_t id)
{
	uint32_t boot_ms = SETTLED_MS + choose_delay_ms(rng, plan);

	plan->step[0] = (struct fault_step){ SETTLED_MS, STEADY, 3 - id, 0 };
	plan->step[1] = (struct fault_step){ SETTLED_MS, POWER_OFF, id, 0 };
	plan->step[2] = (struct fault_step){ SETTLED_MS, SPLIT, 0, 0 };
	plan->step[3] = (struct fault_step){ boot_ms, POWER_ON, id, 0 };
	plan->step[4] = (struct fault_step){ DECIDED_MS, END, 0, 0 };
}

/* The node serves, and its qarbd restarts while the ring breaks. The time of the new ring is fixed,
 * because the two runs draw different random numbers after the restart. */
static void write_restart(struct rng *rng, struct plan *plan, uint32_t id)
{
	uint32_t ring_ms = SETTLED_MS + 2 * plan->token_ms - 1;
	uint32_t stop_ms = (uint32_t)rng_range(rng, SETTLED_MS, ring_ms);
	uint32_t start_ms = stop_ms + (uint32_t)rng_range(rng, 300, 3000);
	struct fault_step start = { start_ms, START, id, 0 }, ring = { ring_ms, SHATTER, 0, 0 };

	plan->step[0] = (struct fault_step){ SETTLED_MS / 2, WEIGHT, id, 1 };
	plan->step[1] = (struct fault_step){ SETTLED_MS, SPLIT, 0, 0 };
	plan->step[2] = (struct fault_step){ stop_ms, rng_chance(rng, 5000) ? STOP : KILL, id, 0 };
	plan->step[3] = start_ms < ring_ms ? start : ring;
	plan->step[4] = start_ms < ring_ms ? ring : start;
	plan->step[5] = (struct fault_step){ DECIDED_MS, END, 0, 0 };
}

/* Both nodes boot into a split, and this one first. */
static void write_cold_start(struct rng *rng, struct plan *plan, uint32_t id)
{
	uint32_t second_ms = SETTLED_MS + (rng_chance(rng, 5000) ? 0 : choose_delay_ms(rng, plan));

	plan->step[0] = (struct fault_step){ 1, POWER_OFF, 1, 0 };
	plan->step[1] = (struct fault_step){ 1, POWER_OFF, 2, 0 };
	plan->step[2] = (struct fault_step){ 1, SPLIT, 0, 0 };
	plan->step[3] = (struct fault_step){ SETTLED_MS, POWER_ON, id, 0 };
	plan->step[4] = (struct fault_step){ second_ms, POWER_ON, 3 - id, 0 };
	plan->step[5] = (struct fault_step){ DECIDED_MS, END, 0, 0 };
}

/* returns: the bit of the node that has won without a violation, or 0. */
static uint32_t play(struct world *w, const struct plan *plan, uint64_t seed, bool with_rule)
{
	const char *violation;

	CHECK(release_today.switch_off(with_rule ? nullptr : "a_newcomer_yields"));
	violation = world_run(w, plan, seed, false);
	CHECK(release_today.switch_off(nullptr));
	return violation == nullptr ? world_voters(w) : 0;
}

struct newcomer_counts newcomer_compare(struct world *w, uint64_t runs)
{
	static struct plan plan;
	struct newcomer_counts counts = {};

	for (uint64_t seed = 1; seed <= runs; seed++) {
		struct rng rng = { .state = ~seed };
		/* The id of a node is also its bit among the voters. */
		uint32_t id = (uint32_t)rng_range(&rng, 1, 2), winner;

		choose_pair(&rng, &plan);
		write_quick_reboot(&rng, &plan, id);
		counts.survivor_loses += play(w, &plan, seed, true) != 3 - id;
		counts.survivor_loses_without += play(w, &plan, seed, false) != 3 - id;

		write_restart(&rng, &plan, id);
		counts.serving_newly_loses += play(w, &plan, seed, true) != id &&
					      play(w, &plan, seed, false) == id;

		write_cold_start(&rng, &plan, id);
		winner = play(w, &plan, seed, true);
		counts.other_winner += winner == 0 || winner != play(w, &plan, seed, false);
	}
	return counts;
}
