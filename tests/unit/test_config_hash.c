/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The hash by which nodes compare their configurations. */
#include "config/config.h"
#include "fixture_config.h"

/* Each key with a value that is not its default. A new key needs a row here only if the table
 * does not describe its value. */
static const struct {
	const char *key;
	const char *value; /* nullptr: the key is refused */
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
	{ "end_consensus", "on", false },
	{ "disk", "blue", false },
	{ "witness", "arbiter.example.org", false },
	{ "witness_key", nullptr, true },
	{ "bucket", "s3://votes/a", false },
	{ "qnetd", nullptr, false },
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
	{ "accept", "no-failover", true },
	{ "scheduler", "fifo", true },
	{ "priority", "7", true },
	{ "self_fence", "reboot", true },
	{ "stop_timeout_ms", "1000", true },
	{ "watchdog", "/dev/watchdog", true },
	{ "on_arbiter", "logger", true },
};

static uint64_t hash_with(const char *key, const char *value)
{
	(void)start(nullptr);
	set(DEVICE "votes", "1");
	set(QARB "heuristics.db.program", "true");
	set(QARB "heuristics.db.score", "3");
	set(key, value);
	if (config_parse(&items, &config, &problems) != RC_OK)
		fail_msg("%s", problems.line[0]);
	return config.policy.hash;
}

static void every_key_is_hashed_or_listed_as_local(void **)
{
	enum { COUNT = ARRAY_SIZE(every_key) };
	uint64_t hash = hash_with(QARB "algorithm", "lms");

	for (size_t i = 0; i < COUNT; i++) {
		char key[64];

		(void)snprintf(key, sizeof(key), QARB "%s", every_key[i].key);
		if (every_key[i].value != nullptr &&
		    (hash_with(key, every_key[i].value) == hash) != every_key[i].local)
			fail_msg("%s is %s the hash", key, every_key[i].local ? "in" : "not in");
	}
	FOR_EACH_KEY (k) {
		const char *known = k->name;
		size_t i = 0;

		if (known == nullptr || strncmp(known, QARB, strlen(QARB)) != 0 ||
		    strchr(known, '*') || (k->member != nullptr && k->type != KEY_CUSTOM))
			continue;
		while (i < COUNT && strcmp(known + strlen(QARB), every_key[i].key) != 0)
			i++;
		if (i == COUNT)
			fail_msg("%s: hash it, or list it as local", known);
	}
}

/* Otherwise the nodes report each other during an upgrade. 1.1.0 has the same numbers. */
static void at_the_defaults_the_hash_is_that_of_earlier_releases(void **)
{
	set(QARB "outage_ms", "30000");
	set(QARB "on_loss", "nothing");
	accepted();
	assert_int_equal(config.policy.hash, 0xd57d2b01d0171605U);
	set("totem.token", "30000");
	accepted();
	assert_int_equal(config.policy.hash, 0xd57d2b01d0171605U);
	set(QARB "evict_after_ms", "66000");
	accepted();
	assert_int_equal(config.policy.hash, 0x72a6b06678d9e6dcU);
}

/* Every hashed key is off its default, so the order of all values counts. */
static void with_other_values_the_hash_is_that_of_earlier_releases(void **)
{
	set(DEVICE "votes", "1");
	set(QARB "algorithm", "ffsplit");
	set(QARB "tie_breaker", "2");
	set(QARB "workload", "off");
	set(QARB "interval_ms", "100");
	set(QARB "hold_ms", "500");
	set(QARB "poll_ms", "80");
	set(QARB "settle_ms", "400");
	set(QARB "late_ms", "5000");
	set(QARB "evict_after_ms", "60000");
	set(QARB "evict_action", "off");
	set(QARB "on_poison", "stop");
	set(QARB "witness", "w");
	accepted();
	assert_int_equal(config.policy.hash, 0x4547846b47a5b8a8U);
	set(QARB "evict", "off");
	accepted();
	assert_int_equal(config.policy.hash, 0x4010ec7725de426bU);
	set(QARB "evict_in_maintenance", "on");
	accepted();
	assert_int_equal(config.policy.hash, 0x140e237496c7962cU);
	/* The following keys are hashed only if they are not at their default. */
	set(QARB "workload", "auto");
	set(QARB "cold_start", "last");
	set(QARB "evict_cut_off", "off");
	set(QARB "evict_on_score", "on");
	set(QARB "on_loss", "stop");
	set(QARB "outage_ms", "0");
	set(QARB "poll_ahead", "off");
	set(QARB "gateway", "192.0.2.1");
	set(QARB "heuristics.db.program", "true");
	set(QARB "heuristics.db.score", "3");
	accepted();
	assert_int_equal(config.policy.hash, 0x42cb73741269ec88U);
}

static void a_member_is_hashed_unless_its_row_has_the_flag(void **)
{
	FOR_EACH_KEY (k) {
		/* The hash has its own copy of evict_after_ms. */
		if (k->member == nullptr || (k->type != KEY_NUMBER && k->type != KEY_WORD) ||
		    k == &config_keys[KEY_evict_after_ms])
			continue;
		accepted();
		config_key_set(k, &config, config_key_get(k, &config) ^ 1);
		if ((config_hash(&config) == config.policy.hash) !=
		    ((k->flags & KEY_NOT_HASHED) != 0))
			fail_msg("%s", k->name);
	}
}

static void the_hash_differs_only_for_shared_settings(void **)
{
	uint64_t hash;

	accepted();
	hash = config.policy.hash;
	set(QARB "arbiter.san1.device", "/dev/other");
	set("nodelist.local_node_pos", "0");
	accepted();
	assert_true(config.policy.hash == hash);
	set(QARB "tie_breaker", "highest");
	accepted();
	assert_true(config.policy.hash != hash);
	set(QARB "tie_breaker", "lowest");
	accepted();
	assert_true(config.policy.hash == hash);
	/* A cluster that has run continues with these, which must then be those of all nodes. */
	set(DEVICE "votes", "5");
	assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
	assert_true(config_only_votes(&problems));
	assert_true(config.policy.hash != hash);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(every_key_is_hashed_or_listed_as_local, start),
		cmocka_unit_test_setup(at_the_defaults_the_hash_is_that_of_earlier_releases, start),
		cmocka_unit_test_setup(with_other_values_the_hash_is_that_of_earlier_releases,
				       start),
		cmocka_unit_test_setup(a_member_is_hashed_unless_its_row_has_the_flag, start),
		cmocka_unit_test_setup(the_hash_differs_only_for_shared_settings, start),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
