/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarb-crm predicts which nodes the daemon prefers. This test compares both for every split of two
 * to four nodes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/util.h"
#include "core/core.h"
#include "crm-snippets/cluster_config.h"
#include "crm-snippets/rules/rules.h"
#include "qarbctl/predict/predict.h"
#include "rules/timing.h"

enum { NODES = 4, WEIGHTS = 3 }; /* 0, 1 and 2 on every node */

static struct cluster_node nodes[NODES];

static void set_up(struct cluster_config *f, struct ranking *r, size_t count, unsigned votes)
{
	memset(f, 0, sizeof(*f));
	memset(r, 0, sizeof(*r));
	f->model = "qarb";
	f->workload = true;
	r->cfg = f;
	r->count = count;
	for (size_t i = 0; i < count; i++) {
		nodes[i].id = (uint32_t)(10 * (i + 1));
		r->node[i] = &nodes[i];
		r->votes[i] = nodes[i].votes = (votes & 1U << i) != 0 ? 2 : 1;
	}
}

/* in: number, whose digits say in which part each node is.  returns: false: not a split, or one
 * that another number says as well. */
static bool take_split(struct split *s, size_t count, unsigned number)
{
	memset(s, 0, sizeof(*s));
	for (size_t i = 0; i < count; i++) {
		size_t k = number % NODES;

		number /= NODES;
		if (k > s->count)
			return false;
		if (k == s->count)
			s->count++;
		s->part[k] |= 1U << i;
	}
	return number == 0 && s->count > 1;
}

/* The part as the core sees it when all its nodes are live and available. */
static void contend(struct contender *c, const struct ranking *r, unsigned part)
{
	memset(c, 0, sizeof(*c));
	c->listed = true;
	c->consistent = true;
	c->low = UINT32_MAX;
	for (size_t i = 0; i < r->count; i++) {
		uint32_t id = r->node[i]->id;

		if (!(part & 1U << i))
			continue;
		c->set |= (uint64_t)1 << i;
		c->votes += (uint64_t)r->votes[i];
		c->active++;
		c->serves = c->serves || (r->unable & 1U << i) == 0;
		c->weight += (uint64_t)r->weight[i];
		c->low = id < c->low ? id : c->low;
		c->high = id > c->high ? id : c->high;
	}
}

/* returns: the number of parts: none. */
static size_t core_winner(struct arb *a, const struct cluster_config *f, const struct ranking *r,
			  const struct split *s)
{
	static struct choice c;
	uint32_t votes = 0;
	int best;

	a->policy.workload = f->workload;
	a->policy.algorithm = f->halves ? ALGORITHM_FFSPLIT : ALGORITHM_LMS;
	a->policy.tie_breaker = f->tie_highest	   ? TIE_HIGHEST
				: f->tie_node != 0 ? TIE_NODE
						   : TIE_LOWEST;
	a->policy.tie_node_id = f->tie_node;
	a->nodes.count = (uint32_t)r->count;
	a->map.count = (uint32_t)r->count;
	for (size_t i = 0; i < r->count; i++) {
		a->nodes.node_id[i] = r->node[i]->id;
		a->nodes.votes[i] = (uint32_t)r->votes[i];
		a->map.node_id[i] = r->node[i]->id;
		votes += a->nodes.votes[i];
	}
	a->nodes.device_votes = f->halves ? 1 : votes - 1;
	c.count = (uint32_t)s->count;
	for (size_t k = 0; k < s->count; k++)
		contend(&c.contender[k], r, s->part[k]);
	choice_borrow(a, &c);
	best = choice_best(a, &c);
	return best < 0 ? s->count : (size_t)best;
}

/* Each split of one cluster; won: the parts that win any. */
static unsigned compare_splits(struct arb *a, const struct cluster_config *f,
			       const struct ranking *r, bool *won)
{
	unsigned compared = 0;
	struct split s;

	for (unsigned number = 0; number < NODES * NODES * NODES * NODES; number++) {
		size_t winner;

		if (!take_split(&s, r->count, number))
			continue;
		winner = core_winner(a, f, r, &s);
		assert_int_equal(split_winner(r, &s), winner);
		if (winner < s.count)
			won[s.part[winner]] = true;
		compared++;
	}
	return compared;
}

/* A part is said to win if there is any split that the core gives to it, and then by one such. */
static void compare_won(struct arb *a, const struct cluster_config *f, const struct ranking *r,
			const bool *won)
{
	for (unsigned part = 0; part < 1U << r->count; part++) {
		struct split s;
		unsigned all = 0;

		assert_int_equal(split_won_by(r, part, &s), won[part]);
		if (!won[part])
			continue;
		assert_int_equal(s.part[0], part);
		assert_int_equal(core_winner(a, f, r, &s), 0);
		for (size_t k = 0; k < s.count; k++) {
			assert_int_equal(all & s.part[k], 0);
			all |= s.part[k];
		}
		assert_int_equal(all, (1U << r->count) - 1);
	}
}

