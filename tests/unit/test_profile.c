/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The profiles of `qarbctl timing`, and the faults that it says a cluster tolerates. */
#include "fixture_tool.h"
#include "qarbctl/shared/ctl.h"
#include "qarbctl/timing/timing.h"

#define timing(...) call(timing_main, "timing", "-c", conf, __VA_ARGS__, nullptr)
#define NODE(id) " node {\n  nodeid: " #id "\n }\n"
#define PAIR "nodelist {\n" NODE(1) NODE(2) "}\n"
#define CLUSTER(totem, qarb)                                                                       \
	"totem {\n cluster_name: demo\n" totem "}\n" PAIR                                          \
	"quorum {\n provider: corosync_votequorum\n device {\n  model: qarb\n  timeout: 750\n"     \
	"  sync_timeout: 1500\n  qarb {\n   disk: san\n   dead_ms: 1500\n" qarb "  }\n }\n}\n"
#define PATIENT(qarb) CLUSTER(" token: 1000\n consensus: 20000\n", "   end_consensus: on\n" qarb)

static void prints(const char *phrase)
{
	if (strstr(out, phrase) == nullptr)
		fail_msg("no '%s' in:\n%s%s", phrase, out, err);
}

/* returns: the time in the line with this name. */
static unsigned long shown(const char *name)
{
	const char *start = text_make("\n  %-14s", name), *line = strstr(out, start);

	prints(start);
	return line != nullptr ? strtoul(line + strlen(start), nullptr, 10) : 0;
}

/* Measured on two nodes with corosync 3.1.7 and knet: the slowest failover, and the longest cut and
 * pause that caused no split. The row with end_consensus is from a prototype. Corosync's timers
 * predict a failover only to about 0.1 s. */
