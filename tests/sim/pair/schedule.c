/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: random faults, and then a calm in which the vote must be given. */
#include "tests/sim/pair/world.h"

#define PICK(rng, table) ((table)[rng_below(rng, ARRAY_SIZE(table))])

/* Longer than the full wait, and than the times of a stock client. */
enum { CALM_MS = 60000 };

struct writer {
	struct plan plan;
	struct rng rng;
	uint32_t count;
	uint32_t at_ms;
};

static void add(struct writer *s, uint32_t after_ms, enum fault fault, uint32_t node_id,
		uint32_t value)
{
	CHECK(s->count < STEPS_MAX);
	s->at_ms += after_ms;
	s->plan.step[s->count++] = (struct fault_step){ s->at_ms, fault, node_id, value };
}

/* Random faults seldom lead to a lone holder, so most schedules begin on the way to one. */
static void add_opening(struct writer *s, uint32_t loser)
{
	uint64_t kind = rng_below(&s->rng, 6);

	add(s, (uint32_t)rng_range(&s->rng, 1000, 9000), WEIGHT, 3 - loser, kind % 2);
	if (kind >= 2)
		add(s, (uint32_t)rng_below(&s->rng, 1000), SPLIT, 0, 0);
	if (kind >= 4) {
		add(s, 8000, FENCE, loser, 0);
		add(s, (uint32_t)rng_below(&s->rng, 5000), POWER_ON, loser, 0);
	}
}

static void add_fault(struct writer *s)
{
	/* clang-format off */
	static const enum fault faults[] = {
		SPLIT, SPLIT, SPLIT, SHATTER, JOIN, JOIN, JOIN, CUT, CUT, CUT, MEND, MEND, MEND, SLOW,
		RESET, RESET, SERVER_OFF, SERVER_ON, SERVER_ON, POWER_OFF, POWER_ON, POWER_ON, FENCE,
		KILL, KILL, STOP, START, START, START, KILL_DECIDER, STALL_DECIDER, STALL_VOTER,
		STALL_VOTER, STALL_SERVICE, COROSYNC_STOP, COROSYNC_START, COROSYNC_START, LATE_RING,
		NEW_RING, WEIGHT, FIT, FIT, FENCES, FLOW_DIES,
	};
	/* clang-format on */
	static const uint32_t gaps_ms[] = { 30, 300, 2000, 2000, 7000, 7000, 25000 };
	enum fault fault = PICK(&s->rng, faults);
	uint32_t value = (uint32_t)rng_below(&s->rng, PICK(&s->rng, gaps_ms));
	/* Some faults come when totem notices the previous one. */
	uint32_t after_ms = (uint32_t)(rng_chance(&s->rng, 1500)
					       ? rng_range(&s->rng, 5500, 6800)
					       : rng_below(&s->rng, PICK(&s->rng, gaps_ms)));

	if (fault == WEIGHT || fault == FIT || fault == FENCES)
		value %= 2;
	add(s, after_ms, fault, (uint32_t)rng_range(&s->rng, 1, 2),
	    fault == SLOW ? 1 + value % 1200 : value);
}

static void add_calm(struct writer *s)
{
	add(s, (uint32_t)rng_below(&s->rng, 40000), SERVER_ON, 0, 0);
	for (uint32_t id = 1; id <= 2; id++) {
		add(s, 0, MEND, id, 0);
		add(s, 0, SLOW, id, 5);
		add(s, 0, COROSYNC_START, id, 0);
	}
	/* By now all stalls have ended, and so has a clean stop. */
	add(s, 27000, START, 1, 0);
	add(s, 0, START, 2, 0);
	add(s, CALM_MS, END, 0, 0);
}

bool schedule_has_sbd;

/* sbd comes and goes at any time, and above all while a node is off. */
static void add_sbd(struct writer *s)
{
	struct plan *p = &s->plan;
	bool now[2];

	now[0] = p->sbd[0] = rng_chance(&s->rng, 8500);
	now[1] = p->sbd[1] = p->sbd[0] != rng_chance(&s->rng, 1500);
	if (rng_chance(&s->rng, 9000))
		p->fences[0] = p->fences[1] = false;
	for (uint32_t i = 1; i < s->count && s->count < STEPS_MAX; i++) {
		enum fault f = p->step[i].fault;
		uint32_t id = (uint32_t)rng_range(&s->rng, 1, 2);

		if (!rng_chance(&s->rng, f == POWER_ON || f == FENCES ? 3000 : 300))
			continue;
		for (uint32_t k = s->count++; k > i; k--)
			p->step[k] = p->step[k - 1];
		now[id - 1] = !now[id - 1];
		p->step[i] = (struct fault_step){ p->step[i].at_ms, SBD, id, now[id - 1] };
		i++;
	}
}

static const char *judge_end(const struct world *w)
{
	const struct node *n = w->node;
	bool has_stock = n[0].is_stock || n[1].is_stock;

	if (n[0].corosync.together)
		return world_voters(w) == 3 ? nullptr : "a member of the common ring has no vote";
	/* lms tells nobody when the holder has gone. */
	if ((!n[0].on && !n[1].on) || (has_stock && w->plan->lms))
		return nullptr;
	return world_voters(w) == 1 || world_voters(w) == 2 ? nullptr : "not one node has the vote";
}

const char *schedule_run(struct world *w, const struct release *previous, uint64_t seed,
			 bool verbose)
{
	static const uint32_t tokens_ms[] = { 3000, 3000, 3000, 3000, 1000, 5000 };
	static struct writer s;
	const char *violation;

	s = (struct writer){ .rng.state = ~seed };
	if (previous != nullptr)
		s.plan.previous[rng_below(&s.rng, 2)] = previous;
	else if (rng_chance(&s.rng, 2000))
		s.plan.stock[rng_below(&s.rng, 2)] = true;
	s.plan.lms = rng_chance(&s.rng, 3000);
	s.plan.tie_breaker = (enum tie_breaker)rng_below(&s.rng, 3);
	s.plan.forgets_active = rng_chance(&s.rng, 2000);
	s.plan.checks = rng_chance(&s.rng, 5000);
	s.plan.token_ms = PICK(&s.rng, tokens_ms);
	s.plan.waits_for_all = !s.plan.stock[0] && !s.plan.stock[1] && rng_chance(&s.rng, 1000);
	s.plan.needs_fencing = true;
	s.plan.fences[0] = rng_chance(&s.rng, 5000);
	s.plan.fences[1] = s.plan.fences[0] != rng_chance(&s.rng, 2000);
	/* qarbd needs some time to recognise a stock client. */
	s.at_ms = rng_chance(&s.rng, 5000) ? 14000 : 0;
	add_opening(&s, (uint32_t)rng_range(&s.rng, 1, 2));
	for (uint64_t left = rng_range(&s.rng, 3, 16); left > 0; left--)
		add_fault(&s);
	add_calm(&s);
	if (s.plan.checks && rng_chance(&s.rng, 5000))
		s.plan.check_ms = (uint32_t)rng_range(&s.rng, 10, 9000);
	if (schedule_has_sbd)
		add_sbd(&s);
	violation = world_run(w, &s.plan, seed, verbose);
	return violation != nullptr ? violation : judge_end(w);
}
