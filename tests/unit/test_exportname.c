/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The names of a witness's exports: invalid ones are refused, and valid ones are read as they
 * were written. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/util.h"
#include "wire/witness/exportname.h"

static const char longest[] = "a23456789012345678901234567890123456789012345678901234567890123";

static void what_is_no_name_is_refused(void **)
{
	static const char *const wrong[] = {
		"",
		"/",
		"..",
		"../x",
		".hidden",
		"-x",
		"a b",
		"a\nb",
		"a/",
		"a//",
		"a/..",
		"a/../b",
		"/etc/passwd",
		"a/init/",
		"a/init/forced",
		"a/Init",
		"a/node",
		"a/node/1",
		"a/node/1/",
		"a/node/0/0123456789abcdef",
		"a/node/01/0123456789abcdef",
		"a/node/-1/0123456789abcdef",
		"a/node/4294967296/0123456789abcdef",
		"a/node/99999999999999999999999/0123456789abcdef",
		"a/node/1/0123456789abcde",
		"a/node/1/0123456789abcdef0",
		"a/node/1/0123456789ABCDEF",
		"a/node/1/0123456789abcdef/",
		"a234567890123456789012345678901234567890123456789012345678901234",
	};
	struct export_name e;

	memset(&e, 0x5a, sizeof(e));
	for (size_t i = 0; i < ARRAY_SIZE(wrong); i++) {
		if (exportname_parse(wrong[i], &e))
			fail_msg("'%s' is taken", wrong[i]);
	}
	assert_int_equal(e.cluster[0], 0x5a);
}

static void each_name_is_read_as_it_was_written(void **)
{
	static const char *const right[] = {
		"a",
		longest,
		"My_cluster-2.example",
		"a/repair",
		"a/init",
		"a/init/force",
		"a/node/1/0123456789abcdef",
		"a/node/4294967295/ffffffffffffffff",
	};
	char text[EXPORTNAME_SIZE];
	struct export_name e;

	for (size_t i = 0; i < ARRAY_SIZE(right); i++) {
		if (!exportname_parse(right[i], &e))
			fail_msg("'%s' is refused", right[i]);
		exportname_format(&e, text);
		assert_string_equal(text, right[i]);
	}
	assert_int_equal(e.role, EXPORT_NODE);
	assert_int_equal(e.node_id, UINT32_MAX);
	assert_true(e.start == UINT64_MAX);
	/* The longest of all fits. */
	(void)memcpy(e.cluster, longest, sizeof(longest));
	exportname_format(&e, text);
	assert_true(exportname_parse(text, &e));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_no_name_is_refused),
		cmocka_unit_test(each_name_is_read_as_it_was_written),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
