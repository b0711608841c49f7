/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What `check` and `timing` say if a condition of fast-patient fails. The test has a network
 * namespace of its own, whose interfaces lead nowhere. Without root it is skipped.
 */
#include <sched.h>
#include <sys/mount.h>

#include "fixture_check.h"
#include "fixture_skip.h"
#include "qarbctl/timing/timing.h"
#include "sys/child.h"

#define LINKED(id, addresses) " node {\n  nodeid: " #id "\n  " addresses "\n }\n"
#define PAIR_ON(net) LINKED(1, "ring0_addr: " net "1") LINKED(2, "ring0_addr: " net "2")
#define TWO_LINKS                                                                                  \
	LINKED(1, "ring0_addr: 10.1.0.1\n ring1_addr: 10.2.0.1")                                   \
	LINKED(2, "ring0_addr: 10.1.0.2\n ring1_addr: 10.2.0.2")
#define THREE(a, b, c) "arbiter_a: witness:" a "\narbiter_b: witness:" b "\narbiter_c: witness:" c

static bool has_network;
static enum rc force_gather;

enum rc __wrap_totem_ask_force_gather(void);

enum rc __wrap_totem_ask_force_gather(void)
{
	return force_gather;
}

/* The interface `over` is stacked on `one`, as a VLAN is. */
static int make_network(void **state)
{
	static const char script[] =
		"PATH=$PATH:/usr/sbin:/sbin\n"
		"ip link add one type veth peer name two\n"
		"ip link add over type bridge && ip link set one master over\n"
		"ip address add 10.1.0.1/24 dev one && ip address add fd01::1/64 dev one nodad\n"
		"ip address add 10.2.0.1/24 dev two && ip address add fd02::1/64 dev two nodad\n"
		"ip address add 10.3.0.1/24 dev over && ip address add 10.4.0.1/32 dev lo\n"
		"for i in lo one two over; do ip link set $i up; done\n"
		"ip route add 10.4.0.2 dev one && ip route add 10.9.0.0/24 via 10.1.0.254\n";
	const struct child_options o = { .timeout_ms = 60000 };
	char *text = nullptr;

	if (unshare(CLONE_NEWNET | CLONE_NEWNS) == 0 &&
	    mount("none", "/", "none", MS_REC | MS_PRIVATE, nullptr) == 0 &&
	    mount("sysfs", "/sys", "sysfs", MS_RDONLY, nullptr) == 0)
		has_network = child_run((const char *const[]){ "sh", "-ec", script, nullptr }, &o,
					&text) == 0;
	if (text != nullptr)
		(void)fputs(text, stderr);
	free(text);
	return make_folder_with_corosync(state);
}

static void write_patient(const char *arbiters, const char *nodes)
{
	if (!has_network)
		skip_because("needs root, the program ip, and virtual cables");
	write_sections("token: 1000\n consensus: 20000", "timeout: 750\n sync_timeout: 1500",
		       text_make("dead_ms: 1500\n end_consensus: on\n%s", arbiters), nodes);
}

static void timing_prints(const char *form, const char *phrase)
{
	assert_int_equal(call(timing_main, "timing", "-c", conf, "-o", form, nullptr), 0);
	if (strstr(out, phrase) == nullptr)
		fail_msg("no '%s' in:\n%s%s", phrase, out, err);
}

