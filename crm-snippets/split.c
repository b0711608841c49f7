/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/rules/rules.h"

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

static bool can_win(const struct ranking *r, unsigned part)
{
	return !r->cfg->halves ||
	       2 * part_sum(r, r->votes, part) >= part_sum(r, r->votes, all_nodes(r));
}

/* Does the arbiter rank a above b? The partitions are disjoint and not empty. */
static bool arbiter_prefers(const struct ranking *r, unsigned a, unsigned b)
{
	long long votes = part_sum(r, r->votes, a) - part_sum(r, r->votes, b);
	long long weight = part_sum(r, r->weight, a) - part_sum(r, r->weight, b);
	int active = __builtin_popcount(a) - __builtin_popcount(b);
	bool able = (a & ~r->unable) != 0;

	if (can_win(r, a) != can_win(r, b))
		return can_win(r, a);
	if (able != ((b & ~r->unable) != 0))
		return able;
	if (votes != 0)
		return votes > 0;
	if (r->cfg->workload && weight != 0)
		return weight > 0;
	/* Before the split, all nodes were in the membership that had the vote. */
	if (active != 0)
		return active > 0;
	return tie_prefers(r, a, b);
}

size_t split_winner(const struct ranking *r, const struct split *s)
{
	size_t best = 0;

	for (size_t k = 1; k < s->count; k++)
		if (arbiter_prefers(r, s->part[k], s->part[best]))
			best = k;
	return can_win(r, s->part[best]) ? best : s->count;
}

/* A partition never ranks below a subset of itself. So a partition that can win any split also wins
 * against each single node. */
bool split_won_by(const struct ranking *r, unsigned part, struct split *s)
{
	if (part == 0 || part == all_nodes(r) || !can_win(r, part))
		return false;
	s->count = 1;
	s->part[0] = part;
	for (size_t i = 0; i < r->count; i++) {
		unsigned node = 1U << i;
		size_t k = 1;

		if (part_has(part, i))
			continue;
		if (!arbiter_prefers(r, part, node))
			return false;
		while (k < s->count && !arbiter_prefers(r, part, s->part[k] | node))
			k++;
		if (k == s->count)
			s->part[s->count++] = 0;
		s->part[k] |= node;
	}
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
