/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How the decider reads slots, alone and together with a write. */
#include "fixture_diskio.h"
#include "qarbd/decider/decider.h"
#include "wire/headwire.h"

/* Put a slot into the place where the last read was asked to put it. */
static void fill(uint32_t low, uint32_t index, uint32_t copy, uint64_t sequence)
{
	slot.sequence = sequence;
	slotwire_encode(&slot, uuid, index, copy,
			shm->buffer[0] + SHM_WRITE_SIZE + (size_t)(index - low) * SHM_PAIR_SIZE +
				(size_t)copy * SLOTWIRE_SIZE);
}

static void one_read_spans_the_slots_and_reports_each(void **)
{
	open_disk();
	diskio_read(&diskio, 16, slot_bit(2) | slot_bit(5), T0);
	assert_int_equal(shm->diskio[0].read.offset, OFFSET + 2 * 8192);
	assert_int_equal(shm->diskio[0].read.size, 4 * 8192);
	fill(2, 2, 0, 8);
	fill(2, 2, 1, 9);
	fill(2, 5, 0, 21);
	fill(2, 5, 1, 20);
	worker_ends(&shm->diskio[0].read, RC_OK, T0 + 1, T0 + 3);
	assert_true(next(T0 + 3));
	assert_int_equal(event.type, EVENT_READ_DONE);
	assert_int_equal(event.u.io.mask, slot_bit(2) | slot_bit(5));
	assert_int_equal(event.u.io.slots[2].rc, RC_OK);
	assert_int_equal(event.u.io.slots[2].slot.sequence, 9);
	assert_int_equal(event.u.io.slots[2].copy, 1);
	assert_int_equal(event.u.io.slots[5].slot.sequence, 21);
	assert_int_equal(event.u.io.slots[5].copy, 0);
}

static void a_torn_copy_is_read_again_until_the_same_pair_is_seen_twice(void **)
{
	open_disk();
	diskio_read(&diskio, 17, slot_bit(0) | slot_bit(1), T0);
	fill(0, 0, 0, 4);
	fill(0, 0, 1, 5);
	fill(0, 1, 0, 30);
	fill(0, 1, 1, 31);
	shm->buffer[0][SHM_WRITE_SIZE + 8192 + 4096 + 900] ^= 1;
	worker_ends(&shm->diskio[0].read, RC_OK, T0 + 1, T0 + 2);
	/* Slot 0 is settled: slot 1 alone is read again. */
	assert_false(next(T0 + 2));
	assert_true(outstanding(&shm->diskio[0].read));
	assert_int_equal(shm->diskio[0].read.offset, OFFSET + 8192);
	assert_int_equal(shm->diskio[0].read.size, 8192);
	/* Another pair than before: caught while it is being written. */
	fill(1, 1, 0, 32);
	fill(1, 1, 1, 31);
	shm->buffer[0][SHM_WRITE_SIZE + 4096 + 901] ^= 1;
	worker_ends(&shm->diskio[0].read, RC_OK, T0 + 3, T0 + 4);
	assert_false(next(T0 + 4));
	/* The very same pair: corrupt, the other copy counts. */
	worker_ends(&shm->diskio[0].read, RC_OK, T0 + 5, T0 + 6);
	assert_true(next(T0 + 6));
	assert_int_equal(event.u.io.outcome, IO_DONE);
	assert_int_equal(event.u.io.slots[1].rc, RC_OK);
	assert_int_equal(event.u.io.slots[1].slot.sequence, 32);
	assert_int_equal(event.u.io.slots[0].slot.sequence, 5);
	/* It began with the first of the reads and ended with the last. */
	assert_int_equal(event.u.io.start_ms, T0 + 1);
	assert_int_equal(event.u.io.end_ms, T0 + 6);
}

static void a_slot_that_never_settles_is_unreadable(void **)
{
	int rounds = 0;

	open_disk();
	diskio_read(&diskio, 18, slot_bit(0), T0);
	do {
		fill(0, 0, 0, (uint64_t)(100 + rounds));
		fill(0, 0, 1, (uint64_t)(100 + rounds));
		shm->buffer[0][SHM_WRITE_SIZE + 700] ^= 1;
		worker_ends(&shm->diskio[0].read, RC_OK, T0, T0);
		assert_true(++rounds < 100);
	} while (!next(T0));
	assert_int_not_equal(event.u.io.slots[0].rc, RC_OK);
}