/* All weights on all nodes. */
static unsigned compare_weights(struct arb *a, const struct cluster_config *f, struct ranking *r)
{
	unsigned combinations = 1, compared = 0;

	for (size_t i = 0; i < r->count; i++)
		combinations *= WEIGHTS;
	for (unsigned n = 0; n < combinations; n++) {
		bool won[1U << NODES] = { false };
		unsigned rest = n;

		for (size_t i = 0; i < r->count; i++) {
			r->weight[i] = rest % WEIGHTS;
			rest /= WEIGHTS;
		}
		compared += compare_splits(a, f, r, won);
		compare_won(a, f, r, won);
	}
	return compared;
}

static void foretells_every_split(void **state)
{
	struct arb *a = calloc(1, sizeof(*a));
	unsigned compared = 0;
	struct cluster_config f;
	struct ranking r;

	(void)state;
	assert_non_null(a);
	/* tie: lowest, highest, each of the nodes */
	for (uint32_t count = 2; count <= NODES; count++) {
		for (uint32_t tie = 0; tie < count + 2; tie++) {
			for (unsigned how = 0; how < 4U << count; how++) {
				set_up(&f, &r, count, how / 4);
				f.workload = how % 2 != 0;
				f.halves = how / 2 % 2 != 0;
				f.tie_highest = tie == 1;
				f.tie_node = tie > 1 ? 10 * (tie - 1) : 0;
				compared += compare_weights(a, &f, &r);
			}
		}
	}
	/* ways x (votes x algorithm x workload) x weights x splits */
	assert_int_equal(compared, 4 * 16 * 9 * 1 + 5 * 32 * 27 * 4 + 6 * 64 * 81 * 14);
	free(a);
}

static void foretells_the_splits_with_nodes_in_standby(void **state)
{
	struct arb *a = calloc(1, sizeof(*a));
	unsigned compared = 0;
	struct cluster_config f;
	struct ranking r;

	(void)state;
	assert_non_null(a);
	for (uint32_t count = 2; count <= NODES; count++) {
		for (unsigned how = 0; how < 4U << count; how++) {
			set_up(&f, &r, count, how % 2);
			f.halves = how / 2 % 2 != 0;
			r.unable = how / 4;
			compared += compare_weights(a, &f, &r);
		}
	}
	/* (nodes in standby x algorithm x votes) x weights x splits */
	assert_int_equal(compared, 16 * 9 * 1 + 32 * 27 * 4 + 64 * 81 * 14);
	free(a);
}

/* Run lib/pair on both nodes, with the model of the server. */
static size_t pair_winner(const struct cluster_config *f, const struct ranking *r)
{
	struct policy p = {
		.qnetd = true,
		.algorithm = f->halves ? ALGORITHM_FFSPLIT : ALGORITHM_LMS,
		.tie_breaker = f->tie_highest ? TIE_HIGHEST : TIE_LOWEST,
		.keep_active = true,
		.workload = f->workload,
		.workload_auto = f->workload_auto,
		.token_ms = 1000,
		.consensus_ms = 1200,
	};
	struct nodelist list = { .count = 2, .device_votes = f->device_votes };
	struct predict_split s = { .count = 2 };
	struct predict_result result;
	uint32_t weight[2];

	timing_derive(&p);
	for (size_t i = 0; i < 2; i++) {
		list.node_id[i] = nodes[i].id;
		list.votes[i] = nodes[i].votes;
		weight[i] = (uint32_t)r->weight[i];
		assert_true(members_add(&s.part[i], nodes[i].id));
		if ((r->unable & 1U << i) != 0)
			assert_true(members_add(&s.unable, nodes[i].id));
	}
	assert_true(predict_begin(&p, &list, weight));
	predict_run(&s, &result);
	return result.winner;
}

/* Remove the last digit of a number in this base. returns: that digit. */
static unsigned take_digit(unsigned *number, unsigned base)
{
	unsigned digit = *number % base;

	*number /= base;
	return digit;
}

static void foretells_every_split_of_a_pair_with_a_qnetd(void **state)
{
	const struct split s = { .count = 2, .part = { 0x1, 0x2 } };
	struct cluster_config f;
	struct ranking r;

	(void)state;
	for (unsigned n = 0; n < 3 * 4 * 2 * 2 * 3 * 4; n++) {
		unsigned rest = n, workload = take_digit(&rest, 3);

		set_up(&f, &r, 2, take_digit(&rest, 4));
		f.qnetd_pair = true;
		f.workload = workload != 0;
		f.workload_auto = workload == 2;
		f.halves = take_digit(&rest, 2) != 0;
		f.device_votes = f.halves ? 1 : nodes[0].votes + nodes[1].votes - 1;
		f.tie_highest = take_digit(&rest, 2) != 0;
		r.weight[0] = 1;
		r.weight[1] = take_digit(&rest, 3);
		r.unable = rest;
		if (split_winner(&r, &s) != pair_winner(&f, &r))
			fail_msg("case %u", n);
	}
}

