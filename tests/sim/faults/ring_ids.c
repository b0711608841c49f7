/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: ring ids that are used again. Corosync keeps the sequence of its last ring in a file. If
 * that file is lost, a later ring can have the id of an older one, perhaps with other members.
 * Another node may still believe to be in the older ring. These faults have their own random
 * numbers.
 */
#include "tests/sim/world/world.h"

void ringid_open(struct world *w)
{
	w->ring_ids.rng.state = w->seed ^ 0x41b91d5u;
	w->ring_ids.forgetful = class_allows_all(w) && w->nodes > 1 &&
				rng_chance(&w->ring_ids.rng, 400);
}

/* One node is cut off. Before it notices, all the others begin again with the first ring sequence.
 */
static void day(struct world *w, uint64_t at)
{
	uint32_t v = (uint32_t)rng_below(&w->ring_ids.rng, w->nodes);
	uint64_t token = (uint64_t)w->policy.token_ms * 1000;

	fault_later(w, at, OP_ISOLATE, v, 0);
	for (uint32_t i = 0; i < w->nodes; i++) {
		if (i == v)
			continue;
		uint32_t down_ms = (uint32_t)rng_range(&w->ring_ids.rng, 20, 100);

		fault_later(w, at + rng_below(&w->ring_ids.rng, token / 4), OP_CS_RESTART, i,
			    down_ms);
	}
	fault_later(w, at + rng_below(&w->ring_ids.rng, w->plan.bound_us), OP_MERGE, 0, 0);
}

void ringid_plan(struct world *w)
{
	uint64_t at = w->now + rng_below(&w->ring_ids.rng, 4 * SEC);

	for (uint64_t i = rng_range(&w->ring_ids.rng, 1, 3); i > 0 && w->ring_ids.forgetful; i--) {
		day(w, at);
		at += w->plan.bound_us / 2 + rng_below(&w->ring_ids.rng, w->plan.bound_us);
	}
}

uint64_t ringid_kept(struct world *w, struct node *n)
{
	if (!n->forgets && (!w->ring_ids.forgetful || !rng_chance(&w->ring_ids.rng, 9000)))
		return n->vq.seq;
	TRACE(w, "node %u: what it knew of rings is lost", n->id);
	w->cover[COVER_RING_LOST]++;
	n->forgets = false;
	return 0;
}

void ringid_formed(struct world *w, const struct ring *r)
{
	bool others = false, again = false;

	if (!w->ring_ids.forgetful && !w->story)
		return;
	for (uint32_t i = 0; i < w->net.ring_count; i++) {
		const struct ring *old = &w->net.ring[i];

		if (old == r || !ring_same(&old->id, &r->id))
			continue;
		again = true;
		others |= old->members != r->members;
	}
	w->cover[COVER_RING_AGAIN] += again;
	w->cover[COVER_RING_OTHERS] += others;
	for (uint32_t i = 0; i < w->nodes && others; i++) {
		const struct node *n = &w->node[i];

		if (n->vq.ring >= 0 && &w->net.ring[n->vq.ring] != r &&
		    ring_same(&w->net.ring[n->vq.ring].id, &r->id) &&
		    (r->members & slot_bit(i)) == 0) {
			TRACE(w, "node %u: believes to be in %s", n->id,
			      totem_ring_text(w, n->vq.ring));
			w->cover[COVER_RING_BELIEVED]++;
		}
	}
}
