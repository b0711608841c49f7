/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds settings of qarb that do not suit this cluster. */
#include "qarbctl/health/health.h"
#include "qarbctl/node/end_consensus.h"
#include "rules/timing.h"

/* Only with a qnetd can evictions be off without the owner having chosen that. */
static bool could_evict(const struct health *h)
{
	const struct arb_status *a = &h->s->arb;

	if (a->policy.evict || policy_has_slots(&a->policy) || h->s->evict_is_set)
		return false;
	if (h->s->hang_obstacle[0] != 0)
		return false;
	return h->s->fences_first && a->evict.bridge;
}

static bool waits_for_qnetd(const struct health *h)
{
	if (policy_has_slots(&h->s->arb.policy) || h->s->fences_first || !h->s->arb.evict.known)
		return false;
	return (h->s->fencing_leaves_running && !h->s->arb.sbd_covers) || h->s->sbd_cure[0] != 0;
}

static void check_qnetd_wait(struct health *h)
{
	uint32_t wait_s = (uint32_t)(timing_qnetd_wait_ms(&h->s->arb.policy) / 1000);
	const char *cure = h->s->sbd_cure;

	if (!waits_for_qnetd(h))
		return;
	/* The cause may be on the other node, or there may be no sbd at all. */
	if (cure[0] == 0)
		cure = "let sbd cover both nodes (sbd.md)";
	PROBLEM_RAISE(h, QNETD_WAIT, .value = text_make("%u s", wait_s), .what = cure);
}

/* A weight cannot help a node that would have no quorum with the device. */
static void check_votes_of_pair(struct health *h)
{
	const struct ipc_node *listed = h->s->node;
	struct nodelist list = health_nodelist(h);
	uint32_t more = listed[1].votes > listed[0].votes ? 1 : 0;
	const struct health_node *winner = &h->node[more], *loser = &h->node[1 - more];

	if (h->s->node_count != 2 || listed[0].votes == listed[1].votes)
		return;
	if ((h->voters & h->able & slot_bit(more)) == 0 || !winner->peer->fit || h->missing != 0)
		return;
	if (nodelist_votes_suffice(&list, listed[1 - more].votes))
		return;
	if (winner->peer->weight < loser->peer->weight)
		PROBLEM_RAISE(h, IDLE_NODE_WINS, .node = winner, .what = loser->name);
}

static void check_algorithm(struct health *h)
{
	uint32_t votes = health_count_votes(h->s).nodes;

	if (h->s->arb.policy.algorithm == ALGORITHM_FFSPLIT && h->s->node_count > 2 &&
	    votes % 2 != 0)
		PROBLEM_RAISE(h, ODD_FFSPLIT, .value = text_make("%u", votes));
}

void detect_settings(struct health *h)
{
	uint64_t others = h->members & ~h->self;

	if (h->s->arb.peer_client == CLIENT_STOCK && others != 0)
		PROBLEM_RAISE(h, MIXED_PAIR, .node = &h->node[slot_first(others)]);
	check_votes_of_pair(h);
	check_algorithm(h);
	if (h->s->arb.policy.end_consensus && h->s->node_count > 2)
		PROBLEM_RAISE(h, NO_PAIR, .value = text_make("%u", h->s->node_count));
	if (h->s->arb.policy.end_consensus && h->s->fences_first_reason[0] != 0)
		PROBLEM_RAISE(h, PATIENT_UNFENCED, .what = h->s->fences_first_reason);
	check_qnetd_wait(h);
	if (could_evict(h))
		PROBLEM_RAISE(h, NO_EVICTIONS, 0);
}

/* This looks up names, which can take long while the network is broken. So it is done only if
 * nothing else is wrong. */
void detect_paths(struct health *h)
{
	static struct config_problems problems;
	struct patient found;

	if (!h->s->arb.policy.end_consensus || h->verdict != HEALTH_HEALTHY)
		return;
	problems.count = 0;
	found = end_consensus_check_running(&problems);
	if (found.cannot_end)
		PROBLEM_RAISE(h, NO_FORCE_GATHER, 0);
	/* The line about the path is the last one. */
	if (found.paths == PATHS_SHARED || found.paths == PATHS_UNKNOWN)
		PROBLEM_RAISE(h, ONE_PATH, .what = problems.line[problems.count - 1]);
}