/* disk init leaves a slot without a node all zero, and a torn first write leaves it so; a stray bit
 * in copy 0, which is not the first that is written, makes it an unreadable one. */
static void a_slot_that_was_never_written_is_reported_as_such(void **)
{
	uint8_t *blocks;

	open_disk();
	blocks = shm->buffer[0] + SHM_WRITE_SIZE;
	memset(blocks, 0, (size_t)2 * SHM_PAIR_SIZE);
	diskio_read(&diskio, 15, slot_bit(4), T0);
	worker_ends(&shm->diskio[0].read, RC_OK, T0, T0 + 1);
	assert_true(next(T0 + 1));
	assert_int_equal(event.u.io.slots[4].rc, RC_OK);
	assert_int_equal(event.u.io.slots[4].slot.node_id, 0);
	assert_int_equal(event.u.io.slots[4].slot.sequence, 0);
	blocks[SHM_PAIR_SIZE - 1] = 1;
	diskio_read(&diskio, 16, slot_bit(4), T0 + 1);
	/* As any torn copy, it counts only when the same pair was read twice. */
	for (int i = 0; i < 2; i++) {
		worker_ends(&shm->diskio[0].read, RC_OK, T0 + 1, T0 + 2);
		assert_int_equal(next(T0 + 2), i == 1);
	}
	assert_int_equal(event.u.io.slots[4].rc, RC_OK);
	assert_int_equal(event.u.io.slots[4].slot.node_id, 0);
	blocks[SHM_PAIR_SIZE / 2 - 1] = 1;
	diskio_read(&diskio, 17, slot_bit(4), T0 + 2);
	for (int i = 0; i < 2; i++) {
		worker_ends(&shm->diskio[0].read, RC_OK, T0 + 2, T0 + 3);
		assert_int_equal(next(T0 + 3), i == 1);
	}
	assert_int_equal(event.u.io.slots[4].rc, RC_BADMAGIC);
}

/* Its running owner writes it again, as any slot of which no copy verifies. */
static void zeros_where_disk_init_wrote_a_block_do_not_verify(void **)
{
	open_disk();
	memset(shm->buffer[0] + SHM_WRITE_SIZE, 0, SHM_PAIR_SIZE);
	diskio_read(&diskio, 15, slot_bit(9), T0);
	for (int i = 0; i < 2; i++) {
		worker_ends(&shm->diskio[0].read, RC_OK, T0, T0 + 1);
		assert_int_equal(next(T0 + 1), i == 1);
	}
	assert_int_equal(event.u.io.slots[9].rc, RC_BADMAGIC);
}

/* One of three arbiters has read slots 4 and 5, and only slot 5 was ever written. */
static void read_blank_slot(void)
{
	const struct policy policy = {
		.hold_ms = HOLD, .poll_ms = POLL, .late_ms = LATE, .arbiter_count = 3
	};

	diskio_init(&diskio, shm, 0, &policy);
	open_disk();
	memset(shm->buffer[0], 0, SHM_BUFFER_SIZE);
	diskio_read(&diskio, 15, slot_bit(4) | slot_bit(5), T0);
	fill(4, 5, 0, 50);
	fill(4, 5, 1, 51);
	worker_ends(&shm->diskio[0].read, RC_OK, T0, T0 + 1);
	assert_false(next(T0 + 1));
	assert_true(outstanding(&shm->diskio[0].read));
	assert_int_equal(shm->diskio[0].read.offset, 0);
	assert_int_equal(shm->diskio[0].read.size, HEADWIRE_SLOT_OFFSET);
	memset(shm->buffer[0], 0, SHM_BUFFER_SIZE);
}

