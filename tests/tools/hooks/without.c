/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The faulty behaviour that replaces a rule in tests. core/without.h describes each function. */
#include <string.h>

#include "core/core.h"

bool without_silence(const struct arb *a, const struct peer *p)
{
	const struct fencings *f = &a->evictor.fenced;
	uint32_t i = fencings_find(f, p->slot.node_id);

	return i < f->count && f->node[i].at_ms[FENCING_DONE] >= p->first_end_ms;
}

uint64_t without_reports(const struct arb *a, const struct contender *w)
{
	uint64_t set = w->set;

	for (uint8_t i = 0; i < NODES_MAX; i++) {
		if (peer_live(a, i) && members_contain(&w->view.members, a->peer[i].slot.node_id))
			set |= slot_bit(i);
	}
	return set;
}

void without_availability(const struct arb *a, uint64_t old, struct contender *c)
{
	const struct members *m = &c->view.members;

	if (c->set == 0)
		return;
	c->votes = 0;
	c->active = 0;
	for (uint32_t i = 0; i < m->count; i++) {
		uint8_t k = slot_map_find(&a->map, m->node_id[i]);

		c->votes += node_votes(a, m->node_id[i]);
		c->fit_votes = c->votes;
		if (k != SLOT_NONE && (old & slot_bit(k)) != 0)
			c->active++;
	}
}

bool without_whole_set(const struct members *all, const struct members *m)
{
	for (uint32_t i = 0; i < m->count; i++) {
		if (!members_contain(all, m->node_id[i]))
			return false;
	}
	return m->count != 0;
}

uint64_t without_takeover_ms(const struct arb *a, struct timings t)
{
	if (!RULE(x_covers_sync_timeout))
		t.counted_ms -= min_u32(t.counted_ms, a->policy.sync_timeout_ms);
	if (!RULE(x_is_that_of_the_silent_node))
		t = timing_of(&a->policy);
	if (!RULE(x_covers_the_hold))
		t.hold_ms = 0;
	return RULE(x_is_whole) ? timing_takeover_ms(&t) : timing_takeover_ms(&t) / 2;
}

uint32_t without_votes(void)
{
	return 1;
}

bool without_ranking(bool above, enum rank_step step)
{
	if ((step == RANK_SIZE && !RULE(more_votes_win)) ||
	    (step == RANK_TIE_BREAKER && !RULE(the_tie_breaker_decides)))
		return !above;
	return above;
}

void without_all_pending(struct agreed_state *v, const struct contender *successor)
{
	v->pending &= ~successor->set;
}

bool without_ring(const struct arb *a, const struct agreed_state *v)
{
	return v != nullptr && (v->grant.set & slot_bit(a->own_slot)) != 0;
}

uint32_t without_lease_ms(void)
{
	return 3600000;
}

uint64_t without_rounds_alive_ms(const struct arb *a)
{
	return a->now_ms + a->policy.hold_ms;
}

void without_agreement(struct arb *a, const struct slot_map *map)
{
	a->round.own.value.map = *map;
}

bool without_adoption(const struct arb *a, const struct slot *block)
{
	return block->host_life != 0 && block->host_life != a->host_life;
}

void without_old_cast(struct arb *a)
{
	a->round.own.cast = CAST_NONE;
	a->vote.counting = false;
}

void without_old_poison(struct slot *own)
{
	own->poison_count = 0;
	memset(own->poison, 0, sizeof(own->poison));
}
