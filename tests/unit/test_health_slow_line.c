/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `qarbctl health` and `status` say of a rest, a slow line, a shared long lease and a
 * hand-over. */
#include "fixture_health.h"
#include "model/kind.h"
#include "qarbctl/health/health.h"

static const struct shape resting = { .nodes = 2, .arbiters = 1, .line = true, .rest_ms = 10000 };

static void says(const char *text)
{
	if (strstr(out, text) == nullptr)
		fail_msg("no '%s' in:\n%s", text, out);
}

static int show_status(int, char **)
{
	status_print(health_judge(&shown));
	return 0;
}

static void status_says(const char *text)
{
	assert_int_equal(call(show_status, "status", nullptr), 0);
	says(text);
}

static const struct health *assert_first(const char *code)
{
	const struct health *h = health_judge(&shown);

	assert_int_not_equal(h->problem_count, 0);
	assert_string_equal(problem_types[h->problems[0]->id].code, code);
	return h;
}

static const char *remedy_of(enum problem_id id)
{
	const struct health *h = health_judge(&shown);

	for (uint32_t i = 0; i < h->problem_count; i++)
		if (h->problems[i]->id == id)
			return h->problems[i]->remedy.text;
	return "";
}

static struct lab *begin_rest(void)
{
	struct lab *l = cluster_new(resting);

	lab_run(l, 10000);
	cluster_ask(l, 0, 0);
	assert_int_equal(shown.status.arb.rest, REST_RESTING);
	return l;
}

/* A heartbeat has two requests. */
static struct lab *begin_upload(void)
{
	struct lab *l = begin_rest();

	paths[0][0].delay_ms = paths[1][0].delay_ms = 599;
	lab_run(l, 30000);
	return l;
}

static void a_cluster_is_healthy_throughout_its_rest(void **)
{
	struct lab *l = begin_rest();
	uint64_t oldest_ms = 0;

	for (uint32_t i = 0; i < 100; i++) {
		lab_run(l, 230);
		health_of(l, i % 2, 0);
		says("HEALTHY\nresting: the arbiters were last asked ");
		says("the loss of node1 or node2");
		assert_int_equal(health_judge(&shown)->problem_count, 0);
		status_says("rest: resting, with a heartbeat every 10000 ms");
		says(text_make("last heartbeat %u ms ago",
			       (uint32_t)shown.status.arb.round_age_ms));
		oldest_ms = max_u64(oldest_ms, shown.status.arb.round_age_ms);
	}
	/* A round begins with the last hello before it is due. */
	assert_in_range(oldest_ms, resting.rest_ms - l->policy.dead_ms, resting.rest_ms);
	free(l);
}

static void a_slow_line_is_shown_with_its_failover(void **)
{
	struct lab *l = begin_upload();

	for (uint32_t i = 0; i < 50; i++) {
		lab_run(l, 130);
		cluster_ask(l, i % 2, 0);
		shown.status.arb.policy.stretch_ms = STRETCH_MS;
		assert_int_equal(assert_first("slow-line")->verdict, HEALTH_HEALTHY);
		assert_int_equal(call(show_health, "health", nullptr), 0);
		says("heartbeats take up to 1200 ms, so a failover takes about 14 s now");
		status_says("info: heartbeats take up to 1200 ms");
		assert_null(strstr(out, "warning"));
	}
	paths[0][0].delay_ms = paths[1][0].delay_ms = 0;
	lab_run(l, 120000);
	cluster_ask(l, 0, 0);
	assert_int_equal(health_judge(&shown)->problem_count, 0);
	free(l);
}

static void the_slow_line_of_a_partner_is_shown_too(void **)
{
	struct lab *l = begin_rest();

	paths[1][0].delay_ms = 599;
	lab_run(l, 30000);
	for (uint32_t i = 0; i < 2; i++) {
		cluster_ask(l, i, 0);
		shown.status.arb.policy.stretch_ms = STRETCH_MS;
		assert_first("slow-line");
		assert_int_equal(call(show_health, "health", nullptr), 0);
		says("heartbeats take up to 1200 ms, so a failover takes about 14 s now");
		status_says("info: heartbeats take up to 1200 ms");
	}
	free(l);
}

/* Until the times have followed, such a path looks lost. Its node still wins a split. */
static void a_path_that_turns_slow_names_no_other_winner(void **)
{
	static const struct shape shapes[] = {
		{ .nodes = 2, .arbiters = 1, .line = true, .disks = true },
		{ .nodes = 2, .arbiters = 1, .line = true },
		{ .nodes = 2, .arbiters = 3, .line = true },
	};

	for (size_t s = 0; s < ARRAY_SIZE(shapes); s++) {
		struct lab *l = cluster_new(shapes[s]);

		for (uint32_t k = 0; k < shapes[s].arbiters; k++)
			paths[0][k].delay_ms = 1400;
		for (uint32_t i = 0; i < 100; i++) {
			lab_run(l, 230);
			health_of(l, i % 2, 0);
			if (strstr(out, "node2 wins") != nullptr)
				fail_msg("shape %zu, step %u:\n%s", s, i, out);
		}
		says("node1 wins");
		free(l);
	}
}

