/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: how configurations change in random schedules: times that are longer than those of the other
 * nodes for a while, and nodes that come to the node list and leave it.  These faults have their
 * own random numbers, so schedules without them stay the same.
 */
#include "base/check.h"
#include "rules/timing.h"
#include "tests/sim/world/world.h"

/* Of 10,000 wild and directed schedules, so many have nodes with a longer lease or counted time;
 * with a longer interval as well; and with a node list that changes. */
enum { SLOWER = 1500, SLOWER_BEATS = 700, LISTS = 800 };

/* in: always, of enum longer, and one of `choice` numbers added to it. */
static void reloads(struct world *w, struct rng *r, uint32_t always, uint32_t choice)
{
	for (uint32_t i = 0; i < w->nodes; i++) {
		uint64_t at = rng_below(r, 10 * SEC);

		for (uint32_t k = 0; k < 6 && rng_chance(r, 6000); k++) {
			w->cover[COVER_SLOWER] += k % 2 == 0;
			fault_later(w, at, OP_RELOAD, i,
				    k % 2 == 0 ? always + (uint32_t)rng_below(r, choice) : 0);
			at += rng_below(r, 20 * SEC);
		}
	}
}

/* Now and then some nodes have longer times for a while. The takeover time of a node follows from
 * the times in its slot, and from those with which its votequorum may have armed its timer. */
void changes_slower(struct world *w, struct timings *t)
{
	struct rng r = { w->seed ^ 0x510e4u }, beats = { w->seed ^ 0xbea75u };
	bool may = class_allows_all(w);

	for (uint32_t i = 0; i < w->nodes; i++)
		w->node[i].conf = config_times(w, &w->node[i], 0);
	w->interval_ms = w->policy.interval_ms;
	w->slower = may && rng_chance(&r, SLOWER);
	if (w->slower)
		reloads(w, &r, 1, 3);
	if (may && rng_chance(&beats, SLOWER_BEATS)) {
		w->slower = true;
		w->interval_ms = t->interval_ms = w->policy.hold_ms / 3;
		reloads(w, &beats, LONGER_T, 4);
	}
	if (!w->slower)
		return;
	t->counted_ms *= 2;
	t->hold_ms *= 2;
	t->poll_ms *= 2;
}

/* ---- how it changes in random schedules ---- */

static bool sound(const struct node *n)
{
	return !n->absent && !n->device.unregistered && !n->impaired;
}

/* A node that is in no mask, by chance; w->nodes: there is none. */
static uint32_t pick(const struct world *w, struct rng *r, uint64_t except)
{
	uint32_t from = (uint32_t)rng_below(r, w->nodes);

	for (uint32_t k = 0; k < w->nodes; k++) {
		uint32_t i = (from + k) % w->nodes;

		if ((except & slot_bit(i)) == 0)
			return i;
	}
	return w->nodes;
}

/* A node that comes later has no slot. If the disk has one slot less than there are nodes, the
 * last slot is the missing one. */
static void take_slots(struct world *w)
{
	struct change *c = &w->change;

	for (uint32_t i = 0; i < w->nodes; i++) {
		struct node *n = &w->node[i];

		if ((c->coming & slot_bit(i)) == 0)
			continue;
		w->map.node_id[n->place.index] = 0;
		if (c->replace && n->place.index != w->nodes - 1) {
			w->map.node_id[n->place.index] = w->map.node_id[w->nodes - 1];
			w->map.node_id[w->nodes - 1] = 0;
		}
	}
	if (c->replace)
		w->slots = w->map.count = w->nodes - 1;
	for (uint32_t i = 0; i < w->nodes; i++)
		w->node[i].place.index = slot_map_find(&w->map, w->node[i].id);
	w->header = w->map;
}