static void most_arbiters_need_an_interface_that_no_link_uses(void **)
{
	static const struct {
		const char *arbiters, *nodes, *warning;
	} table[] = {
		{ "witness: 10.1.0.9", PAIR_ON("10.1.0."), "both use one" },
		{ "witness: 10.9.0.9", PAIR_ON("10.1.0."), "both use one" },
		{ "witness: 10.2.0.9", PAIR_ON("10.1.0."), nullptr },
		{ "witness: 10.2.0.9", TWO_LINKS, "both use two" },
		{ "witness: 10.2.0.9,10.1.0.9", PAIR_ON("10.1.0."), nullptr },
		{ "witness: [fd01::9]", PAIR_ON("10.1.0."), "both use one" },
		{ "witness: [fd02::9]", PAIR_ON("fd01::"), nullptr },
		{ "witness: 10.1.0.9", PAIR_ON("fd01::"), "both use one" },
		{ "witness: 10.3.0.9", PAIR_ON("10.1.0."), "both use one" },
		{ "witness: 10.1.0.9", PAIR_ON("10.3.0."), "both use one" },
		{ "witness: 10.1.0.9", PAIR_ON("10.4.0."), "both use one" },
		{ "witness: 10.2.0.9", PAIR_ON("10.4.0."), nullptr },
		{ "witness: 10.8.0.9", PAIR_ON("10.1.0."), "cannot find the route" },
		{ "bucket: s3://arb/p?endpoint=https://10.1.0.9", PAIR_ON("10.1.0."), "both use" },
		{ "bucket: s3://arb/p?endpoint=https://10.2.0.9", PAIR_ON("10.1.0."), nullptr },
		{ "bucket: s3://arb/p", PAIR_ON("10.1.0."), "cannot find the route" },
		{ THREE("10.1.0.7", "10.2.0.8", "10.2.0.9"), PAIR_ON("10.1.0."), nullptr },
		{ THREE("10.1.0.7", "10.1.0.8", "10.2.0.9"), PAIR_ON("10.1.0."), "both use one" },
		{ "disk: " A_FILE, PAIR_ON("10.1.0."), nullptr },
		/* This machine is none of the nodes. */
		{ "witness: 10.9.0.9", PAIR_ON("10.9.0."), nullptr },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		const char *warning = table[i].warning;

		write_patient(table[i].arbiters, table[i].nodes);
		assert_int_equal(check(), 0);
		if (warning != nullptr ? strstr(out, warning) == nullptr
				       : strstr(out, "patient") != nullptr)
			fail_msg("%s with\n%s%s", table[i].arbiters, table[i].nodes, out);
	}
}

/* On a real pair with one network, a cut of 4.2 s passes (the scenario EndConsensusOnePath). */
static void with_one_path_timing_gives_the_real_patience(void **)
{
	write_patient("witness: 10.1.0.9", PAIR_ON("10.1.0."));
	timing_prints("text", "link cut          2880 ms");
	timing_prints("text", "\nwarning: fast-patient (end_consensus) needs a second path");
	timing_prints("xml", "link_cut_ms=\"2880\"");
	timing_prints("xml", "failover_ms=\"6600\"");
	write_patient("witness: 10.2.0.9", PAIR_ON("10.1.0."));
	timing_prints("text", "link cut         16000 ms");
	assert_null(strstr(out, "warning"));
}

#define THREE_NODES PAIR_ON("10.1.0.") LINKED(3, "ring0_addr: 10.1.0.3")

static void three_nodes_are_promised_only_the_safe_wait(void **)
{
	write_patient("witness: 10.2.0.9", THREE_NODES);
	timing_prints("text", "link cut          2880 ms");
	timing_prints("xml", "failover_ms=\"4031\"");
	assert_int_equal(check(), 0);
	assert_non_null(strstr(out, "is for two nodes"));
	write_sections("token: 1000\n consensus: 20000\n transport: udpu",
		       "timeout: 750\n sync_timeout: 1500",
		       "dead_ms: 1500\n end_consensus: on\n witness: 10.2.0.9", THREE_NODES);
	timing_prints("xml", "failover_ms=\"8030\"");
}

static void a_heuristic_that_removes_a_node_limits_the_cut(void **)
{
	static const struct {
		const char *keys, *cut;
	} table[] = {
		{ "gateway: auto", "link_cut_ms=\"16000\"" },
		{ "on_loss: reboot", "link_cut_ms=\"16000\"" },
		{ "gateway: auto\n on_loss: reboot", "link_cut_ms=\"1500\"" },
		{ "gateway: auto\n evict_on_score: on", "link_cut_ms=\"1500\"" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		write_patient(text_make("witness: 10.2.0.9\n %s", table[i].keys),
			      PAIR_ON("10.1.0."));
		timing_prints("xml", table[i].cut);
	}
}

static void without_force_gather_no_fast_failover_is_promised(void **)
{
	write_patient("witness: 10.2.0.9", PAIR_ON("10.1.0."));
	force_gather = RC_NOTFOUND;
	timing_prints("text", "failover         21000 ms");
	timing_prints("xml", "failover_ms=\"21000\"");
	assert_int_equal(check(), 0);
	assert_non_null(strstr(out, "runtime.force_gather"));
	force_gather = RC_GONE;
	timing_prints("text", "failover          4031 ms");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(most_arbiters_need_an_interface_that_no_link_uses),
		cmocka_unit_test(with_one_path_timing_gives_the_real_patience),
		cmocka_unit_test(three_nodes_are_promised_only_the_safe_wait),
		cmocka_unit_test(a_heuristic_that_removes_a_node_limits_the_cut),
		cmocka_unit_test(without_force_gather_no_fast_failover_is_promised),
	};

	return cmocka_run_group_tests(tests, make_network, remove_folder);
}
