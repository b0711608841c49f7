/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The fitness of a node, from the results of its checks (rules/fitness.c). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "rules/fitness.h"

static const struct check_config gateway = { .name = "gateway", .score = 2, .tko = 3 };

/* Results as letters: p passed, F failed, L late.  returns: whether the check passes after each, as
 * letters of the same kind. */
static const char *after(const char *results)
{
	static char passes[64];
	struct check_state s;
	size_t i;

	fitness_begin(&s, &gateway);
	for (i = 0; results[i] != 0; i++) {
		struct check_outcome o = { .result = results[i] == 'p'	 ? CHECK_PASSED
						     : results[i] == 'F' ? CHECK_FAILED
									 : CHECK_LATE };

		(void)fitness_take(&s, &gateway, &o, 100 * i);
		passes[i] = s.passes ? 'p' : 'F';
	}
	passes[i] = 0;
	return passes;
}

static void the_first_result_decides_and_then_as_many_in_a_row_as_tko_says(void **)
{
	assert_string_equal(after("ppFFFFppppp"), "ppppFFFFppp");
	assert_string_equal(after("FFppp"), "FFFFp");
	assert_string_equal(after("pLFLp"), "pppFF");
}

static void a_check_that_flaps_changes_nothing(void **)
{
	assert_string_equal(after("pFFpFFpFFp"), "pppppppppp");
	assert_string_equal(after("FppFppFppF"), "FFFFFFFFFF");
}

static void a_node_is_fit_when_its_score_reaches_the_minimum(void **)
{
	struct heuristics h = { .count = 2, .min_score = 2 };
	struct check_states s = { .count = 2 };
	struct check_outcome failed = { .result = CHECK_FAILED };
	struct fitness f;

	h.check[0] = gateway;
	h.check[0].interval_ms = 2000;
	h.check[0].timeout_ms = 1000;
	h.check[1] = gateway;
	h.check[1].score = 1;
	for (uint32_t i = 0; i < 2; i++)
		fitness_begin(&s.check[i], &h.check[i]);
	fitness_compute(&h, &s, &f);
	assert_false(f.known);
	assert_int_equal(f.score, 3);
	assert_int_equal(f.score_max, 3);
	assert_int_equal(f.spread_ms, 3000);
	(void)fitness_take(&s.check[1], &h.check[1], &failed, 1);
	fitness_compute(&h, &s, &f);
	assert_int_equal(f.score, 2);
	assert_true(f.fit);
	(void)fitness_take(&s.check[0], &h.check[0], &failed, 1);
	fitness_compute(&h, &s, &f);
	assert_true(f.known);
	assert_int_equal(f.score, 0);
	assert_false(f.fit);
}

static void without_checks_every_node_is_fit(void **)
{
	struct heuristics h = { .count = 0 };
	struct check_states s = { .count = 0 };
	struct fitness f;

	fitness_compute(&h, &s, &f);
	assert_true(f.fit && f.known);
	assert_int_equal(f.score_max, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_first_result_decides_and_then_as_many_in_a_row_as_tko_says),
		cmocka_unit_test(a_check_that_flaps_changes_nothing),
		cmocka_unit_test(a_node_is_fit_when_its_score_reaches_the_minimum),
		cmocka_unit_test(without_checks_every_node_is_fit),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