static void fill_header(const uint8_t id[UUID_SIZE], uint32_t copy)
{
	struct disk_header h = { .version = HEADWIRE_VERSION,
				 .version_oldest = HEADWIRE_VERSION,
				 .label = "san1",
				 .block_size = HEADWIRE_BLOCK_SIZE,
				 .slot_offset = HEADWIRE_SLOT_OFFSET,
				 .facts.slot_count = NODES_MAX,
				 .facts.map = { .count = 1, .node_id = { 5 } } };

	memcpy(h.facts.uuid, id, UUID_SIZE);
	headwire_encode(&h, copy, shm->buffer[0] + SHM_WRITE_SIZE + (size_t)copy * HEADWIRE_SIZE);
}

/* returns: the result for the blank slot. */
static enum rc end_header_read(void)
{
	worker_ends(&shm->diskio[0].read, RC_OK, T0 + 2, T0 + 3);
	assert_true(next(T0 + 3));
	assert_int_equal(event.u.io.outcome, IO_DONE);
	assert_int_equal(event.u.io.start_ms, T0);
	assert_int_equal(event.u.io.end_ms, T0 + 3);
	assert_int_equal(event.u.io.slots[5].rc, RC_OK);
	assert_int_equal(event.u.io.slots[5].slot.sequence, 51);
	return event.u.io.slots[4].rc;
}

static void with_several_arbiters_one_good_header_confirms_a_blank_slot(void **)
{
	read_blank_slot();
	fill_header(uuid, 1);
	assert_int_equal(end_header_read(), RC_OK);
}

static void a_blank_slot_of_an_emptied_arbiter_does_not_verify(void **)
{
	read_blank_slot();
	assert_int_equal(end_header_read(), RC_BADMAGIC);
}

static void a_blank_slot_of_an_arbiter_that_was_initialised_anew_does_not_verify(void **)
{
	static const uint8_t other[UUID_SIZE] = { 4, 5, 6 };

	read_blank_slot();
	fill_header(other, 0);
	fill_header(other, 1);
	assert_int_equal(end_header_read(), RC_BADMAGIC);
}

static void a_read_fails_if_the_header_cannot_be_read(void **)
{
	read_blank_slot();
	worker_ends(&shm->diskio[0].read, RC_IO, T0 + 2, T0 + 3);
	assert_true(next(T0 + 3));
	assert_int_equal(event.u.io.outcome, IO_FAILED);
	/* The next read begins with the slots. */
	diskio_read(&diskio, 16, slot_bit(5), T0 + 4);
	assert_int_equal(shm->diskio[0].read.offset, OFFSET + 5 * 8192);
}

static void the_header_is_read_again_after_the_death_of_the_worker(void **)
{
	read_blank_slot();
	worker_ends(&shm->diskio[0].read, RC_GONE, 0, T0 + 2);
	assert_false(next(T0 + 2));
	assert_true(outstanding(&shm->diskio[0].read));
	assert_int_equal(shm->diskio[0].read.offset, 0);
	fill_header(uuid, 0);
	assert_int_equal(end_header_read(), RC_OK);
}

static void a_failed_read_reports_no_slot(void **)
{
	open_disk();
	diskio_read(&diskio, 19, slot_bit(0), T0);
	worker_ends(&shm->diskio[0].read, RC_IO, T0, T0 + 1);
	assert_true(next(T0 + 1));
	assert_int_equal(event.u.io.outcome, IO_FAILED);
	assert_null(event.u.io.slots);
	assert_int_equal(event.u.io.token, 19);
}

/* The slots that the previous round read are requested together with the write. */
static void write_with_read(uint64_t mask, uint64_t now_ms)
{
	open_disk();
	memset(shm->buffer[0], 0, SHM_BUFFER_SIZE); /* slots that were never written */
	diskio_read(&diskio, 20, mask, now_ms - 100);
	worker_ends(&shm->diskio[0].read, RC_OK, now_ms - 99, now_ms - 98);
	assert_true(next(now_ms - 98));
	diskio_write(&diskio, 21, 0, 0, &slot, now_ms);
	assert_true(outstanding(&shm->diskio[0].write));
}

static void the_first_write_reads_nothing_ahead(void **)
{
	open_disk();
	diskio_write(&diskio, 21, 0, 0, &slot, T0);
	assert_false(outstanding(&shm->diskio[0].read));
}

