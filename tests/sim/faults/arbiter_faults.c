/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: what happens to some of several arbiters: they fail, hang or are slow for all nodes, or each
 * node reaches others of them.  These faults have their own random numbers.  A cluster with one
 * arbiter has none of them.
 */
#include "tests/sim/world/world.h"

/* FIRST_MS: without faults, the nodes have agreed on a first value by then. */
enum { SLOW_MS = 300, FIRST_MS = 800 };

void trouble_open(struct world *w)
{
	struct rng r = { w->seed ^ 0xea211 };

	w->trouble.rng.state = w->seed ^ 0x570e5;
	w->trouble.early = w->arbiters > 1 && class_allows_all(w) && rng_chance(&r, 2000);
}

static uint32_t reached(const struct world *w, const struct node *n)
{
	uint32_t arbiters = 0;

	for (uint32_t s = 0; s < w->arbiters; s++)
		arbiters |= worker_path(w, &n->worker[s]) == PATH_OK ? 1u << s : 0;
	return arbiters;
}

void trouble_count(struct world *w)
{
	for (uint32_t i = 0; i < w->nodes && w->arbiters > 1; i++)
		for (uint32_t k = 0; k < i; k++)
			w->cover[COVER_ONE_SHARED] += __builtin_popcount(reached(w, &w->node[i]) &
									 reached(w, &w->node[k])) ==
						      1;
}

static uint32_t all(const struct world *w)
{
	return (1u << w->arbiters) - 1;
}

static uint32_t one(struct world *w)
{
	return 1u << rng_below(&w->trouble.rng, w->arbiters);
}

uint32_t trouble_draw(struct world *w)
{
	uint64_t k;
	uint32_t some;

	if (w->arbiters == 1)
		return 0;
	k = rng_below(&w->trouble.rng, 100);
	if (k < 40)
		return all(w);
	if (k < 75)
		return one(w);
	some = (uint32_t)rng_next(&w->trouble.rng) & all(w);
	return some != 0 ? some : all(w);
}

/* As many as may be missing at the same time. */
static uint32_t minority(struct world *w)
{
	uint32_t some = 0;

	for (uint32_t i = 0; i < (w->arbiters - 1) / 2; i++)
		some |= one(w);
	return some;
}

/* Short of an interval to beyond the takeover time. */
static uint32_t some_ms(struct world *w)
{
	static const uint32_t most[] = { 1, 2, 6, 12 };
	uint64_t quarters = most[rng_below(&w->trouble.rng, 4)];

	return 5 + (uint32_t)rng_below(&w->trouble.rng, quarters * w->takeover_ms / 4);
}

static void slow(struct world *w, uint64_t at, uint32_t arbiters, uint32_t ms)
{
	uint32_t late_ms = 1 + (uint32_t)rng_below(&w->trouble.rng, SLOW_MS);

	fault_later_on(w, at, OP_ARBITER_SLOW, 0, late_ms, arbiters);
	fault_later_on(w, at + ms * MS, OP_ARBITER_SLOW, 0, 0, arbiters);
}

static void arbiter_trouble(struct world *w, uint64_t at, uint32_t arbiters, uint32_t ms)
{
	switch (rng_below(&w->trouble.rng, 4)) {
	case 0:
		slow(w, at, arbiters, ms);
		break;
	case 1:
		fault_later_on(w, at, OP_STALL_ALL, 0, ms, arbiters);
		break;
	case 2:
		fault_later_on(w, at, OP_ARBITER_HANGS, 0, ms, arbiters);
		break;
	default:
		fault_later_on(w, at, OP_ARBITER_FAILS, 0, ms, arbiters);
		break;
	}
}

/* Each node has its own path to each arbiter, so that two nodes may share one arbiter only. */
static void paths_apart(struct world *w, uint64_t at, uint32_t ms)
{
	for (uint32_t i = 0; i < w->nodes; i++) {
		for (uint32_t s = 0; s < w->arbiters; s++) {
			uint64_t k = rng_below(&w->trouble.rng, 100);
			uint32_t late_ms = 1 + (uint32_t)rng_below(&w->trouble.rng, SLOW_MS);

			if (k < 50)
				continue;
			if (k < 65) {
				fault_later_on(w, at, OP_SLOW, i, late_ms, 1u << s);
				fault_later_on(w, at + ms * MS, OP_SLOW, i, 0, 1u << s);
			} else {
				fault_later_on(w, at, k < 80 ? OP_PATH_HANG : OP_PATH_ERROR, i, ms,
					       1u << s);
			}
		}
	}
}

