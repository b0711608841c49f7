/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which partition wins a split. tests/unit/test_crm_ranking.c compares this with both protocols. */
#include "crm-snippets/rules/rules.h"
#include "model/config.h"

static bool part_has(unsigned part, size_t i)
{
	return (part & 1U << i) != 0;
}

static unsigned all_nodes(const struct ranking *r)
{
	return (1U << r->count) - 1;
}

static long long part_sum(const struct ranking *r, const long long *values, unsigned part)
{
	long long total = 0;

	for (size_t i = 0; i < r->count; i++)
		if (part_has(part, i))
			total += values[i];
	return total;
}

/* Does a contain the node that the tie-breaker ranks first among the nodes of a and b? */
static bool tie_prefers(const struct ranking *r, unsigned a, unsigned b)
{
	size_t first = r->count;

	for (size_t i = 0; i < r->count; i++)
		if (part_has(a | b, i) &&
		    (first == r->count || cluster_tie_before(r->cfg, r->node[i], r->node[first])))
			first = i;
	return part_has(a, first);
}

/* Without a value, corosync gives the device of a pair one vote. */
static bool has_quorum_with_qnetd(const struct ranking *r, unsigned part)
{
	struct nodelist list = { .device_votes = MAX(r->cfg->device_votes, 1) };
	uint64_t votes = 0;

	for (size_t i = 0; i < r->count; i++) {
		list.votes[list.count++] = r->node[i]->votes;
		if (part_has(part, i))
			votes += r->node[i]->votes;
	}
	return nodelist_votes_suffice(&list, votes);
}

static bool can_win(const struct ranking *r, unsigned part)
{
	if (r->cfg->qnetd_pair)
		return has_quorum_with_qnetd(r, part);
	return !r->cfg->halves ||
	       2 * part_sum(r, r->votes, part) >= part_sum(r, r->votes, all_nodes(r));
}

struct side {
	unsigned nodes;
	int count;
	bool contends, able;
	long long votes, weight;
};

static struct side side_of(const struct ranking *r, unsigned part)
{
	return (struct side){ .nodes = part,
			      .count = __builtin_popcount(part),
			      .contends = can_win(r, part),
			      .able = (part & ~r->unable) != 0,
			      .votes = part_sum(r, r->votes, part),
			      .weight = r->cfg->workload ? part_sum(r, r->weight, part) : 0 };
}

/* A side ranks with the votes of a lighter one that has equally many nodes. */
static void borrow_votes(struct side *a, const struct side *from)
{
	bool alike = a->count == from->count && a->able == from->able;

	if (alike && a->votes != 0 && a->weight > from->weight)
		a->votes = MAX(a->votes, from->votes);
}

/* Does the arbiter rank a above b? The partitions are disjoint and not empty. */
static bool arbiter_prefers(const struct ranking *r, const struct side *a, const struct side *b)
{
	bool able_counts = !r->cfg->qnetd_pair || r->cfg->workload_auto;

	if (a->contends != b->contends)
		return a->contends;
	if (a->able != b->able && able_counts)
		return a->able;
	if (a->votes != b->votes && !r->cfg->qnetd_pair)
		return a->votes > b->votes;
	if (a->weight != b->weight)
		return a->weight > b->weight;
	/* Before the split, all nodes were in the membership that had the vote. */
	if (a->count != b->count)
		return a->count > b->count;
	return tie_prefers(r, a->nodes, b->nodes);
}

size_t split_winner(const struct ranking *r, const struct split *s)
{
	struct side side[RANKING_NODES_MAX] = { 0 };
	size_t best = 0;

	for (size_t k = 0; k < s->count; k++)
		side[k] = side_of(r, s->part[k]);
	for (size_t k = 0; k < s->count; k++) {
		for (size_t from = 0; from < s->count; from++)
			borrow_votes(&side[k], &side[from]);
		if (k != 0 && arbiter_prefers(r, &side[k], &side[best]))
			best = k;
	}
	return side[best].contends ? best : s->count;
}

/* Join partition `from` to an earlier one that loses, if the first partition then still wins. */
static bool join_loser(const struct ranking *r, struct split *s, size_t from)
{
	for (size_t to = 1; to < from; to++) {
		struct split joined = *s;

		joined.part[to] |= joined.part[from];
		joined.count--;
		for (size_t k = from; k < joined.count; k++)
			joined.part[k] = joined.part[k + 1];
		if (split_winner(r, &joined) == 0) {
			*s = joined;
			return true;
		}
	}
	return false;
}

/* Single nodes are the weakest opponents. But a half can also win by its weight against a node with
 * many votes, if that node is in the other half. */
bool split_won_by(const struct ranking *r, unsigned part, struct split *s)
{
	if (part == 0 || part == all_nodes(r) || !can_win(r, part))
		return false;
	*s = (struct split){ .count = 2, .part = { part, all_nodes(r) & ~part } };
	if (split_winner(r, s) == 0)
		return true;
	s->count = 1;
	for (size_t i = 0; i < r->count; i++)
		if (!part_has(part, i))
			s->part[s->count++] = 1U << i;
	if (split_winner(r, s) != 0)
		return false;
	for (size_t k = 2; k < s->count;)
		if (!join_loser(r, s, k))
			k++;
	return true;
}

/* The nodes with the highest priority. */
static unsigned top_nodes(const struct ranking *r)
{
	long top = r->priority[0];
	unsigned nodes = 0;

	for (size_t i = 0; i < r->count; i++) {
		if (r->priority[i] > top)
			nodes = 0;
		if (r->priority[i] >= top) {
			top = r->priority[i];
			nodes |= 1U << i;
		}
	}
	return nodes;
}

unsigned split_delayed(const struct ranking *r, unsigned part)
{
	if (top_nodes(r) == all_nodes(r) || (size_t)__builtin_popcount(part) > r->count / 2)
		return 0;
	return top_nodes(r) & ~part;
}

bool split_favoured(const struct ranking *r, unsigned part)
{
	return (top_nodes(r) & part) != 0;
}

/* Try node i in each partition that has fewer votes than its share. Try only the first empty one,
 * so that no split is repeated. Recurses for the next node, at most 16 levels deep. */
static bool place_node(const struct ranking *r, size_t i, long long share,
		       bool (*wanted)(const struct ranking *r, const struct split *s),
		       struct split *s)
{
	if (i == r->count)
		return wanted(r, s);
	for (size_t k = 0; k < s->count; k++) {
		unsigned before = s->part[k];

		s->part[k] |= 1U << i;
		if (part_sum(r, r->votes, s->part[k]) <= share &&
		    place_node(r, i + 1, share, wanted, s))
			return true;
		s->part[k] = before;
		if (before == 0)
			break;
	}
	return false;
}

bool split_find_even(const struct ranking *r,
		     bool (*wanted)(const struct ranking *r, const struct split *s),
		     struct split *s)
{
	long long all = part_sum(r, r->votes, all_nodes(r));

	for (size_t n = 2; n <= r->count && all != 0; n++) {
		*s = (struct split){ .count = n };
		if (all % (long)n == 0 && place_node(r, 0, all / (long)n, wanted, s))
			return true;
	}
	return false;
}
