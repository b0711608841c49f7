/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <errno.h>
#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cmocka.h>

#include "sys/clock.h"
#include "witness/log.h"

static uint64_t now_ms = 1;
static int log_fd, stderr_fd;

uint64_t __wrap_clock_now_ms(void);
uint64_t __wrap_clock_now_ms(void)
{
	return now_ms;
}

static void minute_passes(void)
{
	now_ms += LOG_REPEAT_MS;
	log_repeats();
}

static int begin(void **)
{
	minute_passes();
	minute_passes();
	log_fd = memfd_create("log", MFD_CLOEXEC);
	stderr_fd = dup(2);
	return dup2(log_fd, 2) == 2 ? 0 : -1;
}

/* Stop capturing. returns: what was logged. */
static const char *logged(void)
{
	static char text[16384];
	ssize_t n = pread(log_fd, text, sizeof(text) - 1, 0);

	assert_int_equal(dup2(stderr_fd, 2), 2);
	(void)close(stderr_fd);
	(void)close(log_fd);
	assert_true(n >= 0);
	text[n] = 0;
	return text;
}

static void control_characters_cannot_forge_a_line(void **)
{
	int error;

	errno = EXDEV;
	log_error("%s", "a\nb\033[2J\x7f \xc2\x9b \xff Z\xc3\xbcrich");
	log_rarely(LOG_ERR, "%s", "c\r%n");
	error = errno;
	assert_string_equal(logged(), "qarb-witness: error: a?b?[2J? ?? ? Z\xc3\xbcrich\n"
				      "qarb-witness: error: c?%n\n");
	assert_int_equal(error, EXDEV);
}

static void repeats_cost_one_line_a_minute(void **)
{
	for (int i = 0; i < 90; i++) {
		log_rarely(LOG_ERR, "full");
		now_ms += 1000;
	}
	minute_passes();
	minute_passes();
	log_rarely(LOG_ERR, "full");
	assert_string_equal(logged(), "qarb-witness: error: full\n"
				      "qarb-witness: error: full (59 more in the last minute)\n"
				      "qarb-witness: error: full (30 more in the last minute)\n"
				      "qarb-witness: error: full\n");
}

static void only_the_port_is_ignored(void **)
{
	log_rarely(LOG_ERR, "node 1 at 192.0.2.1:999: no");
	log_rarely(LOG_ERR, "node 1 at 192.0.2.1:40000: no");
	log_rarely(LOG_ERR, "node 2 at 192.0.2.1:40000: no");
	log_rarely(LOG_ERR, "[2001:db8::1:1]:1");
	log_rarely(LOG_ERR, "[2001:db8::1:1]:22");
	log_rarely(LOG_ERR, "[2001:db8::1:2]:1");
	assert_string_equal(logged(), "qarb-witness: error: node 1 at 192.0.2.1:999: no\n"
				      "qarb-witness: error: node 2 at 192.0.2.1:40000: no\n"
				      "qarb-witness: error: [2001:db8::1:1]:1\n"
				      "qarb-witness: error: [2001:db8::1:2]:1\n");
}

static void *flood(void *name)
{
	for (int i = 0; i < 500; i++)
		log_rarely(LOG_ERR, "%s %d", (char *)name, i);
	return nullptr;
}

static void different_lines_are_limited_and_counted(void **)
{
	char names[][2] = { "a", "b" };
	pthread_t thread;
	const char *text;
	int lines = 0;

	assert_int_equal(pthread_create(&thread, nullptr, flood, names[0]), 0);
	(void)flood(names[1]);
	assert_int_equal(pthread_join(thread, nullptr), 0);
	minute_passes();
	log_rarely(LOG_ERR, "later");
	text = logged();
	for (const char *p = text; *p != 0; p++)
		lines += *p == '\n';
	assert_int_equal(lines, LOG_RARE_LINES_MAX + 2);
	assert_non_null(
		strstr(text, "too many messages: 900 left out\nqarb-witness: error: later\n"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(control_characters_cannot_forge_a_line, begin),
		cmocka_unit_test_setup(repeats_cost_one_line_a_minute, begin),
		cmocka_unit_test_setup(only_the_port_is_ignored, begin),
		cmocka_unit_test_setup(different_lines_are_limited_and_counted, begin),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
