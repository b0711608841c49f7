/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: schedules in which several things go wrong together. A daemon dies while its voter stands
 * still and new rings form. A quorum device is taken away and given back. Daemons start again and
 * again. A node boots alone while another one dies. These faults have their own random numbers, so
 * schedules without them stay the same.
 */
#include "base/check.h"
#include "tests/sim/world/world.h"

enum { COMBINED_WILD = 1600, COMBINED_GENTLE = 1200 }; /* per 10,000 schedules */

static uint32_t some_ms(struct world *w, uint64_t lo, uint64_t hi)
{
	return (uint32_t)rng_range(&w->combined, lo, hi);
}

/* From less than an interval to more than the takeover time. */
static uint32_t duration(struct world *w)
{
	static const uint32_t most[] = { 1, 2, 6, 12 };
	uint32_t k = most[rng_below(&w->combined, 4)];

	return some_ms(w, 5, k * w->takeover_ms / 4);
}

/* The voter of v stands still while the corosync of u restarts. Each new ring arms votequorum's
 * timer again. Meanwhile the decider or the whole daemon of v is killed, often after the counted
 * time. */
static void deaf_voter(struct world *w, uint32_t v, uint32_t u)
{
	uint32_t sync_ms = w->node[v].conf.sync_timeout_ms,
		 counted_ms = sync_ms + w->node[v].conf.timeout_ms;
	uint32_t ring_ms = some_ms(w, 1, sync_ms / 4), stop_ms, kill_ms;
	bool whole = rng_chance(&w->combined, 5000);

	for (uint64_t i = rng_range(&w->combined, 1, 4); i > 0; i--) {
		fault_later(w, w->now + ring_ms * MS, OP_CS_RESTART, u, some_ms(w, 20, 60));
		ring_ms += some_ms(w, sync_ms / 2, sync_ms);
	}
	stop_ms = ring_ms + some_ms(w, 0, counted_ms);
	kill_ms = some_ms(w,
			  rng_chance(&w->combined, 7000) && counted_ms < stop_ms ? counted_ms : 0,
			  stop_ms);
	fault_later(w, w->now, OP_STOP, v, PROC_VOTER + 8 * stop_ms);
	if (rng_chance(&w->combined, 5000)) {
		uint32_t stall_ms = duration(w);

		fault_later(w, w->now + some_ms(w, kill_ms, stop_ms) * MS, OP_STALL_NODE, v,
			    stall_ms);
	}
	if (!whole) {
		fault_later(w, w->now + kill_ms * MS, OP_KILL, v, PROC_DECIDER);
		return;
	}
	fault_later(w, w->now + kill_ms * MS, OP_KILL_ALL, v, 0);
	kill_ms += rng_chance(&w->combined, 5000) ? some_ms(w, 5, 300) : duration(w);
	fault_later(w, w->now + kill_ms * MS, OP_START, v, 0);
}

/* Around a change of ring, the configuration of v has no quorum.device for a while, or its daemon
 * is stopped and started. */
static void device_away(struct world *w, uint32_t v, uint32_t u)
{
	uint64_t hold = (uint64_t)w->policy.hold_ms * 1000;
	uint64_t sync = (uint64_t)w->policy.sync_timeout_ms * 1000;
	uint32_t ms = duration(w);

	switch (rng_below(&w->combined, 4)) {
	case 0: /* the ring changes meanwhile */
		fault_later(w, w->now, OP_DEVICE, v, ms);
		fault_later(w, w->now + some_ms(w, 0, ms) * MS, OP_CS_RESTART, u, 20);
		break;
	case 1: /* just before or after */
		fault_hook(w, v, OP_DEVICE, v, ms, (int64_t)hold, sync);
		fault_later(w, w->now, OP_ISOLATE, rng_chance(&w->combined, 5000) ? v : u, 0);
		break;
	case 2:
		fault_hook(w, v, OP_DEVICE, v, ms, (int64_t)hold, sync);
		fault_hook(w, u, OP_DEVICE, u, duration(w), (int64_t)hold, sync);
		fault_later(w, w->now, OP_CS_RESTART, u, duration(w));
		break;
	default:
		fault_hook(w, v, OP_LEAVE, v, 0, (int64_t)hold, sync);
		fault_later(w, w->now, OP_ISOLATE, rng_chance(&w->combined, 5000) ? v : u, 0);
		fault_later(w, w->now + 3 * sync + ms * MS, OP_START, v, 0);
		break;
	}
}

