/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: which nodes must win (L1).  This is the ranking of protocol.md#grants, written a
 * second time from what the world knows.
 */
#include "tests/sim/world/world.h"

struct party {
	uint64_t set; /* by node index: those that can cast */
	uint64_t votes, fit_votes, weight;
	uint32_t active, low, high;
	bool able, fit_and_able;
};

uint32_t winner_arbiters_reached(const struct world *w, const struct node *n)
{
	uint32_t count = 0;

	for (uint32_t s = 0; s < w->arbiters; s++)
		count += !n->worker[s].lost && arbiter_intact(&w->arbiter[s]);
	return count;
}

static bool reaches_most(const struct world *w, const struct node *n)
{
	return 2 * winner_arbiters_reached(w, n) > w->arbiters;
}

/* With ffsplit, the nodes that have a slot may be too few to be granted the vote. The slot of a
 * removed node is free only after the next grant. */
bool winner_can_cast(const struct world *w, const struct node *n)
{
	if (w->change.replace && w->policy.algorithm == ALGORITHM_FFSPLIT && slots_bit(n) == 0)
		return false;
	return n->power && !n->absent && !n->device.unregistered && reaches_most(w, n);
}

/* Every node that can cast was granted the vote before, so this is also the number of members of
 * the last grant. */
static struct party party_of(const struct world *w, uint32_t part)
{
	struct party p = {};

	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *n = &w->node[i];

		if (w->net.part[i] != part || !winner_can_cast(w, n))
			continue;
		p.low = p.set == 0 ? i : p.low;
		p.high = i;
		p.set |= slot_bit(i);
		p.votes += n->votes;
		p.weight += n->weight;
		p.active++;
		p.able |= !n->standby;
		if (n->checks.clientless)
			continue;
		p.fit_votes += n->votes;
		p.fit_and_able |= !n->standby;
	}
	return p;
}

/* The most votes among p and the lighter parties of its size. */
static uint64_t votes_for_ranking(const struct world *w, const struct party *p)
{
	uint64_t votes = p->votes;

	for (uint32_t i = 0; i < w->nodes; i++) {
		struct party other = party_of(w, w->net.part[i]);

		if (other.active == p->active && other.able == p->able && other.weight < p->weight)
			votes = max_u64(votes, other.votes);
	}
	return votes;
}

static bool tie(const struct world *w, const struct party *a, const struct party *b,
		enum cover *why)
{
	const struct policy *p = &w->policy;

	if (p->tie_breaker == TIE_HIGHEST) {
		*why = COVER_BY_HIGHEST;
		return a->high > b->high;
	}
	for (uint32_t i = 0; i < w->nodes && p->tie_breaker == TIE_NODE; i++) {
		if (w->node[i].id != p->tie_node_id || ((a->set | b->set) & slot_bit(i)) == 0)
			continue;
		*why = COVER_BY_NODE;
		return (a->set & slot_bit(i)) != 0;
	}
	*why = COVER_BY_LOWEST;
	return a->low < b->low;
}

static bool better(const struct world *w, const struct party *a, const struct party *b,
		   enum cover *why)
{
	bool some_unfit = a->fit_votes != a->votes || b->fit_votes != b->votes;

	*why = COVER_BY_CHECKS;
	if (some_unfit && a->fit_and_able != b->fit_and_able)
		return a->fit_and_able;
	if (some_unfit && a->fit_votes != b->fit_votes)
		return a->fit_votes > b->fit_votes;
	*why = COVER_BY_ABLE;
	if (a->able != b->able && (!some_unfit || a->fit_votes == 0))
		return a->able;
	*why = COVER_COUNT;
	if (a->votes != b->votes) {
		if ((a->votes > b->votes) != (a->active > b->active))
			*why = COVER_BY_VOTES;
		return a->votes > b->votes;
	}
	*why = COVER_BY_WEIGHT;
	if (a->weight != b->weight)
		return a->weight > b->weight;
	*why = COVER_BY_ACTIVE;
	if (a->active != b->active)
		return a->active > b->active;
	return tie(w, a, b, why);
}

/* Has the part quorum with the device, and only with it? Nodes that cannot cast count too. */
static bool needs_only_the_device(const struct world *w, uint32_t part, uint64_t all)
{
	uint64_t votes = 0;

	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *n = &w->node[i];

		if (w->net.part[i] == part && n->power)
			votes += n->votes;
	}
	return votes == (all + 1) / 2;
}

static uint64_t best_party(struct world *w, bool last_resort)
{
	struct party best = {};
	enum cover last = COVER_COUNT;
	uint64_t all = 0;
	uint64_t seen = 0;

	for (uint32_t i = 0; i < w->nodes; i++)
		all += (w->unlisted & slot_bit(i)) == 0 ? w->node[i].votes : 0;
	for (uint32_t i = 0; i < w->nodes; i++) {
		struct party p = party_of(w, w->net.part[i]);
		enum cover why = COVER_COUNT;

		if (p.set == 0 || (seen & p.set) != 0)
			continue;
		seen |= p.set;
		if (w->policy.algorithm == ALGORITHM_FFSPLIT && 2 * p.votes < all &&
		    !(last_resort && needs_only_the_device(w, w->net.part[i], all)))
			continue;
		if (p.fit_votes == p.votes)
			p.fit_votes = votes_for_ranking(w, &p);
		p.votes = votes_for_ranking(w, &p);
		if (best.set == 0 || better(w, &p, &best, &why))
			best = p;
		last = why != COVER_COUNT ? why : last;
	}
	if (last != COVER_COUNT)
		w->cover[last]++;
	return best.set;
}

uint64_t winner_nodes(struct world *w)
{
	uint64_t set = best_party(w, false);

	if (set == 0)
		set = best_party(w, true);
	w->cover[COVER_BELOW_HALF] += set == 0;
	return set;
}
