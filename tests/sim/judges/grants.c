/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the grants that were on the disk. */
#include <string.h>

#include "tests/sim/world/world.h"

const struct granted *grants_find(const struct world *w, const struct proposal_id *number)
{
	const struct grants *g = &w->grants;

	for (uint32_t i = g->count; i > 0; i--)
		if (number_compare(&g->list[i - 1].grant.number, number) == 0)
			return &g->list[i - 1];
	return nullptr;
}

const struct granted *grants_find_of(const struct world *w, const struct node *n,
				     const struct proposal_id *number)
{
	const struct grants *g = &w->grants;

	for (uint32_t i = g->count; i > 0; i--)
		if ((g->list[i - 1].writers & slot_bit(n->index)) != 0 &&
		    number_compare(&g->list[i - 1].grant.number, number) == 0)
			return &g->list[i - 1];
	return grants_find(w, number);
}

bool grants_same(const struct grant *a, const struct grant *b)
{
	return ring_same(&a->ring, &b->ring) && members_same(&a->members, &b->members) &&
	       a->set == b->set && memcmp(a->host_life, b->host_life, sizeof(a->host_life)) == 0;
}

/* Did a grant need the takeover time of a node that was named before? */
static void count_waits(struct world *w, const struct worker *k, const struct grant *g,
			uint64_t old)
{
	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *x = &w->node[i];
		const struct record *r = &x->record[k->arbiter];

		w->cover[COVER_X_NEEDED] += (old & ~g->set & slots_bit(x)) != 0 && r->has_landed &&
					    r->landed->slot.cast != CAST_NONE;
	}
}

/* A grant number is on a disk for the first time. */
static void new_grant(struct world *w, const struct worker *k, const struct agreed_state *v)
{
	const struct grants *all = &w->grants;
	const struct grant *g = &v->grant, *last = nullptr;
	uint64_t old = 0;

	if (g->set == 0) {
		TRACE(w, "node %u: revokes, pending %llx, for ring %u.%llu", k->node->id,
		      (unsigned long long)v->pending, g->ring.node_id,
		      (unsigned long long)g->ring.seq);
		w->cover[COVER_REVOCATION] += v->pending != 0;
		return;
	}
	for (uint32_t i = all->count; i > 0 && last == nullptr; i--) {
		if (all->list[i - 1].grant.set != 0)
			last = &all->list[i - 1].grant;
		old |= all->list[i - 1].grant.set | all->list[i - 1].pending;
	}
	TRACE(w, "node %u: grant %llu.%u.%llu to ring %u.%llu, set %llx", k->node->id,
	      (unsigned long long)g->number.ballot.counter, g->number.ballot.node_id,
	      (unsigned long long)g->number.k, g->ring.node_id, (unsigned long long)g->ring.seq,
	      (unsigned long long)g->set);
	if (w->renewals.on) {
		struct past_disk *d = &w->renewals.disk[w->arbiter[0].life];

		w->cover[COVER_RENEWED_GRANTS] += d->id.generation != 0 && !d->has_granted;
		d->has_granted = true;
	}
	w->cover[COVER_AHEAD] += g->ahead == AHEAD_ON;
	w->cover[COVER_AHEAD_WITHDRAWN] += g->ahead == AHEAD_WITHDRAWN;
	if (last != nullptr && ring_same(&last->ring, &g->ring))
		w->cover[COVER_GROWTH] += (last->set & ~g->set) == 0 && last->set != g->set;
	else if (last != nullptr)
		w->cover[COVER_FAILOVER]++;
	count_waits(w, k, g, old);
}

void grants_landed(struct world *w, const struct worker *k, const struct slot *s)
{
	struct grants *g = &w->grants;
	const struct granted *known;

	if (number_none(&s->value.grant.number))
		return;
	known = grants_find(w, &s->value.grant.number);
	/* Numbers that a disk has lost may be given again. */
	if (known != nullptr &&
	    (!w->corruption.any || grants_same(&known->grant, &s->value.grant))) {
		if (!grants_same(&known->grant, &s->value.grant))
			fail(w, "S1: node %u: one grant number, two grants", k->node->id);
		g->list[known - g->list].writers |= slot_bit(k->node->index);
		return;
	}
	w->cover[COVER_PENDING] += s->value.pending != 0;
	new_grant(w, k, &s->value);
	GROW(g->list, g->count, g->capacity);
	g->list[g->count].grant = s->value.grant;
	g->list[g->count].writers = slot_bit(k->node->index);
	g->list[g->count++].pending = s->value.pending;
}
