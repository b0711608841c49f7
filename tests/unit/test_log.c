/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Log lines on their way to the service. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>
#include <corosync/corotypes.h>

#include "base/util.h"
#include "config/config.h"
#include "qarbd/shared/log.h"

/* returns: the record that reaches the service for a line of this length. */
static struct log_record said(enum log_level level, size_t length)
{
	static char line[2 * SHM_LOG_SIZE];
	struct shm *m = shm_create();
	struct log_record r;

	assert_non_null(m);
	assert_true(length < sizeof(line));
	memset(line, 'x', length);
	line[length] = 0;
	log_init(m, PROC_SERVICE);
	log_at(level, "%s", line);
	assert_int_not_equal(queue_take(&m->log_lines[PROC_SERVICE].queue, &r, sizeof(r)), 0);
	assert_int_equal(strspn(r.text, "x"), strlen(r.text));
	return r;
}

static void a_refused_configuration_is_logged_to_the_end_of_its_lines(void **)
{
	const struct log_record r = said(LEVEL_ERR, CONFIG_LINE_SIZE - 1);

	assert_int_equal(r.level, LEVEL_ERR);
	assert_int_equal(strlen(r.text), CONFIG_LINE_SIZE - 1);
}

static void a_longer_line_is_cut_and_ended(void **)
{
	const struct log_record r = said(LEVEL_WARNING, 2 * SHM_LOG_SIZE - 1);

	assert_int_equal(strlen(r.text), SHM_LOG_SIZE - 1);
}

static void a_failed_call_is_logged_once_with_the_name_that_corosync_has_for_it(void **)
{
	static const struct {
		const char *call;
		cs_error_t error;
		enum rc rc;
		const char *line;
	} calls[] = {
		{ "poll", CS_OK, RC_OK, nullptr },
		{ "poll", CS_ERR_TRY_AGAIN, RC_AGAIN, nullptr },
		{ "poll", CS_ERR_INVALID_PARAM, RC_AGAIN, "call=poll error=CS_ERR_INVALID_PARAM" },
		{ "join", CS_ERR_ACCESS, RC_REFUSED, "call=join error=CS_ERR_ACCESS" },
		{ "poll", CS_ERR_INVALID_PARAM, RC_AGAIN, nullptr },
		{ "join", CS_ERR_ACCESS, RC_REFUSED, nullptr },
		{ "join", CS_ERR_LIBRARY, RC_GONE, "call=join error=CS_ERR_LIBRARY" },
		{ "poll", CS_OK, RC_OK, nullptr },
		{ "poll", CS_ERR_INVALID_PARAM, RC_AGAIN, "call=poll error=CS_ERR_INVALID_PARAM" },
	};
	struct shm *m = shm_create();

	assert_non_null(m);
	log_init(m, PROC_VOTER);
	for (size_t i = 0; i < ARRAY_SIZE(calls); i++) {
		struct log_record r = {};

		assert_int_equal(corocall_result(calls[i].call, calls[i].error), calls[i].rc);
		assert_int_equal(queue_take(&m->log_lines[PROC_VOTER].queue, &r, sizeof(r)) != 0,
				 calls[i].line != nullptr);
		assert_true(calls[i].line == nullptr || strstr(r.text, calls[i].line) != nullptr);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_refused_configuration_is_logged_to_the_end_of_its_lines),
		cmocka_unit_test(a_longer_line_is_cut_and_ended),
		cmocka_unit_test(
			a_failed_call_is_logged_once_with_the_name_that_corosync_has_for_it),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
