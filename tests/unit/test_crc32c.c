/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/crc32c.h"
#include "base/util.h"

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

static void one_changed_bit_anywhere_in_a_block_changes_the_sum(void **state)
{
	uint8_t block[4092];
	uint32_t sum;

	(void)state;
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
	assert_int_equal(crc32c_sum_portable(data, size), sum);
}

static void sums_are_those_of_rfc_3720(void **state)
{
	uint8_t data[32];

	(void)state;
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

static void instruction_tables_and_definition_agree_at_every_size_and_alignment(void **state)
{
	static uint8_t data[16384 + 8];
	static const size_t sizes[] = { 1359, 1360, 1361, 4079, 4080, 4081,  4088, 4092,
					4096, 4100, 8063, 8064, 8065, 12240, 16384 };

	(void)state;
	fill(data, sizeof(data), 1);
	for (size_t shift = 0; shift < 8; shift++) {
		const uint8_t *p = data + shift;

		for (size_t size = 0; size < 200; size++)
			expect_sum(p, size, sum_slowly(p, size));
		for (size_t i = 0; i < ARRAY_SIZE(sizes); i++)
			expect_sum(p, sizes[i], sum_slowly(p, sizes[i]));
	}
}

static void runs_of_zeros_of_every_length_give_the_sum_of_the_definition(void **state)
{
	static uint8_t data[3 * 4096];

	(void)state;
	for (size_t zeros = 0; zeros < sizeof(data) - 80; zeros += 31) {
		size_t before = zeros % 40;

		fill(data, before + zeros + 40, 3);
		memset(data + before, 0, zeros);
		expect_sum(data, before + zeros, sum_slowly(data, before + zeros));
		expect_sum(data, before + zeros + 40, sum_slowly(data, before + zeros + 40));
	}
}

static void a_single_byte_among_zeros_counts_at_every_place(void **state)
{
	uint8_t data[200] = { 0 };

	(void)state;
	for (size_t at = 0; at < sizeof(data); at++) {
		data[at] = 0x80;
		expect_sum(data, sizeof(data), sum_slowly(data, sizeof(data)));
		data[at] = 0;
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(one_changed_bit_anywhere_in_a_block_changes_the_sum),
		cmocka_unit_test(sums_are_those_of_rfc_3720),
		cmocka_unit_test(
			instruction_tables_and_definition_agree_at_every_size_and_alignment),
		cmocka_unit_test(runs_of_zeros_of_every_length_give_the_sum_of_the_definition),
		cmocka_unit_test(a_single_byte_among_zeros_counts_at_every_place),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
