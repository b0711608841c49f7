/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Blocks that the decoder of slots must reject. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/bytes.h"
#include "base/util.h"
#include "fixture_slotwire.h"
#include "tests/tools/layout/slot.h"

static void rejects_a_block_of_zeros(void **)
{
	uint8_t block[SLOTWIRE_SIZE] = {};
	struct slot s;

	assert_int_equal(decode(block, &s), RC_BADMAGIC);
}

static void rejects_every_single_flipped_bit(void **)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct slot s;

	worst_block(block);
	for (size_t bit = 0; bit < (size_t)8 * SLOTWIRE_SIZE; bit++) {
		block[bit / 8] ^= (uint8_t)(1 << bit % 8);
		assert_int_not_equal(decode(block, &s), RC_OK);
		block[bit / 8] ^= (uint8_t)(1 << bit % 8);
	}
	assert_int_equal(decode(block, &s), RC_OK);
}

static void rejects_a_block_torn_at_any_sector(void **)
{
	uint8_t old[SLOTWIRE_SIZE];
	uint8_t torn[SLOTWIRE_SIZE];
	struct slot s;

	fixture_slot(&s);
	fixture_uuid(uuid);
	s.sequence = 1;
	s.poison_count = 3;
	slotwire_encode(&s, uuid, SLOT, 0, old);
	for (size_t at = 512; at < SLOTWIRE_SIZE; at += 512) {
		worst_block(torn);
		memcpy(torn + at, old + at, SLOTWIRE_SIZE - at);
		assert_int_equal(decode(torn, &s), RC_BADSUM);
		worst_block(torn);
		memcpy(torn, old, at);
		assert_int_equal(decode(torn, &s), RC_BADSUM);
	}
}

static void rejects_block_of_another_slot(void **)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct slot s;

	worst_block(block);
	assert_int_equal(slotwire_decode(block, uuid, SLOT + 1, 0, &s), RC_MISDIRECTED);
}

static void rejects_block_of_the_other_copy(void **)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct slot s;

	worst_block(block);
	assert_int_equal(slotwire_decode(block, uuid, SLOT, 1, &s), RC_MISDIRECTED);
}

static void rejects_block_of_another_disk(void **)
{
	uint8_t block[SLOTWIRE_SIZE];
	uint8_t other[UUID_SIZE];
	struct slot s;

	worst_block(block);
	memcpy(other, uuid, UUID_SIZE);
	other[UUID_SIZE - 1] ^= 1;
	assert_int_equal(slotwire_decode(block, other, SLOT, 0, &s), RC_BADUUID);
}

static void rejects_another_format_version(void **)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct slot s;

	worst_block(block);
	bytes_store_u32(block + AT_VERSION, SLOTWIRE_VERSION + 1);
	seal(block);
	assert_int_equal(decode(block, &s), RC_BADVERSION);
}

static void rejects_stores_that_no_release_writes(void **)
{
	static const struct {
		size_t at;
		uint32_t value;
	} wrong[] = {
		{ AT_ARBITER_COUNT, 1 }, { AT_ARBITER_COUNT, ARBITERS_MAX + 1 },
		{ AT_ARBITER_COUNT, 2 }, { AT_ARBITER_COUNT + 4, 1 },
		{ AT_ARBITERS + 48, 1 }, { AT_CHANGES, 1 },
		{ AT_START, 9 },	 { AT_CLAIM, 0 },
	};
	uint8_t block[SLOTWIRE_SIZE];
	struct slot s;

	fixture_uuid(uuid);
	for (size_t i = 0; i < ARRAY_SIZE(wrong); i++) {
		of_three_stores(&s);
		slotwire_encode(&s, uuid, SLOT, 0, block);
		bytes_store_u32(block + wrong[i].at, wrong[i].value);
		seal(block);
		if (decode(block, &s) != RC_BADVALUE)
			fail_msg("entry %zu (offset %zu) was taken", i, wrong[i].at);
	}
}

/* Content that a later release adds to format 2 is not ignored. */
static void rejects_a_block_of_format_2_that_holds_more(void **)
{
	static const struct {
		size_t at;
		uint32_t value;
	} more[] = {
		{ AT_AHEAD, AHEAD_NONE }, { AT_AHEAD, AHEAD_WITHDRAWN + 1 },
		{ AT_ARBITERS, 1 },	  { AT_CHANGES, 1 },
		{ AT_READS + 8, 1 },	  { AT_VIEW_INCARNATION - 4, 1 },
	};
	uint8_t block[SLOTWIRE_SIZE];
	struct slot s;

	fixture_uuid(uuid);
	for (size_t i = 0; i < ARRAY_SIZE(more); i++) {
		initial_slot(&s);
		s.value.grant.ahead = AHEAD_ON;
		slotwire_encode(&s, uuid, SLOT, 0, block);
		bytes_store_u32(block + more[i].at, more[i].value);
		seal(block);
		if (decode(block, &s) != RC_BADVALUE)
			fail_msg("entry %zu (offset %zu) was taken", i, more[i].at);
	}
}

