/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl check`: each configuration has one deliberate fault, and one line must name it. */
#include "fixture_check.h"
#include "qarbctl/shared/ctl.h"

static const struct planted {
	enum place place;
	const char *text;
	int status;
	const char *begin; /* of the line */
	const char *words; /* in it */
} planted[] = {
	/* Settings that forbid a device. */
	{ QUORUM, "two_node: 1", 1, "quorum.two_node = 1: ", "both halves" },
	{ QUORUM, "auto_tie_breaker: 1", 1, "quorum.auto_tie_breaker = 1: ", "must be 0" },
	{ QUORUM, "last_man_standing: 1", 1, "quorum.last_man_standing = 1: ", "lms" },
	{ QUORUM, "allow_downscale: 1", 1, "quorum.allow_downscale = 1: ", "must be 0" },
	{ QUORUM, "provider: none", 1, "quorum.provider = none: ", "corosync_votequorum" },
	{ DEVICE, "master_wins: 1", 1,
	  "quorum.device.master_wins = 1: ", "alone gives a node quorum" },
	{ DEVICE, "model: disk", 1, "quorum.device.model = disk: ", "another device" },
	/* Votes and algorithms. */
	{ DEVICE, "votes: 2", 1, "quorum.device.votes = 2: ", "must be 1, or left out" },
	{ DEVICE, "votes: many", 1, "quorum.device.votes = many: ", "whole number" },
	{ DEVICE, "votes: 0", 1, "quorum.device.votes = 0: ", "must be 1, or left out" },
	{ QARB, "algorithm: ffsplit", 1, "quorum.device.votes = (not given): ", "with ffsplit" },
	{ QARB, "algorithm: 50:50", 1, "quorum.device.qarb.algorithm = 50:50: ", "lms, ffsplit" },
	{ NODES,
	  NODE(1, "") NODE(2, "") NODE(7, "") "}\nquorum {\n device {\n  votes: 1\n  qarb {\n"
					      "   algorithm: ffsplit\n  }\n }\n",
	  0, "warning: quorum.device.qarb.algorithm = ffsplit: ",
	  "3 votes cannot split into equal halves, so the device never decides anything; run "
	  "'qarbctl set algorithm=lms'" },
	{ QARB, "tie_breaker: 3", 1, "quorum.device.qarb.tie_breaker = 3: ", "node list" },
	{ QARB, "tie_breaker: first", 1, "quorum.device.qarb.tie_breaker = first: ", "lowest" },
	{ QARB, "workload: yes", 1, "quorum.device.qarb.workload = yes: ", "on, off" },
	{ QUORUM, "expected_votes: 3", 1,
	  "quorum.expected_votes = 3: ", "corosync does not start" },
	{ QUORUM, "expected_votes: 2\n device {\n  votes: 1\n }", 1,
	  "quorum.expected_votes = 2: ", "must be 3, or left out" },
	{ QUORUM, "expected_votes: 4\n device {\n  votes: 1\n }", 1,
	  "quorum.expected_votes = 4: ", "must be 3, or left out" },
	{ QUORUM, "expected_votes: 3\n device {\n  votes: 1\n }", 0,
	  "warning: quorum.expected_votes = 3: ", "leave it out" },
	{ QUORUM, "wait_for_all: 1", 0,
	  "warning: quorum.wait_for_all = 1: ", "after any loss of quorum" },
	{ QUORUM, "wait_for_all: 1", 0,
	  "warning: quorum.wait_for_all = 1: ", "arbiter is down; use cold_start" },
	{ QUORUM, "wait_for_all: no", 1, "quorum.wait_for_all = no: ", "whole number" },
	{ QUORUM, "two_node: no", 1, "quorum.two_node = no: ", "must be 0" },
	/* Keys that no program reads. */
	{ DEVICE, "sync_timeot: 900", 0,
	  "warning: quorum.device.sync_timeot = 900: ", "did you mean sync_timeout?" },
	{ DEVICE, "Timeout: 450", 0,
	  "warning: quorum.device.Timeout = 450: ", "did you mean timeout?" },
	{ DEVICE, "colour: red", 0, "warning: quorum.device.colour = red: ", "no such key" },
	{ DEVICE, "disk: san1", 0, "warning: quorum.device.disk = san1: ", "in the section qarb" },
	{ DEVICE, "heuristics {\n   mode: on\n   exec_x: /bin/true\n  }", 0,
	  "warning: quorum.device.heuristics = (section): ", "qarbctl convert" },
	{ DEVICE, "net {\n   host: q\n   tls: off\n  }", 0,
	  "warning: quorum.device.net = (section): ", "only corosync-qdevice reads it" },
	{ QUORUM, "qarb {\n  dead_ms: 900\n  disk: x\n }", 0,
	  "warning: quorum.qarb = (section): ", "inside quorum.device" },
	{ TOTEM, "}\nqarb {\n dead_ms: 900", 0, "warning: qarb = (section): ", "quorum.device" },
	/* Times. */
	{ DEVICE, "sync_timeout: 500", 1, "quorum.device.sync_timeout = 500: ", "too late" },
	{ DEVICE, "sync_timeout: 200", 1, "quorum.device.sync_timeout = 200: ", "hold_ms" },
	{ DEVICE, "timeout: 10000", 0, "warning: takeover time = ", "loses quorum for a while" },
	{ DEVICE, "sync_timeout: 2000", 0,
	  "warning: takeover time = ", "each failover takes longer" },
	{ DEVICE, "timeout: 100", 1, "quorum.device.timeout = 100: ", "forgets the vote" },
	{ DEVICE, "timeout: 1s", 1, "quorum.device.timeout = 1s: ", "without a unit" },
	{ QARB, "dead_ms: 249", 1, "quorum.device.qarb.dead_ms = 249: ", "250" },
	{ QARB, "interval_ms: 400", 1, "quorum.device.qarb.interval_ms = 400: ", "miss several" },
	{ QARB, "hold_ms: 901", 1, "", "hold_ms" },
	{ QARB, "poll_ms: 300", 1, "quorum.device.qarb.poll_ms = 300: ", "hold_ms / 2" },
	{ QARB, "settle_ms: 890", 1, "quorum.device.qarb.settle_ms = 890: ", "too late" },
	{ QARB, "late_ms: 20", 1, "quorum.device.qarb.late_ms = 20: ", "hold_ms" },
	{ QARB, "evict_after_ms: 2100", 0,
	  "warning: quorum.device.qarb.evict_after_ms = 2100: ", "after 2200 ms" },
	{ TOTEM, "token: soon", 1, "totem.token = soon: ", "milliseconds" },
	/* Arbiters. */
	{ SAN1, "type: tape", 1, "quorum.device.qarb.arbiter.san1.type = tape: ", "disk" },
	{ SAN1, "device: sdb", 1, "quorum.device.qarb.arbiter.san1.device = sdb: ", "with /" },
	{ SAN1, "label: x", 1, "quorum.device.qarb.arbiter.san1.device = ", "either" },
	{ SAN1, "device: /dev/disk/by-id/\xe2\x80\xa6", 0,
	  "warning: quorum.device.qarb.arbiter.san1.device = ", "there is no such device" },
	{ SAN1, "device: /tmp", 0,
	  "warning: quorum.device.qarb.arbiter.san1.device = /tmp: ", "not a block device" },
	{ SAN1, "device: /dev/null", 0,
	  "warning: quorum.device.qarb.arbiter.san1.device = /dev/null: ", "not a block device" },
	{ SAN1, "device: /dev/null # LUN 7", 0,
	  "warning: quorum.device.qarb.arbiter.san1.device = /dev/null # LUN 7: ",
	  "no comments after a value" },
	{ SAN1, "}\n san2 {\n  type: disk\n  device: " A_FILE, 1,
	  "quorum.device.qarb.arbiter.san2.device = ", "must not count twice" },
	{ SAN1, "}\n san2 {\n  type: disk\n  label: y", 0,
	  "warning: quorum.device.qarb.arbiter = ", "tolerates no more" },
	{ QARB, "watchdog: /dev/watchdog", 0,
	  "warning: quorum.device.qarb.watchdog = /dev/watchdog: ", "every node is reset" },
	{ QARB, "on_loss: reboot", 0,
	  "warning: quorum.device.qarb.on_loss = reboot: ", "all nodes take this action at once" },
	{ QARB, "on_loss: stop", 0, "warning: quorum.device.qarb.on_loss = stop: ", "at once" },
	/* Names that no disk has. */
	{ SAN1, "}\n san2 {\n  type: disk\n  label: s#n1", 1,
	  "quorum.device.qarb.arbiter.san2.label = s#n1: ", "first of them a letter or digit" },
	{ SAN1, "}\n san2 {\n  type: disk\n  label: -x", 1,
	  "quorum.device.qarb.arbiter.san2.label = -x: ", "first of them a letter or digit" },
	{ QARB, "disk: dev/sdb", 1, "quorum.device.qarb.disk = dev/sdb: ", "begins with /" },
	{ QARB, "disk: ./z", 1, "quorum.device.qarb.disk = ./z: ", "begins with /" },
	{ QARB, "disk: s\xc3\xa4n1", 1, "quorum.device.qarb.disk = s\xc3\xa4n1: ", "a label" },
	/* A block that was copied, and its name forgotten. */
	{ SAN1, "}\n san1 {\n  device: /proc/uptime", 0,
	  "warning: quorum.device.qarb.arbiter.san1.device = /proc/uptime: ", "need two names" },
	{ DEVICE, "timeout: 450\n  timeout: 460", 0,
	  "warning: quorum.device.timeout = 460: ", "the last one counts; delete the old" },
	{ QARB, "disk: blue\n  arbiter {\n   disk {\n    type: disk\n    label: red\n   }\n  }", 1,
	  "quorum.device.qarb.arbiter.disk = disk: ", "no other arbiter has" },
	/* The name of an arbiter, or of a check, was forgotten. */
	{ QARB, "arbiter {\n    type: disk\n    device: /dev/null\n   }", 1,
	  "quorum.device.qarb.arbiter.type = disk: ", "a name is missing" },
	{ QARB, "heuristics {\n    program: /bin/true\n    score: 1\n   }", 1,
	  "quorum.device.qarb.heuristics.program = /bin/true: ", "a name is missing" },
	{ SAN1, "}\n site3 {\n  type: qnetd", 1,
	  "quorum.device.qarb.arbiter.site3.type = qnetd: ", "not available" },
	/* Nodes. */
	{ NODES, "", 1, "nodelist.node = (none): ", "needs a node list" },
	{ NODES, NODE(1, "") NODE(65536, ""), 1, "nodelist.node.nodeid = 65536: ", "with knet" },
	{ NODES, NODE(0, "") NODE(2, ""), 1, "nodelist.node.0.nodeid = 0: ", "own id" },
	{ NODES, NODE(2, "") NODE(2, ""), 1, "nodelist.node.1.nodeid = 2: ", "no other node has" },
	{ NODES, NODE(2, "") " node {\n  name: b\n }\n", 1,
	  "nodelist.node.1.nodeid = (not given): ", "corosync-quorumtool -l" },
	{ NODES, " node {\n  name: b\n }\n", 1,
	  "nodelist.node.0.nodeid = (not given): ", "own id" },
	{ NODES, NODE(2, "") "}\nnodelist {\n" NODE(3, ""), 1, "qarbctl: ", "second nodelist" },
	{ NODES, NODE(1, "quorum_votes: x") NODE(2, ""), 1,
	  "nodelist.node.0.quorum_votes = x: ", "votes of one node" },
	{ NODES, NODE(1, "quorum_votes: 3") NODE(2, ""), 1,
	  "quorum.device.votes = (not given): ", "must be 3: corosync" },
	{ NODES, NODE(1, "quorum_votes: 2") NODE(2, "quorum_votes: 2"), 1,
	  "quorum.device.votes = (not given): ", "must be 3: corosync" },
	{ NODES, NODE(1, "quorum_votes: 3") NODE(2, "") "}\nquorum {\n device {\n  votes: 2\n }\n",
	  1, "quorum.device.votes = 2: ", "must be 3: with lms" },
	{ NODES, NODE(1, "quorum_votes: 3") NODE(2, "") "}\nquorum {\n device {\n  votes: 3\n }\n",
	  0, "warning: nodelist.node.quorum_votes = (unequal): ", "more votes wins" },
	{ NODES, NODE(1, ""), 0, "warning: nodelist.node = (one): ", "needs no arbiter" },
	/* Names, which Pacemaker must know a node by. */
	{ NODES, NAMED(1, "name: a") NAMED(2, "") NAMED(3, ""), 0,
	  "warning: nodelist.node.name = (not given): nodes 2,3 cannot be evicted", "crm_node -n" },
	{ NODES, NAMED(1, "name: a") NAMED(2, "name: my node"), 0,
	  "warning: nodelist.node.1.name = my node: a node with this name cannot be evicted",
	  "without blanks" },
	{ NODES, NAMED(1, "name: a") NAMED(2, "name: " LONG LONG), 0,
	  "warning: nodelist.node.1.name = " LONG LONG ": a node with this name cannot be evicted",
	  "at most 63 characters" },
	{ NODES, NAMED(1, "name: a") NAMED(2, "name: a"), 0,
	  "warning: nodelist.node.name = a: nodes 1 and 2 have this name", "commands" },
	{ NODES, NAMED(1, "name: 2") NAMED(2, "name: b"), 0,
	  "warning: nodelist.node.name = 2: the name of node 1 is the id of node 2", "commands" },
	/* Keys and the rest. */
	{ QARB, "dead: 900", 1, "quorum.device.qarb.dead = 900: ", "unknown key" },
	{ QARB, "evict_on_score: yes", 1, "quorum.device.qarb.evict_on_score = yes: ", "off, on" },
	{ QARB, "scheduler: idle", 1, "quorum.device.qarb.scheduler = idle: ", "rr, fifo, other" },
	{ QARB, "scheduler: other", 0, "warning: quorum.device.qarb.scheduler = other: ", "late" },
	{ QARB, "priority: 100", 1, "quorum.device.qarb.priority = 100: ", "99" },
	{ TOTEM, "cluster_name:", 0, "warning: totem.cluster_name = (not given): ", "other" },
	{ TOTEM, "cluster_name: my cluster", 1,
	  "totem.cluster_name = my cluster: ", "without blanks" },
	{ QARB, "accept: no-fencing, no-fence", 0,
	  "warning: quorum.device.qarb.accept: ", "'no-fence'" },
	{ QARB, "accept: too-few-votes", 0, "warning: quorum.device.qarb.accept: ", "lost quorum" },
	{ TOTEM, "frob", 1, "qarbctl: ", "line" },
};

static void a_good_configuration_gives_no_line_but_that(void **)
{
	plant(TOTEM, "");
	assert_int_equal(check(), 0);
	assert_string_equal(out, "configuration good: 2 nodes, 1 arbiter\n");
	assert_string_equal(err, "");
}

static void each_planted_fault_has_its_one_line(void **)
{
	for (size_t i = 0; i < ARRAY_SIZE(planted); i++) {
		const struct planted *p = &planted[i];
		const char *line = err;
		int status;

		plant(p->place, p->text);
		status = check();
		if (p->status == 0)
			line = strchr(out, '\n') == nullptr ? out : strchr(out, '\n') + 1;
		if (status != p->status || lines_of(line) != 1 ||
		    lines_of(out) + lines_of(err) != (p->status == 0 ? 2u : 1u) ||
		    strncmp(line, p->begin, strlen(p->begin)) != 0 || !strstr(line, p->words))
			fail_msg("'%s': status %d, not one line '%s ... %s':\n%s%s", p->text,
				 status, p->begin, p->words, out, err);
	}
	assert_true(ARRAY_SIZE(planted) >= 30);
}

static void without_evictions_names_are_not_missed(void **)
{
	plant(NODES, NAMED(1, "") NAMED(2, "") "}\nquorum {\n device {\n  qarb {\n   evict: off\n"
					       "  }\n }\n");
	assert_int_equal(check(), 0);
	assert_int_equal(lines_of(out), 1);
}

static void other_transports_take_large_node_ids(void **)
{
	plant(NODES, NODE(1, "") NODE(65536, "") "}\ntotem {\n transport: udpu\n");
	assert_int_equal(check(), 0);
	assert_int_equal(lines_of(out), 1);
}

static void a_tie_breaker_of_one_node_is_for_two(void **)
{
	plant(NODES, NODE(1, "") NODE(2, "") NODE(7, "") "}\nquorum {\n device {\n  qarb {\n"
							 "   tie_breaker: 2\n  }\n }\n");
	assert_int_equal(check(), 0);
	assert_non_null(strstr(out, "tie_breaker = 2: names one of 3 nodes"));
	assert_int_equal(lines_of(out), 2);
}

static void a_witness_on_a_node_of_the_cluster_is_warned_of(void **)
{
	static const struct {
		const char *witness;
		bool warned;
	} table[] = {
		{ "n1", true },
		{ "N1.example.org:10810", true },
		{ "n2", true },
		{ "198.51.100.9,192.0.2.2", true },
		{ "[2001:db8::1]", true },
		{ "n10", false },
		{ "192.0.2.20", false },
		{ "n2.example.com", false },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		char witness[64];

		(void)snprintf(witness, sizeof(witness), "witness: %s", table[i].witness);
		write_sections("", "timeout: 1125\nsync_timeout: 2250", witness,
			       NODE(1, "ring1_addr: 2001:db8::1")
				       NAMED(2, "name: n2.example.org\n  ring0_addr: 192.0.2.2"));
		assert_int_equal(check(), 0);
		if (lines_of(out) != (table[i].warned ? 2u : 1u) ||
		    (strstr(out, ": this is a node of the cluster, ") != nullptr) !=
			    table[i].warned)
			fail_msg("'%s':\n%s", table[i].witness, out);
	}
}

static void wrong_words_are_explained_in_one_line(void **)
{
	refused(call(check_main, "check", "--frob", nullptr), 2, "'--frob'");
	refused(call(check_main, "check", "file", nullptr), 2, "'file'");
	refused(call(check_main, "check", "--config", "/nonexistent", nullptr), 1, "/nonexistent");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_good_configuration_gives_no_line_but_that),
		cmocka_unit_test(each_planted_fault_has_its_one_line),
		cmocka_unit_test(without_evictions_names_are_not_missed),
		cmocka_unit_test(other_transports_take_large_node_ids),
		cmocka_unit_test(a_tie_breaker_of_one_node_is_for_two),
		cmocka_unit_test(a_witness_on_a_node_of_the_cluster_is_warned_of),
		cmocka_unit_test(wrong_words_are_explained_in_one_line),
	};

	return cmocka_run_group_tests(tests, make_folder_with_corosync, remove_folder);
}