/* Some slots become corrupt, one after the other. A witness reads from its memory. */
static void damage(struct world *w, uint64_t at, uint32_t arbiter)
{
	for (uint32_t i = 0; i < w->nodes; i++) {
		if (!rng_chance(&w->trouble.rng, 6000))
			continue;
		fault_later_on(w, at, OP_ROT, i, ROT_BOTH, arbiter);
		at += rng_below(&w->trouble.rng, w->takeover_ms * MS);
	}
}

/* One arbiter gets corrupt slots, or another disk or zeros take its place; once in a schedule. */
static void replace(struct world *w, uint64_t at)
{
	uint32_t arbiter = one(w);

	w->trouble.replaced = true;
	if ((w->witnesses & arbiter) == 0 && rng_chance(&w->trouble.rng, 4000)) {
		damage(w, at, arbiter);
		return;
	}
	fault_later_on(w, at, rng_chance(&w->trouble.rng, 5000) ? OP_ARBITER_NEW : OP_ARBITER_EMPTY,
		       0, 0, arbiter);
}

static void gentle_trouble(struct world *w, uint64_t at, uint32_t ms)
{
	uint32_t arbiters = minority(w);
	bool witness = false;

	for (uint32_t s = 0; s < w->arbiters; s++)
		witness |= (arbiters & 1u << s) != 0 && w->arbiter[s].witness != nullptr;
	w->trouble.free_at += witness ? RECONNECT_MS * MS : 0;
	arbiter_trouble(w, at, arbiters, ms);
}

/* In a gentle schedule, at most a minority is in trouble.  The next trouble begins when all nodes
 * use these arbiters again: a write that hung is given up after half of hold_ms, fails, and may
 * land for late_ms. */
static void begin(struct world *w, uint64_t at)
{
	struct rng *r = &w->trouble.rng;
	uint32_t ms = some_ms(w);
	uint64_t rest = (2 * (uint64_t)w->policy.late_ms + 2 * w->policy.hold_ms) * MS;

	w->trouble.free_at = at + ms * MS + rest;
	if (w->class == CLASS_GENTLE)
		gentle_trouble(w, at, ms);
	else if (class_allows_all(w) && !w->trouble.replaced &&
		 rng_chance(r, w->change.any ? 1200 : 400))
		replace(w, at);
	else if (rng_chance(r, 4000))
		paths_apart(w, at, ms);
	else
		arbiter_trouble(w, at, rng_chance(r, 8000) ? minority(w) : trouble_draw(w), ms);
}

static bool may_begin(const struct world *w, uint64_t at)
{
	return w->arbiters > 1 && w->class != CLASS_PRIVATE && !w->story &&
	       (w->class != CLASS_GENTLE || at >= w->trouble.free_at);
}

void trouble_next(struct world *w)
{
	uint64_t next = w->now + rng_below(&w->trouble.rng, w->plan.bound_us);

	if (may_begin(w, w->now))
		begin(w, w->now);
	fault_later(w,
		    w->class == CLASS_GENTLE && next < w->trouble.free_at ? w->trouble.free_at
									  : next,
		    OP_TROUBLE, 0, 0);
}

/* One node falls behind, on some arbiters or as a whole. */
static void hold_up(struct world *w, uint64_t at, uint32_t node)
{
	struct rng *r = &w->trouble.rng;
	uint32_t ms = some_ms(w), arbiters;

	switch (rng_below(r, 6)) {
	case 0:
		fault_later(w, at, OP_KILL_ALL, node, 0);
		fault_later(w, at + rng_below(r, FIRST_MS) * MS, OP_START, node, 0);
		break;
	case 1:
		fault_later(w, at, OP_STOP, node, PROC_DECIDER + 8 * ms);
		break;
	case 2:
		fault_later_on(w, at, OP_PATH_HANG, node, ms, one(w));
		break;
	case 3:
		fault_later_on(w, at, OP_PATH_ERROR, node, ms, one(w));
		break;
	default:
		arbiters = one(w);
		fault_later_on(w, at, OP_STALL_NODE, node, ms, arbiters | one(w));
		break;
	}
}

