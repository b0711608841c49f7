/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/crc32c.h"

/* One bit at a time, straight from the definition. */
static uint32_t sum_slowly(const uint8_t *p, size_t size)
{
	uint32_t crc = 0xffffffff;

	while (size-- != 0) {
		crc ^= *p++;
		for (int bit = 0; bit < 8; bit++)
			crc = crc >> 1 ^ ((crc & 1) != 0 ? 0x82f63b78u : 0);
	}
	return ~crc;
}

static void fill(uint8_t *p, size_t size, uint32_t seed)
{
	for (size_t i = 0; i < size; i++) {
		seed = seed * 1664525 + 1013904223;
		p[i] = (uint8_t)(seed >> 24);
	}
}

static void one_changed_bit_anywhere_in_a_block_changes_the_sum(void **)
{
	uint8_t block[4092];
	uint32_t sum;

	fill(block, sizeof(block), 7);
	sum = crc32c_sum(block, sizeof(block));
	for (size_t bit = 0; bit < 8 * sizeof(block); bit++) {
		block[bit / 8] ^= (uint8_t)(1 << bit % 8);
		assert_int_not_equal(crc32c_sum(block, sizeof(block)), sum);
		block[bit / 8] ^= (uint8_t)(1 << bit % 8);
	}
}

static void expect_sum(const void *data, size_t size, uint32_t sum)
{
	assert_int_equal(crc32c_sum(data, size), sum);
}

static void sums_are_those_of_rfc_3720(void **)
{
	uint8_t data[32];

	expect_sum("123456789", 9, 0xe3069283);
	memset(data, 0, sizeof(data));
	expect_sum(data, sizeof(data), 0x8a9136aa);
	memset(data, 0xff, sizeof(data));
	expect_sum(data, sizeof(data), 0x62a8ab43);
	for (uint8_t i = 0; i < sizeof(data); i++)
		data[i] = i;
	expect_sum(data, sizeof(data), 0x46dd794e);
	expect_sum(data, 0, 0);
}

static void the_table_agrees_with_the_definition(void **)
{
	uint8_t data[4092];

	for (uint32_t byte = 0; byte <= UINT8_MAX; byte++) {
		data[0] = (uint8_t)byte;
		expect_sum(data, 1, sum_slowly(data, 1));
	}
	fill(data, sizeof(data), 1);
	expect_sum(data, sizeof(data), sum_slowly(data, sizeof(data)));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(one_changed_bit_anywhere_in_a_block_changes_the_sum),
		cmocka_unit_test(sums_are_those_of_rfc_3720),
		cmocka_unit_test(the_table_agrees_with_the_definition),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