static void rejects_values_out_of_range_although_the_sum_is_right(void **)
{
	static const struct {
		size_t at;
		uint8_t size;
		uint32_t value;
	} wrong[] = {
		{ AT_STATE, 1, SLOT_LEAVING + 1 },
		{ AT_FLAGS, 1, FLAGS_ALL + 1 },
		{ AT_CAST, 4, CAST_UNKNOWN + 1 },
		{ AT_CAST, 4, 0x80000000 },
		{ AT_AHEAD, 4, AHEAD_ON }, /* of format 2 */
		{ AT_MBAL + 12, 4, 1 },
		{ AT_LEADING + 12, 4, 1 },
		{ AT_BAL + 12, 4, 1 },
		{ AT_SEEN + 12, 4, 1 },
		{ AT_CAST_NUMBER + 12, 4, 1 },
		{ AT_ARBITERS + 6 * NUMBER_SIZE + 12, 4, 1 },
		{ AT_VIEW_RING + 12, 4, NODES_MAX + 1 },
		{ AT_VIEW_RING + 12, 4, NODES_MAX - 1 }, /* a member after the last */
		{ AT_VIEW_RING + 16, 4, 0 },		 /* node 0 */
		{ AT_VIEW_RING + 16, 4, 0xffffffff },	 /* not ascending */
		{ AT_GRANT_NUMBER + 12, 4, 1 },
		{ AT_GRANT_RING + 12, 4, 0xffffffff },
		{ AT_GRANT_RING + 16 + 4 * 63, 4, 1 },
		{ AT_GRANT_SET, 4,
		  0xffffffbf }, /* a host life of a node that is neither granted nor pending */
		{ AT_MAP, 4, NODES_MAX + 1 },
		{ AT_MAP, 4, NODES_MAX - 1 },
		{ AT_MAP + 4, 4, 1 },
		{ AT_POISON_COUNT, 4, POISON_MAX + 1 },
		{ AT_POISON_COUNT, 4, POISON_MAX - 1 },
		{ AT_POISON_COUNT + 4, 4, 1 },
		{ AT_POISON + 12, 4, 1 },
		{ AT_TAIL, 1, 1 },
		{ AT_SUM - 1, 1, 1 },
	};
	uint8_t block[SLOTWIRE_SIZE];
	struct slot s;
	struct slot before;

	memset(&s, 0x5a, sizeof(s));
	before = s;
	for (size_t i = 0; i < ARRAY_SIZE(wrong); i++) {
		worst_block(block);
		if (wrong[i].size == 1)
			block[wrong[i].at] = (uint8_t)wrong[i].value;
		else
			bytes_store_u32(block + wrong[i].at, wrong[i].value);
		seal(block);
		if (decode(block, &s) != RC_BADVALUE)
			fail_msg("entry %zu (offset %zu) was taken", i, wrong[i].at);
		assert_memory_equal(&s, &before, sizeof(s));
	}
}

static void rejects_a_map_that_names_a_node_twice(void **)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct slot s;

	worst_block(block);
	memcpy(block + AT_MAP + 8, block + AT_MAP + 8 + 4 * 63, 4);
	seal(block);
	assert_int_equal(decode(block, &s), RC_BADVALUE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(rejects_a_block_of_zeros),
		cmocka_unit_test(rejects_every_single_flipped_bit),
		cmocka_unit_test(rejects_a_block_torn_at_any_sector),
		cmocka_unit_test(rejects_block_of_another_slot),
		cmocka_unit_test(rejects_block_of_the_other_copy),
		cmocka_unit_test(rejects_block_of_another_disk),
		cmocka_unit_test(rejects_another_format_version),
		cmocka_unit_test(rejects_stores_that_no_release_writes),
		cmocka_unit_test(rejects_a_block_of_format_2_that_holds_more),
		cmocka_unit_test(rejects_values_out_of_range_although_the_sum_is_right),
		cmocka_unit_test(rejects_a_map_that_names_a_node_twice),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
