/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The model net: a file that was written for corosync-qdevice. */
#include "config/config.h"
#include "fixture_config.h"

#define NET DEVICE "net."
#define EXEC DEVICE "heuristics."

/* What `pcs quorum device add model net host=third algorithm=ffsplit` writes. */
static int start_net(void **state)
{
	(void)start(state);
	drop("totem.token");
	drop(DEVICE "timeout");
	drop(DEVICE "sync_timeout");
	drop(QARB "dead_ms");
	drop(QARB "arbiter.san1.type");
	drop(QARB "arbiter.san1.device");
	set(DEVICE "model", "net");
	set(DEVICE "votes", "1");
	set(NET "host", "third");
	set(NET "algorithm", "ffsplit");
	return 0;
}

static uint32_t warning_count(void)
{
	accepted();
	config_warn(&items, &config, &problems);
	return problems.count;
}

static void test_the_file_of_pcs_needs_no_change(void **)
{
	assert_int_equal(warning_count(), 0);
	assert_true(config.model_net && config.policy.qnetd && config.policy.keep_active);
	assert_false(config.policy.evict);
	assert_int_equal(config.policy.arbiter_count, 1);
	assert_string_equal(config.arbiter[0].device, "qnetd://third:5403");
	assert_int_equal(config.net.tls, NET_TLS_ON);
	assert_int_equal(config.policy.algorithm, ALGORITHM_FFSPLIT);
	assert_int_equal(config.policy.tie_breaker, TIE_LOWEST);
	assert_true(timing_qnetd_takeover_ms(&config.policy) <= timing_ring_ms(&config.policy));
	assert_int_equal(config.policy.dead_ms, 2250);
}

static void test_the_keys_mean_what_they_meant(void **)
{
	drop(DEVICE "votes");
	set(NET "algorithm", "lms");
	set(NET "host", "2001:db8::3");
	set(NET "port", "15403");
	set(NET "tls", "Required");
	set(NET "tie_breaker", "2");
	set(NET "force_ip_version", "6");
	set(NET "keep_active_partition_tie_breaker", "no");
	assert_int_equal(warning_count(), 0);
	assert_string_equal(config.arbiter[0].device, "qnetd://[2001:db8::3]:15403");
	assert_int_equal(config.policy.algorithm, ALGORITHM_LMS);
	assert_int_equal(config.net.tls, NET_TLS_REQUIRED);
	assert_int_equal(config.net.ip_version, 6);
	assert_int_equal(config.policy.tie_breaker, TIE_NODE);
	assert_int_equal(config.policy.tie_node_id, 2);
	assert_false(config.policy.keep_active);
}

/* The daemon reads its own times back from cmap, and the file may have those of the old client. */
static void test_only_a_longer_timeout_of_the_file_counts(void **)
{
	struct config before;

	accepted();
	before = config;
	set(DEVICE "timeout", "500");
	set(DEVICE "sync_timeout", "3000");
	accepted();
	assert_memory_equal(&before, &config, sizeof(config));
	set(QARB "dead_ms", "8000");
	set(DEVICE "timeout", "20000");
	accepted();
	assert_int_equal(config.policy.timeout_ms, 20000);
	assert_int_equal(config.policy.sync_timeout_ms, 8000);
}

static void test_a_survivor_keeps_quorum_or_the_token_is_named(void **)
{
	static const char *const tokens[] = { "10000", "3000", "1000", "500" };

	for (size_t i = 0; i < sizeof(tokens) / sizeof(tokens[0]); i++) {
		set("totem.token", tokens[i]);
		accepted();
		assert_true(timing_qnetd_takeover_ms(&config.policy) <=
			    timing_ring_ms(&config.policy));
	}
	/* A status has the heartbeat that the server has allowed. */
	config.policy.qnetd_heartbeat_ms = QNETD_HEARTBEAT_MIN_MS;
	assert_false(config_warn_failover(&config.policy, &problems));
	config.policy.qnetd_heartbeat_ms = QNETD_HEARTBEAT_STOCK_MS;
	assert_true(config_warn_failover(&config.policy, &problems));
	assert_non_null(strstr(problems.line[0], "the survivor loses quorum"));
}

