/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: patterns of faults. Each places some faults close together, in the order in which a rule is
 * needed.
 */
#include "base/check.h"
#include "tests/sim/world/world.h"

static void pattern_three(struct world *w, uint32_t v, uint32_t u, uint32_t x)
{
	uint64_t hold = (uint64_t)w->policy.hold_ms * 1000;
	uint64_t sync = (uint64_t)w->policy.sync_timeout_ms * 1000;
	uint64_t back = w->plan.bound_us / 2;
	uint64_t at;

	if (rng_chance(&w->frng, 5000)) {
		/* The ring changes again and again while v cannot write and awaits a decision. */
		fault_later(w, w->now, OP_KILL_ALL, u, 0);
		fault_later(w, w->now + 1, OP_ISOLATE, x, 0);
		fault_hook(w, v, OP_PATH_HANG, v, 2 * (uint32_t)w->takeover_ms + 1000,
			   (int64_t)hold / 2, 0);
		for (uint32_t i = 1; i <= 3; i++)
			fault_hook(w, v, OP_CS_RESTART, u,
				   (uint32_t)rng_range(&w->frng, 50, sync / 2000), 0, i * sync);
	} else {
		/* v and u wait until x has stopped. Then the corosync of u ends, and v is cut off
		 * from the next ring while its old vote is still counted. */
		fault_later(w, w->now, OP_ISOLATE, x, 0);
		w->plan.late.v = v;
		fault_hook(w, v, OP_STALL_NODE, x,
			   (uint32_t)rng_range(&w->frng, hold / 2000, sync / 1000),
			   (int64_t)hold / 4, 0);
		fault_hook(w, v, OP_CS_LEAVE, u, (uint32_t)rng_range(&w->frng, 20, 100), 0,
			   sync * 2 / 3);
		fault_hook(w, v, rng_chance(&w->frng, 7000) ? OP_KILL_ALL : OP_PATH_HANG, v,
			   2 * (uint32_t)w->takeover_ms, 0, sync * 2 / 3);
	}
	at = w->now + back;
	fault_later(w, at, OP_START, u, 0);
	fault_later(w, at, OP_START, v, 0);
	fault_later(w, at, OP_START, x, 0);
	fault_later(w, at + rng_below(&w->frng, SEC), OP_MERGE, 0, 0);
}

/* v alone holds the vote and gets the ring of a merge late. Meanwhile u leads, and its ring
 * changes again at once. */
static void pattern_late_member(struct world *w, uint32_t v, uint32_t u, uint32_t x)
{
	uint64_t back = w->plan.bound_us / 2;
	uint64_t merge_at = w->now + back + w->plan.bound_us / 4;

	fault_later(w, w->now, OP_KILL_ALL, x, 0);
	fault_later(w, w->now, OP_ISOLATE, v, 0);
	fault_later(w, merge_at, OP_DELAY_INSTALL, v, 0);
	fault_later(w, merge_at, OP_HOOK, 0, 0);
	w->plan.late.v = v;
	w->plan.late.u = u;
	w->plan.late.x = x;
	fault_later(w, merge_at + 1, OP_MERGE, 0, 0);
	fault_later(w, merge_at + back, OP_START, v, 0);
	fault_later(w, merge_at + back, OP_START, x, 0);
}

void pattern_late_hooks(struct world *w)
{
	uint64_t hold = (uint64_t)w->policy.hold_ms * 1000;
	uint64_t settle = (uint64_t)w->policy.settle_ms * 1000;
	uint32_t v = w->plan.late.v, u = w->plan.late.u, x = w->plan.late.x;

	TRACE(w, "pattern: node %u will see the merge late", w->node[v].id);
	fault_hook(w, u, OP_STOP, v, PROC_DECIDER + 8 * (uint32_t)w->takeover_ms, 0, settle);
	fault_hook(w, u, OP_KILL_ALL, v, 0, 0, settle + hold / 2);
	/* fault_ring() takes any moment between before and after. This one comes after the settle
	 * time. */
	fault_hook(w, u, OP_CS_LEAVE, x, (uint32_t)w->takeover_ms, -(int64_t)settle, settle + hold);
}

/* u has restarted since v wrote last, and an old hello of v reaches u. So u has not seen v run. The
 * decider of v hangs, because a hello for a lost arbiter would replace the old one. */
static void the_target_was_seen_running(struct world *w, uint32_t v, uint32_t u, uint32_t silent_ms)
{
	uint64_t at = w->now + 2 * SEC;
	uint64_t hold = (uint64_t)w->policy.hold_ms * 1000;

	fault_later(w, w->now, OP_STOP, v, PROC_SERVICE + 8 * (5000 + w->policy.hold_ms));
	fault_later(w, at, OP_STOP, v, PROC_DECIDER + 8 * (silent_ms + 5000));
	fault_later(w, at + hold + rng_below(&w->frng, SEC), OP_KILL, u, PROC_DECIDER);
}

