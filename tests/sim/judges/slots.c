/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: which slot belongs to which node (S4), taken from the maps in the blocks on the arbiters. */
#include <string.h>

#include "tests/sim/world/world.h"

/* n is given this slot. Unless the slot's newest block is n's own, forget what n
 * wrote: it is in another slot, or gone. */
static void forget(const struct world *w, struct node *n, uint8_t slot)
{
	for (uint32_t s = 0; s < w->arbiters; s++) {
		struct record *r = &n->record[s];

		if (w->writer[s][slot] != n->index ||
		    (r->has_landed && r->landed->slot_index != slot) ||
		    (r->has_submitted && r->submitted->slot_index != slot))
			r->has_landed = r->has_submitted = r->replaced = false;
	}
}

/* The former owner of a slot has none now. */
static void take(struct world *w, const struct slot_map *map)
{
	for (uint32_t i = 0; i < w->nodes; i++) {
		struct node *n = &w->node[i];
		struct place *p = &n->place;
		uint8_t slot = slot_map_find(map, n->id);

		if (slot == SLOT_NONE && (p->index == SLOT_NONE || map->node_id[p->index] == 0))
			continue;
		if (slot == SLOT_NONE) {
			w->cover[COVER_SLOT_GIVEN]++;
			p->gone = p->index;
			p->gone_ms = clock_local_ms(w, n);
		} else {
			w->cover[COVER_MOVED] += p->index == SLOT_NONE && p->gone != SLOT_NONE &&
						 p->gone != slot;
			forget(w, n, slot);
		}
		p->index = slot;
	}
}

void slots_open(struct world *w)
{
	w->owners.map = w->header;
	for (uint32_t i = 0; i < w->nodes; i++) {
		struct place *p = &w->node[i].place;

		p->index = slot_map_find(&w->header, w->node[i].id);
		p->gone = SLOT_NONE;
	}
	for (uint32_t s = 0; s < w->arbiters; s++)
		for (uint32_t i = 0; i < w->nodes; i++)
			w->writer[s][i] = w->nodes;
}

bool slots_may_write(const struct node *n, uint32_t arbiter, uint8_t slot_index)
{
	const struct place *p = &n->place;

	if (slot_index == SLOT_NONE)
		return false;
	/* It may also write its former slot if it has not read since it lost that slot. */
	return slot_index == p->index ||
	       (slot_index == p->gone && n->record[arbiter].read_start_ms <= p->gone_ms);
}

uint64_t slots_bit(const struct node *n)
{
	return n->place.index == SLOT_NONE ? 0 : slot_bit(n->place.index);
}

static void trace_map(struct world *w, const struct worker *k, const struct slot_map *map)
{
	char text[NODES_MAX * 12] = "";
	size_t used = 0;

	for (uint32_t i = 0; i < map->count; i++)
		if (map->node_id[i] != 0)
			used += (size_t)snprintf(text + used, sizeof(text) - used, " %u",
						 map->node_id[i]);
	TRACE(w, "node %u: slots of%s", k->node->id, text);
}

/* The map is part of the agreed value. The newest one on any arbiter counts. */
void slots_landed(struct world *w, const struct worker *k, const struct blob *b)
{
	struct owners *o = &w->owners;
	const struct slot *s = &b->slot;
	const struct slot_map *map = &s->value.map;

	w->writer[k->arbiter][b->slot_index] = k->node->index;
	if (number_compare(&s->bal, &o->bal) <= 0)
		return;
	o->bal = s->bal;
	if (memcmp(map, &o->map, sizeof(*map)) == 0)
		return;
	w->cover[COVER_MAP_CHANGED]++;
	take(w, map);
	o->map = *map;
	trace_map(w, k, map);
}
