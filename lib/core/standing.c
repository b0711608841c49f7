/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The weight that this node publishes, and whether it can run resources
 * (protocol.md#kept-weights). Both follow the reports of the agents and of the fence bridge.
 *
 * But a weight must show where the newest data is, and the reports do not always show that. Without
 * quorum Pacemaker stops all services. A bridge that stalls reports nothing, and a new daemon has
 * no reports yet. In these cases the node keeps its last weight, until the services are back or are
 * known to run elsewhere.
 */
#include "core/core.h"

enum {
	/* With quorum, Pacemaker gets this long to start the services again, and the agents and the
	 * bridge to report them. */
	STANDING_KEEP_MS = 60000,
	/* Without the arbiters this node would not see the services start on another node. So it
	 * only waits as long as Pacemaker does before it acts on new quorum. */
	STANDING_BLIND_MS = 5000,
};

/* A bridge that has just started sends only zeros, until it has read Pacemaker's state. */
bool standing_is_reported(const struct arb *a)
{
	const struct bridge_facts *f = &a->evictor.facts;

	return f->known || f->unable != UNABLE_NO || f->weight != 0;
}

/* The weights that agents report, plus the weight of the resources that the fence bridge found. */
static uint32_t reported_weight(const struct arb *a)
{
	uint64_t found = a->policy.workload_auto ? a->evictor.facts.weight : 0;

	return (uint32_t)min_u64(a->weight + found, UINT32_MAX);
}

/* The sum of the weights of all other nodes that are not known to be dead. */
static uint64_t weight_of_others(const struct arb *a)
{
	uint64_t sum = 0;

	FOR_EACH_SLOT (i, slot_map_used(&a->map)) {
		const struct peer *p = &a->peer[i];

		if (i != a->own_slot && p->read && (p->alive || !p->classified))
			sum += p->slot.weight;
	}
	return sum;
}

static void keep_weight(struct arb *a, uint32_t weight)
{
	struct standing *s = &a->standing;

	if (s->kept == 0)
		s->others = weight_of_others(a);
	s->kept = max_u32(s->kept, weight);
	s->trusted_ms = 0;
}

/* Has a partition without this node got the vote since this node last had quorum? */
static bool has_lost(const struct arb *a)
{
	const struct grant *g = &a->reg.accepted.grant;

	if (!a->reg.accepted_valid || g->set == 0 || members_contain(&g->members, a->node_id))
		return false;
	return g->ring.seq > a->standing.quorate_seq || !RULE(an_old_defeat_drops_no_weight);
}

/* Have the reports been trusted for so long that they are complete? */
static bool reports_are_complete(const struct arb *a)
{
	uint64_t since_ms = a->standing.trusted_ms;

	if (since_ms == 0)
		return false;
	if (reported_weight(a) >= a->standing.kept)
		return true;
	if (a->now_ms - max_u64(since_ms, round_touch_ms(a)) >= STANDING_BLIND_MS &&
	    RULE(a_blind_node_drops_its_weight))
		return true;
	return a->now_ms - since_ms >= STANDING_KEEP_MS && RULE(a_kept_weight_ends);
}

static void update_weight(struct arb *a)
{
	struct standing *s = &a->standing;
	bool counts_bridge = a->policy.workload_auto;

	if (s->quorate && !a->quorate && RULE(a_weight_outlasts_quorum))
		keep_weight(a, s->reported);
	if (s->bridge_weighs && !standing_is_reported(a) && RULE(a_weight_outlasts_the_bridge)) {
		keep_weight(a, s->reported);
		s->awaits_bridge = true;
	}
	if (standing_is_reported(a) || !counts_bridge)
		s->awaits_bridge = false;
	s->quorate = a->quorate;
	s->reported = reported_weight(a);
	s->bridge_weighs = counts_bridge && a->evictor.facts.weight != 0;

	track_since(&s->trusted_ms, a->quorate && !s->awaits_bridge, a->now_ms);
	if (reports_are_complete(a) || (has_lost(a) && RULE(a_loser_drops_its_weight)))
		s->kept = 0;
}

static void update_unable(struct arb *a)
{
	struct standing *s = &a->standing;
	enum unable reported = a->evictor.facts.unable;

	/* Without a report, the last state stays for a limited time. Otherwise a node that has left
	 * standby in the meantime would lose every split. */
	track_since(&s->unreported_ms, a->quorate && !standing_is_reported(a), a->now_ms);
	if (!standing_is_reported(a) && RULE(standby_outlasts_the_bridge)) {
		if (s->unreported_ms != 0 && a->now_ms - s->unreported_ms >= STANDING_KEEP_MS &&
		    RULE(a_kept_standby_ends))
			s->unable = UNABLE_NO;
		return;
	}
	/* ocf:qarb:health turns all nodes red while the arbiters are away. The vote must not go to
	 * the node whose agent happens to turn green first. */
	if (reported == UNABLE_UNHEALTHY && s->unable == UNABLE_NO && a->cold.warm && !a->quorate &&
	    RULE(health_outlasts_quorum))
		return;
	s->unable = reported;
}

/* During corosync's sync, the quorum is still that of the previous ring. */
static bool has_quorum_in_ring(const struct arb *a)
{
	uint64_t sync_ms = 2 * timing_sync_ms(&a->policy);

	if (!vote_granted(a) && !node_ring_suffices(a))
		sync_ms += a->policy.wait_ms;
	return a->quorate && a->now_ms - a->view_ms > sync_ms;
}

void standing_run(struct step *st)
{
	struct arb *a = st->a;
	struct standing *s = &a->standing;
	bool above_reports;

	/* Pacemaker ends with corosync, so nothing of an earlier instance is kept. */
	if (s->host_life != a->host_life && RULE(a_weight_ends_with_corosync))
		*s = (struct standing){ .host_life = a->host_life };
	if (has_quorum_in_ring(a))
		s->quorate_seq = a->view.ring.seq;
	update_weight(a);
	update_unable(a);
	above_reports = s->kept > s->reported;
	if (above_reports && !s->logged)
		step_log(st, LOG_WEIGHT_KEPT, s->kept);
	s->logged = above_reports;
}

void standing_round(struct arb *a)
{
	struct standing *s = &a->standing;
	uint64_t others = weight_of_others(a);

	/* The weight that the other nodes have gained is taken for services that have moved. */
	if (others > s->others && RULE(a_moved_weight_is_not_kept)) {
		s->kept -= (uint32_t)min_u64(s->kept, others - s->others);
		s->others = others;
	}
}

void standing_adopt(struct arb *a, const struct slot *block)
{
	struct standing *s = &a->standing;

	if (block->node_id != a->node_id || block->host_life != a->host_life ||
	    !RULE(a_weight_outlasts_a_restart))
		return;
	/* What the other nodes weighed when the block was written is unknown. So all their weight
	 * counts as gained. */
	keep_weight(a, block->weight);
	s->others = 0;
	if (standing_is_reported(a))
		return;
	s->awaits_bridge = a->policy.workload_auto;
	s->unable = slot_unable(block);
}

uint32_t standing_weight(const struct arb *a)
{
	return max_u32(reported_weight(a), a->standing.kept);
}
