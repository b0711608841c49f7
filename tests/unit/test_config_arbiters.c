/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keys of disks and witnesses. */
#include "config/config.h"
#include "fixture_config.h"

#define W1 QARB "arbiter.w1."

static void no_arbiter_is_a_valid_waiting_state(void **)
{
	drop("quorum.device.qarb.arbiter.san1.type");
	drop("quorum.device.qarb.arbiter.san1.device");
	accepted();
	assert_int_equal(config.policy.arbiter_count, 0);
}

static void a_disk_may_be_given_flat_by_path_or_label(void **)
{
	drop("quorum.device.qarb.arbiter.san1.type");
	drop("quorum.device.qarb.arbiter.san1.device");
	set(QARB "disk", "/dev/sdz");
	accepted();
	assert_string_equal(config.arbiter[0].device, "/dev/sdz");
	set(QARB "disk", "blue");
	accepted();
	assert_string_equal(config.arbiter[0].device, "");
	assert_string_equal(config.arbiter[0].label, "blue");
}

static void several_arbiters_may_be_given_in_one_line_each(void **)
{
	set(QARB "arbiter_w2", "witness:a,b:7");
	set(QARB "arbiter_blue", "blue");
	accepted();
	assert_int_equal(config.policy.arbiter_count, 3);
	assert_string_equal(config.arbiter[0].label, "blue");
	assert_string_equal(config.arbiter[2].name, "w2");
	assert_string_equal(config.arbiter[2].device, "witness:a,b:7/lab");
	set(QARB "arbiter_w2", "witness:");
	refused(QARB "arbiter_w2 = witness::", "HOST[:PORT]");
	set(QARB "arbiter_w2", "");
	refused(QARB "arbiter_w2 = :", "a path that begins with /, or a label");
	drop(QARB "arbiter_w2");
	set(QARB "arbiter_san1", "red");
	refused(QARB "arbiter.san1 = san1:", "no other arbiter");
}

static void what_is_wrong_with_a_witness_names_the_key(void **state)
{
	static const struct {
		const char *key;
		const char *value;
		const char *words;
	} table[] = {
		{ W1 "host", "", "a host is needed" },
		{ W1 "host", "a b c d e", "4 hosts" },
		{ W1 "host", "a/b", "a host must be a name" },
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
		set(W1 "type", "witness");
		set(W1 "host", "192.0.2.1");
		set(table[i].key, table[i].value);
		(void)snprintf(begin, sizeof(begin), "%s = %s:", table[i].key, table[i].value);
		refused(begin, table[i].words);
	}
	(void)start(state);
	set(W1 "type", "witness");
	refused(W1 "host = (not given):", "a host is needed");
	set(W1 "host", "192.0.2.1");
	set("totem.cluster_name", "a/b");
	refused(W1 "export = (not given):", "totem.cluster_name = a/b is not a name");
	(void)start(state);
	set(QARB "arbiter.san1.host", "192.0.2.1");
	refused("quorum.device.qarb.arbiter.san1.host = 192.0.2.1:", "only for type witness");
	(void)start(state);
	set(QARB "witness", "a:0");
	refused("quorum.device.qarb.witness = a:0:", "the port must be");
}

static void a_witness_is_a_disk_at_an_address(void **)
{
	drop("quorum.device.qarb.arbiter.san1.type");
	drop("quorum.device.qarb.arbiter.san1.device");
	set(QARB "witness", "arbiter.example.org");
	accepted();
	assert_int_equal(config.policy.arbiter_count, 1);
	assert_string_equal(config.arbiter[0].name, "witness");
	assert_string_equal(config.arbiter[0].device, "witness:arbiter.example.org/lab");
	set(QARB "witness", "a, b  c\td:10810");
	accepted();
	assert_string_equal(config.arbiter[0].device, "witness:a,b,c,d:10810/lab");
	set(QARB "gateway", "fe80::1%eth0");
	accepted();
	drop("quorum.device.qarb.witness");
	set(W1 "type", "witness");
	set(W1 "host", "192.0.2.10 2001:db8::1 [::1]");
	set(W1 "port", "10810");
	set(W1 "export", "mine");
	set(W1 "tls", "off");
	accepted();
	assert_string_equal(config.arbiter[0].device,
			    "witness:192.0.2.10,[2001:db8::1],[::1]:10810/mine?tls=off");
	problems.count = 0;
	config_warn(&items, &config, &problems);
	assert_non_null(strstr(problems.line[problems.count - 1], W1 "tls = off: "));
}

static void a_key_file_is_local_and_may_change_in_a_reload(void **)
{
	static struct config before;

	set(QARB "witness", "a");
	set(W1 "type", "witness");
	set(W1 "host", "b");
	accepted();
	before = config;
	set(QARB "witness_key", "/etc/a.psk");
	set(W1 "key", "/etc/b.psk");
	accepted();
	assert_string_equal(config.arbiter[1].key, "/etc/b.psk");
	assert_string_equal(config.arbiter[2].key, "/etc/a.psk");
	assert_int_equal(config.policy.hash, before.policy.hash);
	assert_int_equal(config_reload_check(&before, &config, &problems), RC_OK);
}