/* The decider or the whole daemon of v starts again and again. returns: for how long, ms. */
static uint32_t crash_loop(struct world *w, uint32_t v)
{
	uint32_t t = w->policy.dead_ms, ms = 0;
	bool often = rng_chance(&w->combined, 5000), whole = rng_chance(&w->combined, 4000);

	for (uint64_t i = rng_range(&w->combined, 4, often ? 16 : 8); i > 0; i--) {
		fault_later(w, w->now + ms * MS, whole ? OP_KILL_ALL : OP_KILL, v, PROC_DECIDER);
		if (whole)
			fault_later(w, w->now + (ms + some_ms(w, 5, t / 8)) * MS, OP_START, v, 0);
		ms += often ? some_ms(w, t / 6, t) : some_ms(w, t + t / 8, 3 * t);
	}
	return ms;
}

/* Meanwhile the network splits, or a node of the other ring dies. */
static void crash_loops(struct world *w, uint32_t v, uint32_t u, uint32_t x)
{
	uint32_t ms = crash_loop(w, v), at;

	if (w->nodes > 2 && rng_chance(&w->combined, 2500))
		(void)crash_loop(w, u);
	for (uint64_t i = rng_range(&w->combined, 1, 3); i > 0; i--) {
		uint32_t one = rng_chance(&w->combined, 5000) ? u : x;

		at = some_ms(w, 0, ms * 2 / 3);
		switch (rng_below(&w->combined, 4)) {
		case 0:
			fault_later(w, w->now + at * MS, OP_SPLIT, 0,
				    (uint32_t)rng_next(&w->combined));
			break;
		case 1:
			fault_later(w, w->now + at * MS, OP_ISOLATE, one, 0);
			break;
		default:
			fault_later(w, w->now + at * MS, OP_POWER_OFF, one, 0);
			fault_later(w, w->now + (at + duration(w)) * MS, OP_POWER_ON, one, 0);
			break;
		}
	}
}

/* Checks rank first, so a node that fails them in a split rightly loses to v if v passes. */
static void let_clientless_lose(struct world *w, uint32_t v, uint64_t until)
{
	for (struct node *n = w->node; n < w->node + w->nodes; n++) {
		if (n->checks.clientless && !w->node[v].checks.clientless)
			n->lasting.may_lose_until = max_u64(n->lasting.may_lose_until, until);
	}
}

/* v is fenced and boots in a ring of its own. Then u dies before the other nodes have a ring
 * without v. */
static void boot_alone(struct world *w, uint32_t v, uint32_t u)
{
	uint32_t token_ms = w->policy.token_ms;
	uint32_t detect_ms = token_ms + w->policy.consensus_ms;
	uint32_t on_ms = some_ms(w, 10, token_ms / 2);
	uint64_t dies = w->now + (on_ms + some_ms(w, 200, detect_ms)) * MS;
	uint32_t ms = duration(w);

	fault_later(w, w->now, OP_POWER_OFF, v, 0);
	fault_later(w, w->now + 1, OP_ISOLATE, v, 0);
	fault_later(w, w->now + on_ms * MS, OP_POWER_ON, v, 0);
	if (w->class == CLASS_GENTLE) {
		let_clientless_lose(w, v, w->now + w->plan.bound_us);
		fault_later(w, dies, OP_POWER_OFF, u, 0);
		fault_later(w, w->now + w->plan.bound_us, OP_MERGE, v, 0);
		fault_later(w, w->now + w->plan.bound_us * 3 / 2, OP_POWER_ON, u, 0);
		return;
	}
	if (w->class == CLASS_FREEZE && rng_chance(&w->combined, 7000)) {
		fault_later(w, dies, OP_FREEZE, u, detect_ms + ms);
	} else if (rng_chance(&w->combined, 2500)) {
		fault_later(w, dies, OP_CS_RESTART, u, ms);
	} else {
		fault_later(w, dies, OP_POWER_OFF, u, 0);
		fault_later(w, dies + (500 + 2 * ms) * MS, OP_POWER_ON, u, 0);
	}
	fault_later(w, dies + (detect_ms + duration(w)) * MS, OP_MERGE, 0, 0);
}

