/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Weight against votes, in splits that the core decides. */
#include "fixture_evict.h"

struct row {
	const char *what;
	uint32_t winner;	    /* a node of the side that wins */
	const char *sides;	    /* one letter for each node */
	const char *votes, *weight; /* one digit for each node */
	uint32_t device_votes;
	uint32_t unfit; /* one bit for each node */
	bool unweighed;
	bool outage; /* the arbiter is away in the split, and node 1 reaches it first */
	bool late;   /* the ring of node 1 forms first */
};

static struct lab *cluster_of(const struct row *r)
{
	struct lab *l = lab_of((uint32_t)strlen(r->sides));
	struct nodelist list = { .count = l->count, .device_votes = r->device_votes };
	struct event unfit = { .type = EVENT_FITNESS, .u.fitness.score_max = 1 };

	l->policy.workload = !r->unweighed;
	for (uint32_t i = 0; i < l->count; i++) {
		list.node_id[i] = i + 1;
		list.votes[i] = (uint32_t)(r->votes[i] - '0');
	}
	for (uint32_t i = 0; i < l->count; i++) {
		feed_config(&l->node[i].feed, &l->policy, &list, false, 0);
		feed_weight(&l->node[i].feed, (uint32_t)(r->weight[i] - '0'));
		if ((r->unfit & 1U << i) != 0)
			send_event(l, i, &unfit);
	}
	lab_run(l, 500);
	return l;
}

static void split(struct lab *l, const struct row *r)
{
	for (uint32_t i = 0; i < l->count; i++) {
		struct members side = {};

		for (uint32_t k = 0; k < l->count; k++)
			if (r->sides[k] == r->sides[i])
				(void)members_add(&side, k + 1);
		lab_view(l, i, 9, side.node_id, side.count);
		l->node[i].path = !r->outage;
		if (r->late)
			lab_run(l, 1500);
	}
	for (uint32_t i = 0; i < l->count; i++) {
		lab_run(l, 4000);
		l->node[i].path = true;
	}
	lab_run(l, 4000);
}

static void weight_ranks_before_votes_between_sides_of_one_size(void **)
{
	static const struct row rows[] = {
		{ "a pair", 2, "ab", "21", "05", .device_votes = 2 },
		{ "two halves", 3, "aabb", "3111", "1005", .device_votes = 5 },
		{ "no node is fit", 2, "ab", "21", "05", 2, .unfit = 3 },
		{ "after an outage", 2, "ab", "21", "05", 2, .outage = true },
		{ "a late ring", 2, "ab", "21", "05", 2, .late = true },
		{ "equal weights", 2, "ab", "12", "55", .device_votes = 2 },
		{ "workload: off", 1, "ab", "21", "05", 2, .unweighed = true },
		{ "an unfit node", 1, "ab", "21", "05", 2, .unfit = 2 },
		{ "no quorum with the device", 1, "ab", "21", "05", .device_votes = 1 },
		{ "after qarbctl alone", 1, "ab", "21", "05", .device_votes = 0 },
		{ "fewer nodes", 1, "aab", "111", "005", .device_votes = 2 },
		/* Compared in pairs, each of these sides would beat the next one. */
		{ "a circle", 1, "abcc", "1311", "5000", .device_votes = 5 },
		{ "the circle, turned", 4, "abbc", "3111", "0005", .device_votes = 5 },
		{ "the circle, turned again", 3, "aabc", "1113", "0050", .device_votes = 5 },
	};

	for (const struct row *r = rows; r < rows + ARRAY_SIZE(rows); r++) {
		struct lab *l = cluster_of(r);

		split(l, r);
		for (uint32_t i = 0; i < l->count; i++) {
			bool wins = r->sides[i] == r->sides[r->winner - 1];

			if ((l->node[i].last_poll == ANSWER_YES) != wins)
				fail_msg("%s: node %u has the wrong vote", r->what, i + 1);
		}
		free(l);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(weight_ranks_before_votes_between_sides_of_one_size),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
