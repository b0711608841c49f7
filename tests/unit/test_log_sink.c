/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where the daemon logs in addition to syslog. */
#include <inttypes.h>
#include <qb/qblog.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "qarbd/service/log_sink.h"

static void only_the_file_that_systemd_names_is_its_journal(void **)
{
	FILE *f = tmpfile();
	struct stat st;
	char stream[80];

	assert_non_null(f);
	assert_int_equal(fstat(fileno(f), &st), 0);
	(void)snprintf(stream, sizeof(stream), "%" PRIu64 ":%" PRIu64, (uint64_t)st.st_dev,
		       (uint64_t)st.st_ino);
	assert_true(log_sink_is_journal(fileno(f), stream));
	/* A session's terminal under a desktop that was started by systemd. */
	assert_false(log_sink_is_journal(STDIN_FILENO, stream));
	(void)snprintf(stream, sizeof(stream), "%" PRIu64 ":%" PRIu64, (uint64_t)st.st_dev,
		       (uint64_t)st.st_ino + 1);
	assert_false(log_sink_is_journal(fileno(f), stream));
	(void)snprintf(stream, sizeof(stream), "%" PRIu64, (uint64_t)st.st_dev);
	assert_false(log_sink_is_journal(fileno(f), stream));
	(void)snprintf(stream, sizeof(stream), "%" PRIu64 ":%" PRIu64 "x", (uint64_t)st.st_dev,
		       (uint64_t)st.st_ino);
	assert_false(log_sink_is_journal(fileno(f), stream));
	assert_false(log_sink_is_journal(fileno(f), ""));
	assert_false(log_sink_is_journal(fileno(f), nullptr));
	(void)fclose(f);
	assert_false(log_sink_is_journal(-1, "0:0"));
}

/* Write a line of ours and one of libqb's to standard error, as on a terminal. */
static void write_both(bool debug, char *text, size_t size)
{
	FILE *f = tmpfile();
	int saved = dup(STDERR_FILENO);
	ssize_t n;

	assert_non_null(f);
	assert_true(saved >= 0 && dup2(fileno(f), STDERR_FILENO) >= 0);
	log_sink_open(true, debug);
	qb_log_format_set(QB_LOG_STDERR, "[%p] %b");
	log_sink_write(LEVEL_INFO, "ours");
	for (int level = LEVEL_CRIT; level <= LEVEL_DEBUG; level++)
		log_sink_write((enum log_level)level, (char[]){ (char)('0' + level), 0 });
	qb_log(LOG_DEBUG, "%s", "of libqb");
	log_sink_close();
	assert_true(dup2(saved, STDERR_FILENO) >= 0);
	(void)close(saved);
	n = pread(fileno(f), text, size - 1, 0);
	assert_true(n >= 0);
	text[n] = 0;
	(void)fclose(f);
}

static void debugging_also_shows_the_messages_of_libqb(void **)
{
	char text[4096];

	(void)unsetenv("JOURNAL_STREAM");
	write_both(false, text, sizeof(text));
	assert_non_null(strstr(text, "ours"));
	assert_null(strstr(text, "of libqb"));
	write_both(true, text, sizeof(text));
	assert_non_null(strstr(text, "ours"));
	assert_non_null(strstr(text, "of libqb"));
}

static void each_line_has_its_level_and_a_warning_begins_with_it(void **)
{
	static const char *const lines[] = {
		"[crit] crit: 0\n", "[error] error: 1\n", "[warning] warning: 2\n",
		"[notice] 3\n",	    "[info] 4\n",	  "[debug] 5\n"
	};
	char text[4096];

	(void)unsetenv("JOURNAL_STREAM");
	write_both(true, text, sizeof(text));
	for (int level = LEVEL_CRIT; level <= LEVEL_DEBUG; level++)
		assert_non_null(strstr(text, lines[level]));
	write_both(false, text, sizeof(text));
	assert_null(strstr(text, lines[LEVEL_DEBUG]));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(debugging_also_shows_the_messages_of_libqb),
		cmocka_unit_test(each_line_has_its_level_and_a_warning_begins_with_it),
		cmocka_unit_test(only_the_file_that_systemd_names_is_its_journal),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
