/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl timing`: the times that it suggests, and its text about those in force. */
#include "fixture_tool.h"
#include "base/util.h"
#include "qarbctl/shared/ctl.h"
#include "qarbctl/timing/timing.h"

#define TOTEM(token, consensus)                                                                    \
	(&(struct policy){ .token_ms = (token), .consensus_ms = (consensus) })

static void a_token_has_its_times(void **)
{
	/* 3000 is corosync's default; with it three nodes have 3650 in force. */
	static const struct {
		uint32_t token, consensus, beat;
		uint32_t dead, timeout, sync;
		enum times_bound bound;
	} table[] = {
		{ 3000, 3600, 0, 2250, 1125, 2250, TIMES_BY_TOKEN },
		{ 3650, 4380, 0, 2730, 1365, 2730, TIMES_BY_TOKEN },
		{ 1000, 1200, 0, 750, 375, 750, TIMES_BY_TOKEN },
		{ 300, 360, 0, 320, 160, 320, TIMES_BY_LEAST },
		{ 425, 510, 0, 320, 160, 320, TIMES_BY_LEAST },
		{ 430, 516, 0, 320, 160, 320, TIMES_BY_TOKEN },
		{ 100, 120, 0, 320, 160, 320, TIMES_BY_LEAST },
		/* A consensus that an administrator made short. */
		{ 1000, 800, 0, 600, 300, 600, TIMES_BY_DETECTION },
		{ 1000, 1, 0, 320, 160, 320, TIMES_BY_DETECTION },
		/* Four slow beats are a part of the decision. */
		{ 1000, 1200, 25, 750, 375, 750, TIMES_BY_TOKEN },
		{ 1000, 1200, 80, 650, 325, 650, TIMES_BY_DETECTION },
		/* Storage: 16/3 of the slowest beat, in steps of 50. */
		{ 1000, 1200, 180, 1000, 500, 1000, TIMES_BY_STORAGE },
		{ 300, 360, 60, 350, 175, 350, TIMES_BY_STORAGE },
		{ 1000, 1200, 60000, 120000, 60000, 120000, TIMES_BY_STORAGE },
		{ 200000, 240000, 0, 120000, 60000, 120000, TIMES_BY_MOST },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		struct times_suggestion s;

		times_suggest(TOTEM(table[i].token, table[i].consensus), table[i].beat, &s);
		if (s.policy.dead_ms != table[i].dead || s.policy.timeout_ms != table[i].timeout ||
		    s.policy.sync_timeout_ms != table[i].sync || s.bound != table[i].bound)
			fail_msg("entry %zu: %u/%u/%u, bound %d", i, s.policy.dead_ms,
				 s.policy.timeout_ms, s.policy.sync_timeout_ms, (int)s.bound);
	}
}

static void a_store_raises_the_times_but_not_the_token(void **)
{
	static const struct {
		struct times_rounds rounds;
		uint32_t dead, timeout, sync, interval;
	} table[] = {
		{ { 5, 40 }, 2250, 1125, 2250, 282 },	 { { 210, 250 }, 2250, 1125, 3250, 375 },
		{ { 250, 280 }, 2250, 1125, 3600, 375 }, { { 300, 300 }, 2250, 1125, 4250, 375 },
		{ { 400, 410 }, 3000, 1500, 5750, 500 }, { { 100, 600 }, 3250, 1625, 3250, 407 },
	};
	struct times_suggestion usual;

	times_suggest(TOTEM(3000, 3600), 0, &usual);
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		struct policy p = times_for_store(&usual.policy, table[i].rounds);

		assert_int_equal(p.dead_ms, table[i].dead);
		assert_int_equal(p.timeout_ms, table[i].timeout);
		assert_int_equal(p.sync_timeout_ms, table[i].sync);
		assert_int_equal(p.interval_ms, table[i].interval);
		assert_true(p.sync_timeout_ms - p.margin_ms >= 12 * table[i].rounds.median_ms);
		assert_int_equal(p.token_ms, 3000);
		assert_int_equal(timing_check(&p), TIMING_OK);
		/* A second measurement changes nothing. */
		assert_int_equal(times_for_store(&p, table[i].rounds).sync_timeout_ms,
				 p.sync_timeout_ms);
	}
}

/* Suggested times are never refused, and the survivors agree before totem's next ring. */
static void a_suggestion_is_allowed_for_every_token(void **)
{
	for (uint32_t token = 50; token < 20000; token += 7) {
		struct times_suggestion s;
		struct times_advance a;
		struct timings t;

		times_suggest(TOTEM(token, token * 12 / 10), 0, &s);
		t = timing_of(&s.policy);
		if (timing_check(&s.policy) != TIMING_OK)
			fail_msg("token %u: problem %d", token, (int)timing_check(&s.policy));
		a = times_advance(&s.policy, timing_takeover_ms(&t), 0);
		if (s.bound != TIMES_BY_LEAST && !a.in_time)
			fail_msg("token %u: the decision is %llu ms late", token,
				 (unsigned long long)a.missing_ms);
		/* The reserve changes nothing for totem's default consensus. */
		assert_int_not_equal(s.bound, TIMES_BY_DETECTION);
	}
}

static void a_line_has_its_times(void **)
{
	static const struct {
		uint32_t token, consensus, round_trip;
		uint32_t new_token, new_consensus, dead;
		enum times_bound bound;
	} table[] = {
		{ 3000, 3600, 1, 3000, 3600, 2250, TIMES_BY_TOKEN },
		{ 3000, 3600, 40, 3000, 3600, 2250, TIMES_BY_TOKEN },
		/* The decision is late, but corosync waits for it. */
		{ 3000, 3600, 80, 3000, 3600, 2900, TIMES_BY_LINE },
		{ 3000, 3600, 150, 5100, 6120, 4000, TIMES_BY_LINE },
		{ 10000, 12000, 150, 10000, 12000, 7500, TIMES_BY_TOKEN },
		/* One lost packet costs 200 ms, however short the line is. */
		{ 1000, 1200, 1, 2000, 2400, 1650, TIMES_BY_LINE },
		{ 6000, 100, 150, 6000, 7200, 4000, TIMES_BY_LINE },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		struct times_suggestion s;

		times_suggest_line(TOTEM(table[i].token, table[i].consensus), table[i].round_trip,
				   &s);
		if (s.policy.token_ms != table[i].new_token ||
		    s.policy.consensus_ms != table[i].new_consensus ||
		    s.policy.dead_ms != table[i].dead || s.bound != table[i].bound)
			fail_msg("entry %zu: %u/%u/%u, bound %d", i, s.policy.token_ms,
				 s.policy.consensus_ms, s.policy.dead_ms, (int)s.bound);
	}
}

static void check_line(uint32_t token, uint32_t consensus, uint32_t round_trip)
{
	uint64_t beat_ms = times_line_beat_ms(round_trip);
	struct times_suggestion s;
	const struct policy *p = &s.policy;
	struct times_advance a;

	times_suggest_line(TOTEM(token, consensus), round_trip, &s);
	a = times_advance(p, timing_own_takeover_ms(p), round_trip);
	if (timing_check(p) != TIMING_OK || p->interval_ms + beat_ms > p->hold_ms + 1 ||
	    a.decided_ms + beat_ms - round_trip > timing_quorum_kept_ms(p) || p->token_ms < token ||
	    timing_detection_ms(p) < token + consensus)
		fail_msg("token %u, consensus %u, round trip %u: %u/%u/%u", token, consensus,
			 round_trip, p->token_ms, p->consensus_ms, p->dead_ms);
}

static void lost_packets_cost_neither_the_lease_nor_the_quorum_on_any_line(void **)
{
	for (uint32_t token = 50; token < 60000; token += token / 4) {
		for (uint32_t ms = 1; ms < TIMES_ROUND_TRIP_MS_MAX; ms += 1 + ms / 5) {
			check_line(token, token + token / 5, ms);
			check_line(token, 1 + token / 10, ms);
			check_line(token, token * 5, ms);
		}
		check_line(token, token + token / 5, TIMES_ROUND_TRIP_MS_MAX);
	}
}

/* The advised value is enough. None is advised if it would make a failover longer. */
static void a_token_that_is_raised_as_advised_makes_a_failover_shorter(void **)
{
	static const struct {
		uint32_t token, consensus, dead;
		uint64_t raise;
		bool by_token, in_time;
	} table[] = {
		{ 1000, 1200, 900, 140, true, true },
		{ 300, 360, 320, 110, true, true },
		{ 1000, 800, 750, 300, false, true },
		/* Waiting for a second costs less than such a long token. */
		{ 3000, 3600, 2900, 0, true, false },
		{ 26000, 31200, 25000, 0, true, false },
		/* Until X ends within the detection. */
		{ 1000, 1200, 25000, 24790, true, false },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		struct policy p = { .dead_ms = table[i].dead,
				    .timeout_ms = table[i].dead / 2,
				    .sync_timeout_ms = table[i].dead,
				    .token_ms = table[i].token,
				    .consensus_ms = table[i].consensus };
		struct times_advance a;
		struct timings t;
		uint64_t takeover_ms;

		timing_derive(&p);
		t = timing_of(&p);
		takeover_ms = timing_takeover_ms(&t);
		a = times_advance(&p, takeover_ms, 0);
		if (a.in_time || a.raise_ms != table[i].raise || a.by_token != table[i].by_token)
			fail_msg("entry %zu: %llu", i, (unsigned long long)a.raise_ms);
		if (a.by_token)
			p.token_ms += (uint32_t)a.raise_ms;
		p.consensus_ms = a.by_token ? p.token_ms * 6 / 5
					    : p.consensus_ms + (uint32_t)a.raise_ms;
		assert_int_equal(times_advance(&p, takeover_ms, 0).in_time, table[i].in_time);
		assert_true(a.raise_ms == 0 || takeover_ms <= timing_detection_ms(&p));
	}
}

static const char base[] = "totem {\n cluster_name: demo\n token: %u\n}\nquorum {\n"
			   " provider: corosync_votequorum\n device {\n  model: qarb\n"
			   "  timeout: %u\n  sync_timeout: %u\n  qarb {\n   disk: san1\n"
			   "   dead_ms: %u\n  }\n }\n}\nnodelist {\n node {\n  nodeid: 1\n }\n"
			   " node {\n  nodeid: 2\n }\n}\n";

static void configure(unsigned int token, unsigned int timeout, unsigned int sync,
		      unsigned int dead)
{
	char text[1024];

	(void)snprintf(text, sizeof(text), base, token, timeout, sync, dead);
	write_conf(text);
}

static void prints(const char *phrase)
{
	if (strstr(out, phrase) == nullptr)
		fail_msg("no '%s' in:\n%s", phrase, out);
}

static void validate(const char *form)
{
	char file[BLKDEV_PATH_SIZE];
	char words[BLKDEV_PATH_SIZE + 64];

	fixture_path("out", file);
	(void)snprintf(words, sizeof(words), "tests/tools/schema-validate %s timing %s", form,
		       file);
	assert_int_equal(system(words), 0);
}

static void a_file_is_judged_where_it_is_named(void **)
{
	configure(1000, 375, 750, 750);
	assert_int_equal(call(timing_main, "timing", "-c", conf, nullptr), 0);
	prints("detection         2200 ms");
	prints("takeover (X)      1703 ms");
	prints("decision           469 ms");
	prints("corosync waits for 600 ms");
	prints("advance           1891 ms");
	prints("the survivors agree 109 ms before corosync's next membership, which takes 2000 ms "
	       "or "
	       "more");
	prints("failover          2200 ms");
	prints("stale flag        2200 ms");
	assert_null(strstr(out, "warning"));
	assert_null(strstr(out, "to shorten"));
	configure(1000, 450, 900, 900);
	assert_int_equal(call(timing_main, "timing", "-c", conf, nullptr), 0);
	prints("the survivors agree 269 ms too late for corosync's next membership");
	prints("failover          2313 ms");
	prints("\nto shorten a failover by a second or two: raise totem.token by 140 ms, or, if "
	       "the storage is fast enough, set dead_ms: 750, timeout: 375 and sync_timeout: "
	       "750\n");
	configure(300, 450, 900, 900);
	assert_int_equal(call(timing_main, "timing", "-c", conf, nullptr), 0);
	prints("the takeover time, which is longer than detection");
	prints("warning: the takeover time is 1383 ms longer than corosync needs to notice a dead "
	       "node, which delays each failover; raise totem.token by 840 ms, or, if the storage "
	       "is fast enough, raise it by 110 ms and set dead_ms: 320");
	refused(call(timing_main, "timing", "-o", "yaml", nullptr), 2, "text, xml or json");
	refused(call(timing_main, "timing", "-c", "/nonexistent/x", nullptr), 1, "/nonexistent/x");
}

static struct timing_view view;

static int show_view(int, char **)
{
	timing_print(&view);
	return 0;
}

static void lengthened_times_are_shown_without_advice(void **)
{
	static struct ipc_status live = { .arb.slow_round_ms = 1410 };
	struct policy given = { .token_ms = 3000,
				.consensus_ms = 3600,
				.timeout_ms = 1125,
				.sync_timeout_ms = 2250,
				.outage_ms = 30000,
				.rest_ms = 10000,
				.stretch_ms = 12 * 1410 };

	timing_derive(&given);
	view = (struct timing_view){ .source = "a test",
				     .live = &live,
				     .outlook.beat_ms_max = 1200 };
	view.policy = timing_lengthened(&given, 1200);
	view.advance = times_advance(&view.policy, timing_own_takeover_ms(&view.policy), 1200);
	assert_int_equal(call(show_view, "timing", nullptr), 0);
	prints("slow heartbeat    1200 ms");
	prints("long lease       40000 ms");
	prints("corosync waits for 18720 ms");
	assert_null(strstr(out, "warning"));
	view.policy.stretch_ms = 0;
	assert_int_equal(call(show_view, "timing", nullptr), 0);
	prints("loses quorum in a failover");
}

static void rest_shortens_the_pause_that_end_consensus_tolerates(void **)
{
	struct policy p = { .token_ms = 1000,
			    .consensus_ms = 20000,
			    .end_consensus = true,
			    .dead_ms = 1500,
			    .timeout_ms = 750,
			    .sync_timeout_ms = 1500,
			    .rest_ms = 10000 };

	timing_derive(&p);
	assert_int_equal(times_tolerance(&p, (struct link_times){}, false).node_pause_ms, 1875);
}

/* With votequorum's defaults nothing but these two is in the way. */
static void missing_times_are_named_alone(void **)
{
	write_conf("totem {\n token: 3000\n}\nnodelist {\n node {\n  nodeid: 1\n }\n node {\n"
		   "  nodeid: 2\n }\n}\nquorum {\n provider: corosync_votequorum\n"
		   " device {\n  model: qarb\n  qarb {\n"
		   "   disk: x\n  }\n }\n}\n");
	assert_int_equal(call(timing_main, "timing", "-c", conf, nullptr), 0);
	prints("which delays each failover; set timeout: 1125 and sync_timeout: 2250\n");
}

static void a_suggestion_does_not_need_a_good_configuration(void **)
{
	configure(1000, 10, 10, 900);
	assert_int_equal(call(timing_main, "timing", "-c", conf, nullptr), 1);
	assert_int_equal(call(timing_main, "timing", "--suggest", "-c", conf, nullptr), 0);
	prints("dead_ms            750 ms  three quarters of the token");
	prints("timeout            375 ms");
	prints("sync_timeout       750 ms");
	configure(300, 10, 10, 900);
	assert_int_equal(call(timing_main, "timing", "--suggest", "-c", conf, nullptr), 0);
	prints("dead_ms            320 ms  the smallest");
	prints("timeout            160 ms");
	prints("sync_timeout       320 ms");
	prints("longer than corosync needs");
	prints("raise totem.token by 110 ms");
}

static void a_suggestion_for_a_line_says_what_it_costs(void **)
{
	configure(3000, 1125, 2250, 2250);
	assert_int_equal(call(timing_main, "timing", "-s", "--round-trip=30", "-c", conf, nullptr),
			 0);
	prints("cost                 0 ms");
	assert_null(strstr(out, "totem {"));
	assert_int_equal(call(timing_main, "timing", "--round-trip=150", "-c", conf, nullptr), 0);
	prints("cost              4620 ms");
	prints("totem {\n  token: 5100\n}\nquorum {");
	prints("dead_ms: 4000");
	assert_int_equal(call(timing_main, "timing", "--round-trip=150", "-o", "json", "-c", conf,
			      nullptr),
			 0);
	prints("\"token_ms\": 5100");
	validate("json");
	write_conf("totem {\n consensus: 600\n}\nnodelist {\n node {\n  nodeid: 1\n }\n}\n");
	assert_int_equal(call(timing_main, "timing", "--round-trip=150", "-c", conf, nullptr), 0);
	prints("  token: 5100\n  consensus: 6120\n");
	refused(call(timing_main, "timing", "--round-trip=0", nullptr), 2, "1 to 10000");
	refused(call(timing_main, "timing", "--round-trip=150ms", nullptr), 2, "1 to 10000");
}

/* Times for another token than the cluster's would be no help. */
static void a_suggestion_needs_a_token_and_nodes_that_are_understood(void **)
{
	static const char *const token[] = { "abc", "0", "-1", "3600001", "1s" };
	static char text[8192];
	size_t at;

	for (size_t i = 0; i < ARRAY_SIZE(token); i++) {
		char line[64];

		(void)snprintf(text, sizeof(text),
			       "totem {\n token: %s\n}\nnodelist {\n node {\n  nodeid: 1\n }\n}\n",
			       token[i]);
		(void)snprintf(line, sizeof(line), "totem.token = %s: must be", token[i]);
		write_conf(text);
		refused(call(timing_main, "timing", "-s", "-c", conf, nullptr), 1, line);
	}
	at = (size_t)snprintf(text, sizeof(text), "totem {\n token: 1000\n}\nnodelist {\n");
	for (int i = 1; i <= NODES_MAX + 1; i++)
		at += (size_t)snprintf(text + at, sizeof(text) - at, " node {\n  nodeid: %d\n }\n",
				       i);
	(void)snprintf(text + at, sizeof(text) - at, "}\n");
	write_conf(text);
	refused(call(timing_main, "timing", "-s", "-c", conf, nullptr), 1, "at most 64 nodes");
}

static void a_short_consensus_and_totems_heartbeat_are_counted(void **)
{
	static const char rest[] = "}\nnodelist {\n node {\n  nodeid: 1\n }\n}\n";
	char text[256];

	(void)snprintf(text, sizeof(text), "totem {\n consensus: 600\n%s", rest);
	write_conf(text);
	assert_int_equal(call(timing_main, "timing", "-s", "-c", conf, nullptr), 0);
	prints("the survivors agree 151 ms before");
	prints("note: leave out totem.consensus");
	assert_null(strstr(out, "warning"));
	(void)snprintf(text, sizeof(text), "totem {\n heartbeat_failures_allowed: 1\n%s", rest);
	write_conf(text);
	assert_int_equal(call(timing_main, "timing", "-s", "-c", conf, nullptr), 0);
	prints("too late for corosync's next membership, which takes 3764 ms or more");
	assert_int_equal(call(timing_main, "timing", "-s", "-o", "xml", "-c", conf, nullptr), 0);
	prints(" keeps_quorum=\"false\"");
	prints("change=\"remove totem.heartbeat_failures_allowed\"");
}

static void its_forms_for_programs_are_what_the_schemas_say(void **)
{
	configure(1000, 450, 900, 900);
	assert_int_equal(call(timing_main, "timing", "-o", "xml", "-c", conf, nullptr), 0);
	validate("xml");
	assert_int_equal(call(timing_main, "timing", "-s", "-o", "xml", "-c", conf, nullptr), 0);
	prints("<suggestion dead_ms=\"750\" timeout_ms=\"375\" sync_timeout_ms=\"750\"");
	prints("<advance in_time=\"true\" decided_ms=\"1891\" ring_ms=\"2000\" left_ms=\"109\"");
	prints(" keeps_quorum=\"true\"");
	validate("xml");
	assert_int_equal(call(timing_main, "timing", "-o", "json", "-c", conf, nullptr), 0);
	validate("json");
	assert_int_equal(call(timing_main, "timing", "-s", "-o", "json", "-c", conf, nullptr), 0);
	prints("\"dead_ms\": 750");
	prints("\"missing_ms\": 269");
	validate("json");
}

/* A word too many must not be ignored: `timing my.conf` would show the running daemon. */
static void a_word_too_many_is_refused_in_one_line(void **)
{
	refused(call(timing_main, "timing", "my.conf", nullptr), 2, "'my.conf'");
	refused(call(timing_main, "timing", "-c", conf, "my.conf", nullptr), 2, "'my.conf'");
	refused(call(status_main, "status", "san1", nullptr), 2, "'san1'");
	refused(call(why_main, "why", "-o", "json", "1", nullptr), 2, "'1'");
	refused(call(trace_main, "trace", "file", nullptr), 2, "'file'");
	refused(call(evict_main, "evict", "a", "b", nullptr), 2, "unexpected argument 'b'");
	refused(call(poison_main, "poison", nullptr), 2, "one node is needed");
	refused(call(replay_main, "replay", nullptr), 2, "one file is needed");
}

static int (*not_as_root)(int argc, char **argv);

static int as_nobody(int argc, char **argv)
{
	uid_t before = geteuid();
	int exit_code;

	assert_true(before != 0 || seteuid(65534) == 0);
	exit_code = run_to_exit(not_as_root, argc, argv);
	assert_true(before != 0 || seteuid(before) == 0);
	return exit_code;
}

static void a_file_that_may_not_be_read_has_its_exit_code(void **)
{
	static int (*const commands[])(int argc, char **argv) = { check_main, timing_main,
								  explain_main };

	configure(1000, 450, 900, 900);
	assert_int_equal(chmod(conf, 0), 0);
	for (size_t i = 0; i < ARRAY_SIZE(commands); i++) {
		not_as_root = commands[i];
		refused(call(as_nobody, "command", "-c", conf, nullptr), 5, "Permission denied");
		refused(call(commands[i], "command", "-c", "/nonexistent", nullptr), 1,
			"No such file");
	}
	not_as_root = timing_main;
	refused(call(as_nobody, "timing", "-s", "-c", conf, nullptr), 5, "Permission denied");
	assert_int_equal(chmod(conf, 0600), 0);
}

static void a_trace_that_cannot_be_read_to_its_end_is_not_the_same(void **)
{
	refused(call(replay_main, "replay", "/", nullptr), 1, "/: Is a directory");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_token_has_its_times),
		cmocka_unit_test(a_store_raises_the_times_but_not_the_token),
		cmocka_unit_test(a_suggestion_is_allowed_for_every_token),
		cmocka_unit_test(a_line_has_its_times),
		cmocka_unit_test(lost_packets_cost_neither_the_lease_nor_the_quorum_on_any_line),
		cmocka_unit_test(a_suggestion_for_a_line_says_what_it_costs),
		cmocka_unit_test(a_token_that_is_raised_as_advised_makes_a_failover_shorter),
		cmocka_unit_test(a_file_is_judged_where_it_is_named),
		cmocka_unit_test(missing_times_are_named_alone),
		cmocka_unit_test(lengthened_times_are_shown_without_advice),
		cmocka_unit_test(rest_shortens_the_pause_that_end_consensus_tolerates),
		cmocka_unit_test(a_suggestion_does_not_need_a_good_configuration),
		cmocka_unit_test(a_suggestion_needs_a_token_and_nodes_that_are_understood),
		cmocka_unit_test(a_short_consensus_and_totems_heartbeat_are_counted),
		cmocka_unit_test(its_forms_for_programs_are_what_the_schemas_say),
		cmocka_unit_test(a_word_too_many_is_refused_in_one_line),
		cmocka_unit_test(a_file_that_may_not_be_read_has_its_exit_code),
		cmocka_unit_test(a_trace_that_cannot_be_read_to_its_end_is_not_the_same),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
