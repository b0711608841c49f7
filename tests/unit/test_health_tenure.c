/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `qarbctl health`, `status` and `why` report on a node with tenure, and on its peer. */
#include "fixture_health.h"
#include "qarbctl/health/health.h"

static const struct shape pair = { .nodes = 2, .arbiters = 1 };

static int print_status(int argc, char **argv)
{
	(void)argc;
	(void)argv;
	if (shown.type == IPC_WHY)
		why_print(&shown);
	else
		status_print(health_judge(&shown));
	return 0;
}

static void status_of(struct lab *l, uint32_t i)
{
	cluster_ask(l, i, 0);
	assert_int_equal(call(print_status, "status", NULL), 0);
}

static void why_of(struct lab *l, uint32_t i)
{
	ask(l, i, IPC_WHY);
	assert_int_equal(call(print_status, "why", NULL), 0);
}

/* in: heir_id, of the pledge that the node finds, or 0. */
static void allow_tenure(struct lab *l, uint32_t i, uint32_t heir_id)
{
	struct event past = { .type = EVENT_TENURE_PAST, .u.past.heir_id = heir_id };

	past.u.past.memory.host_life = l->node[i].host_life;
	lab_step(l, &l->node[i], &past);
	lab_step(l, &l->node[i],
		 &(struct event){ .type = EVENT_BRIDGE, .u.bridge.fences_first = true });
}

/* node2 has rebooted behind a cut, so node1 has tenure by its mark. */
static struct lab *begin_tenure(void)
{
	struct lab *l = cluster_new(pair);

	allow_tenure(l, 0, 0);
	power_off(l, 1);
	lab_run(l, 8000);
	cluster_start(l, 1, 202);
	allow_tenure(l, 1, 0);
	cluster_ring(l, 2);
	lab_run(l, 20000);
	return l;
}

static void the_holder_survives_its_arbiter_without_a_countdown(void **state)
{
	struct lab *l = begin_tenure();

	(void)state;
	health_of(l, 0, 0);
	assert_printed(
		"tenure:  this node needs no arbiter now, because node2 cannot get the vote");
	assert_printed(
		"survives one of:  the loss of arbiter w1\ndoes not survive: the loss of node1\n");
	why_of(l, 0);
	assert_printed("tenure: this node needs no arbiter now");
	cluster_cut(0, 0, NO_ANSWER);
	for (int i = 0; i < 10; i++) {
		lab_run(l, 8000);
		health_of(l, 0, 0);
		assert_printed("UNPROTECTED, but has quorum");
		assert_printed("next:    this node keeps the vote, but after a reboot it may have "
			       "to wait for node2\n");
		assert_not_printed("qarbctl alone");
		status_of(l, 0);
		assert_printed("info: this node needs no arbiter now");
		assert_not_printed("outage_ms");
		assert_not_printed("more than half");
	}
	free(l);
}

static void a_holder_that_is_silent_may_still_serve(void **state)
{
	struct lab *l = begin_tenure();

	(void)state;
	health_of(l, 1, 0);
	assert_printed("problem: node1 runs, but is split");
	assert_printed("also:    node1 went on alone (tenure)");
	assert_not_printed("qarbctl alone");
	cluster_cut(0, 0, NO_ANSWER);
	lab_run(l, 60000);
	health_of(l, 1, 0);
	assert_string_equal(problem_types[health_judge(&shown)->problems[0]->id].code,
			    "cold-start");
	assert_printed(
		"problem: node1 went on alone (tenure), so this node waits to rejoin it\n"
		"do:      boot node1 and start the cluster there; if it runs already, repair");
	assert_printed("run 'qarbctl alone --others-are-off'");
	assert_printed("node1  NO      ?");
	assert_not_printed("down");
	status_of(l, 1);
	assert_not_printed("expired");
	free(l);
}

