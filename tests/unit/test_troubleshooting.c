/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A user who searches the two pages for a code of `health` or of the log finds it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "model/log_event.h"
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

static int read_pages(void **state)
{
	(void)state;
	append_page("doc/reference/codes.md");
	append_page("doc/reference/log.md");
	return 0;
}

static void assert_documented(const char *code)
{
	char quoted[100];

	(void)snprintf(quoted, sizeof(quoted), "`%s`", code);
	if (strstr(pages, quoted) == NULL)
		fail_msg("neither doc/reference/codes.md nor doc/reference/log.md has %s", quoted);
}

static void every_problem_is_documented(void **state)
{
	(void)state;
	for (size_t i = 0; i < PROBLEM_COUNT; i++)
		assert_documented(problem_types[i].code);
}

static void every_log_event_from_warning_up_is_documented(void **state)
{
	(void)state;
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

	return cmocka_run_group_tests(tests, read_pages, NULL);
}
