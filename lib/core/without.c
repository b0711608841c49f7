/* SPDX-License-Identifier: GPL-2.0-or-later */
/* core: what happens if a rule is switched off, only for tests (base/mutant.h). */
#include "core/core.h"

#ifdef MUTANT_ENABLE

bool without_silence(const struct arb *a, const struct peer *p)
{
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		if (a->evictor.fenced[i].node_id == p->slot.node_id &&
		    a->evictor.fenced[i].done_ms >= p->first_end_ms)
			return true;
	}
	return false;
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

#endif
