/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "base/util.h"
#include "model/timing.h"
#include "config/config_parser.h"

static struct config_items items;
static struct config_problems problems;
static struct config config;

static const char *const good[][2] = {
	{ "totem.cluster_name", "lab" },
	{ "totem.token", "1000" },
	{ "quorum.provider", "corosync_votequorum" },
	{ "quorum.device.model", "qarb" },
	{ "quorum.device.timeout", "450" },
	{ "quorum.device.sync_timeout", "900" },
	{ "quorum.device.qarb.dead_ms", "900" },
	{ "quorum.device.qarb.arbiter.san1.type", "disk" },
	{ "quorum.device.qarb.arbiter.san1.device", "/dev/disk/by-id/x" },
	{ "nodelist.node.0.nodeid", "2" },
	{ "nodelist.node.0.name", "second" },
	{ "nodelist.node.1.nodeid", "1" },
	{ "nodelist.node.1.name", "first" },
	{ "nodelist.local_node_pos", "1" },
};

static int start(void **state)
{
	(void)state;
	memset(&items, 0, sizeof(items));
	for (size_t i = 0; i < ARRAY_SIZE(good); i++)
		config_add(&items, good[i][0], good[i][1]);
	return 0;
}

static void drop(const char *key)
{
	for (uint32_t i = 0; i < items.count; i++) {
		if (strcmp(items.item[i].key, key) == 0) {
			items.item[i] = items.item[--items.count];
			return;
		}
	}
	fail_msg("no key %s", key);
}

/* One problem, whose line begins with `key = value:` and holds the words. */
static void refused(const char *begin, const char *words)
{
	assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
	assert_int_equal(problems.count, 1);
	if (strncmp(problems.line[0], begin, strlen(begin)) != 0 ||
	    strstr(problems.line[0], words) == NULL)
		fail_msg("'%s' is not '%s ... %s'", problems.line[0], begin, words);
	assert_non_null(strstr(problems.line[0], "must be"));
}

