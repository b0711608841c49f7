/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>
#include <pthread.h>
#include <sched.h>

#include "qarbd/shared/latest.h"
#include "qarbd/shared/queue.h"

enum { ROUNDS = 200000 };

static QUEUE_OF(256, small);
static QUEUE_OF(1 << 12, shared);

static void refuses_and_counts_what_does_not_fit(void **)
{
	char record[253] = "x";

	QUEUE_INIT(&small);
	assert_false(queue_put(&small.queue, record, 253));
	assert_true(queue_put(&small.queue, record, 252));
	assert_false(queue_put(&small.queue, record, 1));
	assert_false(queue_put(&small.queue, record, 0));
	assert_int_equal(small.queue.dropped, 3);
	assert_int_equal(queue_take(&small.queue, record, sizeof(record)), 252);
	assert_int_equal(queue_take(&small.queue, record, sizeof(record)), 0);
	assert_int_equal(queue_waiting(&small.queue), 0);
}

static void cuts_a_record_that_is_longer_than_the_room(void **)
{
	char out[4];

	QUEUE_INIT(&small);
	assert_true(queue_put(&small.queue, "abcdefg", 7));
	assert_true(queue_put(&small.queue, "hi", 2));
	assert_int_equal(queue_take(&small.queue, out, sizeof(out)), 4);
	assert_memory_equal(out, "abcd", 4);
	assert_int_equal(queue_take(&small.queue, out, sizeof(out)), 2);
	assert_memory_equal(out, "hi", 2);
}

static void a_record_is_whole_across_the_end_of_the_data(void **)
{
	char in[101];
	char out[101];

	QUEUE_INIT(&small);
	for (int i = 0; i < 1000; i++) {
		uint32_t size = (uint32_t)(1 + i % 101);

		memset(in, 'a' + i % 26, sizeof(in));
		assert_true(queue_put(&small.queue, in, size));
		memset(out, 0, sizeof(out));
		assert_int_equal(queue_take(&small.queue, out, sizeof(out)), size);
		assert_memory_equal(in, out, size);
	}
	assert_int_equal(small.queue.dropped, 0);
}

static void *produce(void *)
{
	uint64_t record[8];

	for (uint64_t n = 1; n <= ROUNDS; n++) {
		uint32_t words = (uint32_t)(1 + n % 8);

		for (uint32_t i = 0; i < words; i++)
			record[i] = n * (i + 1);
		while (!queue_put(&shared.queue, record, words * (uint32_t)sizeof(record[0])))
			sched_yield();
	}
	return nullptr;
}

static void two_sides_at_once_lose_and_tear_nothing(void **)
{
	uint64_t record[8];
	pthread_t thread;

	QUEUE_INIT(&shared);
	assert_int_equal(pthread_create(&thread, nullptr, produce, nullptr), 0);
	for (uint64_t n = 1; n <= ROUNDS; n++) {
		uint32_t size;

		while ((size = queue_take(&shared.queue, record, sizeof(record))) == 0)
			sched_yield();
		assert_int_equal(size, (1 + n % 8) * sizeof(record[0]));
		for (uint32_t i = 0; i < size / sizeof(record[0]); i++)
			assert_int_equal(record[i], n * (i + 1));
	}
	assert_int_equal(pthread_join(thread, nullptr), 0);
	assert_int_equal(queue_take(&shared.queue, record, sizeof(record)), 0);
}

struct big {
	uint64_t word[100];
};

static LATEST_OF(struct big, latest);
static _Atomic int writer_stop;

static void a_get_before_any_put_leaves_the_value_alone(void **)
{
	struct big b = { .word = { 7 } };

	memset(&latest, 0, sizeof(latest));
	assert_int_equal(LATEST_GET(&latest, &b), 0);
	assert_int_equal(b.word[0], 7);
	b.word[0] = 8;
	LATEST_PUT(&latest, &b);
	b.word[0] = 0;
	assert_int_equal(LATEST_GET(&latest, &b), 1);
	assert_int_equal(b.word[0], 8);
}

static void a_writer_killed_in_the_middle_leaves_the_last_value(void **)
{
	struct big b;

	memset(&latest, 0, sizeof(latest));
	memset(&b, 1, sizeof(b));
	LATEST_PUT(&latest, &b);
	memset(&b, 2, sizeof(b));
	LATEST_PUT(&latest, &b);
	/* The first bytes that a third put would have written. */
	memset(&latest.copy[1], 3, sizeof(b) / 2);
	assert_int_equal(LATEST_GET(&latest, &b), 2);
	assert_int_equal(b.word[0] & 255, 2);
	/* And its successor goes on from there. */
	memset(&b, 4, sizeof(b));
	LATEST_PUT(&latest, &b);
	memset(&b, 0, sizeof(b));
	assert_int_equal(LATEST_GET(&latest, &b), 3);
	assert_int_equal(b.word[99] & 255, 4);
}

static void *write_values(void *)
{
	struct big b;

	for (uint64_t n = 1; atomic_load(&writer_stop) == 0; n++) {
		for (int i = 0; i < 100; i++)
			b.word[i] = n;
		LATEST_PUT(&latest, &b);
	}
	return nullptr;
}

static void a_reader_never_sees_a_mixture(void **)
{
	pthread_t thread;
	uint64_t last = 0;
	uint32_t seen = 0;
	time_t end = time(nullptr) + 60;

	memset(&latest, 0, sizeof(latest));
	atomic_store(&writer_stop, 0);
	assert_int_equal(pthread_create(&thread, nullptr, write_values, nullptr), 0);
	while (seen < ROUNDS && time(nullptr) < end) {
		struct big b;
		uint64_t count = LATEST_GET(&latest, &b);

		if (count == 0) {
			/* The writer was faster eight times, or has not begun. */
			(void)sched_yield();
			continue;
		}
		seen++;
		assert_true(count >= last);
		last = count;
		for (int i = 0; i < 100; i++)
			assert_int_equal(b.word[i], count);
	}
	atomic_store(&writer_stop, 1);
	assert_int_equal(pthread_join(thread, nullptr), 0);
	assert_true(seen > ROUNDS / 100);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(refuses_and_counts_what_does_not_fit),
		cmocka_unit_test(cuts_a_record_that_is_longer_than_the_room),
		cmocka_unit_test(a_record_is_whole_across_the_end_of_the_data),
		cmocka_unit_test(two_sides_at_once_lose_and_tear_nothing),
		cmocka_unit_test(a_get_before_any_put_leaves_the_value_alone),
		cmocka_unit_test(a_writer_killed_in_the_middle_leaves_the_last_value),
		cmocka_unit_test(a_reader_never_sees_a_mixture),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