/* v is unfit, and a round of u is slow when v is due for eviction. */
static void evict_by_late_beat(struct world *w, uint32_t v, uint32_t u, uint32_t silent_ms)
{
	uint64_t due = w->now + (uint64_t)w->policy.evict_after_ms * MS;
	uint64_t slow = rng_range(&w->frng, 2 * w->policy.interval_ms, w->policy.hold_ms) * MS;

	fault_later(w, w->now, OP_UNFIT, v, silent_ms);
	fault_later(w, due - rng_below(&w->frng, slow), OP_STALL_NODE, u, (uint32_t)(slow / MS));
}

/* u holds the vote without a quorum, because it has not seen all nodes since its corosync started.
 */
static void the_evictor_is_quorate(struct world *w, uint32_t v, uint32_t u, uint32_t x,
				   uint32_t silent_ms)
{
	uint64_t at = w->now + w->plan.bound_us / 4;

	fault_later(w, w->now, OP_POWER_OFF, x, 0);
	fault_later(w, at, OP_CS_RESTART, v, 100);
	fault_later(w, at, OP_CS_RESTART, u, 100);
	at += w->plan.bound_us / 2;
	fault_later(w, at, OP_PATH_HANG, v, silent_ms);
	fault_later(w, at + silent_ms * MS, OP_POWER_ON, x, 0);
}

/* v is due for eviction, and u may not evict it. */
static void pattern_evict(struct world *w, uint32_t v, uint32_t u, uint32_t x)
{
	uint32_t silent_ms = w->policy.evict_after_ms + 2 * (uint32_t)w->takeover_ms + 2000;

	if (w->wait_for_all && x != v && rng_chance(&w->frng, 6000))
		the_evictor_is_quorate(w, v, u, x, silent_ms);
	else if (w->policy.evict_on_score && rng_chance(&w->frng, 5000))
		evict_by_late_beat(w, v, u, silent_ms);
	else
		the_target_was_seen_running(w, v, u, silent_ms);
}

/* A restarted daemon is stopped cleanly while it cannot write its slot, which still publishes an
 * armed watchdog. */
static void pattern_disarm(struct world *w, uint32_t v)
{
	uint64_t at = w->now + w->policy.hold_ms * MS;

	fault_later(w, w->now, OP_PATH_HANG, v, w->evict.dog_ms + 3 * (uint32_t)w->takeover_ms);
	fault_later(w, w->now + rng_below(&w->frng, at - w->now), OP_KILL, v, PROC_DECIDER);
	fault_later(w, at, OP_LEAVE, v, 0);
	fault_later(w, at + w->plan.bound_us, OP_START, v, 0);
}

/* Patterns for evictions and watchdogs. returns: whether this schedule has any. */
static bool pattern_of_eviction(struct world *w, uint32_t v, uint32_t u)
{
	uint32_t x = v;

	if (!w->policy.evict || !rng_chance(&w->frng, 3000))
		return false;
	while (w->nodes > 2 && (x == v || x == u))
		x = (x + 1) % w->nodes;
	if (w->evict.dog_ms != 0 && rng_chance(&w->frng, 4000))
		pattern_disarm(w, v);
	else
		pattern_evict(w, v, u, x);
	return true;
}

/* A round of v begins before its times become longer, and is complete after that. */
static bool pattern_reload(struct world *w, uint32_t v)
{
	uint32_t beat_ms = w->policy.interval_ms;
	uint32_t stall_ms = (uint32_t)rng_range(&w->frng, 2 * beat_ms, w->policy.hold_ms);
	uint64_t at = w->now + rng_range(&w->frng, beat_ms, stall_ms) * MS;

	if (!w->slower || !rng_chance(&w->frng, 3000))
		return false;
	fault_later(w, w->now, OP_STALL_NODE, v, stall_ms);
	fault_later(w, at, OP_RELOAD, v, 1 + (uint32_t)rng_below(&w->frng, 3));
	fault_later(w, at + rng_below(&w->frng, 2 * w->takeover_ms) * MS, OP_RELOAD, v, 0);
	return true;
}

/* v loses its vote by a pause of its paths, and is cut off around the time when it gets the vote
 * back. This has its own random numbers. */