static void test_a_named_arbiter_replaces_the_qnetd(void **)
{
	static struct config before;

	set(QARB "witness", "fourth");
	set(QARB "algorithm", "ffsplit");
	set(DEVICE "timeout", "1125");
	set(DEVICE "sync_timeout", "2250");
	assert_int_equal(warning_count(), 1);
	set(NET "tie_breaker", "qarb");
	assert_int_equal(warning_count(), 0);
	assert_true(config.model_net && config.policy.evict);
	assert_false(config.policy.qnetd);
	assert_string_equal(config.arbiter[0].name, "witness");
	set(EXEC "mode", "on");
	assert_int_equal(warning_count(), 1);
	before = config;
	set(DEVICE "model", "qarb");
	(void)warning_count();
	assert_int_equal(config_reload_check(&before, &config, &problems), RC_REFUSED);
}

static void test_all_heuristics_must_pass(void **)
{
	const struct check_config *k = config.heuristics.check;

	set(EXEC "exec_ping", "/bin/ping -c 1 \"the gateway\"");
	set(EXEC "exec_file", "usr/bin/test -f /it's");
	set(EXEC "exec_link", "/bin/true");
	set(EXEC "exec_", "/bin/false");
	set(EXEC "exec_a.b", "/bin/false");
	accepted();
	assert_int_equal(config.heuristics.count, 0);
	set(EXEC "mode", "sync");
	assert_int_equal(warning_count(), 0);
	assert_int_equal(config.heuristics.count, 3);
	assert_int_equal(config.heuristics.min_score, 3);
	assert_string_equal(k[0].program, "/usr/bin/test -f \"/it's\"");
	assert_string_equal(k[2].program, "/bin/ping -c 1 'the gateway'");
	assert_int_equal(k->timeout_ms, 15000);
	set(EXEC "mode", "on");
	accepted();
	assert_int_equal(k->interval_ms, 30000);
	assert_int_equal(k->timeout_ms, 5000);
	assert_int_equal(k->split_timeout_ms, 15000);
	set(EXEC "sync_timeout", "8000");
	accepted();
	assert_int_equal(k->split_timeout_ms, 8000);
}

