/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a running daemon takes from a reload. */
#include "config/config.h"
#include "fixture_config.h"

static void a_reload_changes_choices_times_and_nodes_and_not_the_arbiters(void **)
{
	static struct config now;

	assert_int_equal(config_parse(&items, &now, &problems), RC_OK);
	set(QARB "tie_breaker", "highest");
	set("nodelist.node.2.nodeid", "3");
	set(QARB "dead_ms", "1500");
	set(DEVICE "timeout", "750");
	set(DEVICE "sync_timeout", "1500");
	set(QARB "priority", "7");
	set(QARB "scheduler", "fifo");
	set(QARB "workload", "off");
	set(QARB "evict", "off");
	set(QARB "evict_after_ms", "60000");
	set(QARB "evict_action", "off");
	set(QARB "evict_in_maintenance", "on");
	set(QARB "on_loss", "stop");
	set(QARB "on_poison", "stop");
	set(QARB "self_fence", "reboot");
	set(QARB "stop_timeout_ms", "1000");
	accepted();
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
		set(bad[i][0], bad[i][1]);
		if (strstr(bad[i][0], "san0") != nullptr)
			set(QARB "arbiter.san0.device", "/dev/b");
		accepted();
		assert_int_equal(config_reload_check(&now, &config, &problems), RC_REFUSED);
		assert_int_equal(problems.count, 1);
		assert_int_equal(strncmp(problems.line[0], bad[i][2], strlen(bad[i][2])), 0);
	}
}

static void what_corosync_takes_of_a_refused_reload_is_followed(void **)
{
	static struct config now;

	assert_int_equal(config_parse(&items, &now, &problems), RC_OK);
	set(QARB "dead_ms", "1");
	assert_false(config_follow_corosync(&items, &now, false, &config));
	set(DEVICE "timeout", "60000");
	assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
	assert_true(config_follow_corosync(&items, &now, false, &config));
	assert_int_equal(config.policy.timeout_ms, 60000);
	assert_int_equal(config.policy.sync_timeout_ms, 900);
	assert_int_equal(config.policy.dead_ms, 900);
	assert_true(config.policy.hash != now.policy.hash);
	/* A key that is gone means votequorum's own default. */
	drop("quorum.device.timeout");
	drop("quorum.device.sync_timeout");
	assert_true(config_follow_corosync(&items, &now, false, &config));
	assert_int_equal(config.policy.timeout_ms, 10000);
	assert_int_equal(config.policy.sync_timeout_ms, 30000);
	/* Whatever is there, nothing that must fit into sync_timeout outgrows it. */
	set(DEVICE "timeout", "450");
	set(DEVICE "sync_timeout", "20");
	assert_true(config_follow_corosync(&items, &now, false, &config));
	assert_true(config.policy.margin_ms < config.policy.sync_timeout_ms);
	assert_true(config.policy.settle_ms < config.policy.sync_timeout_ms);
	set(DEVICE "sync_timeout", "4294967295");
	assert_true(config_follow_corosync(&items, &now, false, &config));
	assert_true(timing_of(&config.policy).counted_ms > 1 << 30);
	/* Without a device votequorum continues with what it has. */
	drop("quorum.device.model");
	assert_false(config_follow_corosync(&items, &now, false, &config));
}

/* With a long token, the default of evict_after_ms is not the value that is hashed. */
static void the_hash_returns_when_a_refused_reload_restores_the_times(void **)
{
	static struct config first, second;

	set("totem.token", "30000");
	assert_int_equal(config_parse(&items, &first, &problems), RC_OK);
	set(QARB "priority", "100");
	set(DEVICE "timeout", "500");
	assert_true(config_follow_corosync(&items, &first, false, &second));
	set(DEVICE "timeout", "450");
	assert_true(config_follow_corosync(&items, &second, false, &config));
	assert_int_equal(config.policy.hash, first.policy.hash);
}

/* The map has lost keys, so it is unknown which times votequorum uses. */
static void after_a_reload_that_corosync_refused_the_longer_times_count(void **)
{
	static struct config now;

	set(DEVICE "timeout", "20000");
	set(DEVICE "sync_timeout", "25000");
	assert_int_equal(config_parse(&items, &now, &problems), RC_OK);
	assert_false(config_follow_corosync(&items, &now, true, &config));
	drop("quorum.device.timeout");
	assert_false(config_follow_corosync(&items, &now, true, &config));
	assert_memory_equal(&config, &now, sizeof(now));
	drop("quorum.device.sync_timeout");
	assert_true(config_follow_corosync(&items, &now, true, &config));
	assert_int_equal(config.policy.timeout_ms, 20000);
	assert_int_equal(config.policy.sync_timeout_ms, 30000);
	assert_true(config.policy.hash != now.policy.hash);
	now = config;
	assert_false(config_follow_corosync(&items, &now, true, &config));
	drop("quorum.device.model");
	assert_false(config_follow_corosync(&items, &now, true, &config));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(
			a_reload_changes_choices_times_and_nodes_and_not_the_arbiters, start),
		cmocka_unit_test_setup(a_reload_refuses_what_needs_a_restart_by_key_and_reason,
				       start),
		cmocka_unit_test_setup(what_corosync_takes_of_a_refused_reload_is_followed, start),
		cmocka_unit_test_setup(the_hash_returns_when_a_refused_reload_restores_the_times,
				       start),
		cmocka_unit_test_setup(after_a_reload_that_corosync_refused_the_longer_times_count,
				       start),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