static void a_path_that_stays_lost_changes_the_winner(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1, .line = true });

	cluster_cut(0, 0, nullptr);
	lab_run(l, 11000);
	health_of(l, 1, 0);
	says("node2 wins");
	free(l);
}

/* The stretch ends a little later than the longer times, and an outage counts as one heartbeat. */
static void an_outage_that_is_over_is_no_slow_line(void **)
{
	struct lab *l = begin_rest();

	shown.status.arb.policy.stretch_ms = STRETCH_MS;
	shown.status.arb.disk[0].peer[0].beat_ms_max = 10000;
	assert_int_equal(health_judge(&shown)->problem_count, 0);
	free(l);
}

/* Without a shared long lease, the takeover time of a dead partner includes the stretch. */
static void a_slow_line_costs_the_winners_quorum_only_without_a_shared_lease(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 3, .arbiters = 1, .line = true });

	for (uint32_t i = 0; i < 3; i++)
		paths[i][0].delay_ms = 599;
	lab_run(l, 30000);
	cluster_ring(l, 3);
	cluster_ring(l, 4);
	lab_run(l, 90000);
	cluster_ask(l, 0, 0);
	shown.status.arb.policy.stretch_ms = STRETCH_MS;
	assert_int_equal(l->node[0].last_poll, ANSWER_YES);
	assert_false(health_has(health_judge(&shown), PROBLEM_SLOW_LINE_QUORUM));
	shown.status.arb.disk[0].hold_ms = shown.status.arb.policy.hold_ms;
	assert_true(health_has(health_judge(&shown), PROBLEM_SLOW_LINE_QUORUM));
	free(l);
}

static void a_write_over_a_slow_line_is_not_unanswered(void **)
{
	struct lab *l = begin_upload();
	struct disk_status *d = &shown.status.arb.disk[0];

	cluster_ask(l, 0, 0);
	d->write_outstanding = true;
	d->write_age_ms = 1150;
	status_says(": in use");
	d->write_age_ms = 3000;
	status_says(": write not answered");
	free(l);
}

static void an_undecided_split_has_no_winner(void **)
{
	struct lab *l = begin_upload();

	cluster_ring(l, 1);
	cluster_ring(l, 2);
	lab_run(l, 300);
	for (uint32_t i = 0; i < 2; i++) {
		health_of(l, i, 0);
		says("is split from this node");
		assert_null(strstr(out, "that side has the vote"));
	}
	free(l);
}

static void without_the_stretch_a_slow_line_costs_quorum(void **)
{
	struct lab *l = begin_upload();

	cluster_ask(l, 0, 0);
	assert_int_equal(assert_first("slow-line-costs-quorum")->verdict, HEALTH_AT_RISK);
	shown.status.arb.policy.stretch_max_ms = 0;
	assert_int_equal(assert_first("slow-line-with-sbd")->fatal_nodes, 3);
	/* A sync_timeout that is long already is not stretched either. */
	shown.status.arb.policy.sync_timeout_ms = STRETCH_MS;
	shown.status.arb.policy.margin_ms = STRETCH_MS;
	(void)assert_first("slow-line-costs-quorum");
	free(l);
}

static void a_vote_without_the_arbiter_survives_no_failover(void **)
{
	struct lab *l = begin_rest();

	cluster_cut(0, 0, NO_ANSWER);
	lab_run(l, 16000);
	assert_int_equal(l->node[0].last_poll, ANSWER_YES);
	for (uint32_t i = 0; i < 2; i++) {
		health_of(l, i, 0);
		says("UNPROTECTED");
		says("does not survive: the loss of node2");
		assert_int_not_equal(assert_first("arbiter-cut-off")->node[0].vote, ANSWER_NO);
	}
	cluster_ask(l, 0, 0);
	status_says("but could not take over if another member failed");
	says("cannot rest, because too few arbiters work");
	free(l);
}

static void slow_answers_announce_no_end_of_a_long_lease(void **)
{
	struct lab *l = begin_rest();

	cluster_cut(0, 0, NO_ANSWER);
	lab_run(l, 16000);
	cluster_ask(l, 0, 0);
	assert_non_null(strstr(health_judge(&shown)->next, "will lose the vote"));
	shown.status.disk[0].answer_ms = 1150;
	shown.status.disk[0].answered_ms = l->now_ms - 1000;
	assert_string_equal(assert_first("witness-slow")->next, "");
	(void)snprintf(shown.status.disk[0].device, IPCWIRE_DEVICE_SIZE, "s3://bucket/lab");
	assert_string_equal(assert_first("bucket-slow")->next, "");
	(void)snprintf(shown.status.disk[0].device, IPCWIRE_DEVICE_SIZE, QNETD_SCHEME "host");
	assert_string_equal(assert_first("qnetd-slow")->next, "");
	shown.status.arb.policy.qnetd = true;
	shown.status.arb.disk[0].beat_age_ms = 0;
	assert_int_equal(status_failure(&shown.status, 0), FAILURE_SLOW);
	shown.status.arb.policy.sync_timeout_ms = 30000;
	assert_int_equal(status_failure(&shown.status, 0), FAILURE_NONE);
	free(l);
}

