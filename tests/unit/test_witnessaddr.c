/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The address of a witness, as people type it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/util.h"
#include "wire/witness/witnessaddr.h"

static void what_is_wrong_is_explained(void **)
{
	static const struct {
		const char *text;
		const char *why;
	} table[] = {
		{ "/dev/sda", "witness:HOST" },
		{ "witness:", "a host must be" },
		{ "witness:/demo", "a host must be" },
		{ "witness:a b", "a host must be" },
		{ "witness:-a", "a host must be" },
		{ "witness:a,", "a host must be" },
		{ "witness:[::1", "a host must be" },
		{ "witness:[::1]a", "a host must be" },
		{ "witness:a,b,c,d,e", "4 hosts" },
		{ "witness:a:", "the port must be" },
		{ "witness:a:0", "the port must be" },
		{ "witness:a:65536", "the port must be" },
		{ "witness:a:99999999999999999999", "the port must be" },
		{ "witness:a:nbd", "the port must be" },
		{ "witness:192.0.2.9:10810,198.51.100.9:10810", "write it once" },
		{ "witness:::1", "in brackets" },
		{ "witness:2001:db8::1", "in brackets" },
		{ "witness:a/", "the export must be" },
		{ "witness:a/../b", "the export must be" },
		{ "witness:a/b/init", "the export must be" },
		{ "witness:a?tls", "tls=on or tls=off" },
	};
	struct witness_address a;

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		const char *why = witnessaddr_parse(table[i].text, &a);

		if (!why || !strstr(why, table[i].why))
			fail_msg("%s: %s", table[i].text, why ? why : "taken");
	}
}

static void each_text_is_written_as_it_was_read(void **)
{
	static const char *const table[] = {
		"witness:arbiter.example.org",
		"witness:192.0.2.1,[2001:db8::1]:10810/demo?tls=off",
		"witness:[fe80::1%eth0]/My_cluster-2.x",
		"witness:a,b,c,d",
	};
	struct witness_address a;
	char text[200];

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		assert_null(witnessaddr_parse(table[i], &a));
		assert_true(witnessaddr_format(&a, text, sizeof(text)));
		assert_string_equal(text, table[i]);
		assert_false(witnessaddr_format(&a, text, strlen(table[i])));
	}
	assert_null(witnessaddr_parse("witness:a:10809?tls=on", &a));
	assert_true(witnessaddr_format(&a, text, sizeof(text)));
	assert_string_equal(text, "witness:a");
}

static void a_list_of_hosts_has_blanks_or_commas(void **)
{
	struct witness_address a;

	memset(&a, 0, sizeof(a));
	assert_non_null(witnessaddr_add_hosts(&a, " "));
	assert_null(witnessaddr_add_hosts(&a, " 192.0.2.1  arbiter.example.org,2001:db8::1"));
	assert_int_equal(a.host_count, 3);
	assert_string_equal(a.host[2], "2001:db8::1");
	assert_non_null(witnessaddr_add_hosts(&a, "x y"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_wrong_is_explained),
		cmocka_unit_test(each_text_is_written_as_it_was_read),
		cmocka_unit_test(a_list_of_hosts_has_blanks_or_commas),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