static void a_read_that_went_along_answers_the_one_asked_for(void **)
{
	write_with_read(slot_bit(2) | slot_bit(5), T0);
	assert_true(outstanding(&shm->diskio[0].read));
	assert_int_equal(shm->diskio[0].read.offset, OFFSET + 2 * 8192);
	assert_int_equal(shm->diskio[0].read.size, 4 * 8192);
	worker_ends(&shm->diskio[0].write, RC_OK, T0, T0 + 1);
	fill(2, 2, 0, 40);
	fill(2, 2, 1, 41);
	fill(2, 5, 0, 50);
	fill(2, 5, 1, 51);
	worker_ends(&shm->diskio[0].read, RC_OK, T0 + 1, T0 + 2);
	/* Of the read the core hears only what it asked for, and when. */
	assert_true(next(T0 + 2));
	assert_int_equal(event.type, EVENT_WRITE_DONE);
	assert_false(next(T0 + 2));
	diskio_read(&diskio, 22, slot_bit(2) | slot_bit(5), T0 + 2);
	assert_true(next(T0 + 2));
	assert_int_equal(event.type, EVENT_READ_DONE);
	assert_int_equal(event.u.io.token, 22);
	assert_int_equal(event.u.io.start_ms, T0 + 1);
	assert_int_equal(event.u.io.slots[5].slot.sequence, 51);
	assert_false(outstanding(&shm->diskio[0].read));
}

static void a_read_that_went_along_may_still_be_under_way(void **)
{
	write_with_read(slot_bit(0), T0);
	worker_ends(&shm->diskio[0].write, RC_OK, T0, T0 + 1);
	assert_true(next(T0 + 1));
	diskio_read(&diskio, 22, slot_bit(0), T0 + 1);
	assert_false(next(T0 + 1));
	fill(0, 0, 0, 60);
	fill(0, 0, 1, 61);
	worker_ends(&shm->diskio[0].read, RC_OK, T0 + 1, T0 + 5);
	assert_true(next(T0 + 5));
	assert_int_equal(event.u.io.token, 22);
	assert_int_equal(event.u.io.slots[0].slot.sequence, 61);
}

/* A worker does one read at a time. So the decider waits for the outstanding read and then
 * reads again. */
static void expect_read_anew(uint64_t mask, uint64_t now_ms)
{
	bool stray = outstanding(&shm->diskio[0].read);

	diskio_read(&diskio, 22, mask, now_ms);
	if (stray) {
		worker_ends(&shm->diskio[0].read, RC_OK, now_ms, now_ms);
		assert_false(next(now_ms));
	}
	assert_true(outstanding(&shm->diskio[0].read));
	assert_int_equal(shm->diskio[0].read.offset,
			 OFFSET + (uint64_t)__builtin_ctzll(mask) * 8192);
	fill((uint32_t)__builtin_ctzll(mask), (uint32_t)__builtin_ctzll(mask), 0, 70);
	fill((uint32_t)__builtin_ctzll(mask), (uint32_t)__builtin_ctzll(mask), 1, 71);
	worker_ends(&shm->diskio[0].read, RC_OK, now_ms + 1, now_ms + 2);
	assert_true(next(now_ms + 2));
	assert_int_equal(event.type, EVENT_READ_DONE);
	assert_int_equal(event.u.io.start_ms, now_ms + 1);
}

static void a_read_of_other_slots_than_went_along_is_a_new_one(void **)
{
	write_with_read(slot_bit(0), T0);
	worker_ends(&shm->diskio[0].write, RC_OK, T0, T0 + 1);
	assert_true(next(T0 + 1));
	expect_read_anew(slot_bit(3), T0 + 1);
}

static void what_went_along_with_a_failed_write_is_not_used(void **state)
{
	for (int ended = 0; ended < 2; ended++) {
		(void)start(state);
		write_with_read(slot_bit(0), T0);
		worker_ends(&shm->diskio[0].write, RC_IO, T0, T0 + 1);
		if (ended == 1)
			worker_ends(&shm->diskio[0].read, RC_OK, T0 + 1, T0 + 2);
		assert_true(next(T0 + 2));
		assert_int_equal(event.u.io.outcome, IO_FAILED);
		expect_read_anew(slot_bit(0), T0 + 4);
	}
}

