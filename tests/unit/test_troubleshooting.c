/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A user who searches codes.md and qarbd(8) for a code of `health` or of the log finds it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "model/report/log_event.h"
#include "qarbctl/health/health.h"

static char pages[1 << 18];

static void append_page(const char *path)
{
	size_t used = strlen(pages);
	FILE *f = fopen(path, "re");

	assert_non_null(f);
	assert_true(fread(pages + used, 1, sizeof(pages) - 1 - used, f) > 0);
	assert_true(feof(f));
	assert_int_equal(fclose(f), 0);
}

static int read_pages(void **)
{
	append_page("doc/reference/codes.md");
	append_page("doc/man/qarbd.8");
	return 0;
}

static bool has(const char *before, const char *code, const char *after)
{
	char text[100];

	(void)snprintf(text, sizeof(text), "%s%s%s", before, code, after);
	return strstr(pages, text) != nullptr;
}

/* The manual page has a code as the only, the first or the last word of an item. */
static void assert_documented(const char *code)
{
	if (!has("`", code, "`") && !has(".It Li ", code, "\n") && !has(".It Li ", code, " ,") &&
	    !has(" , ", code, "\n"))
		fail_msg("neither doc/reference/codes.md nor qarbd(8) has %s", code);
}

static void every_problem_is_documented(void **)
{
	for (size_t i = 0; i < PROBLEM_COUNT; i++)
		assert_documented(problem_types[i].code);
}

static void every_log_event_from_warning_up_is_documented(void **)
{
	for (size_t i = 0; i < LOG_EVENT_COUNT; i++)
		if (log_event_types[i].level <= LEVEL_WARNING)
			assert_documented(log_event_types[i].word);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_problem_is_documented),
		cmocka_unit_test(every_log_event_from_warning_up_is_documented),
	};

	return cmocka_run_group_tests(tests, read_pages, nullptr);
}
