/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "model/grant.h"

#include <string.h>

int ballot_compare(const struct ballot *a, const struct ballot *b)
{
	if (a->counter != b->counter)
		return a->counter < b->counter ? -1 : 1;
	return (a->node_id > b->node_id) - (a->node_id < b->node_id);
}

int number_compare(const struct proposal_id *a, const struct proposal_id *b)
{
	int order = ballot_compare(&a->ballot, &b->ballot);

	return order != 0 ? order : (a->k > b->k) - (a->k < b->k);
}

bool ballot_none(const struct ballot *b)
{
	return b->counter == 0 && b->node_id == 0;
}

bool number_none(const struct proposal_id *n)
{
	return ballot_none(&n->ballot) && n->k == 0;
}

bool grant_is_for(const struct grant *g, const struct ring_id *ring, const struct members *members)
{
	return ring_same(&g->ring, ring) && members_same(&g->members, members);
}

bool grant_names(const struct grant *g, uint8_t slot_index, const struct view *view,
		 uint64_t host_life)
{
	if (slot_index >= NODES_MAX || (g->set & slot_bit(slot_index)) == 0)
		return false;
	return host_life != 0 && g->host_life[slot_index] == host_life && !ring_none(&view->ring) &&
	       grant_is_for(g, &view->ring, &view->members);
}

bool arbiter_set_has(const struct arbiter_set *set, const uint8_t uuid[UUID_SIZE])
{
	for (uint32_t i = 0; i < set->count; i++) {
		if (memcmp(set->uuid[i], uuid, UUID_SIZE) == 0)
			return true;
	}
	return false;
}
