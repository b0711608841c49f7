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
/* The bridge has not seen this start before. */
#define RESTARTED(node) LAST(node), KEY("9", "0", "1")
#define PENDING(path) path, "op-status=-1", path, "rc-code=193", path, "call-id=-1"

#define UNCONFIRMED(seconds) "it is not confirmed yet, which takes " seconds " s more"

enum { HOUR_MS = 3600000 };

/* As the bridge does, so long before the next examine(). That function skips an hour. */
static void note(const char *text, uint64_t before_ms)
{
	xmlNode *cib = cibxml_parse(text);

	cibseen_note(cib, clock_now_ms() + HOUR_MS - before_ms);
	cibxml_free(cib);
}

static void prepare(uint32_t nodes, const char *const *edits)
{
	static char path[BLKDEV_PATH_SIZE];
	struct lab *l = cluster_new((struct shape){ .nodes = nodes, .arbiters = 1 });

	cluster_ask(l, 0, 0);
	free(l);
	assert_true(fixture_file("copies", 0, path));
	assert_int_equal(unlink(path), 0);
	cibseen_path = path;
	asks_bridge = true;
	cluster_cib = scheduler_text(scheduler_cib(nodes, edits));
}

/* in: age_s, for how long the bridge has known that CIB. */
static const struct health *examine_edited(uint32_t nodes, const char *const *edits, uint64_t age_s)
{
	prepare(nodes, edits);
	note(cluster_cib, 1000 * age_s);
	return examine();
}

static void a_fact_about_the_successor_outranks_the_simulation(void **)
{
	static const struct {
		enum health_verdict verdict;
		const char *reason, *edit[18];
		uint64_t age_s;
	} cases[] = {
		{ HEALTH_HEALTHY, "", { MONITORED }, 20 },
		/* Its node has returned, and the score is from before. */
		{ HEALTH_UNPROTECTED,
		  "it is not running",
		  { MONITORED, THEN, HISTORY("2"), "" },
		  60 },
		{ HEALTH_UNPROTECTED, "it is starting", { THEN, PENDING(LAST("2")) }, 60 },
		{ HEALTH_UNPROTECTED,
		  "its first monitor has not ended",
		  { MONITORED, THEN, PENDING(MONITOR("2")) },
		  60 },
		{ HEALTH_UNPROTECTED, "it has failed", { THEN, FAILED_MONITOR("2", "db") }, 60 },
		{ HEALTH_UNPROTECTED,
		  "it has no score that allows its promotion",
		  { SCORED("2", "-1000"), SCORED("1", "9000"),
		    CONSTRAINT(LOCATION("likes", "db-clone", "2", "role='Master' score='5000'")) },
		  60 },
		{ HEALTH_AT_RISK, UNCONFIRMED("16"), { MONITORED }, 4 },
		{ HEALTH_AT_RISK, UNCONFIRMED("1"), { MONITORED }, 19 },
		/* A slow monitor needs its time. */
		{ HEALTH_AT_RISK,
		  UNCONFIRMED("3"),
		  { MONITORED, THEN, MONITOR("1"), "exec-time=4000" },
		  25 },
		/* The clock of the copy's node is far behind, or far ahead. */
		{ HEALTH_AT_RISK,
		  UNCONFIRMED("16"),
		  { MONITORED, THEN, LAST("2"), "last-rc-change=1000" },
		  4 },
		{ HEALTH_HEALTHY,
		  "",
		  { MONITORED, THEN, LAST("2"), "last-rc-change=2140000000" },
		  20 },
		/* The primary's monitor has begun since. The numbers of two DCs show nothing. */
		{ HEALTH_HEALTHY,
		  "",
		  { MONITORED, THEN, RESTARTED("2"), MONITOR("1"), KEY("10", "8", "1") },
		  4 },
		{ HEALTH_AT_RISK,
		  UNCONFIRMED("16"),
		  { MONITORED, THEN, RESTARTED("2"), MONITOR("1"), KEY("10", "8", "2") },
		  4 },
	};

	skip_without_scheduler();
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const struct health *h = examine_edited(2, cases[i].edit, cases[i].age_s);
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
	static const char *const edits[] = { MONITORED, nullptr };

	skip_without_scheduler();
	assert_int_equal(examine_edited(2, edits, 19)->verdict, HEALTH_AT_RISK);
	skipped_ms += 1000;
	health_keep_answers();
	assert_int_equal(health_examine(&shown)->verdict, HEALTH_AT_RISK);
	assert_int_equal(examine()->verdict, HEALTH_HEALTHY);
}

