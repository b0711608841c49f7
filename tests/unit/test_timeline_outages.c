/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl history` and `timeline` with the records of the fence bridges. */
#include <inttypes.h>

#include "fixture_timeline.h"
#include "qarbctl/timeline/timeline.h"

#define STORED "tests/golden/stored/1.2.0/"
#define PAIR "tests/golden/timeline/series/pair.conf"

/* In the fixture, two leaves the ring 1.d at 21.2 s, and is fenced at 25 s. */
static const uint64_t day_ms = 1766000000000;

static const char *head(const char *node, uint64_t at_ms, bool watching)
{
	return text_make("outage-head file=0 watching=%d node=%s unix_ms=%" PRIu64
			 " boot=0x1 now_ms=1 format=1\n",
			 watching, node, at_ms);
}

static const char *run(const char *node, const char *service, uint32_t after, uint32_t id)
{
	return text_make("outage-run service=%s host=two after=0x%x run=0x%x call=1 node=%s "
			 "unix_ms=%" PRIu64 " format=1\n",
			 service, after, id, node, day_ms);
}

static const char *back(const char *node, const char *service, uint32_t after, uint32_t id,
			uint64_t at_ms, const char *outage)
{
	return text_make("outage-back service=%s from=two host=one kind=%s after=0x%x run=0x%x "
			 "call=1 node=%s unix_ms=%" PRIu64 " format=1\n",
			 service, outage, after, id, node, day_ms + at_ms);
}

static const char *down(const char *node, const char *outage)
{
	return text_make("outage-down service=app host=two kind=%s run=0xa call=1 node=%s "
			 "unix_ms=%" PRIu64 " boot=0x1 now_ms=1 format=1\n",
			 outage, node, day_ms + 25000);
}

/* This node has watched app since day_ms, in the run 0xa. Then these lines follow. */
static void have_records(bool watching, const char *lines)
{
	char path[BLKDEV_PATH_SIZE];

	put("outages",
	    text_make("%s%s%s", head("one", (uint64_t)time(nullptr) * 1000, watching),
		      run("one", "app", 0, 0xa), lines),
	    path);
}

static void history(const char *form)
{
	assert_int_equal(call(history_main, "history", "-c", conf, "-S", "2025-01-01", "-o", form,
			      nullptr),
			 0);
}

static void history_with(const char *lines)
{
	put("other", lines, other);
	have_journal("");
	assert_int_equal(call(history_main, "history", "-c", conf, "--all-nodes", other, nullptr),
			 0);
}

static const char lost[] = "node-lost least_ms=1500 most_ms=8000 noticed_ms=2200 voted_ms=2200 "
			   "fenced_ms=6000 starting_ms=7500 ring=13 saw_end";

static void an_incident_gets_its_time_from_the_records(void **)
{
	history("text");
	expect("two   no line says why  -        not known\n");
	have_records(true, back("one", "app", 0xa, 0xb, 27000, lost));
	history("text");
	expect("1  2025-12-17 19:33:41  two   no line says why  app      1.5 to 8.0 s\n");
	expect("\ntotal: 1 outage, at most 8.0 s. Records begin at 2025-12-17 19:33:20\n");
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, nullptr), 0);
	expect("away: app, 1.5 to 8.0 s\n"
	       "      2.2 s  at most, Corosync waits for two\n"
	       "      0.0 s  the vote\n"
	       "      3.8 s  fencing\n"
	       "      1.5 s  until Pacemaker begins the last start\n"
	       "      0.5 s  Pacemaker starts or promotes app on one\n");
}

/* Here the time until the fencing was mostly maintenance. */
static void a_time_that_was_not_watched_is_not_called_fencing(void **)
{
	have_records(true,
		     back("one", "app", 0xa, 0xb, 27000,
			  "node-lost least_ms=1500 most_ms=68000 noticed_ms=2200 fenced_ms=66000 "
			  "ring=13 hole saw_end"));
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, nullptr), 0);
	expect("away: app, 1.5 to 68.0 s\n");
	expect("63.8 s  until the fencing is seen, with any time in maintenance or not watched\n");
}

static void the_ring_names_the_incident_whatever_the_clocks_say(void **)
{
	have_records(true, back("one", "app", 0xa, 0xb, 3600000, lost));
	history("text");
	expect("two   no line says why  app      1.5 to 8.0 s\n");
	expect_not("\n2  ");
}

static void the_ring_also_names_the_incident_of_a_node_that_was_removed(void **)
{
	write_conf("nodelist {\n node {\n  nodeid: 1\n  name: one\n }\n}\n");
	have_records(true, back("one", "app", 0xa, 0xb, 27000, lost));
	history("text");
	expect("node 2  no line says why  app      1.5 to 8.0 s\n");
	expect_not("\n2  ");
}

static void no_service_has_moved_only_if_the_records_cover_that_time(void **)
{
	char path[BLKDEV_PATH_SIZE];

	have_records(true, "");
	history("text");
	expect("no service moved");
	put("outages",
	    text_make("%s%s", head("one", day_ms + 22000, true), run("one", "app", 0, 0xa)), path);
	history("text");
	expect_not("no service moved");
	have_records(true, back("one", "app", 0xa, 0xb, 99000,
				"unwatched least_ms=0 most_ms=90000 hole"));
	history("text");
	expect_not("no service moved");
	expect("not known, at most 90.0 s\n");
	expect("total: 0 outages; 1 time not watched.");
}

static void a_failure_beside_an_incident_has_its_own_row(void **)
{
	have_records(true, back("one", "app", 0xa, 0xb, 27000,
				"failed least_ms=900 most_ms=4100 noticed_ms=3000 saw_end"));
	history("text");
	expect("1  2025-12-17 19:33:42  two   a service failed  app      up to 4.1 s\n"
	       "2  2025-12-17 19:33:41  two   no line says why  -        no service moved\n");
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, "1", nullptr), 0);
	expect("why:  Pacemaker found that a service had failed on two.\n");
	expect("      3.0 s  at most, until a monitor notices the failure\n");
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, nullptr), 0);
	expect("away: no service moved\nage: ");
	expect("this is incident 2 of");
}

static void a_stop_for_lack_of_quorum_is_named_beside_its_incident(void **)
{
	have_records(true, back("one", "app", 0xa, 0xb, 27000,
				"no-quorum least_ms=4000 most_ms=5000 saw_end"));
	history("text");
	expect("no line says why; two had no quorum  app ");
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, nullptr), 0);
	expect("why:  For lack of quorum, Pacemaker stopped the services of two.\n");
}

static void only_a_node_that_watches_says_that_a_service_is_not_back(void **)
{
	static const char fenced[] =
		"node-lost least_ms=0 most_ms=6000 fenced_ms=6000 ring=13 quorate";
	static const char unfenced[] = "node-lost least_ms=0 most_ms=6000 ring=13 quorate";

	have_records(true, down("one", fenced));
	history("text");
	expect("app      not back yet\n");
	have_records(false, down("one", fenced));
	history("text");
	expect("app      no end is recorded\n");
	have_records(true, down("one", unfenced));
	history("text");
	expect("app      no end is recorded\n");
	/* The other side of a split has lost sight of the service, and was fenced. */
	have_records(true, "");
	history_with(text_make("%s%s", head("two", day_ms, true), down("two", fenced)));
	expect_not(" app ");
}

static void the_best_informed_node_counts_and_no_clock_matters(void **)
{
	static const char planned[] = "standby least_ms=2500 most_ms=3200 saw_end";
	static const char unseen[] = "unseen least_ms=0 most_ms=500000 hole";

	for (uint64_t ahead_ms = 0; ahead_ms < 8 * UINT64_C(86400000);
	     ahead_ms = ahead_ms * 40 + 200) {
		have_records(true, back("one", "app", 0xa, 0xd, 999000, unseen));
		history_with(text_make("%s%s%s%s", head("two", day_ms, false),
				       back("two", "app", 0xa, 0xb, 500000 + ahead_ms, planned),
				       back("two", "app", 0xb, 0xc, 600000 + ahead_ms, planned),
				       run("two", "app", 0xc, 0xd)));
		expect("was put into standby (planned)  app      3.2 s\n");
		expect("total: 2 outages, at most 6.4 s, of which 6.4 s were planned.");
	}
}

static void without_a_node_that_saw_all_the_closest_bounds_count(void **)
{
	have_records(true, back("one", "app", 0xa, 0xb, 999000,
				"unseen least_ms=4000 most_ms=900000 by_day hole saw_end"));
	history_with(text_make("%s%s", head("two", day_ms, false),
			       back("two", "app", 0xa, 0xb, 999900,
				    "unseen least_ms=0 most_ms=30000 by_day hole")));
	expect("no node saw the outage begin  app      4.0 to 30.0 s\n");
}

static void a_missing_link_is_a_row(void **)
{
	have_records(true, back("one", "app", 0xb, 0xc, 999000, "moved least_ms=0 most_ms=200"));
	history("text");
	expect("not watched: records are missing");
}

static void services_of_one_node_share_a_row_but_two_failures_of_one_do_not(void **)
{
	static const char failed[] = "failed least_ms=0 most_ms=5000 saw_end";

	have_records(true, text_make("%s%s%s%s%s", back("one", "app", 0xa, 0xb, 27000, lost),
				     back("one", "db", 0xa, 0xb, 28000, lost),
				     back("one", "vip", 0xa, 0xb, 29000, lost),
				     back("one", "app", 0xb, 0xc, 500000, failed),
				     back("one", "app", 0xc, 0xd, 503000, failed)));
	history("text");
	expect("all      1.5 to 10.0 s\n");
	expect("total: 3 outages, at most 18.0 s.");
}

static void the_total_has_each_moment_once_and_a_failure_outranks_planned_work(void **)
{
	have_records(true, text_make("%s%s%s",
				     back("one", "app", 0xa, 0xb, 510000,
					  "failed least_ms=0 most_ms=10000 saw_end"),
				     back("one", "vip", 0xa, 0xb, 511000,
					  "moved least_ms=0 most_ms=4000 saw_end"),
				     back("one", "web", 0xa, 0xb, 520000,
					  "disabled least_ms=0 most_ms=60000 saw_end")));
	history("text");
	expect("total: 3 outages, at most 60.0 s, of which 49.0 s were planned.");
}

/* The flight recorder has the ring, but does not say whether the node has left it cleanly. */
static void a_shutdown_stays_planned_and_one_row_when_its_journal_is_gone(void **)
{
	char path[BLKDEV_PATH_SIZE];

	put("trace-0.txt",
	    text_make("%.*s", (int)(strstr(survivor, "event fenced") - survivor), survivor), path);
	for (uint64_t back_ms = 15000; back_ms <= 25000; back_ms += 10000) {
		have_records(true, back("one", "app", 0xa, 0xb, back_ms,
					"shutdown least_ms=5500 most_ms=6000 saw_end"));
		history("text");
		expect("two   was shut down (planned)  app      6.0 s\n");
		expect_not("\n2  ");
	}
}

static void the_records_in_a_journal_count_too(void **)
{
	have_journal(text_make("1766000027.0 one qarb-fence-bridge[7]: %s",
			       back("one", "app", 0xa, 0xb, 27000, lost)));
	history("text");
	expect("app      1.5 to 8.0 s\n");
}

static void names_stay_text_and_the_answers_fit_the_schemas(void **)
{
	static const char *const forms[] = { "xml", "json" };

	have_records(true,
		     text_make("%s%s", back("one", "a<\"&\377\302\233", 0xa, 0xb, 27000, lost),
			       down("one", "disabled least_ms=0 most_ms=200 quorate")));
	for (size_t i = 0; i < ARRAY_SIZE(forms); i++) {
		history(forms[i]);
		expect("\"node-lost\"");
		expect("\"not-back\"");
		expect_not("\377");
		expect_not("\233");
		expect_schema(forms[i], "history");
		assert_int_equal(
			call(timeline_main, "timeline", "-c", conf, "-o", forms[i], nullptr), 0);
		expect("\"node-lost\"");
		expect_schema(forms[i], "timeline");
	}
}

static void the_stored_records_give_their_history(void **)
{
	char file[BLKDEV_PATH_SIZE];

	fixture_path("trace-0.txt", file);
	assert_int_equal(unlink(file), 0);
	have_journal("");
	fixture_path("out", file);
	assert_int_equal(call(history_main, "history", "-c", PAIR, STORED "outages-node2",
			      STORED "outages-node1", nullptr),
			 0);
	assert_int_equal(system(text_make("diff " STORED "outages.history %s", file)), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(an_incident_gets_its_time_from_the_records),
		TEST(a_time_that_was_not_watched_is_not_called_fencing),
		TEST(the_ring_names_the_incident_whatever_the_clocks_say),
		TEST(the_ring_also_names_the_incident_of_a_node_that_was_removed),
		TEST(no_service_has_moved_only_if_the_records_cover_that_time),
		TEST(a_failure_beside_an_incident_has_its_own_row),
		TEST(a_stop_for_lack_of_quorum_is_named_beside_its_incident),
		TEST(only_a_node_that_watches_says_that_a_service_is_not_back),
		TEST(the_best_informed_node_counts_and_no_clock_matters),
		TEST(without_a_node_that_saw_all_the_closest_bounds_count),
		TEST(a_missing_link_is_a_row),
		TEST(services_of_one_node_share_a_row_but_two_failures_of_one_do_not),
		TEST(the_total_has_each_moment_once_and_a_failure_outranks_planned_work),
		TEST(a_shutdown_stays_planned_and_one_row_when_its_journal_is_gone),
		TEST(the_records_in_a_journal_count_too),
		TEST(names_stay_text_and_the_answers_fit_the_schemas),
		TEST(the_stored_records_give_their_history),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
