/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sbd's settings, as `qarbctl check` and the daemon read them. */
#include "fixture_tool.h"
#include "base/util.h"
#include "config/config.h"

static struct config_problems warnings;
static char path[BLKDEV_PATH_SIZE];
static sbd_ask *ask; /* nullptr: no disk may be waited for */

static enum rc check_text(const char *text, uint32_t sync_timeout_ms)
{
	struct policy y;

	memset(&y, 0, sizeof(y));
	y.sync_timeout_ms = sync_timeout_ms;
	assert_true(fixture_file("disk", 0, path));
	assert_true(fixture_put(path, text, strlen(text), 0));
	return sbd_warn(path, ask, &y, &warnings);
}

/* Two disks of sbd, the first of which cannot be read. */
static bool read_second(const char *device, uint32_t *seconds)
{
	*seconds = 7;
	return strcmp(device, "/dev/y") == 0;
}

static void a_watchdog_that_does_not_outlast_a_decision_is_warned_of(void **)
{
	static const struct {
		const char *text;
		uint32_t sync_timeout_ms;
		uint32_t count;
	} table[] = {
		{ "SBD_WATCHDOG_TIMEOUT=5\n", 4999, 0 },
		{ "SBD_WATCHDOG_TIMEOUT=5\n", 5000, 1 },
		{ "SBD_WATCHDOG_TIMEOUT='5'", 30000, 1 },
		{ "SBD_WATCHDOG_TIMEOUT=5\nSBD_WATCHDOG_TIMEOUT=60\n", 30000, 0 },
		{ "# SBD_WATCHDOG_TIMEOUT=6\n", 4000, 0 },
		{ "# SBD_WATCHDOG_TIMEOUT=6\n", 5000, 1 },
		{ "MY_SBD_WATCHDOG_TIMEOUT=6\n", 5000, 1 },
		{ "SBD_WATCHDOG_TIMEOUT=\"60\" \n", 30000, 0 },
		{ "SBD_WATCHDOG_TIMEOUT = 3\n", 4000, 1 },
		{ "SBD_OPTS=\"-v \\\n-1 3\"\n", 4000, 1 },
		/* sbd's own 5 s. */
		{ "SBD_WATCHDOG_TIMEOUT=\n", 30000, 1 },
		{ "SBD_DEVICE=\"\"\n", 5000, 1 },
		/* The time on the disk counts, and is not looked at. */
		{ "SBD_DEVICE=/dev/x\nSBD_WATCHDOG_TIMEOUT=5\n", 30000, 0 },
		{ "", 30000, 1 },
		{ "SBD_WATCHDOG_TIMEOUT=1m\n", 59999, 0 },
		{ "SBD_WATCHDOG_TIMEOUT=5s\n", 4000, 0 },
		{ "SBD_WATCHDOG_TIMEOUT=5900ms\n", 5000, 1 },
		{ "SBD_OPTS=\"-v -1 5\"\nSBD_WATCHDOG_TIMEOUT=60\n", 7500, 1 },
		{ "SBD_OPTS=-160\n", 7500, 0 },
		{ "SBD_OPTS=-1\n", 4000, 0 },
		/* Whatever sbd makes of these. */
		{ "SBD_WATCHDOG_TIMEOUT=\"0.5\"\n", 4000, 1 },
		{ "SBD_WATCHDOG_TIMEOUT=${X:-1}\n", 4000, 1 },
		{ "SBD_WATCHDOG_TIMEOUT=-5\n", 4000, 1 },
		{ "SBD_WATCHDOG_TIMEOUT=18446744073709551615\n", 30000, 1 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		warnings.count = 0;
		assert_int_equal(check_text(table[i].text, table[i].sync_timeout_ms), RC_OK);
		if (warnings.count != table[i].count)
			fail_msg("'%s' with %u ms: %u lines", table[i].text,
				 table[i].sync_timeout_ms, warnings.count);
	}
}

static void with_disks_the_time_of_the_first_that_can_be_read_counts(void **)
{
	static const char two[] = "SBD_DEVICE=\"/dev/x;/dev/y\"\nSBD_WATCHDOG_TIMEOUT=60\n";

	ask = read_second;
	warnings.count = 0;
	assert_int_equal(check_text(two, 6999), RC_OK);
	assert_int_equal(warnings.count, 0);
	assert_int_equal(check_text(two, 7000), RC_OK);
	assert_int_equal(warnings.count, 1);
	assert_non_null(strstr(
		warnings.line[0],
		"SBD_DEVICE = /dev/y: its watchdog timeout is 7 s but must be above 7000 ms"));
	assert_int_equal(check_text("SBD_DEVICE=/dev/x\n", 100), RC_OK);
	assert_int_equal(warnings.count, 2);
	assert_non_null(strstr(warnings.line[1], "SBD_DEVICE = /dev/x: cannot be read here"));
	ask = nullptr;
}

static void what_is_no_number_is_shown_as_it_is(void **)
{
	warnings.count = 0;
	assert_int_equal(check_text("SBD_WATCHDOG_TIMEOUT=\"0.5\"\n", 1000), RC_OK);
	assert_non_null(strstr(warnings.line[0], "SBD_WATCHDOG_TIMEOUT = 0.5 ("));
	assert_non_null(strstr(warnings.line[0], "must be a whole number of seconds"));
	warnings.count = 0;
	assert_int_equal(check_text("", 6000), RC_OK);
	assert_non_null(strstr(warnings.line[0], "SBD_WATCHDOG_TIMEOUT = (not given: 5) ("));
}

static void what_is_no_file_is_reported(void **)
{
	struct policy y;

	memset(&y, 0, sizeof(y));
	warnings.count = 0;
	assert_int_equal(sbd_warn("/", nullptr, &y, &warnings), RC_IO);
	assert_int_equal(warnings.count, 0);
}

static void the_line_comes_behind_those_that_are_there(void **)
{
	warnings.count = 1;
	(void)snprintf(warnings.line[0], CONFIG_LINE_SIZE, "first");
	assert_int_equal(check_text("SBD_WATCHDOG_TIMEOUT=5\n", 6000), RC_OK);
	assert_int_equal(warnings.count, 2);
	assert_string_equal(warnings.line[0], "first");
	assert_ptr_equal(strstr(warnings.line[1], "SBD_WATCHDOG_TIMEOUT = 5 ("), warnings.line[1]);
	assert_non_null(strstr(warnings.line[1], path));
	assert_non_null(strstr(warnings.line[1], "above 6000 ms"));
}

static void a_given_file_that_is_not_there_is_reported(void **)
{
	struct policy y;

	memset(&y, 0, sizeof(y));
	warnings.count = 0;
	assert_int_equal(sbd_warn("/nonexistent/sbd", nullptr, &y, &warnings), RC_NOTFOUND);
	assert_int_equal(warnings.count, 0);
}

static uint32_t limit_of(const char *text)
{
	assert_true(fixture_file("disk", 0, path));
	assert_true(fixture_put(path, text, strlen(text), 0));
	return sbd_sync_limit_ms(path);
}

static void sync_timeout_is_limited_by_the_watchdog(void **)
{
	static const struct {
		const char *text;
		uint32_t limit_ms;
	} table[] = {
		{ "SBD_WATCHDOG_TIMEOUT=${X}\n", 3000 },
		{ "SBD_DEVICE=/nonexistent\nSBD_WATCHDOG_TIMEOUT=60\n", 3000 },
		{ "SBD_OPTS=-d /nonexistent\nSBD_WATCHDOG_TIMEOUT=60\n", 3000 },
		{ "# nothing\n", 3000 },
		{ "", UINT32_MAX },
		{ "SBD_WATCHDOG_TIMEOUT=1\n", 0 },
		{ "SBD_WATCHDOG_TIMEOUT=10900ms\n", 8000 },
		{ "SBD_OPTS=-1 20\nSBD_WATCHDOG_TIMEOUT=60\n", 18000 },
	};

	assert_int_equal(sbd_sync_limit_ms("/nonexistent/sbd"), 3000);
	for (size_t i = 0; i < ARRAY_SIZE(table); i++)
		assert_int_equal(limit_of(table[i].text), table[i].limit_ms);
}

static void sync_timeout_is_limited_by_the_header_of_a_disk(void **)
{
	static const struct {
		uint8_t watchdog_s, msgwait_s;
		uint32_t limit_ms;
	} table[] = { { 15, 30, 13000 }, { 15, 90, 13000 }, { 15, 21, 4000 }, { 15, 10, 0 } };
	char disk[BLKDEV_PATH_SIZE], text[2 * BLKDEV_PATH_SIZE];
	uint8_t header[32] = "SBD_SBD_";

	assert_true(fixture_file("sbd", 4096, disk));
	(void)snprintf(text, sizeof(text), "SBD_DEVICE=/nonexistent;%s\n", disk);
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		header[19] = table[i].watchdog_s;
		header[31] = table[i].msgwait_s;
		assert_true(fixture_put(disk, header, sizeof(header), 0));
		assert_int_equal(limit_of(text), table[i].limit_ms);
	}
	assert_int_equal(unlink(disk), 0);
}