/* At least one node can lead, is always listed and has a slot. */
void changes_open(struct world *w)
{
	struct change *c = &w->change;
	uint64_t not_sound = 0, taken, extra_us;
	uint32_t anchor;

	c->rng.state = w->seed ^ 0x1157edu;
	if (!class_allows_all(w) || w->nodes < 2 || w->renewals.on || !rng_chance(&c->rng, LISTS))
		return;
	for (uint32_t i = 0; i < w->nodes; i++)
		not_sound |= sound(&w->node[i]) ? 0 : slot_bit(i);
	anchor = pick(w, &c->rng, not_sound);
	if (anchor == w->nodes)
		return;
	c->anchor = anchor;
	taken = slot_bit(anchor);
	c->any = true;
	if (w->nodes == 2 ? rng_chance(&c->rng, 6000) : rng_chance(&c->rng, 7500))
		c->coming = slot_bit(pick(w, &c->rng, taken));
	if (c->coming != 0 && w->nodes > 3 && rng_chance(&c->rng, 3000))
		c->coming |= slot_bit(pick(w, &c->rng, taken | c->coming));
	taken |= c->coming;
	if (c->coming == 0 || (taken != all_nodes(w) && rng_chance(&c->rng, 7000)))
		c->leaving = slot_bit(pick(w, &c->rng, taken));
	c->replace = __builtin_popcountll(c->coming) == 1 && c->leaving != 0 &&
		     rng_chance(&c->rng, 6000);
	w->unlisted = c->coming;
	take_slots(w);
	config_votes(w);
	/* The owner of a slot must be silent before the slot is given to another node, which
	 * watches it. */
	extra_us = (2 * w->takeover_ms + w->policy.late_ms) * MS;
	w->plan.bound_us += extra_us;
	w->plan.end_at += 2 * extra_us;
}

static uint32_t first_of(uint64_t mask)
{
	return (uint32_t)__builtin_ctzll(mask);
}

/* A second node leaves as well, and `out` returns.  One of the two slots has changed hands by then,
 * so `out` may get another one than it had.  An arbiter that was away still shows the old map. */
static void plan_move(struct world *w, uint32_t out, uint64_t at, uint64_t span)
{
	struct change *c = &w->change;
	uint32_t second;

	if (w->arbiters == 1 || w->nodes < 4)
		return;
	second = pick(w, &c->rng, c->coming | c->leaving | slot_bit(c->anchor));
	c->leaving |= slot_bit(second);
	fault_later(w, at + rng_below(&c->rng, 3 * SEC), OP_RETIRE, second, 0);
	trouble_away(w, at, (uint32_t)((8 * SEC + span / 2) / MS));
	fault_later(w, at + 8 * SEC + rng_below(&c->rng, span / 2), OP_ENLIST, out, 0);
}

/* One node takes the place of the other. Now and then they change again. */
static void plan_replace(struct world *w, uint64_t from, uint64_t span)
{
	struct change *c = &w->change;
	uint32_t in = first_of(c->coming), out = first_of(c->leaving);
	uint64_t at = from + rng_below(&c->rng, span / 2);

	fault_later(w, at, OP_RETIRE, out, 0);
	fault_later(w, at + rng_below(&c->rng, 5 * SEC), OP_ENLIST, in, 0);
	if (!rng_chance(&c->rng, 4000)) {
		plan_move(w, out, at, span);
		return;
	}
	at += 5 * SEC + rng_below(&c->rng, span / 2);
	fault_later(w, at, OP_RETIRE, in, 0);
	fault_later(w, at + rng_below(&c->rng, 5 * SEC), OP_ENLIST, out, 0);
}

void changes_plan(struct world *w)
{
	struct change *c = &w->change;
	uint64_t from = w->takeover_ms * MS + 2 * SEC, span, at;

	if (!c->any || w->plan.heal_at <= from + 5 * SEC)
		return;
	span = w->plan.heal_at - from;
	if (c->replace) {
		plan_replace(w, from, span);
		return;
	}
	for (uint64_t m = c->coming; m != 0; m &= m - 1)
		fault_later(w, from + rng_below(&c->rng, span * 3 / 4), OP_ENLIST, first_of(m), 0);
	if (c->leaving == 0)
		return;
	at = from + rng_below(&c->rng, span / 2);
	fault_later(w, at, OP_RETIRE, first_of(c->leaving), 0);
	if (rng_chance(&c->rng, 6000))
		fault_later(w, at + SEC + rng_below(&c->rng, span / 2), OP_ENLIST,
			    first_of(c->leaving), 0);
}

