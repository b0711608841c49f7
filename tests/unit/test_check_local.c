/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl check`: the checks that depend on this machine's disks, sbd and corosync. */
#include "fixture_check.h"
#include "qarbctl/shared/ctl.h"

static char path[BLKDEV_PATH_SIZE];

static void a_label_that_no_disk_has_is_named(void **)
{
	static const struct config c = {
		.policy.arbiter_count = 2,
		.arbiter = { { .name = "disk", .label = "on-no-disk" },
			     { .name = "w1", .device = "witness:arbiter.example.org" } },
	};
	struct config_problems found = { .count = 0 };

	config_warn_labels(&c, &found);
	assert_int_equal(found.count, 1);
	assert_non_null(strstr(found.line[0],
			       "arbiter.disk: no disk of this node has the label "
			       "on-no-disk; 'qarbctl disk init --label on-no-disk "));
}

static void an_unstable_device_name_is_warned_of(void **)
{
	plant(SAN1, "device: /dev/sd0");
	assert_int_equal(check(), 0);
	assert_non_null(strstr(out, "san1.device = /dev/sd0: this name may refer to another disk"));
	assert_non_null(strstr(out, "san1.device = /dev/sd0: there is no such device"));
	assert_int_equal(lines_of(out), 3);
}

static void one_disk_by_two_paths_is_warned_of(void **)
{
	char text[2 * BLKDEV_PATH_SIZE];
	char directory[BLKDEV_PATH_SIZE];

	assert_true(fixture_file("disk", 4096, path));
	fixture_path(".", directory);
	(void)snprintf(
		text, sizeof(text),
		"device: %.200s\n    }\n    san2 {\n     type: disk\n     device: %.200s/disk",
		path, directory);
	plant(SAN1, text);
	assert_int_equal(check(), 0);
	assert_non_null(strstr(out, "warning: quorum.device.qarb.arbiter.san2.device = "));
	assert_non_null(strstr(out, "the same disk as that of arbiter san1"));
	/* A path that does not exist is compared only as text. */
	(void)unlink(path);
	assert_int_equal(check(), 0);
	assert_null(strstr(out, "the same disk"));
}

static void the_watchdog_of_sbd_outlasts_sync_timeout(void **)
{
	static const struct {
		const char *text;
		bool too_short;
	} table[] = {
		{ "", false },
		{ "#SBD_WATCHDOG_TIMEOUT=1\n", false },
		{ "SBD_WATCHDOG_TIMEOUT=5\n", false },
		{ "SBD_WATCHDOG_TIMEOUT=\"5\"\nSBD_WATCHDOG_TIMEOUT='2'\n", true },
		{ "SBD_DEVICE=''\n SBD_WATCHDOG_TIMEOUT=4\n", true },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		int status;

		assert_true(fixture_file("disk", 0, path));
		assert_true(fixture_put(path, table[i].text, strlen(table[i].text), 0));
		plant(DEVICE, "sync_timeout: 4000\n  timeout: 450\n }\n}\n"
			      "totem {\n token: 6000\n}\nquorum {\n device {");
		status = call(check_main, "check", "--sbd", path, "--config", conf, nullptr);
		if (table[i].too_short)
			refused(status, 1, "must be above 4000 ms (quorum.device.sync_timeout)");
		else if (status != 0 || lines_of(out) != 1)
			fail_msg("'%s':\n%s%s", table[i].text, out, err);
	}
	refused(call(check_main, "check", "--sbd", "/nonexistent", "--config", "/nonexistent",
		     nullptr),
		1, "/nonexistent");
	assert_int_equal(call(check_main, "check", "--sbd", "/", "--config", conf, nullptr), 1);
	assert_non_null(strstr(err, "/: cannot be read"));
}

static void end_consensus_is_refused_if_sbd_has_no_disk(void **)
{
	static const struct {
		const char *key, *sbd;
		int status;
	} table[] = {
		{ "end_consensus: on", "", 0 },
		{ "end_consensus: on", "SBD_PACEMAKER=yes\n", 1 },
		{ "end_consensus: on", "#SBD_DEVICE=/dev/x\nSBD_WATCHDOG_TIMEOUT=60\n", 1 },
		{ "end_consensus: on", "SBD_DEVICE=\"\"\r\n", 1 },
		{ "end_consensus: off", "SBD_PACEMAKER=yes\n", 0 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		int status;

		assert_true(fixture_file("disk", 0, path));
		assert_true(fixture_put(path, table[i].sbd, strlen(table[i].sbd), 0));
		plant(QARB, table[i].key);
		status = call(check_main, "check", "--sbd", path, "--config", conf, nullptr);
		assert_int_equal(status, table[i].status);
		if (status != 0)
			refused(status, 1,
				"end_consensus = on: must be off, because sbd has no disk");
	}
	plant(QARB, "end_consensus: on");
	assert_int_equal(call(check_main, "check", "--sbd", "/", "--config", conf, nullptr), 1);
	assert_non_null(strstr(err, "/: cannot be read"));
}

/* As `sbd create` writes it: the time is at byte 16, in the network's byte order. */
static void the_time_in_the_header_of_sbds_disk_counts(void **)
{
	static const char header[] = "SBD_SBD_\x02\xff\0\0\0\0\x02\0\0\0\0\x04";
	char device[BLKDEV_PATH_SIZE];
	char text[BLKDEV_PATH_SIZE + 64];

	assert_true(fixture_file("sbd", 4096, device));
	assert_true(fixture_put(device, header, sizeof(header), 0));
	(void)snprintf(text, sizeof(text), "SBD_DEVICE=\"%s\"\nSBD_WATCHDOG_TIMEOUT=60\n", device);
	assert_true(fixture_file("disk", 0, path));
	assert_true(fixture_put(path, text, strlen(text), 0));
	plant(DEVICE, "sync_timeout: 4000\n  timeout: 450\n }\n}\n"
		      "totem {\n token: 6000\n}\nquorum {\n device {");
	assert_int_equal(call(check_main, "check", "--sbd", path, "--config", conf, nullptr), 0);
	assert_non_null(strstr(out, "its watchdog timeout is 4 s but must be above 4000 ms"));
	assert_int_equal(lines_of(out), 2);
	(void)unlink(device);
}

/* in: msgwait_s, of a disk whose watchdog timeout is 5 s. */
static int check_beside_sbd(const char *device, const char *devices_before, uint8_t msgwait_s)
{
	uint8_t header[32] = "SBD_SBD_\x02\xff\0\0\0\0\x02\0\0\0\0\x05";
	char text[BLKDEV_PATH_SIZE + 64];

	header[31] = msgwait_s;
	if (msgwait_s != 0)
		assert_true(fixture_put(device, header, sizeof(header), 0));
	(void)snprintf(text, sizeof(text), "SBD_DEVICE=\"%s%s\"\n", devices_before, device);
	assert_true(fixture_file("disk", 0, path));
	assert_true(fixture_put(path, text, strlen(text), 0));
	return call(check_main, "check", "--sbd", path, "--config", conf, nullptr);
}

static void end_consensus_needs_a_msgwait_that_outlasts_a_stale_quorum(void **)
{
	char device[BLKDEV_PATH_SIZE];

	write_sections("token: 1000\n consensus: 20000", "timeout: 750\n sync_timeout: 1500",
		       "disk: " A_FILE "\n dead_ms: 1500\n end_consensus: on", GOOD_NODES);
	assert_true(fixture_file("sbd", 4096, device));
	refused(check_beside_sbd(device, "", 0), 1, "cannot be read as a disk of sbd");
	refused(check_beside_sbd(device, "", 10), 1, "is 10 s: it must be above 26000 ms");
	refused(check_beside_sbd(device, "/nonexistent;", 26), 1, "is 26 s");
	assert_int_equal(check_beside_sbd(device, "/nonexistent;", 27), 0);
	/* To open a FIFO blocks, like a disk that hangs. */
	assert_int_equal(unlink(device), 0);
	assert_int_equal(mkfifo(device, 0600), 0);
	refused(check_beside_sbd(device, "", 0), 1, "msgwait is not known");
	(void)unlink(device);
}

static int restore_corosync(void **)
{
	user = 0;
	put_corosync("", 0);
	return 0;
}

static void a_corosync_that_was_not_asked_is_reported(void **)
{
	plant(TOTEM, "");
	put_corosync("", 8);
	user = 1000;
	assert_int_equal(check(), 0);
	assert_string_equal(out, "configuration good: 2 nodes, 1 arbiter\n"
				 "note: 'corosync -t' was skipped, because it needs root: "
				 "corosync may still refuse this file\n");
	user = 0;
	programs = "/nonexistent";
	assert_int_equal(check(), 0);
	assert_non_null(strstr(out, "was skipped, because corosync was not found: "));
}

static void what_corosync_does_not_start_with_is_not_good(void **)
{
	plant(TOTEM, "");
	put_corosync("", 0);
	assert_int_equal(check(), 0);
	put_corosync("echo 'line 7: Line too long' >&2", 8);
	refused(check(), 1, "qarbctl: corosync does not start with it: line 7: Line too long\n");
	put_corosync("echo 'Dec 23 00:00:00 warning [MAIN  ] old' >&2\n"
		     "echo 'Dec 23 00:00:00 error   [MAIN  ] no address' >&2\n"
		     "echo 'Dec 23 00:00:00 error   [MAIN  ] exiting' >&2",
		     8);
	refused(check(), 1, "qarbctl: corosync does not start with it: no address\n");
	/* An administrator's machine is none of the nodes. */
	put_corosync("echo 'No valid name found for local host' >&2", 8);
	assert_int_equal(check(), 0);
	assert_non_null(strstr(out, "\nwarning: this machine is not in the node list"));
	/* corosync writes only to its log. */
	put_corosync("", 8);
	refused(check(), 1, "see the log of corosync");
}

/* `check -c <(ssh node cat /etc/corosync/corosync.conf)`: corosync must read it, too. */
static void a_pipe_is_checked_like_a_file(void **)
{
	static const char faulty[] = "quorum {\n";
	char fifo[BLKDEV_PATH_SIZE], text[2048];
	size_t size;
	FILE *f;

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
			refused(call(check_main, "check", "--config", fifo, nullptr), 1, fifo);
		else
			assert_int_equal(call(check_main, "check", "--config", fifo, nullptr), 0);
		assert_int_equal(close(ends[0]), 0);
	}
}

static void credentials_that_all_may_read_are_warned_of(void **)
{
	struct config_problems found = { .count = 0 };

	assert_true(fixture_file("disk", 0, path));
	assert_int_equal(chmod(path, 0600), 0);
	config_warn_secrets(path, &found);
	assert_int_equal(found.count, 0);
	assert_int_equal(chmod(path, 0644), 0);
	config_warn_secrets(path, &found);
	assert_int_equal(found.count, 1);
}

static void with_a_qnetd_sbd_must_outlast_the_sync_timeout_of_the_file(void **)
{
	static const char sbd[] = "SBD_WATCHDOG_TIMEOUT=20\n";

	assert_true(fixture_file("disk", 0, path));
	assert_true(fixture_put(path, sbd, strlen(sbd), 0));
	write_conf("totem {\n cluster_name: demo\n}\nnodelist {\n" GOOD_NODES "}\n"
		   "quorum {\n provider: corosync_votequorum\n device {\n  model: net\n"
		   "  votes: 1\n  sync_timeout: 30000\n  net {\n   host: q\n  }\n }\n}\n");
	refused(call(check_main, "check", "--sbd", path, "--config", conf, nullptr), 1,
		"must be above 30000 ms");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(with_a_qnetd_sbd_must_outlast_the_sync_timeout_of_the_file),
		cmocka_unit_test(credentials_that_all_may_read_are_warned_of),
		cmocka_unit_test_teardown(a_label_that_no_disk_has_is_named, restore_corosync),
		cmocka_unit_test_teardown(an_unstable_device_name_is_warned_of, restore_corosync),
		cmocka_unit_test_teardown(one_disk_by_two_paths_is_warned_of, restore_corosync),
		cmocka_unit_test_teardown(the_watchdog_of_sbd_outlasts_sync_timeout,
					  restore_corosync),
		cmocka_unit_test_teardown(end_consensus_is_refused_if_sbd_has_no_disk,
					  restore_corosync),
		cmocka_unit_test_teardown(the_time_in_the_header_of_sbds_disk_counts,
					  restore_corosync),
		cmocka_unit_test_teardown(
			end_consensus_needs_a_msgwait_that_outlasts_a_stale_quorum,
			restore_corosync),
		cmocka_unit_test_teardown(a_corosync_that_was_not_asked_is_reported,
					  restore_corosync),
		cmocka_unit_test_teardown(what_corosync_does_not_start_with_is_not_good,
					  restore_corosync),
		cmocka_unit_test_teardown(a_pipe_is_checked_like_a_file, restore_corosync),
	};

	return cmocka_run_group_tests(tests, make_folder_with_corosync, remove_folder);
}