static void refuses_bad_values_by_key_value_allowed_and_why(void **state)
{
	static const struct {
		const char *key;
		const char *value;
		const char *words;
	} t[] = {
		{ "quorum.provider", "none", "votequorum counts" },
		{ "quorum.device.model", "net", "qarb" },
		{ "quorum.device.master_wins", "1", "alone gives a node quorum" },
		{ "quorum.device.votes", "2", "must be 1" },
		{ "quorum.device.timeout", "1s", "without a unit" },
		{ "quorum.device.timeout", "0", "whole number" },
		{ "quorum.device.timeout", "100", "forgets the vote" },
		{ "quorum.device.sync_timeout", "200", "until an old one has ended" },
		{ "quorum.device.sync_timeout", "500", "too late for corosync" },
		{ "quorum.device.qarb.dead_ms", "249", "250" },
		{ "quorum.device.qarb.dead_ms", "-900", "250" },
		{ "quorum.device.qarb.interval_ms", "400", "miss several" },
		{ "quorum.device.qarb.hold_ms", "200", "late heartbeat" },
		{ "quorum.device.qarb.hold_ms", "901", "dead_ms" },
		{ "quorum.device.qarb.poll_ms", "300", "hold_ms / 2" },
		{ "quorum.device.qarb.settle_ms", "890", "too late for corosync" },
		{ "quorum.device.qarb.late_ms", "20", "hold_ms" },
		{ "quorum.device.qarb.outage_ms", "600001", "0 to 600000" },
		{ "quorum.device.qarb.outage_ms", "30s", "0 to 600000" },
		{ "quorum.device.qarb.poll_ahead", "1", "off, on" },
		{ "quorum.device.qarb.algorithm", "50:50", "lms, ffsplit" },
		{ "quorum.device.qarb.algorithm", "ffsplit", "" },
		{ "quorum.device.qarb.tie_breaker", "3", "node" },
		{ "quorum.device.qarb.workload", "yes", "agent, auto, on, off" },
		{ "quorum.device.qarb.cold_start", "on", "any, last, all" },
		{ "quorum.device.qarb.evict_cut_off", "yes", "auto, on, off" },
		{ "quorum.device.qarb.scheduler", "idle", "rr, fifo, other" },
		{ "quorum.device.qarb.priority", "100", "99" },
		{ "quorum.device.qarb.on_arbiter", "", "a program" },
		{ "quorum.device.qarb.on_arbiter", "bin/tell", "relative path" },
		{ "quorum.device.qarb.on_arbiter", "/bin/tell 'me", "" },
		{ "quorum.device.qarb.arbiter.san1.type", "tape", "disk" },
		{ "quorum.device.qarb.arbiter.san1.device", "sdb", "begins with /" },
		{ "quorum.device.qarb.arbiter.san1.label", "x", "either device or label" },
		{ "nodelist.node.0.nodeid", "0", "1 to 4294967295" },
		{ "nodelist.node.0.nodeid", "1", "no other node" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		(void)start(state);
		config_add(&items, t[i].key, t[i].value);
		/* The problem of one value may show at another key. */
		assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
		assert_in_range(problems.count, 1, 2);
		if (strstr(problems.line[0], t[i].words) == NULL)
			fail_msg("%s = %s: '%s' lacks '%s'", t[i].key, t[i].value, problems.line[0],
				 t[i].words);
		assert_non_null(strstr(problems.line[0], "must be"));
		assert_non_null(strstr(problems.line[0], " = "));
	}
}

/* Each key with a value that is not its default. A key that is added must be added here. */
static const struct {
	const char *key;
	const char *value; /* NULL: the key is refused */
	bool local;	   /* nodes may differ in it, as qarb.conf(5) says */
} every_key[] = {
	{ "algorithm", "ffsplit", false },
	{ "tie_breaker", "highest", false },
	{ "workload", "auto", false },
	{ "cold_start", "last", false },
	{ "dead_ms", "800", false },
	{ "interval_ms", "100", false },
	{ "hold_ms", "500", false },
	{ "poll_ms", "80", false },
	{ "settle_ms", "400", false },
	{ "late_ms", "5000", false },
	{ "outage_ms", "0", false },
	{ "poll_ahead", "off", false },
	{ "disk", "blue", false },
	{ "witness", "arbiter.example.org", false },
	{ "qnetd", NULL, false },
	{ "evict", "off", false },
	{ "evict_after_ms", "60000", false },
	{ "evict_action", "off", false },
	{ "evict_cut_off", "off", false },
	{ "evict_in_maintenance", "on", false },
	{ "evict_on_score", "on", false },
	{ "on_loss", "stop", false },
	{ "on_poison", "stop", false },
	{ "gateway", "192.0.2.1", false },
	{ "heuristics.min_score", "1", false },
	{ "heuristics.more.program", "true", false },
	{ "heuristics.db.score", "4", false },
	{ "heuristics.db.interval_ms", "5000", false },
	{ "heuristics.db.timeout_ms", "500", false },
	{ "heuristics.db.tko", "1", false },
	{ "heuristics.db.program", "false", true },
	{ "heuristics.db.shell", "yes", true },
	{ "arbiter.san1.device", "/dev/other", true },
	{ "scheduler", "fifo", true },
	{ "priority", "7", true },
	{ "self_fence", "reboot", true },
	{ "stop_timeout_ms", "1000", true },
	{ "watchdog", "/dev/watchdog", true },
	{ "on_arbiter", "logger", true },
};

static uint64_t hash_with(const char *key, const char *value)
{
	(void)start(NULL);
	config_add(&items, "quorum.device.votes", "1");
	config_add(&items, QARB "heuristics.db.program", "true");
	config_add(&items, QARB "heuristics.db.score", "3");
	config_add(&items, key, value);
	if (config_parse(&items, &config, &problems) != RC_OK)
		fail_msg("%s", problems.line[0]);
	return config.policy.hash;
}

static void every_key_is_hashed_or_listed_as_local(void **state)
{
	enum { COUNT = ARRAY_SIZE(every_key) };
	uint64_t hash = hash_with(QARB "algorithm", "lms");

	(void)state;
	for (size_t i = 0; i < COUNT; i++) {
		char key[64];

		(void)snprintf(key, sizeof(key), QARB "%s", every_key[i].key);
		if (every_key[i].value != NULL &&
		    (hash_with(key, every_key[i].value) == hash) != every_key[i].local)
			fail_msg("%s is %s the hash", key, every_key[i].local ? "in" : "not in");
	}
	FOR_EACH_KEY (k) {
		const char *known = k->name;
		size_t i = 0;

		if (known == NULL || strncmp(known, QARB, strlen(QARB)) != 0 || strchr(known, '*'))
			continue;
		while (i < COUNT && strcmp(known + strlen(QARB), every_key[i].key) != 0)
			i++;
		if (i == COUNT)
			fail_msg("%s: hash it, or list it as local", known);
	}
}

/* Otherwise the nodes report each other during an upgrade. The numbers are those of 0.2.0. */
static void at_the_defaults_the_hash_is_that_of_earlier_releases(void **state)
{
	(void)state;
	config_add(&items, QARB "outage_ms", "30000");
	config_add(&items, QARB "on_loss", "nothing");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_int_equal(config.policy.hash, 0xd57d2b01d0171605U);
	config_add(&items, "totem.token", "30000");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_int_equal(config.policy.hash, 0xd57d2b01d0171605U);
	config_add(&items, QARB "evict_after_ms", "66000");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_int_equal(config.policy.hash, 0x72a6b06678d9e6dcU);
}

static void by_default_no_node_is_evicted_before_totem_gives_it_up(void **state)
{
	(void)state;
	config_add(&items, "runtime.config.totem.token", "30000");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_int_equal(config.policy.evict_after_ms, 66000);
}

static void refuses_unknown_keys_and_later_versions(void **state)
{
	(void)state;
	config_add(&items, "quorum.device.qarb.dead", "900");
	refused("quorum.device.qarb.dead = 900:", "unknown key");
	start(NULL);
	config_add(&items, "quorum.device.qarb.arbiter.san1.colour", "red");
	refused("quorum.device.qarb.arbiter.san1.colour = red:", "unknown key");
	start(NULL);
	config_add(&items, "quorum.device.qarb.arbiter.san1.algorithm", "lms");
	assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
	assert_non_null(strstr(problems.line[0], "not available"));
}

static void tells_what_is_missing_from_what_is_another(void **state)
{
	(void)state;
	drop("quorum.device.model");
	refused("quorum.device.model = (not given):", "no quorum device is configured");
	start(NULL);
	config_add(&items, "quorum.device.model", "net");
	refused("quorum.device.model = net:", "another device");
	start(NULL);
	config_add(&items, "quorum.device.qarb.arbiter.san one.type", "disk");
	config_add(&items, "quorum.device.qarb.arbiter.san one.device", "/dev/disk/by-id/y");
	refused("quorum.device.qarb.arbiter.san one = san one:", "without blanks");
	start(NULL);
	drop("quorum.device.qarb.arbiter.san1.device");
	config_add(&items, "quorum.device.qarb.arbiter.san1.label", "san 1");
	refused("quorum.device.qarb.arbiter.san1.label = san 1:", "letters, digits");
}

static void refuses_impossible_evictions(void **state)
{
	static const struct {
		const char *key, *value, *why;
	} wrong[] = {
		{ "evict", "yes", "off, on" },
		{ "evict_after_ms", "5", "takeover time" },
		{ "evict_action", "on", "reboot, off" },
		{ "evict_in_maintenance", "1", "off, on (whether nodes are evicted even in" },
		{ "on_loss", "halt", "nothing, stop, reboot" },
		{ "on_poison", "nothing", "stop, reboot" },
		{ "self_fence", "reset", "sysrq and reboot" },
		{ "self_fence", "reboot reboot", "sysrq and reboot" },
		{ "self_fence", " ", "sysrq and reboot" },
		{ "stop_timeout_ms", "60s", "milliseconds" },
		{ "watchdog", "softdog", "begins with /" },
	};

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(wrong); i++) {
		char key[64];
		char line[96];

		(void)snprintf(key, sizeof(key), "quorum.device.qarb.%s", wrong[i].key);
		(void)snprintf(line, sizeof(line), "%s = %s:", key, wrong[i].value);
		start(NULL);
		config_add(&items, key, wrong[i].value);
		refused(line, wrong[i].why);
	}
}

