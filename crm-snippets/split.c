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

static long part_sum(const struct ranking *r, const long *values, unsigned part)
{
	long total = 0;

	for (size_t i = 0; i < r->count; i++)
		if (part_has(part, i))
			total += values[i];
	return total;
}

/* Does a contain the node that the tie-breaker ranks first among the nodes of a and b? */
static bool tie_prefers(const struct cluster_config *cfg, const struct ranking *r, unsigned a,
			unsigned b)
{
	size_t first = r->count;

	for (size_t i = 0; i < r->count; i++)
		if (part_has(a | b, i) &&
		    (first == r->count || cluster_tie_before(cfg, r->node[i], r->node[first])))
			first = i;
	return cfg->tie != CLUSTER_TIE_NONE && part_has(a, first);
}

static bool can_win(const struct cluster_config *cfg, const struct ranking *r, unsigned part)
{
	return !cfg->halves ||
	       2 * part_sum(r, r->votes, part) >= part_sum(r, r->votes, all_nodes(r));
}

/* Does the arbiter rank a above b? The partitions are disjoint and not empty. */
static bool arbiter_prefers(const struct cluster_config *cfg, const struct ranking *r, unsigned a,
			    unsigned b)
{
	long votes = part_sum(r, r->votes, a) - part_sum(r, r->votes, b);
	long weight = cfg->workload ? part_sum(r, r->weight, a) - part_sum(r, r->weight, b) : 0;
	int active = __builtin_popcount(a) - __builtin_popcount(b);
	bool able = (a & ~r->unable) != 0;

	if (can_win(cfg, r, a) != can_win(cfg, r, b))
		return can_win(cfg, r, a);
	if (able != ((b & ~r->unable) != 0))
		return able;
	if (votes != 0)
		return votes > 0;
	if (weight != 0)
		return weight > 0;
	/* Before the split, all nodes were in the membership that had the vote. */
	if (active != 0)
		return active > 0;
	return tie_prefers(cfg, r, a, b);
}

size_t split_winner(const struct cluster_config *cfg, const struct ranking *r,
		    const struct split *s)
{
	size_t best = 0;

	for (size_t k = 1; k < s->count; k++)
		if (arbiter_prefers(cfg, r, s->part[k], s->part[best]))
			best = k;
	return cfg->tie != CLUSTER_TIE_NONE && can_win(cfg, r, s->part[best]) ? best : s->count;
}

/* A partition never ranks below a subset of itself. So a partition that can win any split also wins
 * against each single node. */
bool split_won_by(const struct cluster_config *cfg, const struct ranking *r, unsigned part,
		  struct split *s)
{
	if (part == 0 || part == all_nodes(r) || !can_win(cfg, r, part))
		return false;
	s->count = 1;
	s->part[0] = part;
	for (size_t i = 0; i < r->count; i++) {
		unsigned node = 1U << i;
		size_t k = 1;

		if (part_has(part, i))
			continue;
		if (!arbiter_prefers(cfg, r, part, node))
			return false;
		while (k < s->count && !arbiter_prefers(cfg, r, part, s->part[k] | node))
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

struct walk {
	const struct ranking *r;
	struct split split;
	long share;		       /* the votes that each partition must get */
	long votes[RANKING_NODES_MAX]; /* the votes that each partition has so far */
	bool (*take)(const struct split *s, void *data);
	void *data;
};

/* Try node i in each partition that needs more votes. Try only the first empty partition, so that
 * no split is repeated. Recurses for the next node, at most 16 levels deep. */
static bool place_node(struct walk *w, size_t i)
{
	bool taken = i == w->r->count && w->take(&w->split, w->data);

	for (size_t k = 0; i < w->r->count && k < w->split.count && !taken; k++) {
		unsigned before = w->split.part[k];

		if (w->votes[k] + w->r->votes[i] <= w->share) {
			w->split.part[k] |= 1U << i;
			w->votes[k] += w->r->votes[i];
			taken = place_node(w, i + 1);
			w->votes[k] -= w->r->votes[i];
			w->split.part[k] = before;
		}
		if (before == 0)
			break;
	}
	return taken;
}

bool split_each(const struct ranking *r, bool (*take)(const struct split *s, void *data),
		void *data)
{
	long all = part_sum(r, r->votes, all_nodes(r));
	struct walk w = { .r = r, .take = take, .data = data };
	bool taken = false;

	for (size_t n = 2; n <= r->count && all != 0 && !taken; n++) {
		w.split.count = n;
		w.share = all / (long)n;
		taken = all % (long)n == 0 && place_node(&w, 0);
	}
	return taken;
}
