/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the nodes that were off while the arbiters were changed, and the command
 * that lets the others go on without such a node. */
#include "qarbctl/disk/disk.h"
#include "qarbctl/health/health.h"
#include "qarbctl/node/outdated.h"
#include "qarbctl/node/votes.h"

/* A listed node may have been brought up to date by hand. Then it uses the arbiters as we do. */
static bool seems_outdated(const struct health *h, const struct health_node *n, bool member)
{
	if (n->peer->state == SLOT_NEVER || n->peer->config_hash != h->s->arb.policy.hash)
		return true;
	return member && (h->this_node->reached & ~n->reached) != 0;
}

void health_mark_outdated(struct health *h)
{
	uint32_t all = (1U << h->s->arb.arbiter_count) - 1;
	struct members outdated, unretired;

	if (!outdated_try_load(OUTDATED, &outdated) || h->this_node == nullptr)
		return;
	(void)outdated_try_load(OUTDATED_UNRETIRED, &unretired);
	for (uint32_t i = 0; i < h->s->node_count; i++) {
		struct health_node *n = &h->node[i];
		bool member = (h->members & slot_bit(i)) != 0;

		if (!members_contain(&outdated, n->node_id) || !seems_outdated(h, n, member))
			continue;
		n->outdated = true;
		n->unretired = members_contain(&unretired, n->node_id);
		n->elsewhere |= n->peer->state == SLOT_NEVER ? all : n->lost;
		if (n->unretired)
			n->vote = ANSWER_SILENT;
	}
}

static enum problem_id problem_of_outdated(const struct health_node *n, bool member)
{
	if (member)
		return n->unretired ? PROBLEM_OUTDATED_UNRETIRED : PROBLEM_NODE_OUTDATED;
	return n->unretired ? PROBLEM_OLD_ARBITER_AT_LARGE : PROBLEM_ABSENT_OUTDATED;
}

/* `arbiter sync` succeeds only when all of them have booted. */
static uint64_t outdated_and_absent(const struct health *h)
{
	uint64_t nodes = 0;

	for (uint32_t i = 0; i < h->s->node_count; i++)
		if (h->node[i].outdated)
			nodes |= slot_bit(i);
	return nodes & ~h->members;
}

void detect_nodes_off(struct health *h)
{
	for (uint32_t i = 0; i < h->s->node_count; i++) {
		const struct problem_facts f = { .node = &h->node[i],
						 .nodes = outdated_and_absent(h) };
		bool member = (h->members & slot_bit(i)) != 0;

		if (f.node->outdated)
			problem_raise(h, problem_of_outdated(f.node, member), &f);
	}
}

static bool lacks_votes(const struct health *h)
{
	/* The last node may still have quorum from a long lease. */
	return !health_has(h, PROBLEM_ALONE) && (!h->s->arb.quorate || h->members == h->self);
}

const char *health_last_resort(const struct health *h)
{
	bool without_arbiter = h->lost != 0 && !status_current(h->s);

	if (!status_has_corosync(h->s))
		return nullptr;
	if ((h->members & h->self) == 0 || h->missing == 0 ||
	    health_has(h, PROBLEM_ARBITER_RETIRED) || health_has(h, PROBLEM_UNSHARED_WITH_ABSENT))
		return nullptr;
	for (uint32_t i = 0; i < h->s->node_count; i++)
		if ((h->missing & slot_bit(i)) != 0 && h->node[i].reached != 0)
			return nullptr;
	for (uint32_t i = 0; i < h->problem_count; i++) {
		const struct problem *p = h->problems[i];
		bool lost_data = p->id == PROBLEM_ARBITER_EMPTIED ||
				 p->id == PROBLEM_BUCKET_OBJECT_LOST;

		if (p->id == PROBLEM_WITNESS_AWAITS_NODES)
			return text_make("run 'qarbctl arbiter replace --others-are-off %s %s'",
					 text_argument(h->s->disk[0].name),
					 text_argument(h->s->disk[0].device));
		if (lost_data && !p->remedy.ready)
			return text_make("%s with --others-are-off", p->remedy.text);
	}
	if (health_has(h, PROBLEM_COLD_START))
		return "run 'qarbctl alone --others-are-off'";
	/* With the vote, nothing else is missing, and the arbiter goes on deciding. */
	if (health_has(h, PROBLEM_WAIT_FOR_ALL) && status_has_vote(h->s))
		return "run 'corosync-cmapctl -s quorum.cancel_wait_for_all u8 1'";
	if (without_arbiter && lacks_votes(h))
		return "run 'qarbctl alone --others-are-off'";
	return nullptr;
}