static void a_dead_holder_is_not_reported_as_running(void **state)
{
	struct lab *l = begin_tenure();

	(void)state;
	l->node[0].up = false;
	lab_run(l, 8000);
	health_of(l, 1, 0);
	assert_printed("problem: node1 went on alone");
	assert_not_printed("node1 runs");
	free(l);
}

/* A tenure by a fencing leaves no mark. */
static void a_silent_winner_without_a_mark_may_still_serve(void **state)
{
	struct lab *l = cluster_new(pair);

	(void)state;
	power_off(l, 1);
	lab_run(l, 8000);
	cluster_cut(0, 0, NO_ANSWER);
	cluster_start(l, 1, 202);
	cluster_ring(l, 2);
	lab_run(l, 60000);
	cluster_ask(l, 1, 0);
	shown.status.fences_first = true;
	assert_int_equal(call(show_health, "health", NULL), 0);
	assert_printed("problem: this node has restarted, and cold_start waits for node1");
	assert_printed("node1  NO      ?");
	assert_not_printed("down");
	free(l);
}

static void a_pledge_is_named_on_a_warm_node_without_an_arbiter(void **state)
{
	struct lab *l = cluster_new(pair);

	(void)state;
	allow_tenure(l, 0, 0);
	lab_run(l, 1000);
	allow_tenure(l, 1, 1);
	lab_run(l, 1000);
	status_of(l, 1);
	assert_printed("no vote until qarbd on node1 has answered");
	assert_not_printed("qarbctl alone");
	cluster_cut(1, 0, NO_ANSWER);
	power_off(l, 0);
	lab_run(l, 5000);
	health_of(l, 1, 0);
	assert_printed("problem: node1 went on alone");
	assert_printed("run 'qarbctl alone --others-are-off'");
	status_of(l, 1);
	assert_printed("vote: NO, node1 went on alone");
	assert_not_printed("cold_start");
	why_of(l, 1);
	assert_printed("went on alone (tenure)");
	free(l);
}

static void alone_ends_the_long_wait_with_a_short_vote(void **state)
{
	struct lab *l = cluster_new(pair);
	struct event alone = { .type = EVENT_ALONE };
	struct one *n = &l->node[0];

	(void)state;
	l->policy.wait_max_ms = l->policy.wait_ms = STRETCH_MS;
	lab_step(l, n, &(struct event){ .type = EVENT_CONFIG, .u.policy = l->policy });
	allow_tenure(l, 0, 0);
	lab_run(l, 2000);
	cluster_cut(0, 0, NO_ANSWER);
	power_off(l, 1);
	/* Corosync keeps its old quorum while it waits. */
	l->complete = NULL;
	lab_run(l, 5000);
	assert_int_equal(n->pub.answer, ANSWER_SILENT);
	lab_step(l, n, &alone);
	lab_run(l, 9000);
	assert_int_equal(n->pub.answer, ANSWER_YES);
	lab_step(l, n, &alone);
	lab_run(l, 1100);
	assert_int_equal(n->pub.answer, ANSWER_NO);
	free(l);
}

static void a_holder_whose_qarbd_restarts_has_missed_no_change(void **state)
{
	struct lab *l = begin_tenure();

	(void)state;
	cluster_cut(0, 0, NO_ANSWER);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	shown.status.arb.disk[0].beats = 0;
	assert_false(health_judge(&shown)->maybe_outdated);
	shown.status.arb.tenure = false;
	assert_true(health_judge(&shown)->maybe_outdated);
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_holder_whose_qarbd_restarts_has_missed_no_change),
		cmocka_unit_test(the_holder_survives_its_arbiter_without_a_countdown),
		cmocka_unit_test(a_holder_that_is_silent_may_still_serve),
		cmocka_unit_test(a_dead_holder_is_not_reported_as_running),
		cmocka_unit_test(a_silent_winner_without_a_mark_may_still_serve),
		cmocka_unit_test(a_pledge_is_named_on_a_warm_node_without_an_arbiter),
		cmocka_unit_test(alone_ends_the_long_wait_with_a_short_vote),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
