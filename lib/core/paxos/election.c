/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When to try to lead (protocol.md#elections). Replacing a leader is safe at any time. This
 * file only keeps the candidates from interrupting each other.
 */
#include "core/paxos/paxos.h"

/* (rank + 1) x 2 x the slowest round. The rank is the number of live nodes with a lower id. Jitter
 * is added because two nodes may compute the same rank. */
static uint64_t back_off_ms(const struct arb *a, uint64_t entropy)
{
	uint64_t unit_ms = 2 * (uint64_t)liveness_beat_ms_max(a);
	uint32_t rank = 0;

	/* Slow rounds make this wait long, and a node that is alone disturbs nobody. */
	if (has_slow_line(a) && peers_that(a, peer_live) == slot_bit(a->own_slot))
		return 0;
	FOR_EACH_SLOT (i, peers_that(a, peer_live))
		rank += a->peer[i].slot.node_id < a->node_id;
	return (rank + 1) * unit_ms + entropy % (unit_ms / 4 + 1);
}

/* How long a leader may be silent: half of dead_ms, and at least three of the slowest rounds. */
static uint64_t leader_timeout_ms(const struct arb *a)
{
	const struct policy *p = &a->policy;

	return max_u64(p->dead_ms / 2, 3 * ((uint64_t)liveness_beat_ms_max(a) + p->interval_ms));
}

/* When the leader will have been silent for too long. It may have rested as long as this node. */
static uint64_t leader_overdue_ms(const struct arb *a, const struct peer *leader)
{
	/* With lengthened times, three slow rounds take longer than a death. */
	if (has_slow_line(a) && leader->classified && !leader->alive)
		return a->now_ms;
	return max_u64(leader->first_end_ms, a->round.rested_ms) + leader_timeout_ms(a);
}

uint64_t election_due_ms(const struct arb *a)
{
	const struct peer *leader;

	if (!a->round.ready || a->leader.phase != LEAD_NONE || a->leaving)
		return 0;
	leader = register_leader(a);
	if (a->leader.elect_at_ms != 0 || leader == nullptr)
		return a->leader.elect_at_ms;
	/* A leader that is known to be live will go on, until it misses its heartbeats. */
	if (leader->classified &&
	    a->now_ms < peer_last_sign_ms(a, leader) + 2 * (uint64_t)a->policy.interval_ms)
		return 0;
	return leader_overdue_ms(a, leader) + back_off_ms(a, 0);
}

void election_run(struct step *st)
{
	struct arb *a = st->a;
	const struct peer *leader = register_leader(a);

	if (a->leader.phase != LEAD_NONE || a->round.own.state != SLOT_RUNNING || a->leaving ||
	    !majority_is(a, ARBITER_SHARED))
		return;
	if (leader != nullptr && a->now_ms < leader_overdue_ms(a, leader)) {
		a->leader.elect_at_ms = 0;
		return;
	}
	if (a->leader.elect_at_ms == 0 ||
	    ballot_compare(&a->scan.mbal, &a->leader.elect_mbal) != 0) {
		a->leader.elect_at_ms = a->now_ms + back_off_ms(a, st->entropy);
		a->leader.elect_mbal = a->scan.mbal;
	}
	/* The back-off depends on the slowest recent round, and shrinks as that value decays. */
	a->leader.elect_at_ms = min_u64(a->leader.elect_at_ms,
					a->now_ms + back_off_ms(a, st->entropy));
	if (a->now_ms >= a->leader.elect_at_ms) {
		a->leader.elect_at_ms = 0;
		register_lead(a);
	} else {
		round_wake_at(a, a->leader.elect_at_ms);
	}
}