static void evictions_have_defaults_and_can_be_set(void **state)
{
	struct timings t;

	(void)state;
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	t = timing_of(&config.policy);
	assert_true(config.policy.evict);
	assert_true(config.policy.evict_after_ms >= 10 * config.policy.dead_ms);
	assert_true(config.policy.evict_after_ms >= timing_takeover_ms(&t));
	assert_int_equal(config.policy.evict_action, FENCE_REBOOT);
	assert_false(config.policy.evict_in_maintenance);
	assert_int_equal(config.policy.on_loss, SELF_NOTHING);
	assert_int_equal(config.policy.on_poison, SELF_REBOOT);
	assert_int_equal(config.self_fence_count, 2);
	assert_int_equal(config.self_fence[0], SELF_FENCE_SYSRQ);
	assert_int_equal(config.self_fence[1], SELF_FENCE_REBOOT);
	assert_int_equal(config.stop_timeout_ms, 60000);
	assert_string_equal(config.watchdog, "");
	config_add(&items, "quorum.device.qarb.evict", "off");
	config_add(&items, "quorum.device.qarb.evict_after_ms", "45000");
	config_add(&items, "quorum.device.qarb.evict_action", "off");
	config_add(&items, "quorum.device.qarb.evict_in_maintenance", "on");
	config_add(&items, "quorum.device.qarb.on_loss", "reboot");
	config_add(&items, "quorum.device.qarb.on_poison", "stop");
	config_add(&items, "quorum.device.qarb.self_fence", "reboot");
	config_add(&items, "quorum.device.qarb.stop_timeout_ms", "20000");
	config_add(&items, "quorum.device.qarb.watchdog", "/dev/watchdog");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_false(config.policy.evict);
	assert_int_equal(config.policy.evict_after_ms, 45000);
	assert_int_equal(config.policy.evict_action, FENCE_OFF);
	assert_true(config.policy.evict_in_maintenance);
	assert_int_equal(config.policy.on_loss, SELF_REBOOT);
	assert_int_equal(config.policy.on_poison, SELF_STOP);
	assert_int_equal(config.self_fence_count, 1);
	assert_int_equal(config.self_fence[0], SELF_FENCE_REBOOT);
	assert_int_equal(config.stop_timeout_ms, 20000);
	assert_string_equal(config.watchdog, "/dev/watchdog");
}

