/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which node has which slot (protocol.md#slots). The map is part of the agreed value, and
 * only a leader changes it, by an ordinary proposal.
 *
 * A slot that was once used stays in use, and every read includes it. A node that inherits the slot
 * of a removed node carries on the ballots in that slot. So a newer map always contains the slots
 * of an older one, and no reader misses a ballot because its map differs from the writer's.
 */
#include "core/paxos/paxos.h"

/* Has the owner of slot i been removed from the cluster, and certainly stopped? Then none of its
 * writes can still land, and its vote can no longer be counted. */
static bool is_abandoned(const struct arb *a, const struct slot_map *map, uint8_t i)
{
	const struct agreed_state *v = &a->round.own.value;
	const struct peer *p = &a->peer[i];

	if (i == a->own_slot || node_listed(a, map->node_id[i]) || !p->read || p->alive)
		return false;
	if ((value_named(v) & slot_bit(i)) != 0 && RULE(holders_keep_their_slots))
		return false;
	return a->scan.start_ms >=
	       p->first_end_ms + max_u64(peer_takeover_ms(a, i), a->wanted.late_ms);
}

/* The lowest slot that was never used. If there is none, the slot that was abandoned first. */
static uint8_t slot_for_one_more(const struct arb *a, const struct slot_map *map)
{
	uint8_t best = SLOT_NONE;

	for (uint8_t i = 0; i < NODES_MAX && i < a->facts.slot_count; i++) {
		if (map->node_id[i] == 0)
			return i;
		if (is_abandoned(a, map, i) &&
		    (best == SLOT_NONE || a->peer[i].first_end_ms < a->peer[best].first_end_ms))
			best = i;
	}
	return best;
}

/* With one arbiter, a node that is added again must get its old slot if that slot still holds its
 * block. Otherwise the old block would no longer verify (blocks_unwritten()), and no round could
 * complete. */
static uint8_t slot_for(const struct arb *a, const struct slot_map *map, uint32_t node_id)
{
	uint64_t used = several_arbiters(a) ? 0 : slot_map_used(map);

	FOR_EACH_SLOT (i, used) {
		const struct shown *w = &a->arbiter[0].shown[i];

		if (w->read && w->node_id == node_id)
			return is_abandoned(a, map, i) ? i : SLOT_NONE;
	}
	return slot_for_one_more(a, map);
}

void slots_run(struct step *st)
{
	struct arb *a = st->a;
	const struct nodelist *nodes = &a->nodes;
	const struct agreed_state *own = &a->round.own.value;
	struct agreed_state v;
	uint32_t no_slot = 0;
	bool changed = false;

	/* Assign no slots after a revocation, because that would delay the grant. But do assign
	 * them if no ring can win, because the missing votes may belong to nodes without a slot. */
	if (a->leader.phase != LEAD_STEADY || a->leaving || !RULE(new_nodes_have_slots) ||
	    (own->grant.set == 0 && !ring_none(&own->grant.ring) &&
	     (a->leader.waiting != WAIT_CONTENDER || !RULE(slots_are_given_if_nobody_wins))))
		return;
	v = *own;
	for (uint32_t k = 0; k < nodes->count; k++) {
		uint8_t i;

		if (slot_map_find(&v.map, nodes->node_id[k]) != SLOT_NONE)
			continue;
		i = slot_for(a, &v.map, nodes->node_id[k]);
		if (i == SLOT_NONE) {
			no_slot = nodes->node_id[k];
			continue;
		}
		v.map.node_id[i] = nodes->node_id[k];
		v.map.count = (uint32_t)max_u64(v.map.count, (uint64_t)i + 1);
		changed = true;
	}
	if (no_slot != a->leader.logged_no_slot)
		step_log(st, LOG_SLOTS_FULL, no_slot, a->facts.slot_count);
	a->leader.logged_no_slot = no_slot;
	if (!RULE(the_map_is_agreed_on) && changed)
		without_agreement(a, &v.map);
	else if (changed)
		register_propose(a, &v);
}