static struct sbd_times times_of(const char *text)
{
	assert_true(fixture_file("disk", 0, path));
	assert_true(fixture_put(path, text, strlen(text), 0));
	return sbd_read_times(path);
}

static void the_times_count_only_if_sbd_watches_the_quorum(void **)
{
	static const struct {
		const char *text;
		uint32_t watchdog_s;
		const char *cure; /* a part of it, if the timeout is not known */
	} table[] = {
		{ "SBD_WATCHDOG_TIMEOUT=35\n", 35, "" },
		{ "SBD_WATCHDOG_TIMEOUT=35\nSBD_OPTS='-1 60'\n", 60, "" },
		{ "SBD_WATCHDOG_TIMEOUT=9\nSBD_PACEMAKER=True\n", 9, "" },
		{ "SBD_WATCHDOG_TIMEOUT=9\nSBD_PACEMAKER=no\nSBD_OPTS=-P\n", 9, "" },
		{ "SBD_PACEMAKER=no\n", 0, "SBD_PACEMAKER=yes" },
		{ "SBD_OPTS='-P -P'\n", 0, "SBD_PACEMAKER=yes" },
		{ "SBD_OPTS=-PP\n", 0, "SBD_PACEMAKER=yes" },
		{ "SBD_WATCHDOG_TIMEOUT=${X}\n", 0, "whole number" },
		{ "SBD_OPTS='-d /dev/x'\n", 0, "in SBD_DEVICE" },
		{ "SBD_DEVICE=/nonexistent\nSBD_WATCHDOG_TIMEOUT=5\n", 0, "disk readable" },
	};

	assert_false(times_of("").in_use);
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		struct sbd_times t = times_of(table[i].text);

		if (!t.in_use || t.watchdog_s != table[i].watchdog_s ||
		    strstr(t.cure, table[i].cure) == nullptr)
			fail_msg("'%s': %u s, '%s'", table[i].text, t.watchdog_s, t.cure);
	}
}

