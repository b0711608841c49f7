/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Slots are written and read back, in each format. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/bytes.h"
#include "fixture_slotwire.h"
#include "tests/tools/layout/slot.h"

/* A decision ahead makes the block one of format 2; nothing else does. */
static void a_block_has_the_oldest_format_that_can_hold_it(void **)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct slot s;
	struct slot again;

	fixture_uuid(uuid);
	initial_slot(&s);
	s.reads = READS_AHEAD;
	slotwire_encode(&s, uuid, SLOT, 0, block);
	assert_int_equal(bytes_load_u32(block + AT_VERSION), 1);
	assert_int_equal(decode(block, &again), RC_OK);
	assert_true(slot_reads(&again, READS_AHEAD));
	s.value.grant.ahead = AHEAD_WITHDRAWN;
	slotwire_encode(&s, uuid, SLOT, 0, block);
	assert_int_equal(bytes_load_u32(block + AT_VERSION), 2);
	assert_int_equal(decode(block, &again), RC_OK);
	assert_memory_equal(&again, &s, sizeof(s));
}

/* A release that knows one store alone must not take a part for the whole. */
static void blocks_of_several_stores_have_format_2(void **)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct slot s;
	struct slot again;

	fixture_uuid(uuid);
	of_three_stores(&s);
	slotwire_encode(&s, uuid, SLOT, 0, block);
	assert_int_equal(bytes_load_u32(block + AT_VERSION), 2);
	assert_int_equal(decode(block, &again), RC_OK);
	assert_memory_equal(&again, &s, sizeof(s));
	/* The first start claims its number before there is a value. */
	memset(&s.value.set, 0, sizeof(s.value.set));
	slotwire_encode(&s, uuid, SLOT, 0, block);
	assert_int_equal(bytes_load_u32(block + AT_VERSION), 2);
	assert_int_equal(decode(block, &again), RC_OK);
	assert_memory_equal(&again, &s, sizeof(s));
}

/* The written slot is read again without any difference. */
static void is_read_back(const struct slot *s)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct slot back;

	fixture_uuid(uuid);
	memset(&back, 0xff, sizeof(back));
	slotwire_encode(s, uuid, SLOT, 0, block);
	assert_int_equal(decode(block, &back), RC_OK);
	assert_memory_equal(s, &back, sizeof(*s));
}

static void a_map_may_have_free_slots_between_used_ones(void **)
{
	struct slot s;

	initial_slot(&s);
	s.value.map.count = 4;
	s.value.map.node_id[0] = 0;
	s.value.map.node_id[2] = 0;
	s.value.map.node_id[3] = 9;
	is_read_back(&s);
}

static void a_revocation_keeps_the_host_lives_of_who_is_pending(void **)
{
	struct slot s;

	initial_slot(&s);
	s.value.grant.host_life[0] = 8;
	s.value.grant.host_life[1] = 9;
	is_read_back(&s);
}

static void the_fullest_slot_is_read_back_to_the_last_byte(void **)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct slot s;
	struct slot back;

	fixture_slot(&s);
	worst_block(block);
	memset(&back, 0xff, sizeof(back));
	assert_int_equal(decode(block, &back), RC_OK);
	assert_memory_equal(&s, &back, sizeof(s));
	assert_true(back.value.map.node_id[63] == fixture_u32(401));
	assert_true(back.poison[15].node_id == fixture_u32(531));
}

static void the_encoder_writes_every_byte(void **)
{
	uint8_t a[SLOTWIRE_SIZE];
	uint8_t b[SLOTWIRE_SIZE];
	struct slot s;

	fixture_uuid(uuid);
	initial_slot(&s);
	memset(a, 0, sizeof(a));
	memset(b, 0xff, sizeof(b));
	slotwire_encode(&s, uuid, SLOT, 1, a);
	slotwire_encode(&s, uuid, SLOT, 1, b);
	assert_memory_equal(a, b, sizeof(a));
}

