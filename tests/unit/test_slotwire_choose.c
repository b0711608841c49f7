/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which of the two copies of a slot is read. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "base/util.h"
#include "fixture_slotwire.h"
#include "tests/tools/layout/slot.h"
#include "wire/headwire.h"

/* Copy 1 is written first, copy 0 when that is complete. */
static void a_slot_whose_first_write_tears_is_blank_as_before(void **)
{
	uint8_t copies[2 * SLOTWIRE_SIZE] = {};
	struct slot_read out;
	uint64_t fingerprint;
	struct slot s;

	assert_true(slotwire_blank(copies));
	fixture_slot(&s);
	slotwire_encode(&s, uuid, SLOT, 1, copies + SLOTWIRE_SIZE);
	memset(copies + SLOTWIRE_SIZE + 512, 0, SLOTWIRE_SIZE - 512);
	assert_int_equal(slotwire_choose(copies, uuid, SLOT, &out, &fingerprint), RC_BADMAGIC);
	assert_true(slotwire_blank(copies));
	copies[SLOTWIRE_SIZE - 1] = 1;
	assert_false(slotwire_blank(copies));
}

/* Two copies of SLOT with these sequences. */
static void pair(uint8_t *copies, uint64_t sequence_0, uint64_t sequence_1)
{
	struct slot s;

	fixture_uuid(uuid);
	initial_slot(&s);
	s.sequence = sequence_0;
	slotwire_encode(&s, uuid, SLOT, 0, copies);
	s.sequence = sequence_1;
	slotwire_encode(&s, uuid, SLOT, 1, copies + SLOTWIRE_SIZE);
}

static void nothing_is_chosen_when_no_copy_verifies(void **)
{
	uint8_t copies[2 * SLOTWIRE_SIZE];
	uint8_t zero[sizeof(struct slot)] = {};
	struct slot_read out;
	uint64_t fingerprint;

	pair(copies, 7, 8);
	copies[1000] ^= 1;
	copies[SLOTWIRE_SIZE] ^= 1;
	memset(&out, 0xff, sizeof(out));
	assert_int_equal(slotwire_choose(copies, uuid, SLOT, &out, &fingerprint), RC_BADSUM);
	assert_int_equal(out.rc, RC_BADSUM);
	assert_memory_equal(&out.slot, zero, sizeof(zero));
}

static void the_older_copy_is_chosen_when_the_newer_is_torn(void **)
{
	uint8_t copies[2 * SLOTWIRE_SIZE];
	struct slot_read out;
	uint64_t fingerprint;

	pair(copies, 7, 8);
	copies[SLOTWIRE_SIZE + 4000] ^= 0x80;
	assert_int_equal(slotwire_choose(copies, uuid, SLOT, &out, &fingerprint), RC_PARTIAL);
	assert_int_equal(out.rc, RC_OK);
	assert_int_equal(out.copy, 0);
	assert_int_equal(out.slot.sequence, 7);
}

static void a_copy_with_a_right_sum_and_a_wrong_value_is_not_chosen(void **)
{
	uint8_t copies[2 * SLOTWIRE_SIZE];
	struct slot_read out;
	uint64_t fingerprint;

	pair(copies, 9, 8);
	copies[AT_STATE] = 200;
	seal(copies);
	assert_int_equal(slotwire_choose(copies, uuid, SLOT, &out, &fingerprint), RC_PARTIAL);
	assert_int_equal(out.copy, 1);
	assert_int_equal(out.slot.sequence, 8);
}

static void copies_in_each_others_place_are_not_chosen(void **)
{
	uint8_t copies[2 * SLOTWIRE_SIZE];
	uint8_t swapped[2 * SLOTWIRE_SIZE];
	struct slot_read out;
	uint64_t fingerprint;

	pair(copies, 7, 8);
	memcpy(swapped, copies + SLOTWIRE_SIZE, SLOTWIRE_SIZE);
	memcpy(swapped + SLOTWIRE_SIZE, copies, SLOTWIRE_SIZE);
	assert_int_equal(slotwire_choose(swapped, uuid, SLOT, &out, &fingerprint), RC_MISDIRECTED);
}

