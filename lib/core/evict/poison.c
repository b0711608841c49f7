/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The poison orders in this node's slot (protocol.md#eviction). */
#include "core/evict/evict.h"

bool poison_room(const struct arb *a)
{
	return a->round.own.poison_count < POISON_MAX;
}

void poison_write(struct arb *a, uint32_t node_id, uint64_t incarnation)
{
	struct slot *own = &a->round.own;

	if (!majority_is(a, ARBITER_USABLE) || !poison_room(a) ||
	    poison_has(own->poison, own->poison_count, node_id, incarnation))
		return;
	own->poison[own->poison_count++] = (struct poison){ .incarnation = incarnation,
							    .node_id = node_id };
	round_now(a);
}

void poison_expire(struct arb *a)
{
	struct slot *own = &a->round.own;

	for (uint32_t i = own->poison_count; i > 0; i--) {
		struct poison *p = &own->poison[i - 1];
		uint8_t k = slot_map_find(&a->map, p->node_id);

		if (k != SLOT_NONE &&
		    (!a->peer[k].read || a->peer[k].slot.incarnation == p->incarnation))
			continue;
		*p = own->poison[--own->poison_count];
		own->poison[own->poison_count] = (struct poison){};
		round_now(a);
	}
}

void poison_status(const struct arb *a, struct evict_status *s)
{
	const struct slot *own = &a->round.own;

	for (uint32_t i = 0; i < own->poison_count; i++) {
		struct poison_item *item = &s->poison[s->poison_count++];

		item->node_id = own->poison[i].node_id;
		item->incarnation = own->poison[i].incarnation;
		item->written = poison_has(a->evictor.shown, a->evictor.shown_count, item->node_id,
					   item->incarnation);
	}
}