static void a_hand_over_is_no_stopped_daemon(void **)
{
	struct lab *l = begin_upload();

	lab_step(l, &l->node[0], &(struct event){ .type = EVENT_LEAVE });
	lab_run(l, 5000);
	cluster_ask(l, 1, 0);
	assert_first("hands-over");
	cluster_ask(l, 0, 0);
	assert_first("hands-over");
	status_says("hands over for at most ");
	free(l);
}

static void a_lasting_hindrance_of_the_rest_is_named(void **)
{
	struct lab *l = begin_rest();

	lab_step(l, &l->node[1], &(struct event){ .type = EVENT_WATCHDOG, .u.watchdog_ms = 5000 });
	lab_run(l, 15000);
	health_of(l, 0, 0);
	says("HEALTHY\nadvice:  the cluster cannot rest, because a node has a watchdog");
	/* Without the key, a cluster with a bucket would still want to rest. */
	assert_non_null(strstr(assert_first("no-rest")->problems[0]->remedy.text, "rest_ms=0"));
	shown.status.arb.policy.rest_ms = 0;
	assert_int_equal(health_judge(&shown)->problem_count, 0);
	free(l);
}

static void a_bucket_without_rest_is_a_warning_with_the_cost(void **)
{
	struct lab *l = begin_rest();
	struct ipc_status *s = &shown.status;

	(void)snprintf(s->disk[0].device, sizeof(s->disk[0].device), "s3://votes/web");
	s->arb.policy.interval_ms = 282;
	s->arb.rest = REST_WATCHDOG;
	assert_int_equal(assert_first("bucket-cost")->verdict, HEALTH_AT_RISK);
	assert_int_equal(call(show_health, "health", nullptr), 0);
	says("$107 a month");
	says("rest_ms=0");
	/* The administrator has accepted the cost. */
	s->arb.policy.rest_ms = 0;
	s->arb.rest = REST_OFF;
	assert_int_equal(health_judge(&shown)->problem_count, 0);
	/* Slow rounds count while they last, but not in the minute after a decision. */
	s->arb.policy.rest_ms = 30000;
	s->arb.rest = REST_SLOW;
	s->arb.slow_round_ms = 564;
	s->disk[0].answer_ms = 400;
	s->arb.disk[0].decision.at_ms = s->arb.now_ms;
	assert_false(health_has(health_judge(&shown), PROBLEM_BUCKET_COST));
	s->arb.now_ms += 61000;
	assert_true(health_has(health_judge(&shown), PROBLEM_BUCKET_COST));
	/* Times that are measured during an upload would slow every later failover. */
	assert_non_null(strstr(remedy_of(PROBLEM_BUCKET_COST), "take load off the line"));
	s->disk[0].answer_ms = 100;
	assert_false(health_has(health_judge(&shown), PROBLEM_BUCKET_COST));
	free(l);
}

static void the_long_wait_counts_in_the_predictions(void **)
{
	struct lab *l = cluster_new(resting);
	struct policy *p = &shown.status.arb.policy;

	cluster_ask(l, 0, 0);
	p->consensus_ms = 200;
	assert_first("times");
	p->wait_ms = 100;
	assert_null(strstr(assert_first("times")->problem, "unless"));
	p->wait_ms = STRETCH_MS;
	assert_int_equal(health_judge(&shown)->problem_count, 0);
	free(l);
	l = begin_upload();
	cluster_ask(l, 0, 0);
	p->stretch_ms = p->stretch_max_ms = 0;
	assert_first("slow-line-with-sbd");
	p->wait_ms = 20000;
	assert_first("slow-line");
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_cluster_is_healthy_throughout_its_rest),
		cmocka_unit_test(a_slow_line_is_shown_with_its_failover),
		cmocka_unit_test(the_slow_line_of_a_partner_is_shown_too),
		cmocka_unit_test(a_path_that_turns_slow_names_no_other_winner),
		cmocka_unit_test(a_path_that_stays_lost_changes_the_winner),
		cmocka_unit_test(an_outage_that_is_over_is_no_slow_line),
		cmocka_unit_test(a_slow_line_costs_the_winners_quorum_only_without_a_shared_lease),
		cmocka_unit_test(a_write_over_a_slow_line_is_not_unanswered),
		cmocka_unit_test(an_undecided_split_has_no_winner),
		cmocka_unit_test(without_the_stretch_a_slow_line_costs_quorum),
		cmocka_unit_test(a_vote_without_the_arbiter_survives_no_failover),
		cmocka_unit_test(slow_answers_announce_no_end_of_a_long_lease),
		cmocka_unit_test(a_hand_over_is_no_stopped_daemon),
		cmocka_unit_test(a_lasting_hindrance_of_the_rest_is_named),
		cmocka_unit_test(a_bucket_without_rest_is_a_warning_with_the_cost),
		cmocka_unit_test(the_long_wait_counts_in_the_predictions),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
