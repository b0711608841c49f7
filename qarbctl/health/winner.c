/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/health/winner.h"

void health_take_state(const struct health *h, const struct nodelist *list,
		       uint32_t weight[NODES_MAX], struct predict_split *s)
{
	/* Beside corosync-qdevice, only the heuristics count. */
	bool stock = h->s->arb.peer_client == CLIENT_STOCK;

	s->fences_first = h->s->fences_first;
	FOR_EACH_SLOT (k, h->members) {
		const struct health_node *n = &h->node[k];
		bool recorded = arbiters_are_majority(n->reached & ~h->without_storage,
						      h->s->arb.arbiter_count);

		for (uint32_t i = 0; i < list->count; i++)
			if (list->node_id[i] == n->node_id)
				weight[i] = stock ? 0 : n->peer->weight;
		if ((h->voters & slot_bit(k)) == 0 || !recorded)
			(void)members_add(&s->cut_off, n->node_id);
		if (n->peer->live && !n->peer->fit)
			(void)members_add(&s->unfit, n->node_id);
		if (n->peer->unable != UNABLE_NO && !stock)
			(void)members_add(&s->unable, n->node_id);
	}
}

bool health_predict(const struct health *h, struct predict_split *s, struct predict_result *r)
{
	struct nodelist list = health_nodelist(h);
	uint32_t weight[NODES_MAX] = {};

	health_take_state(h, &list, weight, s);
	if (!predict_begin(&h->s->arb.policy, &list, weight))
		return false;
	predict_run(s, r);
	return true;
}

/* Until the times have followed a path that turns slow, its node looks cut off or without a vote.
 * A loss counts from the start of the last complete round, so it can last for two slow rounds. */
static bool may_be_only_slow(const struct health *h, const struct health_node *n)
{
	const struct policy *p = &h->s->arb.policy;

	FOR_EACH_SLOT (k, n->lost)
		if (n->lost_ms[k] < 2 * (uint64_t)p->slow_max_ms)
			return true;
	return n->lost == 0 && health_is_slow(h, n);
}

/* Two nodes can split in only one way, so its winner can be named. */
const struct health_node *health_predict_winner(const struct health *h)
{
	const struct health_node *n[2];
	struct predict_split s = { .count = 2 };
	struct predict_result r;

	if (!h->s->arb.quorate || h->voids != VOIDS_NOTHING)
		return nullptr;
	if (__builtin_popcountll(h->members) != 2)
		return nullptr;
	FOR_EACH_SLOT (i, h->members & ~h->voters)
		if (may_be_only_slow(h, &h->node[i]))
			return nullptr;
	n[0] = &h->node[slot_first(h->members)];
	n[1] = &h->node[slot_next(h->members, slot_first(h->members))];
	for (size_t i = 0; i < ARRAY_SIZE(n); i++)
		(void)members_add(&s.part[i], n[i]->node_id);
	return health_predict(h, &s, &r) && r.winner < ARRAY_SIZE(n) ? n[r.winner] : nullptr;
}

const struct health_node *health_winner(const struct health *h)
{
	return h->survives_split ? health_predict_winner(h) : nullptr;
}