static void no_promise_exceeds_what_was_measured(void **)
{
	static const struct {
		uint32_t token, consensus, dead;
		bool ends;
		uint32_t failover, cut, pause;
	} table[] = {
		{ 3000, 3600, 2250, false, 6400, 3500, 5500 },
		{ 1000, 1200, 750, false, 2300, 800, 1200 },
		{ 3000, 200, 1000, false, 3200, 800, 1200 },
		{ 3000, 600, 1190, false, 3700, 1000, 2000 },
		{ 1640, 1968, 1230, false, 3600, 2000, 2000 },
		{ 1000, 2400, 750, false, 3400, 2000, 2500 },
		{ 1000, 20000, 1500, true, 3700, 19000, 3200 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		struct policy p = { .token_ms = table[i].token,
				    .consensus_ms = table[i].consensus,
				    .dead_ms = table[i].dead,
				    .timeout_ms = table[i].dead / 2,
				    .sync_timeout_ms = table[i].dead,
				    .end_consensus = table[i].ends };
		struct times_tolerance t;

		timing_derive(&p);
		t = times_tolerance(&p, (struct link_times){}, false);
		assert_in_range(t.link_cut_ms, table[i].cut * 2 / 5, table[i].cut);
		assert_in_range(t.node_pause_ms, table[i].pause / 3, table[i].pause);
		assert_in_range(times_advance(&p, timing_own_takeover_ms(&p), 0).failover_ms,
				table[i].failover - 100, table[i].failover * 11 / 10);
	}
}

static void each_profile_says_what_it_gives(void **)
{
	static const struct {
		const char *name;
		unsigned long dead, failover, cut, pause, outage;
		bool offers;
	} table[] = {
		{ "default", 2250, 6600, 4500, 4500, 25000, false },
		{ "fast", 750, 2200, 1500, 1500, 25000, true },
		{ "fast-patient", 1500, 4031, 16000, 3029, 25000, true },
		{ "cloud", 22500, 66000, 58500, 58500, 24374, false },
	};
	static const char *const files[] = { "totem {\n token: 5000\n consensus: 600\n}\n" PAIR,
					     CLUSTER("", ""), PATIENT("") };

	for (size_t n = 0; n < ARRAY_SIZE(table) * ARRAY_SIZE(files); n++) {
		size_t i = n % ARRAY_SIZE(table);

		write_conf(files[n / ARRAY_SIZE(table)]);
		assert_int_equal(timing("--profile", table[i].name), 0);
		assert_int_equal(shown("dead_ms"), table[i].dead);
		assert_int_equal(shown("failover"), table[i].failover);
		assert_int_equal(shown("link cut"), table[i].cut);
		assert_int_equal(shown("node pause"), table[i].pause);
		assert_int_equal(shown("arbiter pause"), table[i].outage);
		assert_int_equal(strstr(out, "transition-delay") != nullptr, table[i].offers);
		assert_null(strstr(out, "warning"));
	}
}

static void what_is_asked_for_is_tolerated(void **)
{
	static const struct {
		const char *seconds;
		unsigned long ms;
	} asked[] = { { "1", 1000 }, { "1.5", 1500 }, { "2.251", 2251 }, { "120", 120000 } };
	static const char *const files[] = {
		CLUSTER("", ""),
		CLUSTER(" token: 9000\n consensus: 200\n heartbeat_failures_allowed: 3\n", ""),
		CLUSTER(" interface {\n  knet_pong_count: 9\n }\n", ""),
		CLUSTER("", "   on_loss: reboot\n"),
		PATIENT(""),
	};

	for (size_t n = 0; n < ARRAY_SIZE(asked) * ARRAY_SIZE(files); n++) {
		size_t i = n % ARRAY_SIZE(asked);

		write_conf(files[n / ARRAY_SIZE(asked)]);
		assert_int_equal(timing("--tolerate", asked[i].seconds), 0);
		assert_in_range(shown("node pause"), asked[i].ms, asked[i].ms + 10);
		assert_true(shown("link cut") >= asked[i].ms);
		assert_null(strstr(out, "warning"));
	}
	write_conf(CLUSTER("", ""));
	assert_int_equal(timing("--tolerate=4"), 0);
	prints("  token: 2750\n");
	write_conf(CLUSTER(" transport: udpu\n", ""));
	assert_int_equal(timing("--tolerate=4"), 0);
	assert_null(strstr(out, "knet"));
}

static void an_only_link_outlasts_more_lost_pings_than_one_of_two(void **)
{
	static const char two_links[] =
		"totem {\n version: 2\n cluster_name: demo\n}\nnodelist {\n"
		" node {\n  nodeid: 1\n  name: a\n  ring0_addr: a0\n  ring1_addr: a1\n }\n"
		" node {\n  nodeid: 2\n  name: b\n  ring0_addr: b0\n  ring1_addr: b1\n }\n}\n";
	static const struct {
		const char *token, *one, *two;
	} rows[] = {
		{ "400", "timeout becomes 500.", "timeout becomes 500." },
		{ "1000", "timeout becomes 1000.", "timeout becomes 500." },
		{ "1750", "timeout becomes 1500.", "timeout becomes 875." },
		{ "10000", "timeout becomes 5000.", "timeout becomes 5000." },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		write_conf(CLUSTER("", ""));
		assert_int_equal(timing("--token", rows[i].token), 0);
		prints(rows[i].one);
		write_conf(two_links);
		assert_int_equal(timing("--token", rows[i].token), 0);
		prints(rows[i].two);
	}
}

/* With token 1000, knet's own timers lose the ring in a cut of 0.9 s. */
static void the_slowest_link_counts(void **)
{
#define QUICK(link)                                                                                \
	" interface {\n  knet_ping_interval: 200\n  knet_pong_count: 1\n  linknumber: " #link      \
	"\n }\n"
#define TWO_LINKS(totem) CLUSTER(" token: 1000\n" totem, "")
	static const struct {
		const char *file;
		unsigned long cut;
	} rows[] = {
		{ TWO_LINKS(""), 700 },
		{ TWO_LINKS(QUICK(2)), 700 },
		{ TWO_LINKS(QUICK(0)), 700 },
		{ TWO_LINKS(QUICK(2) QUICK(0)), 1500 },
		{ TWO_LINKS(" transport: udpu\n"), 1900 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const char *id = strstr(rows[i].file, "  nodeid");

		write_conf(text_make("%.*s  ring0_addr: a\n  ring2_addr: b\n%s",
				     (int)(id - rows[i].file), rows[i].file, id));
		assert_int_equal(timing("-o", "text"), 0);
		assert_int_equal(shown("link cut"), rows[i].cut);
	}
}

static void a_suggestion_has_all_keys_to_write_and_to_remove(void **)
{
	write_conf(CLUSTER("", ""));
	assert_int_equal(timing("--profile=fast-patient"), 0);
	prints("totem {\n  token: 1000\n  consensus: 20000\n}\n");
	prints("      dead_ms: 1500\n      end_consensus: on\n");
	assert_int_equal(shown("slower"), 21000);
	write_conf(PATIENT(""));
	assert_int_equal(timing("--profile=fast"), 0);
	prints("note: totem.consensus is removed");
	prints("note: quorum.device.qarb.end_consensus is removed");
	prints("totem {\n  token: 1000\n}\n");
	assert_null(strstr(out, "slower"));
}

static void the_present_configuration_has_the_same_lines(void **)
{
	write_conf(PATIENT(""));
	assert_int_equal(timing("-o", "text"), 0);
	assert_int_equal(shown("failover"), 4031);
	assert_int_equal(shown("link cut"), 16000);
	assert_int_equal(shown("node pause"), 3029);
	assert_int_equal(shown("arbiter pause"), 25000);
	assert_int_equal(timing("-o", "xml"), 0);
	prints("<tolerates link_cut_ms=\"16000\" node_pause_ms=\"3029\" "
	       "arbiter_pause_ms=\"25000\"/>");
	write_conf(PATIENT("   outage_ms: 0\n"));
	assert_int_equal(timing("-o", "text"), 0);
	assert_int_equal(shown("arbiter pause"), 374);
	write_conf(CLUSTER("", "   on_loss: reboot\n"));
	assert_int_equal(timing("-o", "text"), 0);
	assert_int_equal(shown("node pause"), 1500);
	assert_int_equal(shown("arbiter pause"), 1500);
}

static void with_end_consensus_dead_ms_and_the_consensus_stay(void **)
{
	write_conf(PATIENT(""));
	assert_int_equal(timing("--suggest"), 0);
	assert_int_equal(shown("dead_ms"), 1500);
	assert_int_equal(timing("--token=2500"), 0);
	assert_int_equal(shown("dead_ms"), 1500);
	assert_int_equal(shown("link cut"), 16000);
	/* As with ten nodes. */
	assert_int_equal(timing("--profile=fast-patient", "--token=6000"), 0);
	assert_int_equal(shown("dead_ms"), 3000);
	assert_null(strstr(out, "warning"));
}

static void a_long_consensus_without_end_consensus_is_reported(void **)
{
	write_conf(CLUSTER(" token: 1000\n consensus: 20000\n", ""));
	assert_int_equal(timing("-o", "text"), 0);
	prints("warning: totem.consensus = 20000: ");
}

#define QNETD_PAIR(totem, device)                                                                  \
	"totem {\n cluster_name: demo\n" totem "}\n" PAIR                                          \
	"quorum {\n provider: corosync_votequorum\n device {\n  model: net\n"                      \
	"  votes: 1\n  net {\n   host: third\n  }\n" device " }\n}\n"

static void a_qnetd_has_times_of_its_own(void **)
{
	write_conf(QNETD_PAIR("", ""));
	assert_int_equal(call(timing_main, "timing", "-c", conf, nullptr), 0);
	assert_int_equal(shown("failover"), 6600);
	assert_int_equal(shown("head start"), 2000);
	assert_int_equal(shown("lone start"), 41070);
	assert_null(strstr(out, "disk"));
	assert_null(strstr(out, "warning"));
	assert_int_equal(timing("--suggest"), 0);
	assert_int_equal(shown("dead_ms"), 2250);
	assert_null(strstr(out, "device {"));
	assert_int_equal(timing("--round-trip=400"), 0);
	prints("run: qarbctl set dead_ms=");
	refused(timing("--profile=fast-patient"), COMMAND_UNSAFE, "qarbctl setup witness:");
}

static void mistakes_are_refused(void **)
{
	static const char *const times[] = { "",
					     ".",
					     "0.999",
					     "120.001",
					     "3s",
					     "3.",
					     "1,5",
					     "-3",
					     "1e1",
					     "1.2345",
					     "1.2.3",
					     " 3",
					     "99999999999999999999" };

	write_conf(CLUSTER("", ""));
	for (size_t i = 0; i < ARRAY_SIZE(times); i++)
		refused(timing("--tolerate", times[i]), COMMAND_USAGE, "must be 1 to 120 seconds");
	refused(timing("--tolerate=3", "--token=1000"), COMMAND_USAGE, "excludes");
	refused(timing("--tolerate=3", "--profile=fast"), COMMAND_USAGE, "excludes");
	refused(timing("--profile=patient"), COMMAND_USAGE, "default|fast|fast-patient|cloud");
	refused(timing("--profile="), COMMAND_USAGE, "must be one of");
	refused(timing("--profile=fast-patient", "--token=30000"), COMMAND_UNSAFE, "too short");
	refused(call(setup_main, "setup", "--profile=fast", "--undo", nullptr), COMMAND_USAGE,
		"--undo takes no --profile");
	write_conf(PATIENT(""));
	refused(timing("--token=30000"), COMMAND_UNSAFE, "too short");
	write_conf(CLUSTER("", "   poll_ahead: off\n"));
	refused(timing("--profile=fast-patient"), COMMAND_UNSAFE, "remove poll_ahead");
	assert_int_equal(timing("--profile=fast"), 0);
}

static void a_node_without_peer_and_arbiter_is_promised_only_what_it_gets(void **)
{
	static const struct {
		const char *file;
		unsigned long undecided;
	} rows[] = {
		{ QNETD_PAIR("", ""), 4000 },
		{ CLUSTER("", ""), 4000 },
		{ QNETD_PAIR(" token: 6000\n", ""), 2800 },
		{ QNETD_PAIR("", "  qarb {\n   outage_ms: 0\n  }\n"), 0 },
		{ PATIENT(""), 0 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		write_conf(rows[i].file);
		assert_int_equal(timing("-o", "text"), 0);
		assert_int_equal(shown("undecided"), rows[i].undecided);
		prints("unless a node leaves meanwhile");
		assert_int_equal(timing("-o", "xml"), 0);
		prints(text_make(" undecided_ms=\"%lu\"", rows[i].undecided));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_promise_exceeds_what_was_measured),
		cmocka_unit_test(each_profile_says_what_it_gives),
		cmocka_unit_test(what_is_asked_for_is_tolerated),
		cmocka_unit_test(an_only_link_outlasts_more_lost_pings_than_one_of_two),
		cmocka_unit_test(the_slowest_link_counts),
		cmocka_unit_test(a_suggestion_has_all_keys_to_write_and_to_remove),
		cmocka_unit_test(the_present_configuration_has_the_same_lines),
		cmocka_unit_test(with_end_consensus_dead_ms_and_the_consensus_stay),
		cmocka_unit_test(a_long_consensus_without_end_consensus_is_reported),
		cmocka_unit_test(a_qnetd_has_times_of_its_own),
		cmocka_unit_test(mistakes_are_refused),
		cmocka_unit_test(a_node_without_peer_and_arbiter_is_promised_only_what_it_gets),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
