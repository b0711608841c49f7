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
	uint32_t weight[NODES_MAX] = { 0 };

	health_take_state(h, &list, weight, s);
	if (!predict_begin(&h->s->arb.policy, &list, weight))
		return false;
	predict_run(s, r);
	return true;
}