static void test_a_wrong_key_is_named(void **state)
{
	static const char *const rows[][3] = {
		{ NET "host", "third # the NAS", "name or the address" },
		{ NET "port", "0", "1 to 65535" },
		{ NET "tls", "maybe", "off, on, required" },
		{ NET "algorithm", "2nodelms", "lms, ffsplit" },
		{ NET "tie_breaker", "3", "id of a node" },
		{ NET "force_ip_version", "5", "4, 6" },
		{ EXEC "mode", "always", "off, on, sync" },
		{ QARB "tie_breaker", "highest", "section net" },
		{ QARB "evict_on_score", "on", "qarbctl setup witness:" },
		{ QARB "cold_start", "all", "qarbctl setup witness:" },
		{ QARB "end_consensus", "on", "qarbctl setup witness:" },
		{ QARB "on_loss", "reboot", "qarbctl setup witness:" },
		{ QARB "watchdog", "/dev/watchdog", "qarbctl setup witness:" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		(void)start_net(state);
		set(rows[i][0], rows[i][1]);
		refused(rows[i][0], rows[i][2]);
	}
}

static void test_three_nodes_need_a_witness(void **)
{
	set("nodelist.node.2.nodeid", "3");
	refused("nodelist.node = (3 nodes)", "qarbctl setup witness:");
}

static void test_the_serving_node_wins_unless_the_file_chooses(void **state)
{
	static const struct {
		const char *tie_breaker, *workload;
		bool automatic;
	} rows[] = {
		{ nullptr, nullptr, true },    { "lowest", nullptr, true },
		{ "highest", nullptr, false }, { "1", nullptr, false },
		{ "highest", "auto", true },   { nullptr, "agent", false },
		{ nullptr, "off", false },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		(void)start_net(state);
		if (rows[i].tie_breaker != nullptr)
			set(NET "tie_breaker", rows[i].tie_breaker);
		if (rows[i].workload != nullptr)
			set(QARB "workload", rows[i].workload);
		accepted();
		assert_int_equal(config.policy.workload_auto, rows[i].automatic);
	}
}

static void test_a_missing_id_is_derived_as_by_corosync(void **state)
{
	static const char *const rows[][4] = {
		{ "udpu", "no", "192.0.2.1", "3221225985" },
		{ "udp", "yes", "192.0.2.1", "1073742337" },
		{ "udpu", "no", "2001:db8::1", nullptr },
		{ "knet", "no", "192.0.2.1", nullptr },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		(void)start_net(state);
		drop("nodelist.node.0.nodeid");
		set("totem.transport", rows[i][0]);
		set("totem.clear_node_high_bit", rows[i][1]);
		set("nodelist.node.0.ring0_addr", rows[i][2]);
		config_derive_node_ids(&items);
		if (rows[i][3] != nullptr)
			assert_string_equal(config_find(&items, "nodelist.node.0.nodeid"),
					    rows[i][3]);
		else
			assert_null(config_find(&items, "nodelist.node.0.nodeid"));
	}
}

static void test_heuristics_are_as_many_and_as_long_as_for_qdevice(void **)
{
	const struct check_config *k = config.heuristics.check;
	char key[CONFIG_KEY_SIZE], command[481] = "/bin/echo \"";

	memset(command + strlen(command), '\'', sizeof(command) - 1 - strlen(command));
	command[sizeof(command) - 2] = '"';
	set(EXEC "mode", "on");
	for (int i = 0; i < 32; i++) {
		(void)snprintf(key, sizeof(key), EXEC "exec_%090d", i);
		set(key, command);
	}
	accepted();
	assert_int_equal(config.heuristics.min_score, 32);
	assert_string_equal(k[31].program, command);
	assert_string_not_equal(k[0].name, k[1].name);
}

/* Nodes compare the keys as they are written, so the hash may differ. */
static void parse_for_the_decider(struct config *c)
{
	accepted();
	*c = config;
	c->policy.hash = 0;
}

/* pcs writes few keys, and crmsh spells most defaults out. */
static void test_a_key_that_is_left_out_has_its_default(void **state)
{
	static const char *const defaults[][2] = {
		{ DEVICE "votes", "1" },
		{ DEVICE "timeout", "10000" },
		{ DEVICE "sync_timeout", "30000" },
		{ DEVICE "master_wins", "0" },
		{ NET "tls", "on" },
		{ NET "port", "5403" },
		{ NET "tie_breaker", "lowest" },
		{ NET "keep_active_partition_tie_breaker", "on" },
		{ NET "connect_timeout", "8000" },
		{ NET "force_ip_version", "0" },
		{ EXEC "mode", "off" },
		{ "quorum.two_node", "0" },
		{ "quorum.wait_for_all", "0" },
		{ "nodelist.node.0.quorum_votes", "1" },
		{ "totem.transport", "knet" },
		{ "totem.token", "3000" },
		{ "totem.token_coefficient", "650" },
		{ "totem.consensus", "3600" },
	};
	static struct config left_out, written;

	for (size_t i = 0; i < ARRAY_SIZE(defaults); i++) {
		(void)start_net(state);
		set(NET "algorithm", "lms");
		drop(DEVICE "votes");
		parse_for_the_decider(&left_out);
		set(defaults[i][0], defaults[i][1]);
		parse_for_the_decider(&written);
		assert_memory_equal(&left_out.nodes, &written.nodes, sizeof(written.nodes));
		assert_memory_equal(&left_out.policy, &written.policy, sizeof(written.policy));
		assert_memory_equal(&left_out.net, &written.net, sizeof(written.net));
		assert_true(nodelist_votes_suffice(&left_out.nodes, 1));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(test_heuristics_are_as_many_and_as_long_as_for_qdevice,
				       start_net),
		cmocka_unit_test_setup(test_the_file_of_pcs_needs_no_change, start_net),
		cmocka_unit_test_setup(test_the_keys_mean_what_they_meant, start_net),
		cmocka_unit_test_setup(test_only_a_longer_timeout_of_the_file_counts, start_net),
		cmocka_unit_test_setup(test_a_survivor_keeps_quorum_or_the_token_is_named,
				       start_net),
		cmocka_unit_test_setup(test_a_named_arbiter_replaces_the_qnetd, start_net),
		cmocka_unit_test_setup(test_all_heuristics_must_pass, start_net),
		cmocka_unit_test_setup(test_a_wrong_key_is_named, start_net),
		cmocka_unit_test_setup(test_three_nodes_need_a_witness, start_net),
		cmocka_unit_test(test_a_key_that_is_left_out_has_its_default),
		cmocka_unit_test(test_the_serving_node_wins_unless_the_file_chooses),
		cmocka_unit_test(test_a_missing_id_is_derived_as_by_corosync),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