static void of_several_disks_the_worst_times_count(void **)
{
	uint8_t first[32] = "SBD_SBD_", second[32] = "SBD_SBD_";
	char disk[2][BLKDEV_PATH_SIZE], text[3 * BLKDEV_PATH_SIZE];
	struct sbd_times t;

	first[19] = 20;
	first[31] = 90;
	second[19] = 15;
	second[31] = 50;
	assert_true(fixture_file("sbd", 4096, disk[0]) && fixture_file("sbd2", 4096, disk[1]));
	assert_true(fixture_put(disk[0], first, sizeof(first), 0));
	assert_true(fixture_put(disk[1], second, sizeof(second), 0));
	(void)snprintf(text, sizeof(text), "SBD_DEVICE='%s;/nonexistent;%s'\n", disk[0], disk[1]);
	t = times_of(text);
	assert_true(t.has_disk);
	assert_int_equal(t.watchdog_s, 20);
	assert_int_equal(t.msgwait_s, 50);
	assert_true(unlink(disk[0]) == 0 && unlink(disk[1]) == 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_watchdog_that_does_not_outlast_a_decision_is_warned_of),
		cmocka_unit_test(with_disks_the_time_of_the_first_that_can_be_read_counts),
		cmocka_unit_test(what_is_no_number_is_shown_as_it_is),
		cmocka_unit_test(what_is_no_file_is_reported),
		cmocka_unit_test(the_line_comes_behind_those_that_are_there),
		cmocka_unit_test(a_given_file_that_is_not_there_is_reported),
		cmocka_unit_test(sync_timeout_is_limited_by_the_watchdog),
		cmocka_unit_test(sync_timeout_is_limited_by_the_header_of_a_disk),
		cmocka_unit_test(the_times_count_only_if_sbd_watches_the_quorum),
		cmocka_unit_test(of_several_disks_the_worst_times_count),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