static void cut_off_cold_start_and_workload_take_their_words(void **state)
{
	static const struct {
		const char *key, *value;
		enum cut_off cut_off;
		enum cold_start cold_start;
		bool workload, workload_auto, is_default;
	} t[] = {
		{ "evict_cut_off", "auto", CUT_OFF_AUTO, COLD_START_ANY, true, false, true },
		{ "evict_cut_off", "on", CUT_OFF_ON, COLD_START_ANY, true, false, false },
		{ "evict_cut_off", "off", CUT_OFF_OFF, COLD_START_ANY, true, false, false },
		{ "cold_start", "any", CUT_OFF_AUTO, COLD_START_ANY, true, false, true },
		{ "cold_start", "last", CUT_OFF_AUTO, COLD_START_LAST, true, false, false },
		{ "cold_start", "all", CUT_OFF_AUTO, COLD_START_ALL, true, false, false },
		{ "workload", "agent", CUT_OFF_AUTO, COLD_START_ANY, true, false, true },
		{ "workload", "on", CUT_OFF_AUTO, COLD_START_ANY, true, false, true },
		{ "workload", "auto", CUT_OFF_AUTO, COLD_START_ANY, true, true, false },
		{ "workload", "off", CUT_OFF_AUTO, COLD_START_ANY, false, false, false },
	};
	static struct config now;

	assert_int_equal(config_parse(&items, &now, &problems), RC_OK);
	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		char key[64];

		(void)start(state);
		(void)snprintf(key, sizeof(key), "quorum.device.qarb.%s", t[i].key);
		config_add(&items, key, t[i].value);
		assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
		assert_int_equal(config.policy.evict_cut_off, t[i].cut_off);
		assert_int_equal(config.policy.cold_start, t[i].cold_start);
		assert_int_equal(config.policy.workload, t[i].workload);
		assert_int_equal(config.policy.workload_auto, t[i].workload_auto);
		assert_int_equal(config.policy.hash == now.policy.hash, t[i].is_default);
		assert_int_equal(config_reload_check(&now, &config, &problems), RC_OK);
	}
}

static void refuses_a_cluster_without_nodes(void **state)
{
	(void)state;
	items.count -= 5;
	refused("nodelist.node = (none):", "node list");
}

/* A cluster that has run goes on with them, if nothing else is wrong. */
static void reports_whether_only_the_votes_are_wrong(void **state)
{
	static const struct {
		const char *key;
		const char *value;
		bool only_votes;
	} t[] = {
		{ "quorum.device.votes", "5", true },
		{ "quorum.device.votes", "0", true },
		{ "quorum.device.votes", "x", false },
		{ "nodelist.node.0.quorum_votes", "4", true },
		{ "quorum.expected_votes", "3", true },
	};

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		start(NULL);
		config_add(&items, t[i].key, t[i].value);
		assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
		assert_int_equal(problems.count, 1);
		assert_int_equal(config_only_votes(&problems), t[i].only_votes);
		assert_int_equal(config.policy.dead_ms, 900);
		config_add(&items, "quorum.device.qarb.dead_ms", "1");
		assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
		assert_false(config_only_votes(&problems));
	}
	/* Expected votes of less than there are: two partitions could be quorate. */
	start(NULL);
	config_add(&items, "quorum.device.votes", "1");
	config_add(&items, "quorum.expected_votes", "2");
	assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
	assert_false(config_only_votes(&problems));
	start(NULL);
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_false(config_only_votes(&problems));
}