static void the_newest_of_two_good_copies_is_chosen(void **)
{
	static const struct {
		uint64_t sequence[2];
		uint8_t copy;
	} table[] = {
		{ { 7, 8 }, 1 },
		{ { 8, 7 }, 0 },
		{ { 0, 0 }, 0 },
		{ { 0xffffffffffffffff, 1 }, 0 },
		{ { 0x00000000ffffffff, 0x100000000 }, 1 },
	};
	uint8_t copies[2 * SLOTWIRE_SIZE];
	struct slot_read out;
	uint64_t fingerprint;

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		pair(copies, table[i].sequence[0], table[i].sequence[1]);
		assert_int_equal(slotwire_choose(copies, uuid, SLOT, &out, &fingerprint), RC_OK);
		assert_int_equal(out.rc, RC_OK);
		assert_int_equal(out.copy, table[i].copy);
		assert_true(out.slot.sequence == table[i].sequence[table[i].copy]);
	}
}

static void fingerprint_shows_any_change_of_either_copy(void **)
{
	uint8_t copies[2 * SLOTWIRE_SIZE];
	struct slot_read out;
	uint64_t first;
	uint64_t again;

	pair(copies, 7, 8);
	(void)slotwire_choose(copies, uuid, SLOT, &out, &first);
	for (size_t at = 0; at < sizeof(copies); at += 1) {
		copies[at] ^= 0x11;
		(void)slotwire_choose(copies, uuid, SLOT, &out, &again);
		assert_true(first != again);
		copies[at] ^= 0x11;
	}
	(void)slotwire_choose(copies, uuid, SLOT, &out, &again);
	assert_true(first == again);
	/* A whole other good block in copy 0, and then in copy 1. */
	pair(copies, 9, 8);
	(void)slotwire_choose(copies, uuid, SLOT, &out, &again);
	assert_true(first != again);
	pair(copies, 7, 10);
	(void)slotwire_choose(copies, uuid, SLOT, &out, &again);
	assert_true(first != again);
}

static void the_mark_that_release_0_5_0_wrote_is_read(void **)
{
	FILE *disk = fopen("tests/golden/stored/0.5.0/marked-disk", "rb");
	uint8_t head[HEADWIRE_SLOT_OFFSET], copies[SLOTWIRE_COPIES * SLOTWIRE_SIZE];
	struct disk_header header;

	assert_non_null(disk);
	assert_int_equal(fread(head, sizeof(head), 1, disk), 1);
	assert_int_equal(headwire_decode(head, 0, &header), RC_OK);
	for (uint32_t i = 0; i < 2; i++) {
		struct slot_read out;
		uint64_t fingerprint;

		assert_int_equal(fread(copies, sizeof(copies), 1, disk), 1);
		assert_int_equal(slotwire_choose(copies, header.facts.uuid, i, &out, &fingerprint),
				 RC_OK);
		assert_int_equal(out.slot.node_id, i + 1);
		assert_int_equal(out.slot.hints & 0x400, out.slot.node_id == 1 ? 0x400 : 0);
	}
	assert_int_equal(fclose(disk), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_slot_whose_first_write_tears_is_blank_as_before),
		cmocka_unit_test(nothing_is_chosen_when_no_copy_verifies),
		cmocka_unit_test(the_older_copy_is_chosen_when_the_newer_is_torn),
		cmocka_unit_test(a_copy_with_a_right_sum_and_a_wrong_value_is_not_chosen),
		cmocka_unit_test(copies_in_each_others_place_are_not_chosen),
		cmocka_unit_test(the_newest_of_two_good_copies_is_chosen),
		cmocka_unit_test(fingerprint_shows_any_change_of_either_copy),
		cmocka_unit_test(the_mark_that_release_0_5_0_wrote_is_read),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
