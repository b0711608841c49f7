/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl check`: each configuration has one deliberate fault, and one line must name it. */
#include "fixture_tool.h"
#include "base/util.h"
#include "config/config.h"
#include "qarbctl/shared/ctl.h"

/* A regular file may be a quorum disk, and every machine has this one. */
#define A_FILE "/proc/version"

static char path[BLKDEV_PATH_SIZE];
static uid_t user; /* as the command sees it, whoever runs the test */

uid_t __wrap_geteuid(void);
enum rc __wrap_blkdev_find_label(const char *root, const char *label,
				 const struct blkdev_known *known, char *found, char *other,
				 size_t size);

/* The disks of this machine are not read. */
enum rc __wrap_blkdev_find_label(const char *root, const char *label,
				 const struct blkdev_known *known, char *found, char *other,
				 size_t size)
{
	(void)root;
	(void)known;
	(void)size;
	found[0] = other[0] = 0;
	return strcmp(label, "on-no-disk") == 0 ? RC_NOTFOUND : RC_OK;
}

uid_t __wrap_geteuid(void)
{
	return user;
}

static const char *const good_nodes =
	" node {\n  nodeid: 1\n  name: a\n }\n node {\n  nodeid: 2\n  name: b\n }\n";

enum place { TOTEM, QUORUM, DEVICE, QARB, SAN1, NODES, PLACES };

/* returns: good, a line `key: value`, or nothing where text has a line of this key; in: here, it is
 * looked for before the first brace alone. */
static const char *unless(const char *text, bool here, const char *good)
{
	size_t length = strcspn(good, ":") + 1;

	while (text[0] != 0) {
		text += strspn(text, " \n");
		if (strncmp(text, good, length) == 0)
			return "";
		if (here && strpbrk(text, "{}\n") != NULL && strpbrk(text, "{}\n")[0] != '\n')
			break;
		text += strcspn(text, "\n");
	}
	return good;
}

/* A key given twice is a fault of its own: a planted line is in the place of the good one. */
static void plant(enum place place, const char *text)
{
	static char whole[8192];
	const char *at[PLACES] = { "", "", "", "", "", "" };
	const char *san1 = place == SAN1 ? text : "";

	at[place] = text;
	(void)snprintf(whole, sizeof(whole),
		       "totem {\n version: 2\n cluster_name: demo\n token: 1000\n %s\n}\n"
		       "quorum {\n provider: corosync_votequorum\n %s\n device {\n  %s\n"
		       "  %s\n  %s\n  %s\n  qarb {\n   %s\n   %s\n"
		       "   arbiter {\n    san1 {\n     %s\n     %s\n     %s\n    }\n   }\n  }\n"
		       " }\n}\nnodelist {\n%s}\n",
		       at[TOTEM], at[QUORUM], unless(text, false, "model: qarb"),
		       unless(text, false, "timeout: 450"),
		       unless(text, false, "sync_timeout: 900"), at[DEVICE],
		       unless(text, false, "dead_ms: 900"), at[QARB],
		       unless(san1, true, "type: disk"), unless(san1, true, "device: " A_FILE),
		       at[SAN1], place == NODES ? text : good_nodes);
	write_conf(whole);
}

#define NODE(id, more) " node {\n  nodeid: " #id "\n  name: n" #id "\n  " more "\n }\n"
#define LONG "a123456789a123456789a123456789a123456789"
#define NAMED(id, name) " node {\n  nodeid: " #id "\n  " name "\n }\n"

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
	{ DEVICE, "model: net", 1, "quorum.device.model = net: ", "another device" },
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
	  "3 votes cannot split into equal halves" },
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
	  "warning: quorum.wait_for_all = 1: ", "arbiter is down: use cold_start" },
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
	  "warning: quorum.device.qarb.on_loss = reboot: ", "every node does it at once" },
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
	{ NODES, NODE(2, "") "}\nnodelist {\n" NODE(3, ""), 1, "qarbctl: ", "second section" },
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
	  "warning: nodelist.node.1.name = my node: not used: ", "without blanks" },
	{ NODES, NAMED(1, "name: a") NAMED(2, "name: " LONG LONG), 0,
	  "warning: nodelist.node.1.name = " LONG LONG ": not used: ", "up to 63 characters" },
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
	{ TOTEM, "frob", 1, "qarbctl: ", "line" },
};

static uint32_t lines_of(const char *text)
{
	uint32_t n = 0;

	for (; (text = strchr(text, '\n')) != NULL; text++)
		n++;
	return n;
}

static void a_good_configuration_gives_no_line_but_that(void **state)
{
	(void)state;
	plant(TOTEM, "");
	assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
	assert_string_equal(out, "configuration good: 2 nodes, 1 arbiter\n");
	assert_string_equal(err, "");
}

static void each_planted_fault_has_its_one_line(void **state)
{
	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(planted); i++) {
		const struct planted *p = &planted[i];
		const char *line = err;
		int status;

		plant(p->place, p->text);
		status = call(check_main, "check", "--config", conf, NULL);
		if (p->status == 0)
			line = strchr(out, '\n') == NULL ? out : strchr(out, '\n') + 1;
		if (status != p->status || lines_of(line) != 1 ||
		    lines_of(out) + lines_of(err) != (p->status == 0 ? 2u : 1u) ||
		    strncmp(line, p->begin, strlen(p->begin)) != 0 || !strstr(line, p->words))
			fail_msg("'%s': status %d, not one line '%s ... %s':\n%s%s", p->text,
				 status, p->begin, p->words, out, err);
	}
	assert_true(ARRAY_SIZE(planted) >= 30);
}

static void a_label_that_no_disk_has_is_named(void **state)
{
	static const struct config c = {
		.policy.arbiter_count = 2,
		.arbiter = { { .name = "disk", .label = "on-no-disk" },
			     { .name = "w1", .device = "witness:arbiter.example.org" } },
	};
	struct config_problems found = { .count = 0 };

	(void)state;
	config_warn_labels(&c, &found);
	assert_int_equal(found.count, 1);
	assert_non_null(strstr(found.line[0],
			       "arbiter.disk: no disk of this node has the label "
			       "on-no-disk: 'qarbctl disk init --label on-no-disk "));
}

static void without_evictions_names_are_not_missed(void **state)
{
	(void)state;
	plant(NODES, NAMED(1, "") NAMED(2, "") "}\nquorum {\n device {\n  qarb {\n   evict: off\n"
					       "  }\n }\n");
	assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
	assert_int_equal(lines_of(out), 1);
}

static void other_transports_take_large_node_ids(void **state)
{
	(void)state;
	plant(NODES, NODE(1, "") NODE(65536, "") "}\ntotem {\n transport: udpu\n");
	assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
	assert_int_equal(lines_of(out), 1);
}

static void a_tie_breaker_of_one_node_is_for_two(void **state)
{
	(void)state;
	plant(NODES, NODE(1, "") NODE(2, "") NODE(7, "") "}\nquorum {\n device {\n  qarb {\n"
							 "   tie_breaker: 2\n  }\n }\n");
	assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
	assert_non_null(strstr(out, "tie_breaker = 2: names one of 3 nodes"));
	assert_int_equal(lines_of(out), 2);
}

static void a_name_that_the_kernel_gives_anew_is_warned_of(void **state)
{
	(void)state;
	plant(SAN1, "device: /dev/sd0");
	assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
	assert_non_null(strstr(out, "san1.device = /dev/sd0: this name may refer to another disk"));
	assert_non_null(strstr(out, "san1.device = /dev/sd0: there is no such device"));
	assert_int_equal(lines_of(out), 3);
}

static void one_disk_by_two_paths_is_warned_of(void **state)
{
	char text[2 * BLKDEV_PATH_SIZE];
	char folder[BLKDEV_PATH_SIZE];

	(void)state;
	assert_true(fixture_file("disk", 4096, path));
	fixture_path(".", folder);
	(void)snprintf(
		text, sizeof(text),
		"device: %.200s\n    }\n    san2 {\n     type: disk\n     device: %.200s/disk",
		path, folder);
	plant(SAN1, text);
	assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
	assert_non_null(strstr(out, "warning: quorum.device.qarb.arbiter.san2.device = "));
	assert_non_null(strstr(out, "the same disk as that of arbiter san1"));
	/* A path that does not exist is compared only as text. */
	(void)unlink(path);
	assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
	assert_null(strstr(out, "the same disk"));
}

static void the_watchdog_of_sbd_outlasts_sync_timeout(void **state)
{
	static const struct {
		const char *text;
		bool warned;
	} table[] = {
		{ "", false },
		{ "#SBD_WATCHDOG_TIMEOUT=1\n", false },
		{ "SBD_WATCHDOG_TIMEOUT=5\n", false },
		{ "SBD_WATCHDOG_TIMEOUT=\"5\"\nSBD_WATCHDOG_TIMEOUT='2'\n", true },
		{ "SBD_DEVICE=''\n SBD_WATCHDOG_TIMEOUT=4\n", true },
	};

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		assert_true(fixture_file("disk", 0, path));
		assert_true(fixture_put(path, table[i].text, strlen(table[i].text), 0));
		plant(DEVICE, "sync_timeout: 4000\n  timeout: 450\n }\n}\n"
			      "totem {\n token: 6000\n}\nquorum {\n device {");
		assert_int_equal(call(check_main, "check", "--sbd", path, "--config", conf, NULL),
				 0);
		if ((strstr(out, "SBD_WATCHDOG_TIMEOUT = ") != NULL) != table[i].warned ||
		    lines_of(out) != (table[i].warned ? 2u : 1u))
			fail_msg("'%s':\n%s%s", table[i].text, out, err);
	}
	refused(call(check_main, "check", "--sbd", "/nonexistent", "--config", "/nonexistent",
		     NULL),
		1, "/nonexistent");
	assert_int_equal(call(check_main, "check", "--sbd", "/", "--config", conf, NULL), 1);
	assert_non_null(strstr(err, "/: cannot be read"));
}

/* As `sbd create` writes it: the time is at byte 16, in the network's byte order. */
static void the_time_in_the_header_of_sbds_disk_counts(void **state)
{
	static const char header[20] = "SBD_SBD_\x02\xff\0\0\0\0\x02\0\0\0\0\x04";
	char device[BLKDEV_PATH_SIZE];
	char text[BLKDEV_PATH_SIZE + 64];

	(void)state;
	assert_true(fixture_file("sbd", 4096, device));
	assert_true(fixture_put(device, header, sizeof(header), 0));
	(void)snprintf(text, sizeof(text), "SBD_DEVICE=\"%s\"\nSBD_WATCHDOG_TIMEOUT=60\n", device);
	assert_true(fixture_file("disk", 0, path));
	assert_true(fixture_put(path, text, strlen(text), 0));
	plant(DEVICE, "sync_timeout: 4000\n  timeout: 450\n }\n}\n"
		      "totem {\n token: 6000\n}\nquorum {\n device {");
	assert_int_equal(call(check_main, "check", "--sbd", path, "--config", conf, NULL), 0);
	assert_non_null(strstr(out, "its timeout (watchdog) is 4 s: must be above 4000 ms"));
	assert_int_equal(lines_of(out), 2);
	(void)unlink(device);
}

static void times_that_are_not_given_are_named_with_what_to_write(void **state)
{
	static const struct {
		const char *keys;
		const char *line;
	} table[] = {
		{ "",
		  "timeout = (not given): corosync then uses 10000, and 30000 for sync_timeout, "
		  "so a takeover from a dead node takes 41.3 s, and a survivor can lose "
		  "quorum: set timeout: 375 and "
		  "sync_timeout: 750\n" },
		{ "timeout: 375\n",
		  "sync_timeout = (not given): corosync then uses 30000, so a "
		  "takeover from a dead node takes 31.5 s, and a survivor can lose quorum: set "
		  "sync_timeout: "
		  "750\n" },
		{ "sync_timeout: 900\n",
		  "timeout = (not given): corosync then uses 10000, so a "
		  "takeover from a dead node takes 11.6 s, and a survivor can lose quorum: set "
		  "timeout: "
		  "375\n" },
	};

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		char text[1024];

		(void)snprintf(text, sizeof(text),
			       "totem {\n cluster_name: demo\n token: 1000\n}\nquorum {\n"
			       " provider: corosync_votequorum\n device {\n  model: qarb\n  %s\n"
			       "  qarb {\n   disk: san1\n  }\n }\n}\nnodelist {\n%s}\n",
			       table[i].keys, good_nodes);
		write_conf(text);
		assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
		if (lines_of(out) != 2 || strstr(out, table[i].line) == NULL)
			fail_msg("'%s': no '%s' in:\n%s", table[i].keys, table[i].line, out);
	}
}

static void a_witness_on_a_node_of_the_cluster_is_warned_of(void **state)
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

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		char text[1024];

		(void)snprintf(text, sizeof(text),
			       "totem {\n cluster_name: demo\n}\nquorum {\n"
			       " provider: corosync_votequorum\n device {\n  model: qarb\n"
			       "  timeout: 1125\n  sync_timeout: 2250\n  qarb {\n   witness: %s\n"
			       "  }\n }\n}\nnodelist {\n%s}\n",
			       table[i].witness,
			       NODE(1, "ring1_addr: 2001:db8::1")
				       NAMED(2, "name: n2.example.org\n  ring0_addr: 192.0.2.2"));
		write_conf(text);
		assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
		if (lines_of(out) != (table[i].warned ? 2u : 1u) ||
		    (strstr(out, ": this is a node of the cluster: ") != NULL) != table[i].warned)
			fail_msg("'%s':\n%s", table[i].witness, out);
	}
}

/* With the times that suit a token of 3000. */
static void times_of_totem_that_cost_quorum_are_named_by_check_and_timing(void **state)
{
	static const struct {
		const char *totem;
		const char *begin; /* NULL: no warning */
		const char *harm;
	} table[] = {
		{ "consensus: 200", "totem.consensus = 200: ", "a survivor loses quorum" },
		{ "consensus: 1200", "totem.consensus = 1200: ", "a survivor can lose quorum" },
		{ "consensus: 3000", NULL, NULL },
		{ "token: 1000", "takeover time = 5107 ms: ", "a survivor loses quorum" },
		{ "heartbeat_failures_allowed: 1",
		  "totem.heartbeat_failures_allowed = (a timer of 764 ms): ",
		  "can lose quorum for a while: remove" },
		{ "heartbeat_failures_allowed: 3",
		  "totem.heartbeat_failures_allowed = (a timer of 2192 ms): ",
		  "can lose quorum for a while if the machine is busy" },
		{ "heartbeat_failures_allowed: 3\n token_retransmit: 50\n max_network_delay: 10",
		  "totem.heartbeat_failures_allowed = (a timer of 160 ms): ", "can lose quorum" },
		/* Totem switches a timer off that is not shorter than the token. */
		{ "heartbeat_failures_allowed: 5", NULL, NULL },
		{ "token: 7000", NULL, NULL },
		{ "token: 10000", "totem.token = 10000: ", "loses quorum if it pauses" },
		{ "token: 30000",
		  "totem.token = 30000: ", "loses quorum if it pauses for 1125 ms" },
		{ "consensus: 20000", NULL, NULL },
	};

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		char text[1024];

		(void)snprintf(text, sizeof(text),
			       "totem {\n cluster_name: demo\n %s\n}\nquorum {\n"
			       " provider: corosync_votequorum\n device {\n  model: qarb\n"
			       "  timeout: 1125\n  sync_timeout: 2250\n  qarb {\n   disk: san1\n"
			       "   dead_ms: 2250\n  }\n }\n}\nnodelist {\n%s}\n",
			       table[i].totem, good_nodes);
		write_conf(text);
		for (int timing = 0; timing <= 1; timing++) {
			const char *line;

			assert_int_equal(call(timing ? timing_main : check_main, "command",
					      "--config", conf, NULL),
					 0);
			line = strstr(out, "warning: ");
			if (table[i].begin == NULL
				    ? line != NULL
				    : line == NULL || strstr(line, table[i].harm) == NULL ||
					      strstr(line, table[i].begin) != strchr(line, ' ') + 1)
				fail_msg("'%s':\n%s", table[i].totem, out);
		}
	}
}

static void a_small_token_needs_a_time_for_its_links(void **state)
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

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		char text[1024];

		(void)snprintf(text, sizeof(text),
			       "totem {\n cluster_name: demo\n %s\n}\nquorum {\n"
			       " provider: corosync_votequorum\n device {\n  model: qarb\n"
			       "  timeout: 160\n  sync_timeout: 320\n  qarb {\n   disk: san1\n"
			       "  }\n }\n}\nnodelist {\n%s}\n",
			       table[i].totem, good_nodes);
		write_conf(text);
		assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
		/* These times are too short for the default token, which has a line of its own. */
		if (lines_of(out) != (table[i].warned || table[i].totem[0] == 0 ? 2u : 1u) ||
		    (strstr(out, "knet_ping_timeout = (not given): ") != NULL) != table[i].warned)
			fail_msg("'%s':\n%s", table[i].totem, out);
	}
}

/* dead_ms follows the storage, so totem's token must become longer. */
static void a_failover_of_multipath_takes_a_longer_token(void **state)
{
	static const char multipath[] = "dead_ms: 25000\n  }\n  timeout: 12500\n"
					"  sync_timeout: 25000\n }\n}\ntotem {\n token: %s\n}\n"
					"quorum {\n device {\n  qarb {\n";
	char text[sizeof(multipath) + 8];

	(void)state;
	(void)snprintf(text, sizeof(text), multipath, "1000");
	plant(QARB, text);
	assert_int_equal(call(timing_main, "timing", "--config", conf, NULL), 0);
	assert_non_null(
		strstr(out, "\nwarning: the takeover time is 54528 ms longer than corosync needs"));
	assert_non_null(strstr(out, "and so is each failover: raise totem.token by 24790 ms"));
	(void)snprintf(text, sizeof(text), multipath, "26000");
	plant(QARB, text);
	assert_int_equal(call(timing_main, "timing", "--config", conf, NULL), 0);
	assert_null(strstr(out, "warning"));
	assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
	assert_null(strstr(out, "warning"));
}

/* A program in the place of corosync, which says this and ends with this status. */
static void put_corosync(const char *said, int status)
{
	static char folder[BLKDEV_PATH_SIZE];
	char program[BLKDEV_PATH_SIZE];
	char text[1024];

	fixture_path(".", folder);
	programs = folder;
	assert_true(fixture_file("corosync", 0, program));
	(void)snprintf(text, sizeof(text),
		       "#!/bin/sh\n[ \"$1 $2\" = '-t -c' ] || exit 0\n%s\nexit %d\n", said, status);
	assert_true(fixture_put(program, text, strlen(text), 0));
	assert_int_equal(chmod(program, 0755), 0);
}

/* Unless a test puts another one there, corosync accepts every file. */
static int make_folder_with_corosync(void **state)
{
	if (make_folder(state) != 0)
		return -1;
	put_corosync("", 0);
	return 0;
}

static int restore_corosync(void **state)
{
	(void)state;
	user = 0;
	put_corosync("", 0);
	return 0;
}

static void a_corosync_that_was_not_asked_is_reported(void **state)
{
	(void)state;
	plant(TOTEM, "");
	put_corosync("", 8);
	user = 1000;
	assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
	assert_string_equal(out, "configuration good: 2 nodes, 1 arbiter\n"
				 "note: 'corosync -t' was skipped, because it needs root: "
				 "corosync may still refuse this file\n");
	user = 0;
	programs = "/nonexistent";
	assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
	assert_non_null(strstr(out, "was skipped, because corosync was not found: "));
}

static void what_corosync_does_not_start_with_is_not_good(void **state)
{
	(void)state;
	plant(TOTEM, "");
	put_corosync("", 0);
	assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
	put_corosync("echo 'line 7: Line too long' >&2", 8);
	refused(call(check_main, "check", "--config", conf, NULL), 1,
		"qarbctl: corosync does not start with it: line 7: Line too long\n");
	put_corosync("echo 'Dec 23 00:00:00 warning [MAIN  ] old' >&2\n"
		     "echo 'Dec 23 00:00:00 error   [MAIN  ] no address' >&2\n"
		     "echo 'Dec 23 00:00:00 error   [MAIN  ] exiting' >&2",
		     8);
	refused(call(check_main, "check", "--config", conf, NULL), 1,
		"qarbctl: corosync does not start with it: no address\n");
	/* An administrator's machine is none of the nodes. */
	put_corosync("echo 'No valid name found for local host' >&2", 8);
	assert_int_equal(call(check_main, "check", "--config", conf, NULL), 0);
	assert_non_null(strstr(out, "\nwarning: this machine is not in the node list"));
	/* It writes to its log alone. */
	put_corosync("", 8);
	refused(call(check_main, "check", "--config", conf, NULL), 1, "its log says why");
}

/* `check -c <(ssh node cat /etc/corosync/corosync.conf)`: corosync is to read it, too. */
static void what_can_be_read_only_once_is_judged_as_a_file_is(void **state)
{
	static const char faulty[] = "quorum {\n";
	char fifo[BLKDEV_PATH_SIZE], text[2048];
	size_t size;
	FILE *f;

	(void)state;
	plant(TOTEM, "");
	f = fopen(conf, "re");
	assert_non_null(f);
	size = fread(text, 1, sizeof(text), f);
	assert_int_equal(fclose(f), 0);
	put_corosync(
		"PATH=/usr/bin:/bin; grep -q '^nodelist' \"$3\" && exit 0; echo 'it is empty' >&2",
		8);
	for (int bad = 0; bad <= 1; bad++) {
		int ends[2];

		assert_int_equal(pipe(ends), 0);
		assert_true(write(ends[1], bad ? faulty : text, bad ? sizeof(faulty) - 1 : size) >
			    0);
		assert_int_equal(close(ends[1]), 0);
		(void)snprintf(fifo, sizeof(fifo), "/dev/fd/%d", ends[0]);
		if (bad)
			refused(call(check_main, "check", "--config", fifo, NULL), 1, fifo);
		else
			assert_int_equal(call(check_main, "check", "--config", fifo, NULL), 0);
		assert_int_equal(close(ends[0]), 0);
	}
}

static void wrong_words_are_explained_in_one_line(void **state)
{
	(void)state;
	refused(call(check_main, "check", "--frob", NULL), 2, "'--frob'");
	refused(call(check_main, "check", "file", NULL), 2, "'file'");
	refused(call(check_main, "check", "--config", "/nonexistent", NULL), 1, "/nonexistent");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_good_configuration_gives_no_line_but_that),
		cmocka_unit_test(each_planted_fault_has_its_one_line),
		cmocka_unit_test(a_label_that_no_disk_has_is_named),
		cmocka_unit_test(without_evictions_names_are_not_missed),
		cmocka_unit_test(other_transports_take_large_node_ids),
		cmocka_unit_test(a_tie_breaker_of_one_node_is_for_two),
		cmocka_unit_test(a_name_that_the_kernel_gives_anew_is_warned_of),
		cmocka_unit_test(one_disk_by_two_paths_is_warned_of),
		cmocka_unit_test(the_watchdog_of_sbd_outlasts_sync_timeout),
		cmocka_unit_test(the_time_in_the_header_of_sbds_disk_counts),
		cmocka_unit_test(times_that_are_not_given_are_named_with_what_to_write),
		cmocka_unit_test(a_witness_on_a_node_of_the_cluster_is_warned_of),
		cmocka_unit_test(times_of_totem_that_cost_quorum_are_named_by_check_and_timing),
		cmocka_unit_test(a_small_token_needs_a_time_for_its_links),
		cmocka_unit_test(a_failover_of_multipath_takes_a_longer_token),
		cmocka_unit_test_teardown(a_corosync_that_was_not_asked_is_reported,
					  restore_corosync),
		cmocka_unit_test_teardown(what_corosync_does_not_start_with_is_not_good,
					  restore_corosync),
		cmocka_unit_test_teardown(what_can_be_read_only_once_is_judged_as_a_file_is,
					  restore_corosync),
		cmocka_unit_test(wrong_words_are_explained_in_one_line),
	};

	return cmocka_run_group_tests(tests, make_folder_with_corosync, remove_folder);
}