static void a_start_counts_from_when_the_bridge_has_first_seen_its_end(void **)
{
	static const char *const starting[] = { MONITORED, THEN, RESTARTED("2"), PENDING(LAST("2")),
						nullptr };
	static const char *const started[] = { MONITORED, THEN, RESTARTED("2"), nullptr };
	const struct health *h;

	skip_without_scheduler();
	(void)examine_edited(2, starting, 60);
	cluster_cib = scheduler_text(scheduler_cib(2, started));
	h = examine();
	assert_int_equal(h->verdict, HEALTH_AT_RISK);
	assert_non_null(strstr(h->problem, "qarb-fence-bridge has not seen its start"));
	note(cluster_cib, 10000);
	note(cluster_cib, 0);
	assert_string_equal(examine()->copies[0].reason, UNCONFIRMED("10"));
}

static const struct health *examine_after_restart(const char *const *edits)
{
	(void)examine_edited(3, (const char *const[]){ MONITORED, nullptr }, 60);
	cluster_cib = scheduler_text(scheduler_cib(3, edits));
	note(cluster_cib, 4000);
	return examine();
}

static int show_again(int, char **)
{
	health_keep_answers();
	health_print(health_examine(&shown), NODES_MAX);
	return 0;
}

static void only_the_copy_that_would_take_over_decides_the_verdict(void **)
{
	static const char *const last[] = { MONITORED, THEN, RESTARTED("3"), nullptr };
	static const char *const first[] = { MONITORED, THEN, RESTARTED("2"), nullptr };
	const struct health *h;

	skip_without_scheduler();
	assert_int_equal(examine_after_restart(last)->verdict, HEALTH_HEALTHY);
	assert_int_equal(call(show_again, "health", nullptr), 0);
	assert_printed("CAN TAKE OVER\n");
	assert_printed("db: yes\n");
	assert_printed("db: NO, " UNCONFIRMED("16") "\n");
	h = examine_after_restart(first);
	assert_int_equal(h->verdict, HEALTH_AT_RISK);
	assert_string_equal(h->copies[1].reason, "ready, but node2 comes first");
}

static void a_copy_that_pacemaker_would_not_promote_cannot_take_over(void **)
{
	static const char *const edits[] = { BY_DRBD, nullptr };
	const struct health *h;

	skip_without_scheduler();
	h = examine_edited(2, edits, 60);
	assert_int_equal(h->copies[0].can_take_over, ANSWER_NO);
	assert_false(health_has(h, PROBLEM_COPY_NOT_READY));
}

static void a_single_instance_needs_no_copy(void **)
{
	static const char *const edits[] = { ID("db-meta"), PAIR("clone-max", "1"), nullptr };
	const struct health *h;

	skip_without_scheduler();
	h = examine_edited(2, edits, 60);
	assert_int_equal(h->verdict, HEALTH_HEALTHY);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_fact_about_the_successor_outranks_the_simulation),
		cmocka_unit_test(
			a_copy_is_confirmed_without_a_change_of_the_cib_but_not_by_a_kept_one),
		cmocka_unit_test(a_start_counts_from_when_the_bridge_has_first_seen_its_end),
		cmocka_unit_test(only_the_copy_that_would_take_over_decides_the_verdict),
		cmocka_unit_test(a_copy_that_pacemaker_would_not_promote_cannot_take_over),
		cmocka_unit_test(a_single_instance_needs_no_copy),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
