/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/health/verdict.h"

#include "qarbctl/health/health.h"

/* Would a partition of these nodes serve, if these arbiters failed too? A node counts the votes of
 * the device only if it has them itself, and any node may be Pacemaker's DC. So all need them. */
static bool would_serve(const struct health *h, uint64_t nodes, uint32_t failed)
{
	const struct ipc_status *s = h->s;
	const struct health_votes all = health_count_votes(s);
	uint32_t votes = 0;
	bool all_vote = true;

	nodes &= ~h->leaving;
	/* A decree needs all members and no arbiter, but the watchdog does need the arbiters. */
	if (s->arb.alone && nodes == h->members && s->arb.evict.watchdog_ms == 0)
		return s->arb.quorate && (nodes & h->able) != 0;
	failed |= h->without_storage;
	for (uint32_t i = 0; i < s->node_count; i++) {
		bool voter = (h->voters & slot_bit(i)) != 0;
		bool loses = voter && !arbiters_are_majority(h->node[i].reached & ~failed,
							     s->arb.arbiter_count);

		if (loses &&
		    (s->arb.policy.on_loss != SELF_NOTHING || h->node[i].peer->watchdog_armed))
			nodes &= ~slot_bit(i);
		if ((nodes & slot_bit(i)) == 0)
			continue;
		votes += s->node[i].votes;
		all_vote = all_vote && voter && !loses;
	}
	votes += all_vote ? all.device : 0;
	return (nodes & h->able) != 0 && votes >= max_u32(s->quorum_votes, all.majority);
}

/* With lms any side can win. With ffsplit one side has half of all votes if no node is missing. */
static bool votes_survive_split(const struct health *h)
{
	uint32_t count = (uint32_t)__builtin_popcountll(h->members);

	if (count == 2)
		return (h->members & ~h->fatal_nodes) != 0;
	return count > 2 && h->able != 0 && h->voters == h->members &&
	       arbiters_are_majority(h->reached & ~h->without_storage, h->s->arb.arbiter_count) &&
	       (h->s->arb.policy.algorithm == ALGORITHM_LMS ||
		(count == h->s->node_count && h->able == h->members));
}

enum health_verdict health_verdict_of(const struct health *h, const struct problem *p)
{
	if (p->accepted)
		return HEALTH_HEALTHY;
	switch (problem_types[p->id].severity) {
	case ADVICE:
		return HEALTH_HEALTHY;
	case AT_RISK:
		return HEALTH_AT_RISK;
	case BY_SURVIVAL:
		return h->exposed ? HEALTH_UNPROTECTED : HEALTH_AT_RISK;
	case UNPROTECTED:
		break;
	}
	return HEALTH_UNPROTECTED;
}

void verdict_count_survivals(struct health *h)
{
	for (uint8_t i = slot_first(h->members); i < NODES_MAX; i = slot_next(h->members, i))
		h->fatal_nodes |= would_serve(h, h->members & ~slot_bit(i), 0) ? 0 : slot_bit(i);
	for (uint32_t k = 0; k < h->s->arb.arbiter_count; k++)
		h->fatal_arbiters |= would_serve(h, h->members, 1U << k) ? 0 : 1U << k;
	h->exposed = h->exposed || h->fatal_nodes != 0 || h->fatal_arbiters != 0;
}

void verdict_count_without(struct health *h, uint64_t nodes)
{
	h->able &= ~nodes;
	verdict_count_survivals(h);
	h->needed_nodes |= h->members & ~nodes;
}

void verdict_count_leaving(struct health *h, uint64_t nodes)
{
	h->leaving |= nodes;
	verdict_count_without(h, nodes);
	/* A simulation would let these nodes take over. */
	h->unchecked_nodes |= h->members & ~nodes;
}

void verdict_depends_on(struct health *h, uint64_t nodes)
{
	h->fatal_nodes |= nodes;
	h->needed_nodes |= nodes;
}

void verdict_count_outage(struct health *h)
{
	verdict_depends_on(h, h->members);
	h->exposed = true;
}

void verdict_count_exposed(struct health *h)
{
	h->exposed = true;
}

void verdict_count_unchecked(struct health *h, uint64_t nodes)
{
	h->unchecked_nodes |= nodes;
}

void verdict_count_offline(struct health *h, uint64_t nodes)
{
	h->offline |= nodes;
}

void verdict_list_down(struct health *h, const char *const *names, uint32_t count, bool complete)
{
	h->down = names;
	h->down_count = count;
	h->services_checked = complete;
}

enum split_result { SURVIVED, FATAL, NOT_CHECKED };

/* The losers of a split are fenced. So it is survived if their loss is. */
static enum split_result judge_split(const struct health *h)
{
	bool pair = __builtin_popcountll(h->members) == 2;
	const struct health_node *winner;
	uint64_t loser;

	if ((h->voids & VOIDS_SPLIT) != 0 || h->fatal_nodes == h->members)
		return FATAL;
	/* More than two nodes can split in many ways, and only `explain` tries each. */
	if (!votes_survive_split(h))
		return pair ? FATAL : NOT_CHECKED;
	if ((h->needed_nodes | h->unchecked_nodes) == 0)
		return SURVIVED;
	winner = health_predict_winner(h);
	if (winner == nullptr)
		return NOT_CHECKED;
	loser = h->members & ~slot_bit((uint8_t)(winner - h->node));
	if ((h->fatal_nodes & loser) != 0)
		return FATAL;
	return (h->unchecked_nodes & loser) != 0 ? NOT_CHECKED : SURVIVED;
}

const struct health *verdict_conclude(struct health *h)
{
	enum split_result split;

	problem_sort(h);
	(void)snprintf(h->next, sizeof(h->next), "%s", next_event_describe(h));
	for (uint32_t i = 0; i < h->problem_count; i++) {
		h->voids |= problem_types[h->problems[i]->id].voids;
		h->verdict = max_u32(h->verdict, health_verdict_of(h, h->problems[i]));
	}
	if ((h->voids & VOIDS_FAILOVER) != 0)
		h->fatal_nodes = h->members;
	if ((h->voids & VOIDS_CERTAINTY) != 0)
		h->unchecked_nodes = h->members;
	split = judge_split(h);
	h->survives_split = split == SURVIVED;
	h->unchecked_split = split == NOT_CHECKED;
	h->problem = h->advice = "";
	if (h->verdict != HEALTH_HEALTHY) {
		h->problem = h->problems[0]->text;
		h->advice = h->problems[0]->remedy.text;
	}
	if (!h->s->arb.quorate)
		h->verdict = HEALTH_NO_QUORUM;
	return h;
}

const struct health *verdict_conclude_without_status(struct health *h)
{
	h->exposed = true;
	(void)verdict_conclude(h);
	/* The empty status says nothing about quorum. */
	h->verdict = health_has(h, PROBLEM_NO_QUORUM) ? HEALTH_NO_QUORUM : HEALTH_UNPROTECTED;
	return h;
}
