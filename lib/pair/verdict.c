/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The server's last decision, for `qarbctl why`. No rule reads it. */
#include "pair/rules.h"

/* The server gives no reasons. This is what follows from the stances that this node knows of. */
static enum rank_step deciding_step(const struct pair *p)
{
	const struct pair_verdict *v = &p->verdict;
	const struct pair_hello *its = &p->peer.hello;
	bool known = p->peer.heard_ms != 0;

	if (!v->contested)
		return RANK_ONLY;
	if (v->won ? v->fit && known && !its->fit : !v->fit && (!known || its->fit))
		return RANK_FITNESS;
	if (v->won ? v->held && stance_keeps_active(p)
		   : !known && stance_keeps_active(p) && !beside_stock(p))
		return RANK_ACTIVE;
	if (known && p->policy.workload_auto && v->unable != its->unable &&
	    (v->won ? v->unable : its->unable) == UNABLE_NO)
		return RANK_ABLE;
	if (known && p->policy.workload && v->weight != its->weight &&
	    v->won == (v->weight > its->weight))
		return RANK_WORKLOAD;
	if (v->won == stance_wins_ties(p))
		return RANK_TIE_BREAKER;
	/* The peer has changed since its last hello, or has never sent one. */
	return p->fitness.score_max != 0 && v->won ? RANK_FITNESS : RANK_ACTIVE;
}

static void report_contender(const struct pair *p, bool own, struct decision_status *n)
{
	const struct pair_verdict *v = &p->verdict;
	uint32_t node_id = own ? p->node_id : peer_node_id(p);
	uint32_t i = nodelist_find(&p->nodes, node_id);
	struct decision_view *c = &n->view[n->count];

	if (i == p->nodes.count)
		return;
	n->node_id[i] = node_id;
	n->votes[i] = p->nodes.votes[i];
	n->votes_all += n->votes[i];
	if (!own && !v->contested)
		return;
	n->weight[i] = own ? v->weight : p->peer.hello.weight;
	n->unable[i] = own ? v->unable : p->peer.hello.unable;
	if (own ? v->fit : p->peer.heard_ms == 0 || p->peer.hello.fit)
		n->fit |= slot_bit(i);
	n->live = n->available |= slot_bit(i);
	*c = (struct decision_view){
		.ring = own ? v->ring : (struct ring_id){ .node_id = node_id },
		.listed = slot_bit(i),
		.set = slot_bit(i),
		.votes = n->votes[i],
		.weight = n->weight[i],
		.active = own ? v->held : !v->won && n->step == RANK_ACTIVE,
		.low = node_id,
		.high = node_id,
		.member_count = 1,
		.consistent = true,
		.contends = true,
		.serves = n->unable[i] == UNABLE_NO,
		.step = own == v->won ? RANK_NONE : n->step,
	};
	if (own == v->won)
		n->winner = n->count;
	n->count++;
}

void verdict_report(const struct pair *p, struct decision_status *n)
{
	const struct pair_verdict *v = &p->verdict;

	n->at_ms = n->asked_ms = v->at_ms;
	n->kind = DECISION_GRANT;
	n->step = deciding_step(p);
	n->ring = v->ring;
	n->set = places(p, v->won, !v->won);
	n->algorithm = p->policy.algorithm;
	n->tie_breaker = p->policy.tie_breaker;
	n->tie_node_id = p->policy.tie_node_id;
	n->workload = p->policy.workload;
	n->workload_auto = p->policy.workload_auto;
	report_contender(p, true, n);
	report_contender(p, false, n);
}
