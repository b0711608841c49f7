/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` with the real crm_simulate: whether a copy can take over. */
#include "fixture_examine.h"
#include "qarbctl/health/health.h"

#define HISTORY(node) "//node_state[@id='" node "']//lrm_resource[@id='db']"
#define LAST(node) HISTORY(node) "/*[@id='db_last_0']"
#define MONITOR(node) HISTORY(node) "/*[@interval!='0']"
#define KEY(transition, expected, dc)                                                              \
	"transition-key=1:" transition ":" expected ":0000000" dc "-0000-0000-0000-000000000000"
#define MONITORED                                                                                  \
	ID("db"), "<operations><op id='m1' name='monitor' interval='15s' role='Master'/>"          \
		  "<op id='m2' name='monitor' interval='16s' role='Slave'/></operations>"
/* The test's present is 1800000000. */
#define BEGAN(node, time) LAST(node), "last-rc-change=" time
#define PENDING(path) path, "op-status=-1", path, "rc-code=193", path, "call-id=-1"

static time_t now = 1800000000;

time_t __wrap_time(time_t *);

time_t __wrap_time(time_t *)
{
	return now;
}

static const struct health *examine_edited(uint32_t nodes, const char *const *edits)
{
	struct lab *l = cluster_new((struct shape){ .nodes = nodes, .arbiters = 1 });

	cluster_ask(l, 0, 0);
	free(l);
	cluster_cib = scheduler_text(scheduler_cib(nodes, edits));
	return examine();
}

static void a_fact_about_the_successor_outranks_the_simulation(void **)
{
	static const struct {
		enum health_verdict verdict;
		const char *reason, *edit[18];
	} cases[] = {
		{ HEALTH_HEALTHY, "", { MONITORED } },
		/* Its node has returned, and the score is from before. */
		{ HEALTH_UNPROTECTED, "it is not running", { MONITORED, THEN, HISTORY("2"), "" } },
		{ HEALTH_UNPROTECTED, "it is starting", { THEN, PENDING(LAST("2")) } },
		{ HEALTH_UNPROTECTED,
		  "its first monitor has not ended",
		  { MONITORED, THEN, PENDING(MONITOR("2")) } },
		{ HEALTH_UNPROTECTED, "it has failed", { THEN, FAILED_MONITOR("2", "db") } },
		{ HEALTH_UNPROTECTED,
		  "it has no score that allows its promotion",
		  { SCORED("2", "-1000"), SCORED("1", "9000"),
		    CONSTRAINT(
			    LOCATION("likes", "db-clone", "2", "role='Master' score='5000'")) } },
		{ HEALTH_AT_RISK,
		  "it started 4 s ago, and is not confirmed yet",
		  { MONITORED, THEN, BEGAN("2", "1799999996") } },
		{ HEALTH_AT_RISK,
		  "it started 19 s ago, and is not confirmed yet",
		  { MONITORED, THEN, BEGAN("2", "1799999981") } },
		{ HEALTH_HEALTHY, "", { MONITORED, THEN, BEGAN("2", "1799999980") } },
		/* A slow start counts from its end, and a slow monitor needs its time. */
		{ HEALTH_AT_RISK,
		  "it started 10 s ago, and is not confirmed yet",
		  { MONITORED, THEN, BEGAN("2", "1799999950"), LAST("2"), "exec-time=40000" } },
		{ HEALTH_AT_RISK,
		  "it started 25 s ago, and is not confirmed yet",
		  { MONITORED, THEN, BEGAN("2", "1799999975"), MONITOR("1"), "exec-time=4000" } },
		{ HEALTH_AT_RISK,
		  "it was demoted 4 s ago, and is not confirmed yet",
		  { MONITORED, THEN, BEGAN("2", "1799999996"), LAST("2"), "operation=demote" } },
		{ HEALTH_AT_RISK,
		  "it is not confirmed yet, and its node's clock is or was ahead",
		  { MONITORED, THEN, BEGAN("2", "1800000600") } },
		/* The primary's monitor has begun since. The numbers of two DCs show nothing. */
		{ HEALTH_HEALTHY,
		  "",
		  { MONITORED, THEN, BEGAN("2", "1799999996"), LAST("2"), KEY("9", "0", "1"),
		    MONITOR("1"), KEY("10", "8", "1") } },
		{ HEALTH_AT_RISK,
		  "it started 4 s ago, and is not confirmed yet",
		  { MONITORED, THEN, BEGAN("2", "1799999996"), LAST("2"), KEY("9", "0", "1"),
		    MONITOR("1"), KEY("10", "8", "2") } },
	};

	skip_without_scheduler();
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const struct health *h = examine_edited(2, cases[i].edit);
		bool ready = cases[i].verdict == HEALTH_HEALTHY;

		if (h->verdict != cases[i].verdict)
			fail_msg("case %zu: %s, %s", i, health_titles[h->verdict], h->problem);
		assert_int_equal(h->copy_count, 1);
		assert_string_equal(h->copies[0].reason, cases[i].reason);
		assert_int_equal(h->copies[0].can_take_over, ready ? ANSWER_YES : ANSWER_NO);
		assert_int_equal(h->fatal_nodes | h->unchecked_nodes, ready ? 0 : 1);
		if (!ready)
			assert_string_equal(h->problem,
					    text_make("db on node2 cannot take over from node1: %s",
						      cases[i].reason));
	}
}

static void a_copy_is_confirmed_without_a_change_of_the_cib_but_not_by_a_kept_one(void **)
{
	static const char *const edits[] = { MONITORED, THEN, BEGAN("2", "1799999981"), nullptr };

	skip_without_scheduler();
	assert_int_equal(examine_edited(2, edits)->verdict, HEALTH_AT_RISK);
	now++;
	assert_int_equal(health_examine(&shown)->verdict, HEALTH_AT_RISK);
	assert_int_equal(examine()->verdict, HEALTH_HEALTHY);
	now--;
}

static void only_the_copy_that_would_take_over_decides_the_verdict(void **)
{
	static const char *const last[] = { MONITORED, THEN, BEGAN("3", "1799999996"), nullptr };
	static const char *const first[] = { MONITORED, THEN, BEGAN("2", "1799999996"), nullptr };

	skip_without_scheduler();
	assert_int_equal(examine_edited(3, last)->verdict, HEALTH_HEALTHY);
	assert_int_equal(call(show_examined, "health", nullptr), 0);
	assert_printed("CAN TAKE OVER\n");
	assert_printed("db: yes\n");
	assert_printed("db: NO, it started 4 s ago, and is not confirmed yet\n");
	assert_int_equal(examine_edited(3, first)->verdict, HEALTH_AT_RISK);
	assert_string_equal(examine()->copies[1].reason, "ready, but node2 comes first");
}

static void a_copy_that_pacemaker_would_not_promote_cannot_take_over(void **)
{
	static const char *const edits[] = { BY_DRBD, nullptr };
	const struct health *h;

	skip_without_scheduler();
	h = examine_edited(2, edits);
	assert_int_equal(h->copies[0].can_take_over, ANSWER_NO);
	assert_false(health_has(h, PROBLEM_COPY_NOT_READY));
}

static void a_single_instance_needs_no_copy(void **)
{
	static const char *const edits[] = { ID("db-meta"), PAIR("clone-max", "1"), nullptr };
	const struct health *h;

	skip_without_scheduler();
	h = examine_edited(2, edits);
	assert_int_equal(h->verdict, HEALTH_HEALTHY);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_fact_about_the_successor_outranks_the_simulation),
		cmocka_unit_test(
			a_copy_is_confirmed_without_a_change_of_the_cib_but_not_by_a_kept_one),
		cmocka_unit_test(only_the_copy_that_would_take_over_decides_the_verdict),
		cmocka_unit_test(a_copy_that_pacemaker_would_not_promote_cannot_take_over),
		cmocka_unit_test(a_single_instance_needs_no_copy),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