/* How many splits were shown, and which one is wanted; 0 for none. */
static unsigned shown, wanted;

static bool count_split(const struct ranking *r, const struct split *s)
{
	unsigned all = 0;

	for (size_t k = 0; k < s->count; k++) {
		assert_int_not_equal(s->part[k], 0);
		assert_int_equal(all & s->part[k], 0);
		all |= s->part[k];
	}
	assert_int_equal(all, (1U << r->count) - 1);
	return ++shown == wanted;
}

static unsigned count_splits(const struct ranking *r, unsigned last)
{
	struct split s;

	shown = 0;
	wanted = last;
	assert_int_equal(split_find_even(r, count_split, &s), last != 0);
	return shown;
}

static void shows_all_splits_into_equal_parts(void **state)
{
	static const struct {
		size_t count;
		unsigned votes; /* which nodes have two */
		unsigned splits;
	} table[] = {
		{ 2, 0x0, 1 }, { 3, 0x0, 1 }, /* 1:1:1 */
		{ 3, 0x1, 1 },		      /* the node with two votes on one side */
		{ 3, 0x3, 0 },		      /* 5 votes of 2, 2, 1 */
		{ 4, 0x0, 4 },		      /* 3 of 2:2, one of 1:1:1:1 */
		{ 4, 0x3, 3 },		      /* 2+1 : 2+1 twice, 2 : 2 : 1+1 */
		{ 4, 0x7, 0 },
	};
	struct cluster_config f;
	struct ranking r;

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		set_up(&f, &r, table[i].count, table[i].votes);
		assert_int_equal(count_splits(&r, 0), table[i].splits);
	}
}

static void shows_those_of_larger_clusters(void **state)
{
	/* 6: 10 of 3:3, 15 of 2:2:2, one of six; 9: 280 of 3:3:3, one of nine */
	static const unsigned table[][2] = { { 5, 1 }, { 6, 26 }, { 7, 1 }, { 9, 281 } };
	struct ranking r = { 0 };

	(void)state;
	for (size_t i = 0; i < RANKING_NODES_MAX; i++)
		r.votes[i] = 1;
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		r.count = table[i][0];
		assert_int_equal(count_splits(&r, 0), table[i][1]);
	}
}

static void ends_at_the_split_that_is_taken(void **state)
{
	struct ranking r = { .count = 6, .votes = { 1, 1, 1, 1, 1, 1 } };

	(void)state;
	assert_int_equal(count_splits(&r, 7), 7);
}

static void delays_the_fencing_of_top_nodes_by_a_part_without_majority(void **state)
{
	static const struct {
		size_t count;
		long priority[NODES];
		unsigned part, delayed;
		bool favoured;
	} table[] = {
		{ 4, { 0, 0, 0, 0 }, 0x3, 0x0, true },	{ 4, { 1, 1, 1, 1 }, 0x3, 0x0, true },
		{ 4, { 5, 0, 0, 0 }, 0x3, 0x0, true },	{ 4, { 5, 0, 0, 0 }, 0xc, 0x1, false },
		{ 4, { 5, 0, 5, 0 }, 0xc, 0x1, true },	{ 4, { 5, 0, 5, 0 }, 0xa, 0x5, false },
		{ 4, { 5, 5, 8, 0 }, 0x3, 0x4, false }, { 4, { 5, 5, 8, 0 }, 0x5, 0x0, true },
		{ 4, { -1, 0, 0, 0 }, 0x9, 0x6, true }, { 4, { 5, 0, 0, 0 }, 0xe, 0x0, false },
		{ 3, { 5, 0, 0 }, 0x2, 0x1, false },	{ 3, { 5, 0, 0 }, 0x6, 0x0, false },
		{ 3, { 5, 5, 0 }, 0x1, 0x2, true },
	};
	struct cluster_config f;
	struct ranking r;

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		set_up(&f, &r, table[i].count, 0);
		memcpy(r.priority, table[i].priority, sizeof(table[i].priority));
		assert_int_equal(split_delayed(&r, table[i].part), table[i].delayed);
		assert_int_equal(split_favoured(&r, table[i].part), table[i].favoured);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(foretells_every_split),
		cmocka_unit_test(foretells_the_splits_with_nodes_in_standby),
		cmocka_unit_test(foretells_every_split_of_a_pair_with_a_qnetd),
		cmocka_unit_test(shows_all_splits_into_equal_parts),
		cmocka_unit_test(shows_those_of_larger_clusters),
		cmocka_unit_test(ends_at_the_split_that_is_taken),
		cmocka_unit_test(delays_the_fencing_of_top_nodes_by_a_part_without_majority),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
