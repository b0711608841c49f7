/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When the checks run again, and how long corosync waits for them (rules/recheck.h). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "rules/recheck.h"

static const struct policy usual = { .token_ms = 3000, .consensus_ms = 3600, .timeout_ms = 1125 };
static const struct fitness slow = { .run_ms = 15000 };

static void only_slow_checks_get_a_check_time(void **)
{
	struct policy p = usual;

	assert_int_equal(recheck_time_ms(&p, 1000, false), 0);
	assert_int_equal(recheck_time_ms(&p, 15000, false), 15000);
	assert_int_equal(recheck_time_ms(&p, CONFIG_MS_MAX, false), 25000);
	assert_int_equal(recheck_time_ms(&p, 15000, true), 0);
	p.timeout_ms = 10000;
	assert_int_equal(recheck_time_ms(&p, 15000, false), 0);
	p.qnetd = true;
	assert_int_equal(recheck_time_ms(&p, 15000, false), 15000);
}

static void an_early_run_counts_only_if_a_member_is_lost(void **)
{
	struct recheck r = { .member_count = 3 };

	recheck_token_lost(&r, &slow, &usual, 1000);
	recheck_new_ring(&r, &slow, 3, 2000);
	assert_int_equal(r.asked_ms, 2000);
	recheck_token_lost(&r, &slow, &usual, 6000);
	recheck_new_ring(&r, &slow, 2, 9000);
	assert_int_equal(r.asked_ms, 6000);
	recheck_new_ring(&r, &slow, 1, 10000);
	assert_int_equal(r.asked_ms, 10000);
}

static void rings_that_keep_forming_end_the_wait(void **)
{
	struct recheck r = {};

	for (uint64_t now_ms = 5000; now_ms < 100000; now_ms += 5000) {
		recheck_new_ring(&r, &slow, 1, now_ms);
		assert_int_equal(recheck_is_open(&r, &slow, now_ms), now_ms <= 50000);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_slow_checks_get_a_check_time),
		cmocka_unit_test(an_early_run_counts_only_if_a_member_is_lost),
		cmocka_unit_test(rings_that_keep_forming_end_the_wait),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
