/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * An unfit node yields to a fit one (protocol.md#fitness). If no node is fit, fitness is
 * ignored, because no node could run the services better.
 */
#include "core/grant/grant.h"

/* The configured min_score is never 0, so checks cannot pass with a score of 0. */
bool fitness_proven(bool fit, uint32_t score, uint32_t score_max)
{
	return fit && (score != 0 || score_max == 0);
}

/* Is this node unfit while another node is fit? */
static bool less_fit_than_peer(const struct arb *a)
{
	if (a->fit)
		return false;
	if (!RULE(fitness_compares_nodes))
		return true;
	if (!majority_is(a, ARBITER_USABLE) || !majority_is(a, ARBITER_SHARED))
		return false;
	FOR_EACH_SLOT (k, peers_that(a, peer_available)) {
		if (k != a->own_slot && a->peer[k].slot.fit)
			return true;
	}
	return false;
}

/* If the ring needs the device's votes, even an unfit node keeps them. That node may be Pacemaker's
 * DC, and if it lost quorum, the services of the fit nodes would stop too. */
void fitness_run(struct arb *a)
{
	bool less_fit = !a->policy.fitness_only_ranks && less_fit_than_peer(a);

	track_since(&a->less_fit_ms, less_fit, a->now_ms);
	/* A "no" would stay queued in a broken ring, and replace the yes of the next one. */
	if (!a->yields && recheck_ring_is_broken(&a->checks.recheck, a->now_ms))
		return;
	a->yields = less_fit && node_ring_suffices(a);
}

uint64_t fitness_patience_ms(const struct arb *a)
{
	return (uint64_t)a->spread_ms + a->policy.dead_ms;
}

bool fitness_ring_yields(struct arb *a, const struct choice *c, const struct contender *own)
{
	bool less_fit = false;

	if (a->checks.fitness.holder_stays && RULE(a_gateway_only_ranks))
		return false;
	for (uint32_t i = 0; i < c->count && own->fit_votes == 0; i++) {
		const struct contender *o = &c->contender[i];

		less_fit = less_fit ||
			   (o->fit_votes != 0 && o->consistent && choice_contends(a, o));
	}
	track_since(&a->leader.less_fit_ms, less_fit, a->now_ms);
	return less_fit && a->now_ms >= a->leader.less_fit_ms + fitness_patience_ms(a);
}

bool fitness_is_rechecked(const struct arb *a)
{
	return recheck_is_open(&a->checks.recheck, &a->checks.fitness, a->now_ms);
}

uint64_t fitness_awaited(const struct arb *a, uint64_t set)
{
	uint64_t awaited = 0;

	FOR_EACH_SLOT (i, set) {
		const struct slot *s = &a->peer[i].slot;

		if (!slot_reads(s, READS_PATIENT) && RULE(checks_cost_no_quorum))
			return 0;
		if (slot_reads(s, READS_CHECKING))
			awaited |= slot_bit(i);
	}
	return awaited;
}
