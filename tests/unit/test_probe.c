/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk probe`: what it writes (nothing, or the same content), what it prints, and its
 * calculations. */
#include "fixture_clock.h"
#include "fixture_disk.h"
#include "fixture_tool.h"
#include "base/util.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/predict/times.h"
#include "rules/timing.h"

static char path[BLKDEV_PATH_SIZE];
static uint8_t before[1024 * 1024];
static uint8_t after[1024 * 1024];

static void read_whole(uint8_t *to)
{
	FILE *f = fopen(path, "re");

	assert_non_null(f);
	assert_int_equal(fread(to, 1, sizeof(before), f), sizeof(before));
	(void)fclose(f);
}

static void make_disk(void)
{
	assert_true(fixture_file("disk", sizeof(before), path));
	if (call(disk_main, "disk", "init", "--lab", "--label", "unit", "--config", conf, path,
		 nullptr) != 0)
		fail_msg("%s", err);
}

static void bad_words_and_areas_are_refused_in_one_line(void **)
{
	make_disk();
	refused(call(disk_main, "disk", "probe", nullptr), 2, "one DEVICE is needed");
	refused(call(disk_main, "disk", "probe", path, "x", nullptr), 2, "unexpected argument 'x'");
	refused(call(disk_main, "disk", "probe", "--seconds", "0", path, nullptr), 2, "--seconds");
	refused(call(disk_main, "disk", "probe", "--seconds", "1s", path, nullptr), 2, "--seconds");
	refused(call(disk_main, "disk", "probe", "--scratch", "5", path, nullptr), 2, "--scratch");
	refused(call(disk_main, "disk", "probe", "--scratch", "4096", path, nullptr), 2,
		"--scratch requires --write");
	refused(call(disk_main, "disk", "probe", "--output-as=xml", path, nullptr), 2,
		"--output-as");
	refused(call(disk_main, "disk", "probe", "--frob", path, nullptr), 2, "--frob");
	refused(call(disk_main, "disk", "probe", "/dev/nonexistent", nullptr), 1, "no such device");
	refused(call(disk_main, "disk", "probe", "--write", "--scratch", "8192", path, nullptr), 4,
		"within the quorum disk's header and slots");
	refused(call(disk_main, "disk", "probe", "--write", "--scratch", "528384", path, nullptr),
		4, "within the quorum disk's header and slots");
	refused(call(disk_main, "disk", "probe", "--write", "--scratch", "1048576", path, nullptr),
		1, "the device ends at 1048576");
	assert_true(fixture_file("disk", sizeof(before), path));
	refused(call(disk_main, "disk", "probe", "--write", path, nullptr), 4, "no quorum disk");
	assert_true(fixture_file("disk", 100, path));
	refused(call(disk_main, "disk", "probe", path, nullptr), 1, "too small");
}

/* Such a disk works, but it has no block after the slots. */
static void the_smallest_disk_can_be_probed_only_by_reading(void **)
{
	assert_true(fixture_file("disk", 532480, path));
	if (call(disk_main, "disk", "init", "--lab", "--label", "unit", "--config", conf, path,
		 nullptr) != 0)
		fail_msg("%s", err);
	refused(call(disk_main, "disk", "probe", "--write", path, nullptr), 1,
		"large enough for a quorum disk, but --write needs 536576 bytes");
	assert_int_equal(call(disk_main, "disk", "probe", "--seconds", "1", path, nullptr), 0);
}

/* A daemon may still use it: a block written back late would be one that was there before. */
static void slots_after_a_damaged_header_are_no_scratch(void **)
{
	static const struct {
		const char *bytes;
		uint64_t at[2];
		const char *phrase;
	} table[] = {
		{ "rot", { 90, 4096 + 90 }, "quorum disk with a damaged header" },
		{ "corrupt!!", { 0, 4096 }, "quorum disk with a damaged header" },
		{ "SBD_SBD_", { 0, 4096 }, "sbd device" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		make_disk();
		if (strstr(table[i].phrase, "sbd") != nullptr)
			assert_true(fixture_file("disk", sizeof(before), path));
		for (size_t k = 0; k < 2; k++)
			assert_true(fixture_put(path, table[i].bytes, strlen(table[i].bytes),
						table[i].at[k]));
		refused(call(disk_main, "disk", "probe", "--write", "--scratch", "8192",
			     "--seconds", "1", path, nullptr),
			4, table[i].phrase);
		assert_int_equal(call(disk_main, "disk", "probe", "--write", "--scratch", "528384",
				      "--seconds", "1", path, nullptr),
				 4);
		assert_int_equal(call(disk_main, "disk", "probe", "--write", "--scratch", "532480",
				      "--seconds", "1", path, nullptr),
				 0);
	}
}

/* Two headers that verify, of two disks; one of a format that is not known. */
static void slots_of_a_disk_that_is_not_understood_are_no_scratch(void **)
{
	uint8_t block[2 * HEADWIRE_SIZE];
	struct disk_header h;

	make_disk();
	read_whole(before);
	assert_int_equal(headwire_choose(before, &h), RC_OK);
	h.facts.uuid[0] ^= 1;
	headwire_encode(&h, 1, block);
	assert_true(fixture_file("disk", sizeof(before), path));
	assert_true(fixture_put(path, before, HEADWIRE_SIZE, 0));
	assert_true(fixture_put(path, block, HEADWIRE_SIZE, HEADWIRE_SIZE));
	refused(call(disk_main, "disk", "probe", "--write", "--scratch", "8192", "--seconds", "1",
		     path, nullptr),
		4, "--scratch 8192 is within");
	for (uint32_t copy = 0; copy < HEADWIRE_COPIES; copy++)
		fixture_later_header(before + (size_t)copy * HEADWIRE_SIZE, 3, 3);
	assert_true(fixture_put(path, before, sizeof(block), 0));
	refused(call(disk_main, "disk", "probe", "--write", "--scratch", "8192", "--seconds", "1",
		     path, nullptr),
		4, "--scratch 8192 is within");
}

static void reading_changes_no_byte(void **)
{
	make_disk();
	read_whole(before);
	assert_int_equal(call(disk_main, "disk", "probe", "--seconds", "1", path, nullptr), 0);
	read_whole(after);
	assert_memory_equal(before, after, sizeof(before));
	assert_non_null(strstr(out, "writing nothing"));
	assert_non_null(strstr(out, "read: "));
	assert_null(strstr(out, "write: "));
	assert_non_null(strstr(out, "worst gap"));
	assert_non_null(strstr(out, "minimum dead_ms: "));
	assert_non_null(strstr(
		out, "with the hold_ms of this disk's header (125) a heartbeat may take 93 ms"));
}

static void writing_keeps_every_byte(void **)
{
	make_disk();
	assert_true(fixture_put(path, "spare", 5, HEADWIRE_DISK_SIZE));
	read_whole(before);
	assert_int_equal(call(disk_main, "disk", "probe", "--seconds", "1", "--write",
			      "--output-as=json", path, nullptr),
			 0);
	read_whole(after);
	assert_memory_equal(before, after, sizeof(before));
	assert_non_null(strstr(out, "\"written\": true"));
	assert_non_null(strstr(out, "\"advised_dead_ms\": "));
}

static void a_scratch_block_of_any_device_can_be_given(void **)
{
	assert_true(fixture_file("disk", sizeof(before), path));
	assert_true(fixture_put(path, "spare", 5, 4096));
	read_whole(before);
	assert_int_equal(call(disk_main, "disk", "probe", "--seconds", "1", "--write", "--scratch",
			      "4096", path, nullptr),
			 0);
	read_whole(after);
	assert_memory_equal(before, after, sizeof(before));
	assert_non_null(strstr(out, "no quorum disk"));
	assert_non_null(strstr(out, "write: "));
}

static void sums_are_those_of_the_values(void **)
{
	struct disk_latency s;

	memset(&s, 0, sizeof(s));
	for (int i = 0; i < 99; i++)
		disk_probe_add(&s, 124);
	disk_probe_add(&s, 125);
	assert_int_equal(s.bucket[0], 99);
	assert_int_equal(s.bucket[1], 1);
	assert_int_equal(disk_probe_within_us(&s, 990), 125);
	assert_int_equal(disk_probe_within_us(&s, 1000), 125);
	assert_int_equal(s.worst_us, 125);
	disk_probe_add(&s, UINT64_MAX / 2);
	assert_int_equal(s.bucket[DISK_PROBE_BUCKETS - 1], 1);
	assert_int_equal(disk_probe_within_us(&s, 1000), UINT64_MAX / 2);
}

static void dead_ms_leaves_the_beat_its_room(void **)
{
	static const uint64_t beat_ms[] = { 1, 50, 93, 94, 100, 300, 1000, 30000 };

	for (size_t i = 0; i < ARRAY_SIZE(beat_ms); i++) {
		uint64_t least = times_least_dead_ms(beat_ms[i] * 1000);
		uint64_t advised = times_advised_dead_ms(beat_ms[i] * 1000);

		assert_true(least >= DEAD_MS_MIN && advised >= least);
		/* T/2 - T/8 >= beat, and no smaller T does. */
		assert_true(3 * least >= 8 * beat_ms[i]);
		assert_true(least == DEAD_MS_MIN || 3 * (least - 1) < 8 * beat_ms[i]);
		assert_true(3 * advised >= 16 * beat_ms[i]);
	}
}

/* An advised value can be configured. */
static void no_dead_ms_is_advised_that_is_refused(void **)
{
	static const struct {
		uint64_t beat_us;
		const char *line;
	} table[] = {
		{ 1, "minimum dead_ms: 250; advised: 250 or more" },
		{ 300000, "minimum dead_ms: 800; advised: 1600 or more" },
		{ 22500000, "minimum dead_ms: 60000; advised: 120000 or more" },
		{ 22500001, "minimum dead_ms: 60001; advised: none, " },
		{ 45000000, "minimum dead_ms: 120000; advised: none, " },
		{ 45000001, "the device is too slow for any dead_ms: the maximum is 120000" },
		{ UINT64_MAX / 32, "the device is too slow for any dead_ms: " },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		const char *line = disk_probe_advise(table[i].beat_us);

		if (strncmp(line, table[i].line, strlen(table[i].line)) != 0)
			fail_msg("'%s' is not '%s...'", line, table[i].line);
	}
}

static void a_witness_is_judged_by_its_line_and_its_storage(void **)
{
	/* The fastest and the slowest request, in ms. No write takes 0 ms. */
	static const struct {
		uint64_t read[2], write[2];
		uint64_t beat, round_trip;
	} table[] = {
		/* A write and a read share one round trip. */
		{ { 150, 160 }, { 150, 155 }, 160, 151 },
		{ { 150, 160 }, { 0, 0 }, 160, 151 },
		/* The probe saw one loss, and a day will bring three in a row. */
		{ { 150, 500 }, { 150, 500 }, 1204, 151 },
		{ { 150, 3000 }, { 150, 500 }, 3000, 600 },
		/* A change waits for the flush of another node, and then for its own. */
		{ { 1, 2 }, { 301, 310 }, 610, 3 },
		{ { 1, 2 }, { 601, 610 }, 1210, 153 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		struct disk_latency reads = {}, writes = {};
		uint64_t round_trip_ms;

		for (int k = 1; k >= 0; k--) {
			disk_probe_add(&reads, table[i].read[k] * 1000);
			if (table[i].write[k] != 0)
				disk_probe_add(&writes, table[i].write[k] * 1000);
		}
		assert_int_equal(disk_probe_of_witness(&reads, &writes, &round_trip_ms),
				 table[i].beat * 1000);
		assert_int_equal(round_trip_ms, table[i].round_trip);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(bad_words_and_areas_are_refused_in_one_line),
		cmocka_unit_test(the_smallest_disk_can_be_probed_only_by_reading),
		cmocka_unit_test(slots_after_a_damaged_header_are_no_scratch),
		cmocka_unit_test(slots_of_a_disk_that_is_not_understood_are_no_scratch),
		cmocka_unit_test(reading_changes_no_byte),
		cmocka_unit_test(writing_keeps_every_byte),
		cmocka_unit_test(a_scratch_block_of_any_device_can_be_given),
		cmocka_unit_test(a_witness_is_judged_by_its_line_and_its_storage),
		cmocka_unit_test(sums_are_those_of_the_values),
		cmocka_unit_test(dead_ms_leaves_the_beat_its_room),
		cmocka_unit_test(no_dead_ms_is_advised_that_is_refused),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
