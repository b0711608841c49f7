/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl why`: what the last decision was based on, for real decisions, on all nodes. */
#include "fixture_status.h"
#include "qarbctl/status/text.h"

static void weigh(struct lab *l, uint32_t i, uint32_t weight)
{
	struct event e = { .type = EVENT_WEIGHT };

	e.u.weight = weight;
	lab_step(l, &l->node[i], &e);
}

/* One ring, bit i: node index i. */
static void view(struct lab *l, uint64_t seq, uint64_t set)
{
	uint32_t id[64], count = 0;

	for (uint32_t i = 0; i < 64; i++)
		if (set >> i & 1)
			id[count++] = i + 1;
	for (uint32_t i = 0; i < count; i++)
		lab_view(l, id[i] - 1, seq, id, count);
}

/* Rings seq, seq + 1 and, unless it is empty, seq + 2; and time to decide. */
static void split(struct lab *l, uint64_t seq, uint64_t first, uint64_t second, uint64_t third)
{
	view(l, seq, first);
	view(l, seq + 1, second);
	if (third != 0)
		view(l, seq + 2, third);
	lab_run(l, 3000);
}

/* As many nodes, in ring 5, which is granted. */
static struct lab *lab_granted(uint32_t count, enum tie_breaker tie)
{
	struct lab *l = lab_new(count);

	l->policy.tie_breaker = tie;
	ring_of_all(l, 5);
	return l;
}

static const struct decision_status *decided(struct lab *l, uint32_t i)
{
	ask(l, i, IPC_WHY);
	assert_int_equal(call(show, "show", nullptr), 0);
	return &shown.status.arb.disk[0].decision;
}

/* The node that decided knows the step. The others have read the same disk. */
static void assert_all_show(struct lab *l, enum rank_step step, uint64_t set, uint32_t contenders)
{
	uint32_t own = 0;

	for (uint32_t i = 0; i < l->count; i++) {
		const struct decision_status *n;

		if (!l->node[i].up)
			continue;
		n = decided(l, i);
		own += n->own ? 1 : 0;
		if (n->step != step || n->set != set || n->count != contenders ||
		    n->winner >= n->count || n->view[n->winner].set != set)
			fail_msg("node %u: not %s:\n%s", i + 1, rank_step_words[step], out);
	}
	assert_int_equal(own, 1);
	show_all_forms();
}

static void no_decision_is_shown_before_there_is_one(void **)
{
	struct lab *l = lab_new(2);

	lab_start(l, 0, 101);
	ask(l, 0, IPC_WHY);
	show_all_forms();
	assert_printed("nothing was decided since this daemon started");
	free(l);
}

static void a_tie_is_broken_by_the_tie_breaker(void **)
{
	struct lab *l = lab_granted(2, TIE_LOWEST);

	split(l, 6, 1, 2, 0);
	assert_all_show(l, RANK_TIE_BREAKER, 1, 2);
	assert_printed("because: tie_breaker");
	assert_printed(
		"rules: algorithm lms, workload on, tie_breaker lowest; 2 votes in total; had "
		"the vote "
		"before: 1, 2");
	assert_printed("ring 1.6: votes 1, weight 0, active 1  <- wins");
	assert_printed("ring 2.7: votes 1, weight 0, active 1\n");
	assert_printed("counted: node 2 (n2), votes 1, weight 0, had the vote before");
	assert_printed("loses by tie_breaker: its lowest node ID is 2, the winner's is 1");
	free(l);
}

static void the_larger_part_wins_by_size(void **)
{
	struct lab *l = lab_granted(3, TIE_LOWEST);

	split(l, 6, 1, 6, 0);
	assert_all_show(l, RANK_SIZE, 6, 2);
	assert_printed("loses by size: 1 votes against 2");
	free(l);
}

static void the_heavier_part_wins_by_workload(void **)
{
	struct lab *l = lab_granted(2, TIE_LOWEST);

	weigh(l, 1, 10);
	lab_run(l, 1000);
	split(l, 6, 1, 2, 0);
	assert_all_show(l, RANK_WORKLOAD, 2, 2);
	assert_printed("counted: node 2 (n2), votes 1, weight 10");
	assert_printed("loses by workload: weight 0 against 10");
	free(l);
}

/* The step is what parts the winner from the one that comes nearest, whatever the order. */
static void of_three_parts_the_nearest_rival_shows_the_step(void **)
{
	struct lab *l = lab_granted(4, TIE_HIGHEST);

	split(l, 6, 3, 12, 0);
	assert_all_show(l, RANK_TIE_BREAKER, 12, 2);
	free(l);
	l = lab_granted(4, TIE_LOWEST);
	split(l, 6, 1, 2, 12);
	assert_all_show(l, RANK_SIZE, 12, 3);
	free(l);
}

static void the_previous_holders_win_by_active(void **)
{
	struct lab *l = lab_granted(4, TIE_HIGHEST);

	split(l, 6, 7, 8, 0);
	assert_all_show(l, RANK_SIZE, 7, 2);
	split(l, 8, 3, 12, 0);
	assert_all_show(l, RANK_ACTIVE, 3, 2);
	assert_printed("loses by active: 1 against 2 nodes that had the vote before");
	free(l);
}

static void a_survivor_was_the_only_partition(void **)
{
	struct lab *l = lab_granted(2, TIE_LOWEST);

	l->node[1].up = false;
	lab_run(l, 2200);
	view(l, 6, 1);
	lab_run(l, 3000);
	assert_all_show(l, RANK_ONLY, 1, 1);
	assert_printed("because: it was the only partition");
	free(l);
}

/* The ring is granted to who can use it; the other one is added when it comes. */
static void a_late_node_is_added_by_growth(void **)
{
	static const uint32_t both[] = { 1, 2 };
	struct lab *l = lab_new(2);
	const struct decision_status *n;

	lab_start(l, 0, 101);
	lab_view(l, 0, 5, both, 2);
	lab_run(l, 6000);
	n = decided(l, 0);
	assert_int_equal(n->set, 1);
	assert_int_equal(n->kind, DECISION_GRANT);
	assert_printed("not counted: node 2 (n2), not live on the arbiter");
	lab_start(l, 1, 102);
	lab_view(l, 1, 5, both, 2);
	lab_run(l, 3000);
	for (uint32_t i = 0; i < 2; i++) {
		n = decided(l, i);
		assert_int_equal(n->kind, DECISION_GROWTH);
		assert_int_equal(n->step, RANK_NONE);
		assert_int_equal(n->set, 3);
		assert_printed("a member joined: ring 1.5, nodes 1, 2");
	}
	free(l);
}

static void ffsplit_names_the_partition_with_less_than_half(void **)
{
	struct lab *l = lab_new(4);

	l->policy.algorithm = ALGORITHM_FFSPLIT;
	ring_of_all(l, 5);
	split(l, 6, 1, 14, 0);
	assert_all_show(l, RANK_ONLY, 14, 2);
	assert_printed("not ranked: ffsplit: less than half of all votes");
	free(l);
}

static void the_last_of_four_names_ffsplit_as_the_reason(void **)
{
	static struct ipc_status s = {
		.node_count = 4,
		.arb = { .reason = REASON_SYNC_TIMEOUT, .policy.algorithm = ALGORITHM_FFSPLIT },
	};

	for (uint32_t i = 0; i < 4; i++)
		s.node[i] = (struct ipc_node){ .node_id = i + 1, .votes = 1 };
	(void)members_add(&s.arb.view.members, 1);
	assert_non_null(strstr(status_vote_reason(&s), "half of all votes"));
	(void)members_add(&s.arb.view.members, 2);
	assert_non_null(strstr(status_vote_reason(&s), "sync_timeout"));
}

static void a_daemon_that_has_not_decided_says_so(void **)
{
	static const struct ipc_status s = { .arb.reason = REASON_NONE };

	assert_non_null(strstr(status_vote_reason(&s), "starting"));
}

static void a_node_in_standby_loses_against_a_smaller_part(void **)
{
	struct lab *l = lab_granted(3, TIE_LOWEST);
	struct event e = { .type = EVENT_BRIDGE };

	e.u.bridge = (struct bridge_facts){ .connected = true, .unable = UNABLE_STANDBY };
	lab_step(l, &l->node[0], &e);
	e.u.bridge.unable = UNABLE_STOPPED;
	lab_step(l, &l->node[1], &e);
	lab_run(l, 1000);
	split(l, 6, 3, 4, 0);
	assert_all_show(l, RANK_ABLE, 4, 2);
	assert_printed("node 1 (n1), votes 1, weight 0, had the vote before, cannot run resources: "
		       "it is in "
		       "standby\n");
	assert_printed("cannot run resources: its Pacemaker is stopped or has not joined\n");
	assert_printed("node 3 (n3), votes 1, weight 0, had the vote before\n");
	assert_printed("loses by able: none of its nodes can run resources");
	free(l);
}

static void automatic_weights_are_named_as_such(void **)
{
	struct lab *l = lab_new(2);
	struct event e = { .type = EVENT_BRIDGE };

	l->policy.workload_auto = true;
	ring_of_all(l, 5);
	e.u.bridge = (struct bridge_facts){ .connected = true, .weight = 4 };
	lab_step(l, &l->node[1], &e);
	lab_run(l, 1000);
	split(l, 6, 1, 2, 0);
	assert_all_show(l, RANK_WORKLOAD, 2, 2);
	assert_printed("workload auto");
	assert_printed("weights: the services that Pacemaker runs");
	assert_printed("loses by workload: weight 0 against 4");
	free(l);
}

static void a_partition_that_cold_start_keeps_out_is_named(void **)
{
	static struct decision_status n = { .count = 1, .winner = 1 };
	struct lab *l = lab_new(2);

	l->policy.cold_start = COLD_START_ALL;
	lab_start(l, 0, 101);
	view(l, 5, 1);
	lab_run(l, 10000);
	ask(l, 0, IPC_WHY);
	show_all_forms();
	assert_printed("this node has no vote: cold_start waits for other nodes, which may have "
		       "newer data");
	free(l);
	n.view[0] = (struct decision_view){ .set = 1, .cold = true };
	assert_non_null(strstr(status_not_ranked(&n, &n.view[0]), "cold_start"));
}

static void a_node_is_not_sent_to_itself(void **)
{
	struct lab *l = lab_granted(2, TIE_LOWEST);
	struct decision_status *n = &shown.status.arb.disk[0].decision;

	split(l, 6, 1, 2, 0);
	(void)decided(l, 0);
	/* It has decided before its restart. */
	n->by_node_id = 1;
	n->own = false;
	n->winner = n->count;
	assert_int_equal(call(show, "show", nullptr), 0);
	assert_printed("because: not known, since qarbd has restarted: see its log");
	assert_printed("these values are this node's view at its start");
	assert_null(strstr(out, "on node 1"));
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_decision_is_shown_before_there_is_one),
		cmocka_unit_test(a_tie_is_broken_by_the_tie_breaker),
		cmocka_unit_test(the_larger_part_wins_by_size),
		cmocka_unit_test(the_heavier_part_wins_by_workload),
		cmocka_unit_test(of_three_parts_the_nearest_rival_shows_the_step),
		cmocka_unit_test(the_previous_holders_win_by_active),
		cmocka_unit_test(a_survivor_was_the_only_partition),
		cmocka_unit_test(a_late_node_is_added_by_growth),
		cmocka_unit_test(ffsplit_names_the_partition_with_less_than_half),
		cmocka_unit_test(the_last_of_four_names_ffsplit_as_the_reason),
		cmocka_unit_test(a_daemon_that_has_not_decided_says_so),
		cmocka_unit_test(a_node_in_standby_loses_against_a_smaller_part),
		cmocka_unit_test(automatic_weights_are_named_as_such),
		cmocka_unit_test(a_partition_that_cold_start_keeps_out_is_named),
		cmocka_unit_test(all_answers_match_their_schemas),
		cmocka_unit_test(a_node_is_not_sent_to_itself),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
