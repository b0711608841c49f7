/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` names each wait, and says when it ends. */
#include "fixture_causes.h"
#include "qarbctl/health/health.h"

/* Run until node 1 has quorum. Each wait that it shows must be over when it said.
 * returns: the waits, one bit each, counted from PROBLEM_WAIT_LATE_WRITE. */
static uint32_t follow_waits(struct lab *l)
{
	uint64_t end_ms[PROBLEM_COUNT] = {};
	uint32_t seen = 0, unexplained_ms = 0;

	for (uint32_t t = 0; !l->node[0].arb.quorate; t++) {
		const struct health *h;
		bool waits = false;

		assert_true(t < 3000);
		lab_run(l, 10);
		cluster_ask(l, 0, 0);
		h = health_judge(&shown);
		for (uint32_t i = 0; i < h->problem_count; i++) {
			const struct problem *p = h->problems[i];

			if (p->left_ms == 0)
				continue;
			if (end_ms[p->id] == 0)
				end_ms[p->id] = l->now_ms + p->left_ms;
			assert_true(l->now_ms <= end_ms[p->id] + l->policy.interval_ms + 10);
			assert_non_null(strstr(h->next, text_time(p->left_ms)));
			seen |= 1U << (p->id - PROBLEM_WAIT_LATE_WRITE);
			waits = true;
		}
		unexplained_ms += waits ? 0 : 10;
	}
	/* The rest is the rounds between the waits. */
	assert_in_range(unexplained_ms, 0, 300);
	return seen;
}

#define WAIT_BIT(name) (1U << (PROBLEM_WAIT_##name - PROBLEM_WAIT_LATE_WRITE))

static void each_wait_after_a_power_cut_has_its_countdown(void **)
{
	struct lab *l = cluster_new(pair);
	uint32_t waits;

	l->node[1].up = false;
	corosync_thread_start(l, 0, 111);
	cluster_ring(l, 1);
	waits = follow_waits(l);
	assert_int_not_equal(waits & WAIT_BIT(OWN_SLOT), 0);
	/* The other slot was watched meanwhile. */
	assert_int_equal(waits & (WAIT_BIT(CLASSIFY) | WAIT_BIT(HOLDERS)), 0);
	free(l);
}

static void each_wait_after_a_clean_stop_has_its_countdown(void **)
{
	const uint32_t expected = WAIT_BIT(ELECTION) | WAIT_BIT(CLASSIFY) | WAIT_BIT(HOLDERS);
	struct lab *l = cluster_new(pair);

	l->node[1].up = false;
	feed_leave(&l->node[0].feed);
	lab_run(l, 3000);
	assert_true(l->node[0].left);
	l->policy.cold_start = COLD_START_ANY;
	corosync_thread_start(l, 0, 111);
	cluster_ring(l, 1);
	assert_int_equal(follow_waits(l) & expected, expected);
	free(l);
}

static void the_wait_after_a_failed_write_is_no_silent_disk(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1, .disks = true });

	cluster_cut(0, 0, nullptr);
	lab_run(l, 2000);
	cluster_ask(l, 0, 0);
	shown.status.arb.policy.late_ms = 30000;
	shown.status.disk[0].write_failed_ms = l->now_ms - 2000;
	assert_non_null(find(health_judge(&shown), "wait-late-write"));
	assert_first("wait-late-write", "wait for 28 s");
	free(l);
}

static void the_grace_after_a_shared_outage_has_its_countdown(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1, .disks = true });

	lab_run(l, 10000);
	cluster_cut(0, 0, nullptr);
	cluster_cut(1, 0, nullptr);
	lab_run(l, 40000);
	paths[0][0].cut = false;
	lab_run(l, 200500);
	cluster_ask(l, 0, 0);
	assert_string_equal(health_judge(&shown)->next,
			    "node2 will be fenced in 99 s; maintenance mode stops this countdown");
	assert_int_equal(l->node[0].orders, 0);
	lab_run(l, 102000);
	assert_int_equal(l->node[0].orders, 1);
	free(l);
}

/* The end of another wait would read as the end of this one. */
static void a_cold_start_has_no_countdown(void **)
{
	struct lab *l = cluster_new(pair);
	const struct health *h;

	l->node[1].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 1);
	lab_run(l, 4000);
	l->node[0].up = false;
	corosync_thread_start(l, 1, 202);
	cluster_ring(l, 2);
	lab_run(l, 45000);
	cluster_ask(l, 1, 0);
	shown.status.arb.disk[0].waiting = WAIT_CLASSIFY;
	shown.status.arb.disk[0].waiting_until_ms = shown.status.arb.now_ms + 15000;
	h = assert_first("cold-start", "boot node1");
	assert_non_null(find(h, "wait-classification"));
	assert_string_equal(h->next, "");
	free(l);
}

static void a_standby_that_would_wait_alone_is_a_problem(void **)
{
	struct lab *l = cluster_new(pair);

	cluster_ask(l, 0, 0);
	shown.status.arb.disk[0].peer[1].would_wait = true;
	assert_int_equal(assert_first("would-not-take-over", "qarbd' on both")->fatal_nodes, 1);
	free(l);
}

static void a_reset_is_announced_before_a_loss_of_the_vote(void **)
{
	struct lab *l = cluster_new(pair);

	cluster_cut(0, 0, nullptr);
	cluster_cut(1, 0, nullptr);
	lab_run(l, 4000);
	cluster_ask(l, 0, 0);
	assert_null(strstr(health_judge(&shown)->next, "watchdog"));
	shown.status.arb.evict.watchdog_ms = 7000;
	assert_string_equal(health_judge(&shown)->next,
			    "the watchdog will reset this node, unless the arbiters answer soon");
	free(l);
}

static void no_countdown_runs_without_the_arbiters(void **)
{
	struct lab *l = cluster_new(pair);

	l->node[1].up = false;
	corosync_thread_start(l, 0, 111);
	cluster_ring(l, 1);
	lab_run(l, 200);
	cluster_ask(l, 0, 0);
	assert_non_null(strstr(health_judge(&shown)->next, "qarbd will go on"));
	shown.status.disk[0].failure_code = FAILURE_NO_ANSWER;
	assert_string_equal(health_judge(&shown)->next, "");
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_wait_after_a_power_cut_has_its_countdown),
		cmocka_unit_test(each_wait_after_a_clean_stop_has_its_countdown),
		cmocka_unit_test(the_wait_after_a_failed_write_is_no_silent_disk),
		cmocka_unit_test(the_grace_after_a_shared_outage_has_its_countdown),
		cmocka_unit_test(a_cold_start_has_no_countdown),
		cmocka_unit_test(a_standby_that_would_wait_alone_is_a_problem),
		cmocka_unit_test(a_reset_is_announced_before_a_loss_of_the_vote),
		cmocka_unit_test(no_countdown_runs_without_the_arbiters),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
