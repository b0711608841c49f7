/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Deltas: their bytes, their greatest size, and malformed ones. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/util.h"
#include "wire/witness/delta.h"

enum { SIZE = 20000 };

static uint8_t before[SIZE];
static uint8_t now[SIZE];
static uint8_t delta[DELTA_SIZE_MAX(SIZE)];

/* Journals and other releases depend on these bytes. */
static void the_format_is_fixed(void **)
{
	static const uint8_t expected[] = { 2, 4, 7, 0, 0, 8, 3, 1, 9, 0xa2, 0x02, 1, 10 };
	static const uint8_t zeros[301];
	const uint8_t block[301] = { [2] = 7, [5] = 8, [9] = 9, [300] = 10 };

	assert_int_equal(delta_encode(zeros, block, sizeof(block), delta), sizeof(expected));
	assert_memory_equal(delta, expected, sizeof(expected));
	assert_int_equal(delta_encode(block, block, sizeof(block), delta), 0);
	assert_int_equal(delta_encode(zeros, block, 2, delta), 0);
}

/* Changed and equal bytes alternate, in runs whose lengths lie around the limits of the format. */
static void every_pattern_comes_back_and_stays_within_the_bound(void **)
{
	static const size_t runs[] = { 1, 2, 3, 4, 63, 64, 65, 127, 128, 16383, 16384, SIZE };

	for (size_t n = 0; n < ARRAY_SIZE(runs) * ARRAY_SIZE(runs); n++) {
		size_t changed = runs[n % ARRAY_SIZE(runs)];
		size_t period = changed + runs[n / ARRAY_SIZE(runs)];
		size_t length;

		for (size_t i = 0; i < SIZE; i++) {
			before[i] = (uint8_t)(i * 7);
			now[i] = (uint8_t)(before[i] + (i % period < changed));
		}
		length = delta_encode(before, now, SIZE, delta);
		assert_in_range(length, 1, DELTA_SIZE_MAX(SIZE));
		assert_true(delta_apply(before, SIZE, delta, length));
		assert_int_equal(memcmp(before, now, SIZE), 0);
	}
}

static void a_malformed_delta_changes_nothing(void **)
{
	/* Each begins with a valid run. */
	static const struct {
		size_t length;
		uint8_t bytes[12];
	} wrong[] = {
		{ 4, { 0, 1, 9, 0 } },				      /* no count */
		{ 5, { 0, 1, 9, 0, 0 } },			      /* an empty run */
		{ 5, { 0, 1, 9, 0, 0x81 } },			      /* half a number */
		{ 6, { 0, 1, 9, 0, 2, 9 } },			      /* too few bytes */
		{ 6, { 0, 1, 9, 7, 1, 9 } },			      /* begins at the end */
		{ 6, { 0, 1, 9, 8, 1, 9 } },			      /* begins beyond it */
		{ 7, { 0, 1, 9, 6, 2, 9, 9 } },			      /* ends beyond it */
		{ 10, { 0, 1, 9, 0x80, 0x80, 0x80, 0x80, 0, 1, 9 } }, /* too long a number */
	};
	const uint8_t zeros[8] = {};
	uint8_t data[8] = {};

	for (size_t i = 0; i < ARRAY_SIZE(wrong); i++) {
		assert_false(delta_apply(data, sizeof(data), wrong[i].bytes, wrong[i].length));
		assert_memory_equal(data, zeros, sizeof(data));
	}
	assert_true(delta_apply(data, sizeof(data), (const uint8_t[]){ 7, 1, 9 }, 3));
	assert_int_equal(data[7], 9);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_format_is_fixed),
		cmocka_unit_test(every_pattern_comes_back_and_stays_within_the_bound),
		cmocka_unit_test(a_malformed_delta_changes_nothing),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