static void pick(struct world *w, uint32_t *v, uint32_t *u, uint32_t *x)
{
	*v = (uint32_t)rng_below(&w->combined, w->nodes);
	*u = (*v + 1 + (uint32_t)rng_below(&w->combined, w->nodes - 1)) % w->nodes;
	*x = *u;
	while (w->nodes > 2 && (*x == *v || *x == *u))
		*x = (uint32_t)rng_below(&w->combined, w->nodes);
}

void combined_next(struct world *w)
{
	uint64_t next = w->plan.bound_us / 2 + rng_below(&w->combined, w->plan.bound_us / 2);
	uint32_t v, u, x;

	pick(w, &v, &u, &x);
	switch (rng_below(&w->combined, 4)) {
	case 0:
		deaf_voter(w, v, u);
		break;
	case 1:
		device_away(w, v, u);
		break;
	case 2:
		crash_loops(w, v, u, x);
		break;
	default:
		boot_alone(w, v, u);
		break;
	}
	fault_later(w, w->now + next, OP_MERGE, 0, 0);
	if (w->now + 2 * next < w->plan.heal_at)
		fault_later(w, w->now + next + some_ms(w, 1, 1000) * MS, OP_COMBINED, 0, 0);
}

/* Must the nodes go on serving that are left without v and u? They must if they outweigh v, which
 * has booted and is less active than they are. If v is heavier than a single node, it borrows the
 * votes of that node. */
static bool outweigh(const struct world *w, uint32_t v, uint32_t u)
{
	uint64_t votes = 0, weight = 0;
	uint32_t count = 0;

	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *n = &w->node[i];

		/* One node loses its disk at this time. That is enough. */
		if (n->impaired)
			return false;
		if (i == v || i == u || n->absent || n->device.unregistered)
			continue;
		votes += n->votes;
		weight += n->weight;
		count++;
	}
	if (count == 1 && weight < w->node[v].weight)
		return false;
	return votes > w->node[v].votes ||
	       (votes == w->node[v].votes && weight >= w->node[v].weight);
}

uint64_t combined_open(struct world *w)
{
	uint32_t v, u, x;

	w->combined.state = w->seed ^ 0xbadda7u;
	if (w->nodes < 2 || w->class == CLASS_PRIVATE ||
	    !rng_chance(&w->combined, w->class == CLASS_GENTLE ? COMBINED_GENTLE : COMBINED_WILD))
		return 0;
	if (w->class != CLASS_GENTLE) {
		fault_later(w, w->now + rng_below(&w->combined, w->plan.bound_us / 4), OP_COMBINED,
			    0, 0);
		return 0;
	}
	pick(w, &v, &u, &x);
	if (w->nodes == 2 || w->plan.standing || w->policy.algorithm != ALGORITHM_LMS ||
	    !outweigh(w, v, u))
		return 0;
	boot_alone(w, v, u);
	return 2 * w->plan.bound_us;
}

/* ---- did it happen? ---- */

/* Is a node cut off, or does a node still show a ring that is broken? */
static bool broken(const struct world *w)
{
	for (uint32_t i = 0; i < w->nodes; i++)
		if (totem_reachable(w, i) && w->node[i].vq.ring >= 0 &&
		    (w->net.part[i] != w->net.part[0] || !totem_ring_intact(w, w->node[i].vq.ring)))
			return true;
	return false;
}

void combined_killed(struct world *w, struct node *n, bool whole)
{
	uint64_t life = w->now - n->history.started_at, t = (uint64_t)w->policy.dead_ms * MS;

	if (!n->power || !n->proc[PROC_DECIDER].alive)
		return;
	if (n->proc[PROC_VOTER].alive && n->proc[PROC_VOTER].stopped && n->vq.up && !n->vq.frozen &&
	    n->vq.ring >= 0 && n->voter.known.ring >= 0 && n->voter.known.ring != n->vq.ring)
		w->cover[whole ? COVER_DEAF_ALL : COVER_DEAF]++;
	if (life >= 3 * t)
		n->loop.shorter = n->loop.longer = 0;
	else if (life < t)
		n->loop.shorter++;
	else
		n->loop.longer++;
	if (!broken(w))
		return;
	w->cover[COVER_LOOP_SHORT] += life < t && n->loop.shorter >= 3;
	w->cover[COVER_LOOP_LONG] += life >= t && n->loop.longer >= 3;
}

