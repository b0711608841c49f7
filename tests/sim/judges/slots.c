/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: which slot belongs to which node (S4), taken from the maps in the blocks on the stores. */
#include <string.h>

#include "base/check.h"
#include "model/timing.h"
#include "tests/sim/world/world.h"

static const struct node *owner(const struct world *w, uint32_t id)
{
	for (uint32_t i = 0; i < w->nodes; i++)
		if (w->node[i].id == id)
			return &w->node[i];
	return NULL;
}

/* A slot may be given to another node only if its owner is not listed and may not cast. The owner
 * must have been silent for so long that no block of it can land and no vote of it can count. An
 * owner that comes back later looks whose slot it is. */
static void check_given(struct world *w, const struct blob *b, uint32_t i, const struct node *from)
{
	CHECK(from != NULL);

	const struct agreed_state *v = &b->slot.value;
	const struct blob *last = record_last(w, from);
	uint64_t silent_ms = w->policy.late_ms;
	uint64_t landed_at = from->history.landed_at;

	w->cover[COVER_SLOT_GIVEN]++;
	if (((v->grant.set | v->pending) & slot_bit(i)) != 0)
		fail(w, "S4: the slot of node %u, which may cast, is given away", from->id);
	/* Some node may not have reloaded the list yet. */
	if (((w->unlisted | w->change.removed | w->change.coming) & slot_bit(from->index)) == 0)
		fail(w, "S4: the slot of node %u, which is listed, is given away", from->id);
	if (last == NULL || from->history.shown_at > b->map_at)
		return;
	if (timing_takeover_ms(&last->slot.timings) > silent_ms)
		silent_ms = timing_takeover_ms(&last->slot.timings);
	if (b->map_at < landed_at + silent_ms * 980)
		fail(w, "S4: the slot of node %u is given away, it had written %llu ms before",
		     from->id, (unsigned long long)(b->map_at - landed_at) / 1000);
}

/* The map is compared with the newest one that was agreed on, because every later map is made from
 * that. */
static void check_map(struct world *w, const struct blob *b)
{
	const struct slot_map *old = &w->owners.agreed;
	const struct slot_map *map = &b->slot.value.map;
	uint32_t unused = 0;

	while (unused < w->slots && map->node_id[unused] != 0)
		unused++;
	w->cover[COVER_MAP_CHANGED]++;
	for (uint32_t i = 0; i < w->slots; i++) {
		uint32_t id = map->node_id[i];

		if (id == old->node_id[i])
			continue;
		if (id == 0)
			fail(w, "S4: slot %u is out of use again", i);
		else if (i > unused || (old->node_id[i] != 0 && unused < w->slots))
			fail(w, "S4: node %u is given slot %u, slot %u is unused", id, i, unused);
		else if (slot_map_find(map, id) != i || owner(w, id) == NULL)
			fail(w, "S4: node %u is given slot %u as well", id, i);
		else if (old->node_id[i] != 0)
			check_given(w, b, i, owner(w, old->node_id[i]));
	}
	if (map->count > w->slots)
		fail(w, "S4: a map of %u slots, the disk has %u", map->count, w->slots);
}

/* n is given this slot. Unless the slot's newest block is n's own, forget what n
 * wrote: it is in another slot, or gone. */
static void forget(const struct world *w, struct node *n, uint8_t slot)
{
	for (uint32_t s = 0; s < w->stores; s++) {
		struct record *r = &n->record[s];

		if (w->writer[s][slot] != n->index ||
		    (r->has_landed && r->landed->slot_index != slot) ||
		    (r->has_submitted && r->submitted->slot_index != slot))
			r->has_landed = r->has_submitted = r->done = r->replaced = false;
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
	w->owners.map = w->owners.agreed = w->header;
	for (uint32_t i = 0; i < w->nodes; i++) {
		struct place *p = &w->node[i].place;

		p->index = slot_map_find(&w->header, w->node[i].id);
		p->gone = SLOT_NONE;
	}
	for (uint32_t s = 0; s < w->stores; s++)
		for (uint32_t i = 0; i < w->nodes; i++)
			w->writer[s][i] = w->nodes;
}

bool slots_may_write(const struct node *n, uint32_t store, uint8_t slot_index)
{
	const struct place *p = &n->place;

	if (slot_index == SLOT_NONE)
		return false;
	/* Or it has not looked since. */
	return slot_index == p->index ||
	       (slot_index == p->gone && n->record[store].look_ms <= p->gone_ms);
}

uint64_t slots_bit(const struct node *n)
{
	return n->place.index == SLOT_NONE ? 0 : slot_bit(n->place.index);
}

void slots_submit(const struct record *r, struct blob *b)
{
	bool same = r->has_submitted && memcmp(&r->submitted->slot.value.map, &b->slot.value.map,
					       sizeof(b->slot.value.map)) == 0;

	b->map_at = same ? r->submitted->map_at : r->read_at;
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

/* The map is part of the agreed value.  Each new one is judged when it is first on a store.  A
 * value is agreed on when its proposer says that it has accepted it. */
void slots_landed(struct world *w, const struct worker *k, const struct blob *b)
{
	struct owners *o = &w->owners;
	const struct slot *s = &b->slot;
	const struct slot_map *map = &s->value.map;

	w->writer[k->store][b->slot_index] = k->node->index;
	if (number_compare(&s->bal, &s->seen) == 0 && number_compare(&s->bal, &o->agreed_bal) > 0) {
		o->agreed_bal = s->bal;
		o->agreed = *map;
	}
	if (number_compare(&s->bal, &o->bal) <= 0)
		return;
	o->bal = s->bal;
	if (memcmp(map, &o->map, sizeof(*map)) == 0)
		return;
	/* If a disk has lost an assignment, the slot may be assigned again. */
	if (!w->corruption.any)
		check_map(w, b);
	take(w, map);
	o->map = *map;
	trace_map(w, k, map);
}