/* Faults close together around the first value.  Slow answers make its rounds easier to hit. */
static void first_start(struct world *w)
{
	struct rng *r = &w->trouble.rng;

	w->cover[COVER_FIRST_START]++;
	if (rng_chance(r, 3000))
		fault_later(w, w->now, OP_SPLIT, 0, (uint32_t)rng_next(r));
	for (uint32_t i = 0; i < w->nodes; i++) {
		fault_later_on(w, w->now, OP_SLOW, i, (uint32_t)rng_below(r, 30), all(w));
		fault_later_on(w, w->now + 4 * FIRST_MS * MS, OP_SLOW, i, 0, all(w));
	}
	for (uint64_t i = rng_range(r, 1, 8); i > 0; i--) {
		uint64_t at = w->now + rng_below(r, FIRST_MS * MS);

		hold_up(w, at, (uint32_t)rng_below(r, w->nodes));
	}
	if (rng_chance(r, 3000))
		replace(w, w->now + rng_below(r, FIRST_MS * MS));
}

void trouble_plan(struct world *w)
{
	if (w->trouble.early)
		first_start(w);
	if (may_begin(w, w->now))
		fault_later(w, w->now + rng_below(&w->trouble.rng, w->plan.bound_us / 2),
			    OP_TROUBLE, 0, 0);
}

/* The moment at which an arbiter matters most: around a change of ring. */
void trouble_ring(struct world *w, uint64_t at)
{
	uint64_t hold = w->policy.hold_ms * MS, sync = w->policy.sync_timeout_ms * MS;

	if (w->plan.phase != PHASE_FAULTS || w->plan.calm || !may_begin(w, at - hold) ||
	    !rng_chance(&w->trouble.rng, 2500))
		return;
	at = at > w->now + hold ? at - hold : w->now;
	begin(w, at + rng_below(&w->trouble.rng, hold + sync));
}

void trouble_away(struct world *w, uint64_t at, uint32_t ms)
{
	uint32_t arbiters = minority(w);

	if (arbiters != 0)
		fault_later_on(w, at, OP_ARBITER_FAILS, 0,
			       (uint32_t)rng_range(&w->trouble.rng, ms / 2, ms), arbiters);
}

static bool any_useless(const struct world *w)
{
	bool useless = w->corruption.any;

	for (uint32_t i = 0; i < w->arbiters; i++) {
		const struct sim_arbiter *s = &w->arbiter[i];

		useless |= !arbiter_intact(s) || (s->witness != nullptr && s->witness->lost);
	}
	return useless;
}

/* A node that was added after disk init needs a leader until it has taken its slot over. */
static bool any_can_lead(const struct world *w)
{
	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *n = &w->node[i];

		if (winner_can_cast(w, n) && slots_bit(n) != 0 &&
		    (slot_map_find(&w->header, n->id) != SLOT_NONE || record_last(w, n) != nullptr))
			return true;
	}
	return false;
}

bool trouble_before_first(const struct world *w)
{
	return w->trouble.early && ((any_useless(w) && !agreement_any(w)) || !any_can_lead(w));
}

/* With the last split or loss of power, a minority of the arbiters is lost, too.  That costs no
 * time, if all arbiters were good before. */
void trouble_last(struct world *w)
{
	enum op op;

	if (w->arbiters == 1 || any_useless(w) || !rng_chance(&w->trouble.rng, 5000))
		return;
	op = rng_chance(&w->trouble.rng, 5000) ? OP_ARBITER_HANGS : OP_ARBITER_FAILS;
	w->cover[COVER_ARBITER_LAST]++;
	fault_cause(w, HOW_LAST, op, &w->node[0], 0, minority(w));
}