/* Node i has a new ring that k belongs to. Does k still have an older one? */
static bool spread_to(const struct world *w, uint32_t i, uint32_t k)
{
	int ring = w->node[i].vq.ring, old = w->node[k].vq.ring;

	return totem_reachable(w, i) && totem_reachable(w, k) && w->net.part[i] == w->net.part[k] &&
	       old >= 0 && old < ring && (w->net.ring[ring].members & slot_bit(k)) != 0;
}

/* Is there a node that does not have the ring of i yet? */
static bool spreads(const struct world *w, uint32_t i)
{
	for (uint32_t k = 0; k < w->nodes; k++)
		if (spread_to(w, i, k))
			return true;
	return false;
}

/* Has a grant for this ring been on any arbiter? */
static bool decided(const struct world *w, const struct ring *r)
{
	const struct grants *g = &w->grants;

	for (uint32_t i = 0; i < g->count; i++)
		if (g->list[i].grant.set != 0 && ring_same(&g->list[i].grant.ring, &r->id))
			return true;
	return false;
}

/* u dies while its ring is still being installed or not yet decided. The nodes that do not have
 * the ring will never get it. So for a moment all these nodes lose their quorum: some are granted
 * the vote, and the others poll "no". */
static uint64_t forming(const struct world *w, uint32_t u)
{
	uint64_t in = 0;

	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct ring *r = w->node[i].vq.ring >= 0 ? &w->net.ring[w->node[i].vq.ring]
							       : nullptr;

		if (r != nullptr && (r->members & slot_bit(u)) != 0 && totem_reachable(w, i) &&
		    (spreads(w, i) || !decided(w, r)))
			in |= r->members;
	}
	return in & ~slot_bit(u);
}

/* u dies, and no other node of its ring casts. A daemon that started a moment ago still waits for
 * late writes of its predecessor, or for a grant. So it has no vote when the next ring forms. (A
 * node boots in up to 2.5 s, and the next fault is due half a bound after its power.) */
static uint64_t returning(const struct world *w, const struct node *u)
{
	uint64_t in = 0;

	if (!u->power || u->vq.frozen || !u->vq.cast)
		return 0;
	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *n = &w->node[i];

		if (n == u || n->vq.ring != u->vq.ring || !totem_reachable(w, i))
			continue;
		if (n->vq.cast)
			return 0;
		if (!proc_runs(n, PROC_DECIDER) ||
		    w->now < n->history.started_at + w->plan.bound_us / 2)
			in |= slot_bit(i);
	}
	return in;
}

/* These nodes may lose their quorum once when u dies. They must have it again half a bound later.
 */
static void expect_loss(struct world *w, const struct node *u)
{
	uint64_t by = w->now + w->plan.bound_us / 2, in = forming(w, u->index) | returning(w, u);

	for (uint32_t i = 0; i < w->nodes; i++) {
		struct node *n = &w->node[i];

		if ((in & slot_bit(i)) != 0 && n->lasting.was_quorate &&
		    n->lasting.may_lose_until < by)
			n->lasting.may_lose_until = n->lasting.back_by = by;
	}
	if (in != 0)
		fault_later(w, by, OP_BACK, u->index, 0);
}

/* The moment is over. */
void combined_back(struct world *w)
{
	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *n = &w->node[i];

		if (n->lasting.back_by == w->now && n->lasting.may_lose_until <= w->now &&
		    n->power && n->vq.up && !n->vq.quorate)
			fail(w, "L2: node %u did not get its quorum back", n->id);
	}
}

/* u dies or stands still from now on. Is there a node that has booted since the others got their
 * ring, and is in a ring of its own? */
void combined_death(struct world *w, const struct node *u)
{
	const struct ring *r = u->vq.ring >= 0 ? &w->net.ring[u->vq.ring] : nullptr;

	if (w->class == CLASS_GENTLE)
		expect_loss(w, u);
	for (uint32_t i = 0; i < w->nodes && r != nullptr && u->power && !u->vq.frozen; i++) {
		const struct node *v = &w->node[i];

		if (v != u && v->vq.up && v->vq.ring >= 0 && v->vq.life_at > u->vq.ring_at &&
		    (r->members & slot_bit(i)) != 0 &&
		    w->net.ring[v->vq.ring].members == slot_bit(i))
			w->cover[w->class == CLASS_GENTLE ? COVER_BOOTED_GENTLE : COVER_BOOTED]++;
	}
}