static void a_key_in_the_place_of_its_file_is_refused_and_not_shown(void **state)
{
	set(W1 "type", "witness");
	set(W1 "host", "b");
	set(W1 "key", "web:c0ffee00");
	refused(W1 "key = (hidden):", "must be the path of a key file");
	set(W1 "key", "/etc/b.psk");
	set(W1 "tls", "off");
	refused(W1 "key = /etc/b.psk:", "no key is used with tls = off");
	(void)start(state);
	set(QARB "witness_key", "/etc/a.psk");
	refused(QARB "witness_key = (hidden):", "only for the key witness");
}

static void arbiters_are_numbered_by_name_whatever_the_order_of_keys(void **)
{
	set(QARB "arbiter.alpha.label", "a");
	set(QARB "arbiter.alpha.type", "disk");
	accepted();
	assert_int_equal(config.policy.arbiter_count, 2);
	assert_string_equal(config.arbiter[0].name, "alpha");
	assert_string_equal(config.arbiter[0].label, "a");
	assert_string_equal(config.arbiter[1].name, "san1");
	assert_int_equal(config.policy.witnesses, 0);
	set(QARB "witness", "arbiter.example.org");
	accepted();
	assert_int_equal(config.policy.witnesses, 1U << 2);
}

static void a_bucket_is_a_disk_at_an_address(void **)
{
	set("totem.cluster_name", "web");
	set(QARB "bucket", "s3://votes");
	set(QARB "arbiter_z", "azure://acct/votes/a/b/");
	set(W1 "type", "bucket");
	set(W1 "url", "s3://votes/x?region=r1&endpoint=store.example.org:9000/");
	drop(QARB "arbiter.san1.type");
	drop(QARB "arbiter.san1.device");
	accepted();
	assert_string_equal(config.arbiter[0].name, "bucket");
	assert_string_equal(config.arbiter[0].device, "s3://votes/web");
	assert_string_equal(config.arbiter[1].device,
			    "s3://votes/x?endpoint=https://store.example.org:9000&region=r1");
	assert_string_equal(config.arbiter[2].device, "azure://acct/votes/a/b");
	/* So a node that loses only the internet is not evicted. */
	assert_int_equal(config.policy.witnesses, 7);
	assert_int_equal(config.policy.rest_ms, 30000);
	set(QARB "rest_ms", "0");
	accepted();
	assert_int_equal(config.policy.rest_ms, 0);
}

static void what_is_wrong_with_a_bucket_names_the_key(void **)
{
	static const char *const cases[][2] = {
		{ "https://votes.s3.amazonaws.com", "must be s3://BUCKET/PREFIX or azure://" },
		{ "s3://Votes/a", "the bucket must be a name of 3 to 63 lower-case" },
		{ "s3://store:9000/votes", "a server goes into ?endpoint=" },
		{ "s3://votes/a//b", "the prefix must be" },
		{ "s3://votes/../b", "the prefix must be" },
		{ "s3://votes/a?endpoint=ftp://h", "the endpoint must be" },
		{ "s3://votes/a?endpoint=h/path", "without a path" },
		{ "s3://votes/a?endpoint=h:65536", "a port from 1 to 65535" },
		{ "s3://votes/a?region=", "the region must be a name" },
		{ "azure://acct", "the container is missing" },
		{ "azure://acct/votes/a?region=x", "Azure needs no region" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		set(QARB "bucket", cases[i][0]);
		refused(QARB "bucket = ", cases[i][1]);
	}
	set(QARB "bucket", "azure://acct/votes/a?sv=2020-12-06&sig=secret");
	refused(QARB "bucket = (hidden):", "credentials belong in a file");
	set(QARB "bucket", "s3://id:secret@votes/a");
	refused(QARB "bucket = (hidden):", "credentials belong in a file");
	set(QARB "bucket", "s3://votes/a?endpoint=http://h");
	accepted();
	config_warn(&items, &config, &problems);
	assert_non_null(
		memmem(problems.line, problems.count * sizeof(problems.line[0]), "use https", 9));
	drop(QARB "bucket");
	set(W1 "type", "bucket");
	refused(W1 "url", "must be s3://BUCKET/PREFIX");
	set(W1 "host", "h");
	refused(W1 "host", "only for type witness");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(no_arbiter_is_a_valid_waiting_state, start),
		cmocka_unit_test_setup(a_disk_may_be_given_flat_by_path_or_label, start),
		cmocka_unit_test_setup(several_arbiters_may_be_given_in_one_line_each, start),
		cmocka_unit_test_setup(what_is_wrong_with_a_witness_names_the_key, start),
		cmocka_unit_test_setup(a_bucket_is_a_disk_at_an_address, start),
		cmocka_unit_test_setup(what_is_wrong_with_a_bucket_names_the_key, start),
		cmocka_unit_test_setup(a_witness_is_a_disk_at_an_address, start),
		cmocka_unit_test_setup(a_key_file_is_local_and_may_change_in_a_reload, start),
		cmocka_unit_test_setup(a_key_in_the_place_of_its_file_is_refused_and_not_shown,
				       start),
		cmocka_unit_test_setup(arbiters_are_numbered_by_name_whatever_the_order_of_keys,
				       start),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