/* Not even a cluster that has run before goes on with such votes. */
static void refuses_a_quorum_that_corosync_cannot_count(void **state)
{
	static const struct {
		const char *first, *second, *device, *algorithm, *expected;
		const char *line; /* NULL: accepted */
	} t[] = {
		{ "128", "127", "254", "lms", "0", NULL },
		{ "128", "128", "255", "lms", "0", "nodelist.node.quorum_votes = (511 votes" },
		{ "254", "254", "1", "ffsplit", "0", NULL },
		{ "255", "254", "1", "ffsplit", "0", "nodelist.node.quorum_votes = (510 votes" },
		{ "200", "200", NULL, "lms", "0", "nodelist.node.quorum_votes = (799 votes" },
		{ "1", "1", "600", "lms", "0", "quorum.device.votes = (602 votes" },
		{ "1", "1", "1", "lms", "512", "quorum.expected_votes = (512 votes" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		(void)start(state);
		config_add(&items, "nodelist.node.0.quorum_votes", t[i].first);
		config_add(&items, "nodelist.node.1.quorum_votes", t[i].second);
		config_add(&items, "quorum.device.qarb.algorithm", t[i].algorithm);
		config_add(&items, "quorum.expected_votes", t[i].expected);
		if (t[i].device != NULL)
			config_add(&items, "quorum.device.votes", t[i].device);
		if (t[i].line == NULL) {
			assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
			continue;
		}
		refused(t[i].line, "must be at most 509");
		assert_false(config_only_votes(&problems));
	}
}

static void reports_every_problem(void **state)
{
	(void)state;
	config_add(&items, "quorum.device.qarb.dead", "1");
	config_add(&items, "quorum.device.qarb.priority", "0");
	config_add(&items, "quorum.provider", "x");
	assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
	assert_int_equal(problems.count, 3);
}

static void counts_problems_that_it_cannot_keep(void **state)
{
	char key[64];

	(void)state;
	for (int i = 0; i < CONFIG_PROBLEMS_MAX + 5; i++) {
		(void)snprintf(key, sizeof(key), "quorum.device.qarb.bad%d", i);
		config_add(&items, key, "1");
	}
	assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
	assert_int_equal(problems.count, CONFIG_PROBLEMS_MAX + 5);
}

static void accepts_the_example_and_derives_its_times(void **state)
{
	(void)state;
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_string_equal(config.cluster_name, "lab");
	assert_int_equal(config.own_node_id, 1);
	assert_int_equal(config.nodes.count, 2);
	assert_int_equal(config.nodes.node_id[0], 1);
	assert_string_equal(config.node_name[0], "first");
	assert_int_equal(config.nodes.node_id[1], 2);
	assert_string_equal(config.node_name[1], "second");
	assert_int_equal(config.policy.interval_ms, 113);
	assert_int_equal(config.policy.hold_ms, 450);
	assert_int_equal(config.policy.poll_ms, 90);
	assert_int_equal(config.policy.outage_ms, OUTAGE_MS_DEFAULT);
	assert_true(config.policy.poll_ahead);
	assert_int_equal(config.policy.token_ms, 1000);
	assert_int_equal(config.policy.consensus_ms, 1200);
	assert_int_equal(config.policy.arbiter_count, 1);
	assert_string_equal(config.arbiter[0].name, "san1");
	assert_string_equal(config.arbiter[0].device, "/dev/disk/by-id/x");
	assert_int_equal(config.scheduler, SCHEDULER_RR);
	assert_int_equal(config.priority, 1);
}

static void totem_counts_its_nodes_unless_corosync_says_otherwise(void **state)
{
	(void)state;
	config_add(&items, "nodelist.node.2.nodeid", "3");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_int_equal(config.policy.token_ms, 1650);
	config_add(&items, "runtime.config.totem.token", "700");
	config_add(&items, "runtime.config.totem.consensus", "900");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_int_equal(config.policy.token_ms, 700);
	assert_int_equal(config.policy.consensus_ms, 900);
}

static void no_arbiter_is_a_legal_waiting_state(void **state)
{
	(void)state;
	drop("quorum.device.qarb.arbiter.san1.type");
	drop("quorum.device.qarb.arbiter.san1.device");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_int_equal(config.policy.arbiter_count, 0);
}

static void a_disk_may_be_given_flat_by_path_or_label(void **state)
{
	(void)state;
	drop("quorum.device.qarb.arbiter.san1.type");
	drop("quorum.device.qarb.arbiter.san1.device");
	config_add(&items, "quorum.device.qarb.disk", "/dev/sdz");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_string_equal(config.arbiter[0].device, "/dev/sdz");
	config_add(&items, "quorum.device.qarb.disk", "blue");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_string_equal(config.arbiter[0].device, "");
	assert_string_equal(config.arbiter[0].label, "blue");
}

#define W1 "quorum.device.qarb.arbiter.w1."

static void what_is_wrong_with_a_witness_names_the_key(void **state)
{
	static const struct {
		const char *key;
		const char *value;
		const char *words;
	} table[] = {
		{ W1 "host", "", "a host is needed" },
		{ W1 "host", "a b c d e", "4 hosts" },
		{ W1 "host", "a/b", "a host is a name" },
		{ W1 "host", "arbiter.example.org:10810", "a key of its own, 'port'" },
		{ W1 "host", "2001:db8::1,192.0.2.9:10810", "a key of its own, 'port'" },
		{ W1 "port", "0", "1 to 65535" },
		{ W1 "port", "nbd", "1 to 65535" },
		{ W1 "export", "../x", "letters, digits" },
		{ W1 "tls", "maybe", "off, on" },
		{ W1 "device", "/dev/sdz", "only for type disk" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		char begin[200];

		(void)start(state);
		config_add(&items, W1 "type", "witness");
		config_add(&items, W1 "host", "192.0.2.1");
		config_add(&items, table[i].key, table[i].value);
		(void)snprintf(begin, sizeof(begin), "%s = %s:", table[i].key, table[i].value);
		refused(begin, table[i].words);
	}
	(void)start(state);
	config_add(&items, W1 "type", "witness");
	refused(W1 "host = (not given):", "a host is needed");
	config_add(&items, W1 "host", "192.0.2.1");
	config_add(&items, "totem.cluster_name", "a/b");
	refused(W1 "export = (not given):", "totem.cluster_name = a/b is not a name");
	(void)start(state);
	config_add(&items, "quorum.device.qarb.arbiter.san1.host", "192.0.2.1");
	refused("quorum.device.qarb.arbiter.san1.host = 192.0.2.1:", "only for type witness");
	(void)start(state);
	config_add(&items, "quorum.device.qarb.witness", "a:0");
	refused("quorum.device.qarb.witness = a:0:", "a port is");
}

static void a_witness_is_a_disk_at_an_address(void **state)
{
	(void)state;
	drop("quorum.device.qarb.arbiter.san1.type");
	drop("quorum.device.qarb.arbiter.san1.device");
	config_add(&items, "quorum.device.qarb.witness", "arbiter.example.org");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_int_equal(config.policy.arbiter_count, 1);
	assert_string_equal(config.arbiter[0].name, "witness");
	assert_string_equal(config.arbiter[0].device, "witness:arbiter.example.org/lab");
	config_add(&items, "quorum.device.qarb.witness", "a, b  c\td:10810");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_string_equal(config.arbiter[0].device, "witness:a,b,c,d:10810/lab");
	drop("quorum.device.qarb.witness");
	config_add(&items, W1 "type", "witness");
	config_add(&items, W1 "host", "192.0.2.10 2001:db8::1");
	config_add(&items, W1 "port", "10810");
	config_add(&items, W1 "export", "mine");
	config_add(&items, W1 "tls", "off");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_string_equal(config.arbiter[0].device,
			    "witness:192.0.2.10,[2001:db8::1]:10810/mine?tls=off");
	problems.count = 0;
	config_warn(&items, &config, &problems);
	assert_non_null(strstr(problems.line[problems.count - 1], W1 "tls = off: "));
}

static void arbiters_are_numbered_by_name_whatever_the_order_of_keys(void **state)
{
	(void)state;
	config_add(&items, "quorum.device.qarb.arbiter.alpha.label", "a");
	config_add(&items, "quorum.device.qarb.arbiter.alpha.type", "disk");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_int_equal(config.policy.arbiter_count, 2);
	assert_string_equal(config.arbiter[0].name, "alpha");
	assert_string_equal(config.arbiter[0].label, "a");
	assert_string_equal(config.arbiter[1].name, "san1");
	assert_int_equal(config.policy.witnesses, 0);
	config_add(&items, "quorum.device.qarb.witness", "arbiter.example.org");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_int_equal(config.policy.witnesses, 1U << 2);
}

static void the_hash_tells_clusters_of_different_minds_apart(void **state)
{
	uint64_t hash;

	(void)state;
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	hash = config.policy.hash;
	config_add(&items, "quorum.device.qarb.arbiter.san1.device", "/dev/other");
	config_add(&items, "nodelist.local_node_pos", "0");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_true(config.policy.hash == hash);
	config_add(&items, "quorum.device.qarb.tie_breaker", "highest");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_true(config.policy.hash != hash);
	config_add(&items, "quorum.device.qarb.tie_breaker", "lowest");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_true(config.policy.hash == hash);
	/* A cluster that has run goes on with these, which must then be those of all nodes. */
	config_add(&items, "quorum.device.votes", "5");
	assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
	assert_true(config_only_votes(&problems));
	assert_true(config.policy.hash != hash);
}

static void a_reload_changes_choices_times_and_nodes_and_not_the_arbiters(void **state)
{
	static struct config now;

	(void)state;
	assert_int_equal(config_parse(&items, &now, &problems), RC_OK);
	config_add(&items, "quorum.device.qarb.tie_breaker", "highest");
	config_add(&items, "nodelist.node.2.nodeid", "3");
	config_add(&items, "quorum.device.qarb.dead_ms", "1500");
	config_add(&items, "quorum.device.timeout", "750");
	config_add(&items, "quorum.device.sync_timeout", "1500");
	config_add(&items, "quorum.device.qarb.priority", "7");
	config_add(&items, "quorum.device.qarb.scheduler", "fifo");
	config_add(&items, "quorum.device.qarb.workload", "off");
	config_add(&items, "quorum.device.qarb.evict", "off");
	config_add(&items, "quorum.device.qarb.evict_after_ms", "60000");
	config_add(&items, "quorum.device.qarb.evict_action", "off");
	config_add(&items, "quorum.device.qarb.evict_in_maintenance", "on");
	config_add(&items, "quorum.device.qarb.on_loss", "stop");
	config_add(&items, "quorum.device.qarb.on_poison", "stop");
	config_add(&items, "quorum.device.qarb.self_fence", "reboot");
	config_add(&items, "quorum.device.qarb.stop_timeout_ms", "1000");
	assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
	assert_int_equal(config_reload_check(&now, &config, &problems), RC_OK);
	assert_int_equal(problems.count, 0);
}

static void a_reload_refuses_what_needs_a_restart_by_key_and_reason(void **state)
{
	static struct config now;
	static const char *const bad[][3] = {
		{ "quorum.device.qarb.arbiter.san1.device", "/dev/other",
		  "quorum.device.qarb.arbiter = (changed)" },
		{ "quorum.device.qarb.arbiter.san0.type", "disk",
		  "quorum.device.qarb.arbiter = (changed)" },
		{ "totem.cluster_name", "other", "totem.cluster_name = (changed)" },
		{ "nodelist.local_node_pos", "0", "nodelist.node.nodeid = (changed)" },
		{ "quorum.device.qarb.watchdog", "/dev/watchdog",
		  "quorum.device.qarb.watchdog = (changed)" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(bad); i++) {
		start(state);
		assert_int_equal(config_parse(&items, &now, &problems), RC_OK);
		config_add(&items, bad[i][0], bad[i][1]);
		if (strstr(bad[i][0], "san0") != NULL)
			config_add(&items, "quorum.device.qarb.arbiter.san0.device", "/dev/b");
		assert_int_equal(config_parse(&items, &config, &problems), RC_OK);
		assert_int_equal(config_reload_check(&now, &config, &problems), RC_REFUSED);
		assert_int_equal(problems.count, 1);
		assert_int_equal(strncmp(problems.line[0], bad[i][2], strlen(bad[i][2])), 0);
	}
}

static void what_corosync_takes_of_a_refused_reload_is_reckoned_with(void **state)
{
	static struct config now;

	(void)state;
	assert_int_equal(config_parse(&items, &now, &problems), RC_OK);
	config_add(&items, "quorum.device.qarb.dead_ms", "1");
	assert_false(config_follow_corosync(&items, &now, &config));
	config_add(&items, "quorum.device.timeout", "60000");
	assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
	assert_true(config_follow_corosync(&items, &now, &config));
	assert_int_equal(config.policy.timeout_ms, 60000);
	assert_int_equal(config.policy.sync_timeout_ms, 900);
	assert_int_equal(config.policy.dead_ms, 900);
	assert_true(config.policy.hash != now.policy.hash);
	/* A key that is gone means votequorum's own default. */
	drop("quorum.device.timeout");
	drop("quorum.device.sync_timeout");
	assert_true(config_follow_corosync(&items, &now, &config));
	assert_int_equal(config.policy.timeout_ms, 10000);
	assert_int_equal(config.policy.sync_timeout_ms, 30000);
	/* Whatever is there, nothing that must fit into sync_timeout outgrows it. */
	config_add(&items, "quorum.device.timeout", "450");
	config_add(&items, "quorum.device.sync_timeout", "20");
	assert_true(config_follow_corosync(&items, &now, &config));
	assert_true(config.policy.margin_ms < config.policy.sync_timeout_ms);
	assert_true(config.policy.settle_ms < config.policy.sync_timeout_ms);
	config_add(&items, "quorum.device.sync_timeout", "4294967295");
	assert_true(config_follow_corosync(&items, &now, &config));
	assert_true(timing_of(&config.policy).counted_ms > 1 << 30);
	/* Without a device votequorum goes on with what it has. */
	drop("quorum.device.model");
	assert_false(config_follow_corosync(&items, &now, &config));
}

/* With a long token, the default of evict_after_ms is not the value that is hashed. */
static void the_hash_returns_when_a_refused_reload_restores_the_times(void **state)
{
	static struct config first, second;

	(void)state;
	config_add(&items, "totem.token", "30000");
	assert_int_equal(config_parse(&items, &first, &problems), RC_OK);
	config_add(&items, QARB "priority", "100");
	config_add(&items, "quorum.device.timeout", "500");
	assert_true(config_follow_corosync(&items, &first, &second));
	config_add(&items, "quorum.device.timeout", "450");
	assert_true(config_follow_corosync(&items, &second, &config));
	assert_int_equal(config.policy.hash, first.policy.hash);
}

/* The map has lost keys, so it is unknown which times votequorum uses. */
static void after_a_reload_that_corosync_refused_the_longer_times_count(void **state)
{
	static struct config now;

	(void)state;
	config_add(&items, "quorum.device.timeout", "20000");
	config_add(&items, "quorum.device.sync_timeout", "25000");
	assert_int_equal(config_parse(&items, &now, &problems), RC_OK);
	assert_false(config_follow_longest(&items, &now, &config));
	drop("quorum.device.timeout");
	assert_false(config_follow_longest(&items, &now, &config));
	assert_memory_equal(&config, &now, sizeof(now));
	drop("quorum.device.sync_timeout");
	assert_true(config_follow_longest(&items, &now, &config));
	assert_int_equal(config.policy.timeout_ms, 20000);
	assert_int_equal(config.policy.sync_timeout_ms, 30000);
	assert_true(config.policy.hash != now.policy.hash);
	now = config;
	assert_false(config_follow_longest(&items, &now, &config));
	drop("quorum.device.model");
	assert_false(config_follow_longest(&items, &now, &config));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(refuses_bad_values_by_key_value_allowed_and_why, start),
		cmocka_unit_test_setup(every_key_is_hashed_or_listed_as_local, start),
		cmocka_unit_test_setup(at_the_defaults_the_hash_is_that_of_earlier_releases, start),
		cmocka_unit_test_setup(refuses_unknown_keys_and_later_versions, start),
		cmocka_unit_test_setup(tells_what_is_missing_from_what_is_another, start),
		cmocka_unit_test_setup(refuses_impossible_evictions, start),
		cmocka_unit_test_setup(evictions_have_defaults_and_can_be_set, start),
		cmocka_unit_test_setup(cut_off_cold_start_and_workload_take_their_words, start),
		cmocka_unit_test_setup(by_default_no_node_is_evicted_before_totem_gives_it_up,
				       start),
		cmocka_unit_test_setup(refuses_a_cluster_without_nodes, start),
		cmocka_unit_test_setup(reports_whether_only_the_votes_are_wrong, start),
		cmocka_unit_test_setup(refuses_a_quorum_that_corosync_cannot_count, start),
		cmocka_unit_test_setup(reports_every_problem, start),
		cmocka_unit_test_setup(counts_problems_that_it_cannot_keep, start),
		cmocka_unit_test_setup(accepts_the_example_and_derives_its_times, start),
		cmocka_unit_test_setup(totem_counts_its_nodes_unless_corosync_says_otherwise,
				       start),
		cmocka_unit_test_setup(no_arbiter_is_a_legal_waiting_state, start),
		cmocka_unit_test_setup(a_disk_may_be_given_flat_by_path_or_label, start),
		cmocka_unit_test_setup(what_is_wrong_with_a_witness_names_the_key, start),
		cmocka_unit_test_setup(a_witness_is_a_disk_at_an_address, start),
		cmocka_unit_test_setup(arbiters_are_numbered_by_name_whatever_the_order_of_keys,
				       start),
		cmocka_unit_test_setup(the_hash_tells_clusters_of_different_minds_apart, start),
		cmocka_unit_test_setup(
			a_reload_changes_choices_times_and_nodes_and_not_the_arbiters, start),
		cmocka_unit_test_setup(a_reload_refuses_what_needs_a_restart_by_key_and_reason,
				       start),
		cmocka_unit_test_setup(what_corosync_takes_of_a_refused_reload_is_reckoned_with,
				       start),
		cmocka_unit_test_setup(the_hash_returns_when_a_refused_reload_restores_the_times,
				       start),
		cmocka_unit_test_setup(after_a_reload_that_corosync_refused_the_longer_times_count,
				       start),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
