/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The diff of a plan, and the merge of two edits. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "qarbctl/change/edit/diff.h"

static void assert_diff(const char *old, const char *new, const char *expected)
{
	char *text;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	diff_print(out, old, new);
	assert_int_equal(fclose(out), 0);
	assert_string_equal(text, expected);
	free(text);
}

static void assert_merge(const char *base, const char *one, const char *other, const char *expected)
{
	char *text = diff_merge(base, one, other);

	assert_string_equal(text, expected);
	free(text);
}

static void a_hunk_has_three_lines_of_context(void **)
{
	assert_diff("", "", "");
	assert_diff("a\nb\n", "a\nb\n", "");
	assert_diff("1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n", "0\n1\n2\n3\n4\n5\n6\n7\n8\nx\n10\n",
		    "@@ -1,3 +1,4 @@\n+0\n 1\n 2\n 3\n@@ -6,5 +7,5 @@\n 6\n 7\n 8\n-9\n+x\n 10\n");
}

static void a_line_cannot_control_the_terminal(void **)
{
	assert_diff("a\r\n", "a\r\n\t#\033[2J\r%s", "@@ -1,1 +1,2 @@\n a\n+\t#?[2J?%s\n");
}

static void the_first_difference_is_described(void **)
{
	assert_string_equal(diff_describe("a\n", "a\n"), "");
	assert_string_equal(diff_describe("a\nx\n", "a\nb\n"), "line 2 is 'x' instead of 'b'");
	assert_string_equal(diff_describe("x\na\n", "a\n"), "line 1, 'x', is extra");
	assert_string_equal(diff_describe("a\n", "a\nb\n"), "line 2 should be 'b'");
	assert_string_equal(diff_describe("a\r\nb\r\n", "a\nb\n"),
			    "line 1 ends with CR LF instead of LF");
	assert_string_equal(diff_describe("a\nb\n", "a\nb\r\n"),
			    "line 2 ends with LF instead of CR LF");
	assert_string_equal(diff_describe("\t\ta\n", " a\n"),
			    "line 1 is '\\t\\ta' instead of ' a'");
}

static void a_merge_has_both_edits(void **)
{
	assert_merge("", "", "", "");
	assert_merge("a\nb\nc\n", "0\na\nb\nc\n", "a\nx\nc\nd", "0\na\nx\nc\nd");
	assert_merge("a\nb\nc\n", "b\nc\n", "a\nb\n", "b\n");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_hunk_has_three_lines_of_context),
		cmocka_unit_test(a_line_cannot_control_the_terminal),
		cmocka_unit_test(the_first_difference_is_described),
		cmocka_unit_test(a_merge_has_both_edits),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
