/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a witness stores, and what it shows after a stop, a crash or a restored backup. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_witness_disk.h"
#include "sys/clock.h"
#include "witness/storage/write_check.h"
#include "witness/storage/statedir.h"

/* A node with this interval is not silent for long enough to be saved during a test. */
enum { SLOW_MS = 60000 };

#define REMEMBER "cat journal.* demo.* >../before"
#define UNTOUCHED "cat journal.* demo.* | cmp -s - ../before"

static int end_all(void **state)
{
	(void)in_state("rm -f ../before");
	return end(state);
}

/* returns: the newest block of node 1, as this client reads it. */
static struct slot shown_to(const char *export)
{
	struct nbd_handle *h = connected(export);
	uint8_t uuid[UUID_SIZE];
	struct slot s;

	memset(uuid, 1, sizeof(uuid));
	assert_int_equal(raw_read(h, now, 2 * SLOTWIRE_SIZE, SLOT0), 0);
	assert_true(rest_newest(now, uuid, 0, &s) >= 0);
	nbd_close(h);
	return s;
}

static void beat_often(struct slot *s)
{
	struct nbd_handle *h = connected(NODE1);

	for (int i = 0; i < 10; i++)
		assert_int_equal(beat(h, s), 0);
	nbd_close(h);
}

static void crash(void)
{
	witness_kill();
	witness_start();
}

static void assert_no_disk(void)
{
	memset(disk, 0, sizeof(disk));
	unchanged();
	/* It is made again without force. */
	assert_int_equal(init("demo/init", 2), 0);
	unchanged();
}

/* returns: the entry of node 1 in the progress file. */
static uint64_t progress(void)
{
	uint64_t sequence[NODES_MAX];
	int dir = open(witness_state, O_RDONLY | O_CLOEXEC);

	statedir_read_progress(dir, "demo", sequence);
	(void)close(dir);
	return sequence[0];
}

static void heartbeats_and_repeats_write_nothing(void **)
{
	struct slot s = node_block(1, SLOW_MS, 0);
	struct nbd_handle *h = connected(NODE2);
	uint8_t block[SLOTWIRE_SIZE];

	witness_slot(1, 2, 4, 0, block);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT1), 0);
	beat_often(&s);
	assert_int_equal(in_state(REMEMBER), 0);
	beat_often(&s);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT1), 0);
	assert_int_equal(shown_to("demo").sequence, s.sequence);
	assert_int_equal(in_state(UNTOUCHED), 0);
	s.weight++;
	s.sequence += SEQUENCE_RANGE;
	beat_often(&s);
	assert_int_not_equal(in_state(UNTOUCHED), 0);
	nbd_close(h);
}

static void each_block_of_an_older_release_outlives_a_crash(void **)
{
	struct slot s = node_block(1, SLOW_MS, 0);

	s.reads = 0;
	beat_often(&s);
	crash();
	assert_int_equal(shown_to(NODE2).sequence, s.sequence);
	unchanged();
}

static void lost_heartbeats_are_made_up_for(void **)
{
	struct slot s = node_block(1, SLOW_MS, 0);
	struct slot shown;

	beat_often(&s);
	s.weight = 7;
	s.sequence += SEQUENCE_RANGE;
	beat_often(&s);
	crash();
	/* A clean stop in between must not make the old block look exact. */
	assert_true(shown_to("demo").sequence < s.sequence);
	stop();
	assert_true(progress() == PROGRESS_IN_JOURNAL);
	witness_start();
	shown = shown_to(NODE2);
	assert_int_equal(shown.sequence, sequence_ceiling(s.sequence));
	assert_true(slot_same_promises(&shown, &s));
	/* The owner's next heartbeat comes too late, and must not look like a rollback. */
	beat_often(&s);
	assert_int_equal(shown_to(NODE2).sequence, shown.sequence);
	crash();
	beat_often(&s);
	assert_int_equal(shown_to(NODE2).sequence, shown.sequence);
}

static void an_owner_that_is_back_first_goes_on(void **)
{
	struct slot s = node_block(1, SLOW_MS, 1);

	beat_often(&s);
	crash();
	beat_often(&s);
	assert_int_equal(shown_to(NODE2).sequence, s.sequence);
}

