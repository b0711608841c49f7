/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The server's last decision, for `qarbctl why`. No rule reads it. */
#include <string.h>

#include "pair/rules.h"

/* The winner learns of the loser only when that repeats its list, and by then it has the vote. */
enum { SAME_CONTEST_MS = 3000 };

static bool peer_is_known(const struct pair *p)
{
	return p->peer.heard_ms != 0;
}

static bool only_winner_is_fit(const struct pair *p)
{
	if (p->verdict.won)
		return p->fit && peer_is_known(p) && !p->peer.hello.fit;
	return !p->fit && (!peer_is_known(p) || p->peer.hello.fit);
}

static bool winner_had_the_vote(const struct pair *p)
{
	if (!stance_keeps_active(p))
		return false;
	return p->verdict.won ? p->verdict.defended : !peer_is_known(p) && !beside_stock(p);
}

static bool only_winner_is_able(const struct pair *p)
{
	const struct pair_hello *its = &p->peer.hello;

	return peer_is_known(p) && p->policy.workload_auto && p->unable != its->unable &&
	       (p->verdict.won ? p->unable : its->unable) == UNABLE_NO;
}

static bool winner_is_heavier(const struct pair *p)
{
	const struct pair_hello *its = &p->peer.hello;

	return peer_is_known(p) && p->policy.workload && stance_weight(p) != its->weight &&
	       p->verdict.won == (stance_weight(p) > its->weight);
}

/* Then the peer has become unfit or was unplugged after its last hello. */
static bool lighter_node_has_won(const struct pair *p)
{
	return p->verdict.won && p->policy.workload && stance_weight(p) < p->peer.hello.weight;
}

static bool only_winner_has_enough_votes(const struct pair *p)
{
	return stance_votes_suffice(p, p->node_id) == p->verdict.won &&
	       stance_votes_suffice(p, peer_node_id(p)) != p->verdict.won;
}

/* The server gives no reasons. This is what follows from what this node knows of the heuristics
 * results that both have reported. */
static enum rank_step deciding_step(const struct pair *p)
{
	const struct pair_verdict *v = &p->verdict;

	if (!v->contested)
		return RANK_ONLY;
	if (only_winner_is_fit(p))
		return RANK_FITNESS;
	if (winner_had_the_vote(p))
		return RANK_ACTIVE;
	if (only_winner_has_enough_votes(p))
		return RANK_SIZE;
	if (only_winner_is_able(p))
		return RANK_ABLE;
	if (winner_is_heavier(p))
		return RANK_WORKLOAD;
	if (lighter_node_has_won(p))
		return RANK_FITNESS;
	if (v->won == stance_wins_ties(p))
		return RANK_TIE_BREAKER;
	/* The peer has changed since its last hello, or has never sent one. */
	return p->fitness.score_max != 0 && v->won ? RANK_FITNESS : RANK_ACTIVE;
}

static void record_contender(const struct pair *p, bool own, struct decision_status *n)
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
	n->weight[i] = own ? stance_weight(p) : p->peer.hello.weight;
	n->unable[i] = own ? p->unable : p->peer.hello.unable;
	if (own ? p->fit : p->peer.heard_ms == 0 || p->peer.hello.fit)
		n->fit |= slot_bit(i);
	n->live = n->available |= slot_bit(i);
	*c = (struct decision_view){
		.ring = own ? p->view.ring : (struct ring_id){ .node_id = node_id },
		.listed = slot_bit(i),
		.set = slot_bit(i),
		.votes = n->votes[i],
		.weight = n->weight[i],
		.active = own ? p->verdict.defended : !v->won && n->step == RANK_ACTIVE,
		.low = node_id,
		.high = node_id,
		.member_count = 1,
		.consistent = true,
		.contends = true,
		.serves = n->unable[i] == UNABLE_NO,
		.step = own == v->won ? RANK_NONE : n->step,
	};
	if (own == v->won) {
		n->winner = n->count;
		n->set = slot_bit(i);
	}
	n->count++;
}

static void record_decision(const struct pair *p, struct decision_status *n)
{
	memset(n, 0, sizeof(*n));
	n->at_ms = n->asked_ms = p->now_ms;
	n->kind = DECISION_GRANT;
	n->step = deciding_step(p);
	n->ring = p->view.ring;
	n->algorithm = p->policy.algorithm;
	n->tie_breaker = p->policy.tie_breaker;
	n->tie_node_id = p->policy.tie_node_id;
	n->workload = p->policy.workload;
	n->workload_auto = p->policy.workload_auto;
	record_contender(p, true, n);
	record_contender(p, false, n);
}

/* The server repeats its vote. That is a new decision only if the peer has begun to contend. */
void verdict_note(struct pair *p, bool won)
{
	struct pair_verdict *v = &p->verdict;
	bool repeated = v->won == won && ring_same(&v->decision.ring, &p->view.ring);
	bool contested = !won || claim_ack_shows_peer(p);

	if (repeated && (v->contested || !contested))
		return;
	if (!repeated || p->now_ms > v->decision.at_ms + SAME_CONTEST_MS)
		v->defended = p->held;
	v->won = won;
	v->contested = contested;
	record_decision(p, &v->decision);
}