/* The file is copied and reloaded node by node: by a script, or by hand. */
static void spread(struct world *w)
{
	struct change *c = &w->change;
	uint64_t most = rng_chance(&c->rng, 5000) ? 20 * MS : 5 * SEC;

	for (uint32_t i = 0; i < w->nodes; i++)
		fault_later(w, w->now + rng_below(&c->rng, most), OP_LIST, i, 0);
}

void changes_enlist(struct world *w, struct node *n)
{
	struct change *c = &w->change;
	uint64_t bit = slot_bit(n->index);

	if ((w->unlisted & bit) == 0)
		return;
	TRACE(w, "node %u: is added to the node list", n->id);
	w->cover[COVER_LISTED]++;
	w->cover[COVER_LISTED_AGAIN] += (c->removed & bit) != 0;
	/* It was not shut down yet. */
	proc_power(w, n, false);
	w->unlisted &= ~bit;
	c->retiring &= ~bit;
	config_list(w, n);
	spread(w);
	fault_later(w, w->now + rng_below(&c->rng, 3 * SEC), OP_ENTER, n->index, 0);
}

void changes_enter(struct world *w, struct node *n)
{
	for (uint32_t i = 0; i < w->nodes && !n->power && !changes_off(w, n); i++)
		if (w->node[i].power && (w->node[i].conf.listed & slot_bit(n->index)) == 0) {
			w->cover[COVER_ENTERED_EARLY]++;
			break;
		}
	proc_power(w, n, true);
}

/* The node is shut down, in order or not, and then taken out of the list. Or it is taken out while
 * it runs. */
void changes_retire(struct world *w, struct node *n)
{
	struct change *c = &w->change;
	uint64_t at = w->now + rng_range(&c->rng, SEC / 5, 3 * SEC);

	if ((w->unlisted & slot_bit(n->index)) != 0)
		return;
	TRACE(w, "node %u: retires", n->id);
	c->retiring |= slot_bit(n->index);
	if (rng_chance(&c->rng, 7500))
		proc_leave(w, n);
	if (rng_chance(&c->rng, 2500)) {
		fault_later(w, at + rng_below(&c->rng, (uint64_t)w->policy.late_ms * MS),
			    OP_POWER_OFF, n->index, 0);
	} else {
		fault_later(w, at, OP_POWER_OFF, n->index, 0);
		at += SEC / 10 + rng_below(&c->rng, 3 * SEC);
	}
	fault_later(w, at, OP_DELIST, n->index, 0);
}

void changes_delist(struct world *w, struct node *n)
{
	struct change *c = &w->change;
	uint64_t bit = slot_bit(n->index);

	if ((c->retiring & bit) == 0 || (w->unlisted & bit) != 0)
		return;
	/* A write that hangs in the kernel of this node could land when the slot belongs to
	 * another node. So the node is switched off first. */
	if (n->power && !worker_quiet_all(w, n)) {
		proc_power(w, n, false);
		fault_later(w, w->now + SEC / 10, OP_DELIST, n->index, 0);
		if (!w->plan.calm)
			return;
	}
	TRACE(w, "node %u: is taken out of the node list", n->id);
	w->cover[COVER_UNLISTED]++;
	w->cover[COVER_UNLISTED_RUNNING] += n->power;
	w->unlisted |= bit;
	c->removed |= bit;
	spread(w);
}

bool changes_off(const struct world *w, const struct node *n)
{
	return !w->story && ((w->unlisted | w->change.retiring) & slot_bit(n->index)) != 0;
}

void changes_heal(struct world *w)
{
	if (!w->change.any)
		return;
	for (uint32_t i = 0; i < w->nodes; i++) {
		changes_delist(w, &w->node[i]);
		if (changes_off(w, &w->node[i]))
			proc_power(w, &w->node[i], false);
	}
	for (uint32_t i = 0; i < w->nodes; i++)
		config_list(w, &w->node[i]);
}
