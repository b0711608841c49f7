/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Corosync's node list, and lists of nodes. */
#include "core/common/common.h"

#include "rules/algorithm.h"

bool node_listed(const struct arb *a, uint32_t node_id)
{
	for (uint32_t i = 0; i < a->nodes.count; i++) {
		if (a->nodes.node_id[i] == node_id)
			return true;
	}
	return false;
}

uint32_t node_votes(const struct arb *a, uint32_t node_id)
{
	for (uint32_t i = 0; i < a->nodes.count; i++) {
		if (a->nodes.node_id[i] == node_id)
			return a->nodes.votes[i];
	}
	return 0;
}

uint64_t node_votes_total(const struct arb *a)
{
	uint64_t sum = 0;

	for (uint32_t i = 0; i < a->nodes.count; i++)
		sum += a->nodes.votes[i];
	return sum;
}

uint64_t node_member_votes(const struct arb *a, const struct members *m)
{
	uint64_t votes = 0;

	for (uint32_t i = 0; i < a->nodes.count; i++) {
		if (members_contain(m, a->nodes.node_id[i]))
			votes += a->nodes.votes[i];
	}
	return votes;
}

uint64_t node_ring_votes(const struct arb *a)
{
	return node_member_votes(a, &a->view.members);
}

bool node_votes_may_win(const struct arb *a, uint64_t votes)
{
	return algorithm_admits(a->policy.algorithm, votes, node_votes_total(a));
}

bool node_votes_are_quorum(const struct arb *a, uint64_t votes)
{
	uint32_t all = (uint32_t)node_votes_total(a);

	return votes >= quorum_of_votes(all, algorithm_device_votes(a->policy.algorithm, all));
}

bool node_ring_suffices(const struct arb *a)
{
	return node_votes_are_quorum(a, node_ring_votes(a));
}

/* While the node has quorum, a kept weight stands for reports that are still missing. */
bool node_serves(const struct arb *a)
{
	if (a->quorate && a->standing.kept != 0)
		return true;
	return a->weight != 0 || bridge_facts_serving(&a->evictor.facts);
}

bool node_keeps_services(const struct arb *a)
{
	return bridge_facts_serving(&a->evictor.facts) && a->standing.unable == UNABLE_NO;
}

/* A ring follows within token + consensus, or twice that if an attempt was aborted. */
uint64_t node_loop_gap_ms(const struct arb *a)
{
	return 2 * timing_split_ms(&a->policy, a->nodes.count);
}

uint64_t node_loops_until_ms(const struct arb *a, uint8_t i)
{
	const struct ring_series *s = &a->peer[i].series;

	return s->count > 1 ? s->last_ms + node_loop_gap_ms(a) : 0;
}

uint64_t node_slots(const struct arb *a, const struct members *m)
{
	uint64_t set = 0;

	for (uint32_t i = 0; i < m->count; i++) {
		uint8_t k = slot_map_find(&a->map, m->node_id[i]);

		if (k != SLOT_NONE)
			set |= slot_bit(k);
	}
	return set;
}

bool poison_has(const struct poison *list, uint32_t count, uint32_t node_id, uint64_t incarnation)
{
	for (uint32_t i = 0; i < count; i++) {
		if (list[i].node_id == node_id && list[i].incarnation == incarnation)
			return true;
	}
	return false;
}