static void with_several_arbiters_a_lost_slot_is_shown_after_its_takeover_time(void **)
{
	struct slot s = node_block(1, SLOW_MS, 1);
	uint64_t start_ms;

	s.timings.hold_ms = 1;
	s.timings.interval_ms = 0;
	s.watchdog_ms = 400;
	/* The slot must not be saved before the crash, however slow this machine is. */
	do {
		s.sequence += SEQUENCE_RANGE;
		start_ms = clock_now_ms();
		beat_often(&s);
		witness_kill();
		start_ms = clock_now_ms() - start_ms < 900 ? clock_now_ms() : 0;
		witness_start();
	} while (start_ms == 0);
	assert_int_equal(shown_to(NODE2).sequence, sequence_ceiling(s.sequence));
	assert_true(clock_now_ms() >= start_ms + s.watchdog_ms);
}

static void a_clean_stop_leaves_a_file_that_any_release_reads(void **)
{
	struct slot s = node_block(1, SLOW_MS, 1);

	beat_often(&s);
	assert_true(progress() == PROGRESS_IN_JOURNAL);
	stop();
	assert_int_equal(progress(), s.sequence);
	assert_int_equal(in_state("rm journal.*"), 0);
	witness_start();
	assert_int_equal(shown_to(NODE2).sequence, s.sequence);
	unchanged();
}

static void the_last_heartbeat_of_a_silent_node_is_saved(void **)
{
	struct slot s = node_block(1, 10, 0);

	beat_often(&s);
	for (int i = 0; i < 3000 && progress() != s.sequence; i++)
		(void)usleep(10000);
	crash();
	assert_int_equal(shown_to(NODE2).sequence, s.sequence);
	/* The next heartbeats may be lost again, and the witness must know that. */
	s.timings.interval_ms = SLOW_MS;
	beat_often(&s);
	stop();
	witness_start();
	beat_often(&s);
	crash();
	assert_int_equal(shown_to(NODE2).sequence, sequence_ceiling(s.sequence));
}

/* The journal is put back from an older copy. */
static void a_newer_file_counts_before_the_journal(void **)
{
	struct slot s = node_block(1, SLOW_MS, 0);

	beat_often(&s);
	stop();
	assert_int_equal(in_state("mkdir copy && cp journal.* copy"), 0);
	witness_start();
	beat_often(&s);
	stop();
	assert_int_equal(in_state("cp copy/* ."), 0);
	witness_start();
	unchanged();
}

static void a_copy_of_the_file_is_not_the_disk(void **)
{
	witness_kill();
	assert_int_equal(in_state("cp -a demo.disk copy && mv copy demo.disk"), 0);
	witness_start();
	assert_no_disk();
}

/* cp writes into the file that is there, so its inode and birth time stay. */
static void older_content_of_the_same_file_is_healed_or_refused(void **)
{
	struct slot s = node_block(1, SLOW_MS, 0);

	assert_int_equal(in_state("cp demo.disk copy"), 0);
	beat_often(&s);
	stop();
	assert_int_equal(in_state("cp copy demo.disk"), 0);
	witness_start();
	unchanged();
	stop();
	assert_int_equal(in_state("cp copy demo.disk && rm journal.*"), 0);
	witness_start();
	assert_no_disk();
}

static void a_disk_whose_journal_is_missing_is_not_used(void **)
{
	struct slot s = node_block(1, SLOW_MS, 0);

	beat_often(&s);
	witness_kill();
	assert_int_equal(in_state("rm journal.*"), 0);
	witness_start();
	assert_no_disk();
}

/* Node 1 writes two changes, and then node 2 writes one. Each is a batch of journal.1. */
static void assert_damage_is_noticed(const char *command)
{
	struct slot one = node_block(1, SLOW_MS, 0);
	struct slot two = node_block(2, SLOW_MS, 0);
	struct nbd_handle *h = connected(NODE2);

	beat_often(&one);
	one.weight++;
	one.sequence += SEQUENCE_RANGE;
	beat_often(&one);
	assert_int_equal(beat(h, &two), 0);
	witness_kill();
	nbd_close(h);
	assert_int_equal(in_state(command), 0);
	witness_start();
	assert_refused(NODE1, "refused: the file demo.disk is not used: its newest blocks were in");
	assert_no_disk();
}

