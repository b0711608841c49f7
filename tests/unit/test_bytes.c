/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "wire/codec.h"

static uint32_t get_u32(struct codec *r)
{
	uint32_t v = 99;

	codec_u32(r, &v);
	return v;
}

static void reader_fails_once_and_stays_failed_at_the_first_byte_beyond_the_end(void **)
{
	const uint8_t data[5] = { 1, 2, 3, 4, 5 };
	struct codec r;

	r = codec_reader(data, sizeof(data));
	assert_int_equal(get_u32(&r), 0x04030201);
	assert_int_equal(get_u32(&r), 0);
	assert_true(r.failed);
	/* One byte is left, but a failed reader gives no more values. */
	assert_int_equal(codec_small(&r, 0, UINT8_MAX), 0);
	assert_false(codec_done(&r));
}

static void reader_with_bytes_left_is_not_done(void **)
{
	const uint8_t data[3] = { 1, 2, 3 };
	struct codec r;

	r = codec_reader(data, sizeof(data));
	(void)codec_small(&r, 0, UINT8_MAX);
	(void)codec_small(&r, 0, UINT8_MAX);
	assert_false(codec_done(&r));
	assert_int_equal(codec_small(&r, 0, UINT8_MAX), 3);
	assert_true(codec_done(&r));
}

static void reader_survives_a_size_that_would_wrap_around(void **)
{
	const uint8_t data[4] = { 1, 2, 3, 4 };
	uint8_t out[4] = { 9, 9, 9, 9 };
	struct codec r;

	r = codec_reader(data, sizeof(data));
	(void)codec_small(&r, 0, UINT8_MAX);
	codec_raw(&r, out, sizeof(out));
	assert_true(r.failed);
	assert_true(bytes_all_zero(out, sizeof(out)));
	assert_int_equal(r.at, 1);
}

static void writer_writes_nothing_beyond_its_buffer(void **)
{
	uint8_t data[8];
	struct codec w;

	memset(data, 0xee, sizeof(data));
	w = (struct codec){ .data = data, .size = 5 };
	codec_u32(&w, &(uint32_t){ 0x04030201 });
	codec_u32(&w, &(uint32_t){ 0x08070605 });
	assert_true(w.failed);
	(void)codec_small(&w, 7, UINT8_MAX);
	assert_int_equal(w.at, 4);
	for (size_t i = 4; i < sizeof(data); i++)
		assert_int_equal(data[i], 0xee);
}

static void all_zero_notices_one_byte_at_any_place(void **)
{
	uint8_t data[100] = {};

	for (size_t size = 0; size <= sizeof(data); size++) {
		assert_true(bytes_all_zero(data, size));
		for (size_t at = 0; at < size; at++) {
			data[at] = 0x10;
			assert_false(bytes_all_zero(data, size));
			data[at] = 0;
		}
		if (size < sizeof(data)) {
			data[size] = 1;
			assert_true(bytes_all_zero(data, size));
			data[size] = 0;
		}
	}
}

static void everything_written_is_read_back_and_little_endian(void **)
{
	const uint8_t expected[] = { 0x12, 0x78, 0x56, 0x34, 0x12, 8, 7, 6,   5,  4,
				     3,	   2,	 1,    'r',  'q',  0, 0, 'x', 'y' };
	uint8_t data[sizeof(expected)];
	char text[4];
	char raw[2];
	uint64_t wide = 0;
	struct codec w;
	struct codec r;

	w = (struct codec){ .data = data, .size = sizeof(data) };
	(void)codec_small(&w, 0x12, UINT8_MAX);
	codec_u32(&w, &(uint32_t){ 0x12345678 });
	codec_u64(&w, &(uint64_t){ 0x0102030405060708 });
	codec_raw(&w, (char[4]){ "rq" }, 4);
	codec_raw(&w, (char[]){ "xy" }, 2);
	assert_false(w.failed);
	assert_int_equal(w.at, sizeof(data));
	assert_memory_equal(data, expected, sizeof(data));

	r = codec_reader(data, sizeof(data));
	assert_int_equal(codec_small(&r, 0, UINT8_MAX), 0x12);
	assert_int_equal(get_u32(&r), 0x12345678);
	codec_u64(&r, &wide);
	assert_true(wide == 0x0102030405060708);
	codec_raw(&r, text, sizeof(text));
	assert_string_equal(text, "rq");
	codec_raw(&r, raw, sizeof(raw));
	assert_memory_equal(raw, "xy", 2);
	assert_true(codec_done(&r));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			reader_fails_once_and_stays_failed_at_the_first_byte_beyond_the_end),
		cmocka_unit_test(reader_with_bytes_left_is_not_done),
		cmocka_unit_test(reader_survives_a_size_that_would_wrap_around),
		cmocka_unit_test(writer_writes_nothing_beyond_its_buffer),
		cmocka_unit_test(all_zero_notices_one_byte_at_any_place),
		cmocka_unit_test(everything_written_is_read_back_and_little_endian),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