static void what_went_along_with_a_dead_workers_write_is_not_used(void **)
{
	write_with_read(slot_bit(0), T0);
	worker_ends(&shm->diskio[0].write, RC_GONE, 0, T0 + 30);
	worker_ends(&shm->diskio[0].read, RC_GONE, 0, T0 + 30);
	assert_false(next(T0 + 30));
	assert_true(outstanding(&shm->diskio[0].write));
	assert_false(outstanding(&shm->diskio[0].read));
	worker_ends(&shm->diskio[0].write, RC_OK, T0 + 31, T0 + 32);
	assert_true(next(T0 + 32));
	expect_read_anew(slot_bit(0), T0 + 32);
}

static void what_was_read_long_before_it_was_asked_for_is_not_used(void **)
{
	write_with_read(slot_bit(0), T0);
	worker_ends(&shm->diskio[0].write, RC_OK, T0, T0 + 1);
	worker_ends(&shm->diskio[0].read, RC_OK, T0 + 1, T0 + 2);
	assert_true(next(T0 + 3 + POLL));
	expect_read_anew(slot_bit(0), T0 + 3 + POLL);
}

/* A distant witness answers the write and the read together. */
static void a_slow_read_that_has_just_ended_is_used(void **)
{
	uint64_t end_ms = T0 + 2 * POLL;

	write_with_read(slot_bit(0), T0);
	fill(0, 0, 0, 60);
	fill(0, 0, 1, 61);
	worker_ends(&shm->diskio[0].write, RC_OK, T0, end_ms);
	worker_ends(&shm->diskio[0].read, RC_OK, T0, end_ms);
	assert_true(next(end_ms));
	diskio_read(&diskio, 22, slot_bit(0), end_ms);
	assert_true(next(end_ms));
	assert_int_equal(event.type, EVENT_READ_DONE);
	assert_int_equal(event.u.io.start_ms, T0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(one_read_spans_the_slots_and_reports_each, start),
		cmocka_unit_test_setup(a_torn_copy_is_read_again_until_the_same_pair_is_seen_twice,
				       start),
		cmocka_unit_test_setup(a_slow_read_that_has_just_ended_is_used, start),
		cmocka_unit_test_setup(a_slot_that_never_settles_is_unreadable, start),
		cmocka_unit_test_setup(a_slot_that_was_never_written_is_reported_as_such, start),
		cmocka_unit_test_setup(zeros_where_disk_init_wrote_a_block_do_not_verify, start),
		cmocka_unit_test_setup(with_several_arbiters_one_good_header_confirms_a_blank_slot,
				       start),
		cmocka_unit_test_setup(a_blank_slot_of_an_emptied_arbiter_does_not_verify, start),
		cmocka_unit_test_setup(
			a_blank_slot_of_an_arbiter_that_was_initialised_anew_does_not_verify,
			start),
		cmocka_unit_test_setup(a_read_fails_if_the_header_cannot_be_read, start),
		cmocka_unit_test_setup(the_header_is_read_again_after_the_death_of_the_worker,
				       start),
		cmocka_unit_test_setup(a_failed_read_reports_no_slot, start),
		cmocka_unit_test_setup(the_first_write_reads_nothing_ahead, start),
		cmocka_unit_test_setup(a_read_that_went_along_answers_the_one_asked_for, start),
		cmocka_unit_test_setup(a_read_that_went_along_may_still_be_under_way, start),
		cmocka_unit_test_setup(a_read_of_other_slots_than_went_along_is_a_new_one, start),
		cmocka_unit_test_setup(what_went_along_with_a_failed_write_is_not_used, start),
		cmocka_unit_test_setup(what_went_along_with_a_dead_workers_write_is_not_used,
				       start),
		cmocka_unit_test_setup(what_was_read_long_before_it_was_asked_for_is_not_used,
				       start),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