static void a_damaged_batch_does_not_roll_a_slot_back(void **)
{
	assert_damage_is_noticed(
		"printf x | dd of=journal.1 bs=1 seek=4096 conv=notrunc status=none");
}

/* It may have been the newer one. */
static void both_files_of_the_journal_are_needed(void **)
{
	assert_damage_is_noticed("rm journal.0");
}

/* The restart begins the second generation, in journal.0. */
static void a_damaged_first_batch_does_not_bring_back_the_older_file(void **)
{
	struct slot s = node_block(1, SLOW_MS, 0);

	s.reads = 0;
	beat_often(&s);
	crash();
	beat_often(&s);
	witness_kill();
	assert_int_equal(in_state("printf x | dd of=journal.0 conv=notrunc status=none"), 0);
	witness_start();
	unchanged();
}

static void a_new_disk_gets_nothing_from_the_journal_of_the_old_one(void **)
{
	struct slot s = node_block(1, SLOW_MS, 0);

	beat_often(&s);
	assert_int_equal(init("demo/init/force", 2), 0);
	crash();
	unchanged();
}

/* The golden disk lacks its trailing zeros. The id file names an inode, so it is made here. */
static void restore_golden(const char *release)
{
	char command[3 * BLKDEV_PATH_SIZE];

	witness_kill();
	(void)snprintf(
		command, sizeof(command),
		"cp tests/golden/witness/%s/* '%s' && cd '%s' && truncate -s 532480 demo.disk",
		release, witness_state, witness_state);
	assert_int_equal(system(command), 0);
	assert_int_equal(in_state("stat -c '%i %.9W' demo.disk >demo.id"), 0);
	witness_start();
}

static void the_state_directory_of_release_0_2_0_is_served(void **)
{
	restore_golden("0.2.0");
	witness_slot(1, 1, 6, 0, disk + SLOT0);
	witness_slot(1, 1, 5, 1, disk + SLOT0 + COPY1);
	witness_slot(1, 2, 9, 1, disk + SLOT1 + COPY1);
	unchanged();
	assert_int_equal(shown_to(NODE2).sequence, 6);
}

/* Node 1 was resting when the witness crashed. */
static void a_journal_of_format_1_is_read(void **)
{
	restore_golden("journal-1");
	assert_int_equal(shown_to(NODE2).sequence, sequence_ceiling(2 * SEQUENCE_RANGE));
	assert_int_equal(shown_to(NODE2).weight, 7);
}

#define stored(test) cmocka_unit_test_setup_teardown(test, begin, end_all)

int main(void)
{
	const struct CMUnitTest tests[] = {
		stored(heartbeats_and_repeats_write_nothing),
		stored(each_block_of_an_older_release_outlives_a_crash),
		stored(lost_heartbeats_are_made_up_for),
		stored(an_owner_that_is_back_first_goes_on),
		stored(with_several_arbiters_a_lost_slot_is_shown_after_its_takeover_time),
		stored(a_clean_stop_leaves_a_file_that_any_release_reads),
		stored(the_last_heartbeat_of_a_silent_node_is_saved),
		stored(a_newer_file_counts_before_the_journal),
		stored(a_copy_of_the_file_is_not_the_disk),
		stored(older_content_of_the_same_file_is_healed_or_refused),
		stored(a_disk_whose_journal_is_missing_is_not_used),
		stored(a_damaged_batch_does_not_roll_a_slot_back),
		stored(both_files_of_the_journal_are_needed),
		stored(a_damaged_first_batch_does_not_bring_back_the_older_file),
		stored(a_new_disk_gets_nothing_from_the_journal_of_the_old_one),
		stored(the_state_directory_of_release_0_2_0_is_served),
		stored(a_journal_of_format_1_is_read),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
