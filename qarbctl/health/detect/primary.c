/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds a split into halves whose winner has no promoted role. A replica would then take over from
 * a healthy primary, and lose the commits that it has not received. */
#include "qarbctl/health/winner.h"

static uint64_t by_votes(const struct health *h, uint8_t i)
{
	return h->s->node[i].votes;
}

static uint64_t by_weight(const struct health *h, uint8_t i)
{
	return h->node[i].peer->weight;
}

static uint64_t by_tie_breaker(const struct health *h, uint8_t i)
{
	const struct policy *p = &h->s->arb.policy;
	uint32_t id = h->node[i].node_id;

	if (p->tie_breaker == TIE_NODE && id == p->tie_node_id)
		return UINT64_MAX;
	return p->tie_breaker == TIE_HIGHEST ? id : UINT32_MAX - id;
}

/* returns: the `count` nodes of `set` with the highest values. */
static uint64_t strongest(const struct health *h, uint64_t set, int count,
			  uint64_t (*value)(const struct health *, uint8_t))
{
	while (__builtin_popcountll(set) > count) {
		uint8_t weakest = slot_first(set);

		FOR_EACH_SLOT (i, set)
			if (value(h, i) <= value(h, weakest))
				weakest = i;
		set &= ~slot_bit(weakest);
	}
	return set;
}

static bool half_wins(const struct health *h, uint64_t half)
{
	struct predict_split s = { .count = 2 };
	struct predict_result r;

	FOR_EACH_SLOT (i, h->members)
		(void)members_add(&s.part[(half & slot_bit(i)) != 0 ? 0 : 1], h->node[i].node_id);
	return health_predict(h, &s, &r) && r.winner == 0;
}

/* There are too many splits to simulate, so try the worst one for each step of the ranking.
 * returns: a half of the members, all of them among `others`, that wins; or 0. */
static uint64_t winning_half(const struct health *h, uint64_t others)
{
	int count = __builtin_popcountll(h->members) / 2;
	const uint64_t halves[] = { strongest(h, others, count, by_tie_breaker),
				    strongest(h, others, count, by_votes),
				    strongest(h, others, count, by_weight) };

	if (2 * __builtin_popcountll(halves[0]) != __builtin_popcountll(h->members))
		return 0;
	for (size_t k = 0; k < ARRAY_SIZE(halves); k++) {
		bool tried = k != 0 && halves[k] == halves[k - 1];

		if (!tried && half_wins(h, halves[k]))
			return halves[k];
	}
	return 0;
}

static uint64_t votes_of(const struct health *h, uint64_t set)
{
	uint64_t votes = 0;

	FOR_EACH_SLOT (i, set)
		votes += by_votes(h, i);
	return votes;
}

/* returns: what else helps than moving the role; nullptr if that is workload: auto. */
static const char *other_remedy(const struct health *h, uint64_t winners)
{
	struct nodelist list = health_nodelist(h);
	uint64_t votes = votes_of(h, h->members & ~winners);

	if (h->s->arb.peer_client == CLIENT_STOCK)
		return "use qarb on both nodes";
	if (votes < votes_of(h, winners) && !nodelist_votes_suffice(&list, votes))
		return "give all nodes the same quorum_votes";
	if (h->s->arb.policy.workload_auto)
		return "correct the weights that 'qarbctl weight list' shows on each node";
	return nullptr;
}

/* A member that is unfit or has no vote is reported as such, and so is a primary in standby. */
static bool has_other_cause(const struct health *h, uint64_t primaries)
{
	uint64_t fit = 0;

	FOR_EACH_SLOT (i, h->members)
		if (h->node[i].peer->fit)
			fit |= slot_bit(i);
	if (fit != 0 && fit != h->members)
		return true;
	return h->voters != h->members || (primaries & h->able) == 0;
}

void detect_primary(struct health *h, uint64_t primaries)
{
	struct problem_facts facts = {};

	if (!h->s->arb.quorate || has_other_cause(h, primaries))
		return;
	facts.nodes = winning_half(h, h->members & ~primaries);
	if (facts.nodes == 0)
		return;
	facts.node = &h->node[slot_first(strongest(h, facts.nodes, 1, by_votes))];
	facts.what = h->node[slot_first(primaries)].name;
	facts.value = other_remedy(h, facts.nodes);
	problem_raise(h, facts.value != nullptr ? PROBLEM_PRIMARY_LOSES : PROBLEM_PRIMARY_UNWEIGHED,
		      &facts);
}
