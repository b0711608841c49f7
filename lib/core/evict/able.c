/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * No automatic eviction or self-fencing may leave the cluster without a node that can run resources
 * (protocol.md#the-last-able-node). This file keeps no state.
 */
#include "core/evict/evict.h"

static bool is_able(const struct slot *s)
{
	return slot_unable(s) == UNABLE_NO;
}

/* Could the node of slot i take over the resources? A node that is being evicted cannot. */
static bool can_take_over(const struct arb *a, uint8_t i, bool must_be_fit)
{
	const struct slot *own = &a->round.own;
	const struct slot *s = &a->peer[i].slot;

	if (i == a->own_slot)
		return is_able(own) && (a->fit || !must_be_fit);
	if (!peer_available(a, i) || peer_poisoned(a, s) ||
	    poison_has(own->poison, own->poison_count, s->node_id, s->incarnation))
		return false;
	return is_able(s) && (s->fit || !must_be_fit);
}

static bool any_can_take_over(const struct arb *a, uint64_t slots, bool must_be_fit)
{
	FOR_EACH_SLOT (i, slots) {
		if (can_take_over(a, i, must_be_fit && !a->policy.fitness_only_ranks))
			return true;
	}
	return false;
}

bool able_lacks_successor(const struct arb *a, uint32_t node_id)
{
	return gate_facts(a, node_id)->no_successor;
}

bool able_spares_target(const struct arb *a, uint32_t node_id, enum evict_why why)
{
	uint8_t k = slot_map_find(&a->map, node_id);
	const struct slot *target;

	if (why == EVICT_ADMIN || k == SLOT_NONE || !RULE(an_able_node_remains))
		return false;
	target = &a->peer[k].slot;
	/* The last block of a silent node is old. The node may have left standby since then. */
	if (why != EVICT_DEAD && !is_able(target))
		return false;
	return !any_can_take_over(a, node_slots(a, &a->view.members) & ~slot_bit(k),
				  target->fit || why == EVICT_UNFIT);
}

bool able_spares_unfit_self(const struct arb *a)
{
	uint64_t others = slot_map_used(&a->map) & ~slot_bit(a->own_slot);

	return is_able(&a->round.own) && RULE(the_last_able_node_stays) &&
	       (able_lacks_successor(a, a->node_id) || !any_can_take_over(a, others, true));
}

/* Without its arbiters this node knows only the last blocks of the other members. If a member has
 * become able since then, that member can evict this node. */
bool able_spares_voteless_self(const struct arb *a)
{
	const struct members *m = &a->view.members;

	/* Without quorum this node cannot serve either. */
	if (!a->quorate || a->evictor.facts.unable != UNABLE_NO || m->count < 2)
		return false;
	if (able_lacks_successor(a, a->node_id))
		return true;
	for (uint32_t i = 0; i < m->count; i++) {
		uint8_t k = slot_map_find(&a->map, m->node_id[i]);

		if (m->node_id[i] == a->node_id)
			continue;
		if (k == SLOT_NONE || !a->peer[k].read || is_able(&a->peer[k].slot))
			return false;
	}
	return RULE(the_last_able_node_stays);
}
