/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Values of the CIB, as Pacemaker 2.1 and 3.0 read them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "cib/xml.h"

#define COUNT(table) (sizeof(table) / sizeof((table)[0]))

static void what_is_neither_true_nor_false_has_a_value_of_its_own(void **)
{
	static const struct {
		const char *text;
		int truth;
	} table[] = {
		{ nullptr, -1 }, { "", -1 },   { "maybe", -1 }, { "2", -1 }, { "true ", -1 },
		{ "true", 1 },	 { "Yes", 1 }, { "ON", 1 },	{ "y", 1 },  { "1", 1 },
		{ "false", 0 },	 { "No", 0 },  { "off", 0 },	{ "N", 0 },  { "0", 0 },
	};

	for (size_t i = 0; i < COUNT(table); i++)
		if (cibvalue_truth(table[i].text) != table[i].truth)
			fail_msg("'%s': %d", table[i].text, cibvalue_truth(table[i].text));
}

static void scores_end_at_infinity(void **)
{
	static const struct {
		const char *text;
		int score;
	} table[] = {
		{ nullptr, 0 },
		{ "", 0 },
		{ "red", 0 }, /* the value of a colour is tested elsewhere */
		{ "infinity", 0 },
		{ "17", 17 },
		{ "-17", -17 },
		{ "+17", 17 },
		{ "17 and more", 17 },
		{ "INFINITY", 1000000 },
		{ "+INFINITY", 1000000 },
		{ "-INFINITY", -1000000 },
		{ "999999", 999999 },
		{ "1000001", 1000000 },
		{ "-1000001", -1000000 },
		{ "99999999999999999999", 1000000 },
		{ "-99999999999999999999", -1000000 },
	};

	for (size_t i = 0; i < COUNT(table); i++)
		if (cibvalue_score(table[i].text) != table[i].score)
			fail_msg("'%s': %d", table[i].text, cibvalue_score(table[i].text));
}

static void times_have_the_unit_that_they_name(void **)
{
	static const struct {
		const char *text;
		long long ms;
	} table[] = {
		{ nullptr, -1 },      { "", -1 },
		{ "s", -1 },	      { "-5s", -1 },
		{ "5 days", -1 },     { "0", 0 },
		{ "20", 20000 },      { " 20 s", 20000 },
		{ "20sec", 20000 },   { "1500ms", 1500 },
		{ "1500msec", 1500 }, { "2500us", 2 },
		{ "2min", 120000 },   { "2m", 120000 },
		{ "1.5 MIN", 60000 }, { "1h", 3600000 },
		{ "1hr", 3600000 },   { "99999999999999999999", LLONG_MAX / 1000 },
	};

	for (size_t i = 0; i < COUNT(table); i++)
		if (cibvalue_ms(table[i].text) != table[i].ms)
			fail_msg("'%s': %lld", table[i].text, cibvalue_ms(table[i].text));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_neither_true_nor_false_has_a_value_of_its_own),
		cmocka_unit_test(scores_end_at_infinity),
		cmocka_unit_test(times_have_the_unit_that_they_name),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
