/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl check` and `qarbctl timing`: warnings of times that do not suit each other. */
#include "fixture_check.h"
#include "qarbctl/shared/ctl.h"

static void times_that_are_not_given_are_named_with_what_to_write(void **)
{
	static const struct {
		const char *keys;
		const char *line;
	} table[] = {
		{ "", "timeout = (not given): corosync then uses timeout 10000 and sync_timeout "
		      "30000, so a takeover from a dead node takes 41.3 s, and a survivor can lose "
		      "quorum; set timeout: 375 and sync_timeout: 750\n" },
		{ "timeout: 375\n",
		  "sync_timeout = (not given): corosync then uses timeout 375 and sync_timeout "
		  "30000, so a takeover from a dead node takes 31.5 s" },
		{ "sync_timeout: 900\n",
		  ".timeout = (not given): corosync then uses timeout 10000 and sync_timeout 900, "
		  "so a takeover from a dead node takes 11.6 s" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		write_sections("token: 1000", table[i].keys, "disk: san1", GOOD_NODES);
		assert_int_equal(check(), 0);
		if (lines_of(out) != 2 || strstr(out, table[i].line) == nullptr)
			fail_msg("'%s': no '%s' in:\n%s", table[i].keys, table[i].line, out);
	}
}

/* With the times that suit a token of 3000. */
static void times_of_totem_that_cost_quorum_are_named_by_check_and_timing(void **)
{
	static const struct {
		const char *totem;
		const char *begin; /* nullptr: no warning */
		const char *harm;
	} table[] = {
		{ "consensus: 200", "totem.consensus = 200: ",
		  "so unless Pacemaker fences first, a survivor loses quorum" },
		{ "consensus: 1200", "totem.consensus = 1200: ", "a survivor can lose quorum" },
		{ "consensus: 3000", nullptr, nullptr },
		{ "token: 1000", "takeover time = 5107 ms: ", "a survivor loses quorum" },
		{ "heartbeat_failures_allowed: 1",
		  "totem.heartbeat_failures_allowed = (a timer of 764 ms): ",
		  "can lose quorum for a while; remove" },
		{ "heartbeat_failures_allowed: 3",
		  "totem.heartbeat_failures_allowed = (a timer of 2192 ms): ",
		  "can lose quorum for a while if the machine is busy" },
		{ "heartbeat_failures_allowed: 3\n token_retransmit: 50\n max_network_delay: 10",
		  "totem.heartbeat_failures_allowed = (a timer of 160 ms): ", "can lose quorum" },
		/* Totem switches a timer off that is not shorter than the token. */
		{ "heartbeat_failures_allowed: 5", nullptr, nullptr },
		{ "token: 7000", nullptr, nullptr },
		{ "token: 10000", "totem.token = 10000: ", "loses quorum if it pauses" },
		{ "token: 30000",
		  "totem.token = 30000: ", "loses quorum if it pauses for 1125 ms" },
		{ "consensus: 15000", nullptr, nullptr },
		{ "consensus: 20000", "totem.consensus = 20000: ", "each failover takes" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		write_sections(table[i].totem, "timeout: 1125\nsync_timeout: 2250",
			       "disk: san1\ndead_ms: 2250", GOOD_NODES);
		for (int timing = 0; timing <= 1; timing++) {
			const char *line;

			assert_int_equal(call(timing ? timing_main : check_main, "command",
					      "--config", conf, nullptr),
					 0);
			line = strstr(out, "warning: ");
			if (table[i].begin == nullptr
				    ? line != nullptr
				    : line == nullptr || strstr(line, table[i].harm) == nullptr ||
					      strstr(line, table[i].begin) != strchr(line, ' ') + 1)
				fail_msg("'%s':\n%s", table[i].totem, out);
		}
	}
}

static void a_small_token_needs_a_time_for_its_links(void **)
{
	static const struct {
		const char *totem;
		bool warned;
	} table[] = {
		{ "token: 430", true },
		{ "token: 999", true },
		{ "token: 1000", false },
		{ "", false },
		{ "token: 430\n transport: knet", true },
		{ "token: 430\n transport: udpu", false },
		{ "token: 430\n interface {\n  knet_ping_timeout: 1000\n }", false },
		{ "token: 430\n interface {\n  knet_ping_interval: 1000\n }", true },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		write_sections(table[i].totem, "timeout: 160\nsync_timeout: 320", "disk: san1",
			       GOOD_NODES);
		assert_int_equal(check(), 0);
		/* These times are too short for the default token, which has a line of its own. */
		if (lines_of(out) != (table[i].warned || table[i].totem[0] == 0 ? 2u : 1u) ||
		    (strstr(out, "knet_ping_timeout = (not given): ") != nullptr) !=
			    table[i].warned)
			fail_msg("'%s':\n%s", table[i].totem, out);
	}
}

/* dead_ms follows the storage, so totem's token must become longer. */
static void a_failover_of_multipath_takes_a_longer_token(void **)
{
	static const char multipath[] = "dead_ms: 25000\n  }\n  timeout: 12500\n"
					"  sync_timeout: 25000\n }\n}\ntotem {\n token: %s\n}\n"
					"quorum {\n device {\n  qarb {\n";
	char text[sizeof(multipath) + 8];

	(void)snprintf(text, sizeof(text), multipath, "1000");
	plant(QARB, text);
	assert_int_equal(call(timing_main, "timing", "--config", conf, nullptr), 0);
	assert_non_null(
		strstr(out, "\nwarning: the takeover time is 54528 ms longer than corosync needs"));
	assert_non_null(strstr(out, "which delays each failover; raise totem.token by 24790 ms"));
	(void)snprintf(text, sizeof(text), multipath, "26000");
	plant(QARB, text);
	assert_int_equal(call(timing_main, "timing", "--config", conf, nullptr), 0);
	assert_null(strstr(out, "warning"));
	assert_int_equal(check(), 0);
	assert_null(strstr(out, "warning"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(times_that_are_not_given_are_named_with_what_to_write),
		cmocka_unit_test(times_of_totem_that_cost_quorum_are_named_by_check_and_timing),
		cmocka_unit_test(a_small_token_needs_a_time_for_its_links),
		cmocka_unit_test(a_failover_of_multipath_takes_a_longer_token),
	};

	return cmocka_run_group_tests(tests, make_folder_with_corosync, remove_folder);
}