static void the_encoder_drops_what_lies_after_a_count_or_outside_a_set(void **)
{
	uint8_t clean[SLOTWIRE_SIZE];
	uint8_t dirty[SLOTWIRE_SIZE];
	struct slot s;

	fixture_uuid(uuid);
	initial_slot(&s);
	slotwire_encode(&s, uuid, SLOT, 0, clean);
	s.view.members.node_id[0] = 7;
	s.value.grant.host_life[3] = 7;
	s.value.map.node_id[2] = 7;
	s.poison[0].node_id = 7;
	s.mbal.unused = 7;
	slotwire_encode(&s, uuid, SLOT, 0, dirty);
	assert_memory_equal(clean, dirty, sizeof(clean));
}

static void golden_images_are_what_is_written_and_read(void **)
{
	uint8_t golden[2 * SLOTWIRE_SIZE];
	uint8_t made[2 * SLOTWIRE_SIZE];
	struct slot s;
	struct slot back;

	fixture_uuid(uuid);
	assert_true(fixture_golden("slot-worst.img", golden, sizeof(golden)));
	fixture_slot(&s);
	slotwire_encode(&s, uuid, 63, 0, made);
	slotwire_encode(&s, uuid, 63, 1, made + SLOTWIRE_SIZE);
	assert_int_equal(slotwire_decode(golden, uuid, 63, 0, &back), RC_OK);
	/* Its numbers of other arbiters say nothing, and are not written any more. */
	for (size_t copy = 0; copy < sizeof(golden); copy += SLOTWIRE_SIZE) {
		assert_false(bytes_all_zero(golden + copy + AT_ARBITERS, AT_READS - AT_ARBITERS));
		memset(golden + copy + AT_ARBITERS, 0, AT_READS - AT_ARBITERS);
		memset(golden + copy + AT_ARBITER_COUNT, 0, AT_VIEW_INCARNATION - AT_ARBITER_COUNT);
		seal(golden + copy);
	}
	assert_memory_equal(made, golden, sizeof(made));
	assert_memory_equal(&s, &back, sizeof(s));

	assert_true(fixture_golden("slot-init.img", golden, sizeof(golden)));
	initial_slot(&s);
	slotwire_encode(&s, uuid, 1, 0, made);
	slotwire_encode(&s, uuid, 1, 1, made + SLOTWIRE_SIZE);
	assert_memory_equal(made, golden, sizeof(made));
	assert_int_equal(slotwire_decode(golden + SLOTWIRE_SIZE, uuid, 1, 1, &back), RC_OK);
	assert_memory_equal(&s, &back, sizeof(s));
}

static void a_golden_block_of_format_2_is_read_and_written_again(void **)
{
	uint8_t golden[2 * SLOTWIRE_SIZE];
	uint8_t block[SLOTWIRE_SIZE];
	struct slot s;

	assert_true(fixture_golden("slot-ahead.img", golden, sizeof(golden)));
	fixture_uuid(uuid);
	assert_int_equal(slotwire_decode(golden, uuid, 0, 0, &s), RC_OK);
	assert_int_equal(s.value.grant.ahead, AHEAD_ON);
	assert_int_equal(s.value.grant.set, 1);
	assert_true(slot_reads(&s, READS_AHEAD));
	slotwire_encode(&s, uuid, 0, 0, block);
	assert_memory_equal(block, golden, sizeof(block));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_block_has_the_oldest_format_that_can_hold_it),
		cmocka_unit_test(blocks_of_several_stores_have_format_2),
		cmocka_unit_test(a_golden_block_of_format_2_is_read_and_written_again),
		cmocka_unit_test(a_map_may_have_free_slots_between_used_ones),
		cmocka_unit_test(a_revocation_keeps_the_host_lives_of_who_is_pending),
		cmocka_unit_test(the_fullest_slot_is_read_back_to_the_last_byte),
		cmocka_unit_test(the_encoder_writes_every_byte),
		cmocka_unit_test(the_encoder_drops_what_lies_after_a_count_or_outside_a_set),
		cmocka_unit_test(golden_images_are_what_is_written_and_read),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
