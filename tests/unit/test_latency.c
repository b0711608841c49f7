/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "qarbd/worker/latency.h"

static struct latency latency;

static int start(void **)
{
	memset(&latency, 0, sizeof(latency));
	return 0;
}

static void nothing_measured_is_nothing_reported(void **)
{
	struct ipc_latency s = latency_summarize(&latency);

	assert_int_equal(s.count, 0);
	assert_int_equal(s.p50_us, 0);
	assert_int_equal(s.p99_us, 0);
}

static void a_percentile_is_at_most_a_quarter_too_high(void **)
{
	for (uint64_t us = 1; us < (uint64_t)1 << 30; us = us + us / 7 + 1) {
		struct ipc_latency s;

		(void)start(nullptr);
		latency_add(&latency, us);
		latency_add(&latency, (uint64_t)1 << 31);
		s = latency_summarize(&latency);
		assert_true(s.p50_us >= us);
		assert_true(s.p50_us <= us + us / 4);
	}
}

static void the_hundredth_is_not_in_p99_and_the_max_is_exact(void **)
{
	struct ipc_latency s;

	for (int i = 0; i < 99; i++)
		latency_add(&latency, 100);
	latency_add(&latency, 123456789);
	latency_add(&latency, 100);
	s = latency_summarize(&latency);
	assert_int_equal(s.count, 101);
	assert_in_range(s.p99_us, 100, 125);
	assert_int_equal(s.max_us, 123456789);
	assert_int_equal(s.last_us, 100);
	for (int i = 0; i < 10; i++)
		latency_add(&latency, 200000);
	s = latency_summarize(&latency);
	assert_in_range(s.p50_us, 100, 125);
	assert_in_range(s.p99_us, 200000, 250000);
}

static void values_beyond_the_histogram_are_kept_as_max(void **)
{
	struct ipc_latency s;

	latency_add(&latency, UINT64_MAX);
	s = latency_summarize(&latency);
	assert_int_equal(s.count, 1);
	assert_true(s.max_us == UINT64_MAX);
	assert_true(s.p50_us > (uint64_t)1 << 30);
}

static void one_long_request_is_not_typical(void **)
{
	static const uint64_t samples[][2] = { { 10, 0 },  { 12, 10 },	 { 900, 12 },
					       { 11, 12 }, { 800, 800 }, { 9, 11 } };
	static struct latency recent;

	for (size_t i = 0; i < ARRAY_SIZE(samples); i++) {
		latency_add(&recent, samples[i][0]);
		assert_int_equal(latency_typical_us(&recent), samples[i][1]);
	}
}

static void the_lease_follows_two_slow_requests_up_to_a_limit(void **)
{
	static struct latency l;
	struct policy p = { .interval_ms = 300, .hold_ms = 1000, .slow_max_ms = 3000 };

	latency_add(&l, 1000);
	latency_add(&l, 1000);
	latency_add(&l, 1200000);
	assert_int_equal(latency_hold_ms(&l, &p), 1000);
	latency_add(&l, 1200000);
	assert_int_equal(latency_hold_ms(&l, &p), 3600);
	p.slow_max_ms = 600;
	assert_int_equal(latency_hold_ms(&l, &p), 1800);
	p.slow_max_ms = 0;
	assert_int_equal(latency_hold_ms(&l, &p), 1000);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_lease_follows_two_slow_requests_up_to_a_limit),
		cmocka_unit_test(one_long_request_is_not_typical),
		cmocka_unit_test_setup(nothing_measured_is_nothing_reported, start),
		cmocka_unit_test_setup(a_percentile_is_at_most_a_quarter_too_high, start),
		cmocka_unit_test_setup(the_hundredth_is_not_in_p99_and_the_max_is_exact, start),
		cmocka_unit_test_setup(values_beyond_the_histogram_are_kept_as_max, start),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
