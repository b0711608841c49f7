/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` says what Pacemaker would do, and what comes before the start of a node. */
#include "fixture_causes.h"
#include "qarbctl/health/health.h"

#define LOGS "'qarbctl timeline --all-nodes' shows what the logs say"

static void with_quorum_ignored_no_winner_is_named(void **)
{
	struct lab *l = cluster_new(pair);
	const struct health *h;

	cluster_ask(l, 0, 0);
	shown.status.pacemaker.quorum_ignored = true;
	h = assert_first("quorum-ignored", "crm_attribute --name no-quorum-policy --delete");
	assert_int_equal(h->verdict, HEALTH_UNPROTECTED);
	assert_false(h->survives_split);
	assert_null(health_winner(h));
	free(l);
}

/* The missing node has the property in its own copy of the CIB, so deleting it here is no cure. */
static void with_quorum_ignored_the_network_comes_before_a_start(void **)
{
	struct lab *l = cluster_new(pair);

	l->node[1].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 1);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	assert_string_equal(health_judge(&shown)->advice,
			    "boot node2 and start the cluster on it; if it runs already, run "
			    "'qarbctl health' there; " LOGS);
	shown.status.pacemaker.quorum_ignored = true;
	assert_string_equal(health_judge(&shown)->advice,
			    "first repair any fault of the cluster network, because Pacemaker "
			    "ignores quorum; then boot node2 and start the cluster on it; if it "
			    "runs already, run 'qarbctl health' there; " LOGS);
	free(l);
}

static void with_permanent_scores_a_former_primary_is_prepared_first(void **)
{
	static const char prepare[] = "if a primary was replaced, first prepare that node as "
				      "databases.md says, or it can be promoted again; then ";
	const struct members first = { .count = 1, .node_id = { 1 } };
	const struct members second = { .count = 1, .node_id = { 2 } };
	struct lab *l = cluster_new(pair);

	cib_scores = (struct cibscore_kept){ .primaries = first, .replaced = second };
	cluster_bridge(l, 1, UNABLE_STOPPED);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	assert_first("pacemaker-stopped", text_make("%swait while Pacemaker starts", prepare));
	l->node[1].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 1);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	assert_first("node-down", text_make("%sboot node2 and start ", prepare));
	/* It is a standby. */
	cib_scores = (struct cibscore_kept){ .primaries = first };
	assert_first("node-down", "boot node2 and start ");
	assert_null(strstr(health_judge(&shown)->advice, "primary"));
	cib_scores = (struct cibscore_kept){};
	assert_null(strstr(health_judge(&shown)->advice, "primary"));
	free(l);
}

/* The saved scores show a promotion only some time after it, and the advice is followed later
 * still.
 */
static void a_missing_primary_is_prepared_first_if_a_member_can_replace_it(void **)
{
	struct lab *l = cluster_new(pair);

	cib_scores = (struct cibscore_kept){ .primaries = { .count = 1, .node_id = { 2 } } };
	l->node[1].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 1);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	assert_first("node-down", "if a primary was replaced, first prepare that node");
	shown.status.arb.quorate = false;
	assert_null(strstr(assert_first("node-down", "")->advice, "primary"));
	cluster_bridge(l, 0, UNABLE_STOPPED);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	assert_null(strstr(assert_first("node-down", "")->advice, "primary"));
	cib_scores = (struct cibscore_kept){};
	free(l);
}

/* When a former primary starts without a repair, PAF overwrites the score that has marked it, and
 * cannot stop it. Another start would get it fenced again. */
static void a_fenced_node_that_did_not_replicate_is_prepared_first(void **)
{
	const struct members first = { .count = 1, .node_id = { 1 } };
	const struct members second = { .count = 1, .node_id = { 2 } };
	struct lab *l = cluster_new(pair);

	l->node[1].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 1);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	cib_scores = (struct cibscore_kept){ .primaries = first, .disconnected = second };
	shown.status.arb.policy.qnetd = true;
	/* A standby has that score on patch day. */
	assert_null(strstr(assert_first("node-absent", "")->advice, "primary"));
	shown.status.arb.disk[0].peer[1].fenced = true;
	assert_first("node-fenced", "if a primary was replaced, first prepare that node");
	cib_scores = (struct cibscore_kept){ .primaries = first };
	assert_null(strstr(assert_first("node-fenced", "")->advice, "primary"));
	cib_scores = (struct cibscore_kept){};
	free(l);
}

static void the_saved_cib_is_read_once_for_all_missing_nodes(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 3, .arbiters = 1 });

	l->node[1].up = l->node[2].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 1);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	cib_reads = 0;
	assert_in_range(health_judge(&shown)->problem_count, 2, PROBLEMS_MAX);
	assert_int_equal(cib_reads, 1);
	free(l);
}

static void each_start_of_a_node_has_the_words_for_a_former_primary(void **)
{
	for (const struct remedy_type *r = remedy_types; r < remedy_types + REMEDY_COUNT; r++)
		if (strstr(r->sentence, "{caution}") != nullptr)
			assert_ptr_equal(strstr(r->sentence, "{prepare}"), r->sentence);
}

static void fencing_failed(struct lab *l, uint64_t ago_ms, bool expected)
{
	cluster_ask(l, 0, 0);
	shown.status.pacemaker = (struct pacemaker_report){ .expected = expected ? 3 : 1,
							    .failed_count = 1,
							    .failed = {
								    { 2, l->now_ms - ago_ms } } };
}

static void a_fencing_that_blocks_the_recovery_comes_first(void **)
{
	struct lab *l = cluster_new(pair);
	const struct health *h;

	fencing_failed(l, 1000, true);
	h = assert_first("fencing-failed", "stonith_admin --cleanup --history node2");
	assert_int_equal(h->verdict, HEALTH_UNPROTECTED);
	assert_int_equal(h->fatal_nodes, 2);
	assert_false(h->survives_split);
	/* The history does not name the device, which may be that of node1, too. */
	assert_int_equal(h->unchecked_nodes, h->members);
	l->node[1].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 1);
	lab_run(l, 8000);
	fencing_failed(l, 1000, true);
	/* No script may confirm a fencing: only a person can know that the node is off. */
	assert_int_equal(assert_first("fencing-fails", "stonith_admin --confirm node2")
				 ->problems[0]
				 ->remedy.argc,
			 0);
	/* After ten attempts Pacemaker does not try again, even if the device is repaired. */
	assert_first("fencing-fails", "run 'stonith_admin --reboot node2'; or ");
	shown.status.arb.policy.evict_action = FENCE_OFF;
	assert_first("fencing-fails", "run 'stonith_admin --fence node2'; or ");
	fencing_failed(l, 1000, false);
	assert_non_null(find(assert_first("node-down", "boot"), "fencing-failed"));
	fencing_failed(l, 16000, true);
	assert_non_null(strstr(assert_first("node-down", "boot")->next, "will fence node2"));
	shown.status.arb.evict.maintenance = true;
	assert_string_equal(health_judge(&shown)->next, "");
	free(l);
}

static void no_further_loss_is_called_survived_while_a_fencing_fails(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 3, .arbiters = 1 });

	l->node[1].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 5);
	lab_run(l, 8000);
	fencing_failed(l, 1000, true);
	assert_int_equal(assert_first("fencing-fails", "--confirm")->unchecked_nodes, 5);
	free(l);
}

static void a_node_without_corosync_waits_for_its_fencing_too(void **)
{
	struct lab *l = cluster_new(pair);
	struct peer_status *node2 = &shown.status.arb.disk[0].peer[1];

	l->node[1].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 1);
	lab_run(l, 8000);
	fencing_failed(l, 1000, true);
	node2->at_work = true;
	node2->silent_ms = 50;
	memset(&node2->ring, 0, sizeof(node2->ring));
	assert_non_null(find(assert_first("fencing-fails", "--confirm"), "peer-without-corosync"));
	free(l);
}

static void fail_checks(const char *names)
{
	shown.status.fitness = (struct fitness){ .count = 2, .known = true };
	(void)snprintf(shown.status.failing, sizeof(shown.status.failing), "%s", names);
}

static void a_lost_gateway_comes_before_what_it_may_cause(void **)
{
	struct lab *l = cluster_new(pair);

	cluster_ask(l, 0, 0);
	fail_checks("gateway");
	assert_first("not-fit", "qarbctl heuristics");
	l->node[1].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 1);
	lab_run(l, 8000);
	fencing_failed(l, 1000, true);
	fail_checks("space, gateway");
	assert_non_null(find(assert_first("gateway-lost", "on node1, repair"), "fencing-fails"));
	fail_checks("gateway2, no-gateway");
	assert_first("fencing-fails", "--confirm");
	free(l);
}

static void a_slot_that_cannot_be_read_again_shows_no_stopped_pacemaker(void **)
{
	struct lab *l = cluster_new(pair);

	cluster_bridge(l, 1, UNABLE_STOPPED);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	assert_true(health_has(health_judge(&shown), PROBLEM_PACEMAKER_STOPPED));
	cluster_cut(0, 0, nullptr);
	lab_run(l, 30000);
	cluster_ask(l, 0, 0);
	assert_false(health_has(health_judge(&shown), PROBLEM_PACEMAKER_STOPPED));
	free(l);
}

static void a_node_that_is_not_held_starts_its_own_pacemaker_first(void **)
{
	struct lab *l = cluster_new(pair);

	cluster_bridge(l, 0, UNABLE_STOPPED);
	cluster_bridge(l, 1, UNABLE_STOPPED);
	lab_run(l, 8000);
	cluster_ask(l, 1, 0);
	assert_non_null(strstr(health_judge(&shown)->problem, "node2"));
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(with_quorum_ignored_no_winner_is_named),
		cmocka_unit_test(with_quorum_ignored_the_network_comes_before_a_start),
		cmocka_unit_test(with_permanent_scores_a_former_primary_is_prepared_first),
		cmocka_unit_test(a_missing_primary_is_prepared_first_if_a_member_can_replace_it),
		cmocka_unit_test(a_fenced_node_that_did_not_replicate_is_prepared_first),
		cmocka_unit_test(the_saved_cib_is_read_once_for_all_missing_nodes),
		cmocka_unit_test(each_start_of_a_node_has_the_words_for_a_former_primary),
		cmocka_unit_test(a_fencing_that_blocks_the_recovery_comes_first),
		cmocka_unit_test(no_further_loss_is_called_survived_while_a_fencing_fails),
		cmocka_unit_test(a_node_without_corosync_waits_for_its_fencing_too),
		cmocka_unit_test(a_slot_that_cannot_be_read_again_shows_no_stopped_pacemaker),
		cmocka_unit_test(a_node_that_is_not_held_starts_its_own_pacemaker_first),
		cmocka_unit_test(a_lost_gateway_comes_before_what_it_may_cause),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