void pattern_old_yes(struct world *w)
{
	struct rng r = { w->seed ^ 0x01d7e5 };
	uint32_t v = (uint32_t)rng_below(&r, w->nodes);
	uint32_t pause_ms = (uint32_t)rng_range(&r, w->policy.hold_ms, 2 * w->policy.dead_ms);
	uint64_t at = w->now + rng_below(&r, w->plan.heal_at - w->now);

	if (!class_allows_all(w) || !rng_chance(&r, 2500))
		return;
	fault_later_on(w, at, OP_STALL_NODE, v, pause_ms, (1u << w->arbiters) - 1);
	if (rng_chance(&r, 3000))
		fault_later(w, at + rng_below(&r, pause_ms * MS), OP_ISOLATE, v, 0);
	else
		fault_later(w, at, OP_CUT_AT_YES, v,
			    rng_chance(&r, 5000) ? 3 * (uint32_t)w->takeover_ms : 0);
	fault_later(w, at + w->plan.bound_us / 2, OP_MERGE, 0, 0);
}

void pattern(struct world *w)
{
	uint32_t v = (uint32_t)rng_below(&w->frng, w->nodes);
	uint32_t u = (v + 1 + (uint32_t)rng_below(&w->frng, w->nodes - 1)) % w->nodes;
	uint64_t hold = (uint64_t)w->policy.hold_ms * 1000;
	uint64_t timeout = (uint64_t)w->policy.timeout_ms * 1000;
	uint64_t sync = (uint64_t)w->policy.sync_timeout_ms * 1000;
	uint64_t back = w->plan.bound_us / 2;
	uint32_t side = rng_chance(&w->frng, 5000) ? v : u;
	uint32_t seed = (uint32_t)rng_next(&w->frng);
	enum op cut = w->nodes > 2 && rng_chance(&w->frng, 3000) ? OP_SPLIT : OP_ISOLATE;

	uint64_t next = 2 * back;
	uint32_t ms, which;

	if (pattern_reload(w, v) || pattern_of_eviction(w, v, u)) {
		next += (uint64_t)w->policy.evict_after_ms * MS + 2 * w->takeover_ms * MS;
		if (w->now + next + back < w->plan.heal_at)
			queue_push(w, w->now + next, EV_FAULT, 0, 0, OP_PATTERN);
		return;
	}
	switch (rng_below(&w->frng, w->nodes > 2 ? 9 : 5)) {
	case 0: /* the whole daemon dies just before its ring changes */
		fault_later(w, w->now, cut, side, seed);
		fault_hook(w, v, OP_KILL_ALL, v, 0, (int64_t)timeout, 0);
		fault_later(w, w->now + back, OP_START, v, 0);
		break;
	case 1: /* the decider restarts around the ring change, its disk slow or gone */
		fault_later(w, w->now, cut, side, seed);
		fault_hook(w, v, OP_KILL, v, PROC_DECIDER, (int64_t)hold, sync);
		if (rng_chance(&w->frng, 5000))
			fault_hook(w, v, OP_STALL_NODE, v, random_ms(w), (int64_t)hold, sync);
		break;
	case 2: /* a merge that one node sees late or never */
		fault_later(w, w->now, cut, side, seed);
		fault_later(w, w->now + back - 1, OP_DELAY_INSTALL, v, 0);
		fault_later(w, w->now + back, OP_MERGE, 0, 0);
		if (rng_chance(&w->frng, 6000)) {
			ms = random_ms(w);
			fault_later(w, w->now + back - 200 + rng_below(&w->frng, hold),
				    OP_STALL_NODE, v, ms);
		}
		fault_later(w, w->now + back + rng_below(&w->frng, 3 * hold), cut, side, seed);
		back *= 2;
		break;
	case 3: /* the path hangs, then a cut */
		ms = random_ms(w) + (uint32_t)w->takeover_ms;
		fault_later(w, w->now + rng_below(&w->frng, 2 * SEC), OP_PATH_HANG, v, ms);
		fault_later(w, w->now, cut, side, seed);
		break;
	case 4: /* processes stop around the ring change */
		fault_later(w, w->now, cut, side, seed);
		which = (uint32_t)rng_below(&w->frng, 3);
		fault_hook(w, v, OP_STOP, v, which + 8 * random_ms(w), (int64_t)timeout, sync);
		fault_hook(w, u, OP_KILL, u, PROC_DECIDER, (int64_t)hold, sync);
		break;
	case 5:
	case 6:
		pattern_three(w, v, u,
			      (uint32_t)((v + 1) % w->nodes == u ? (u + 1) % w->nodes
								 : (v + 1) % w->nodes));
		break;
	default:
		pattern_late_member(
			w, v, u, (v + 1) % w->nodes == u ? (u + 1) % w->nodes : (v + 1) % w->nodes);
		back *= 2;
		break;
	}
	fault_later(w, w->now + back + rng_below(&w->frng, SEC), OP_MERGE, 0, 0);
	if (w->now + 3 * back < w->plan.heal_at)
		queue_push(w, w->now + 2 * back + rng_below(&w->frng, back), EV_FAULT, 0, 0,
			   OP_PATTERN);
}
