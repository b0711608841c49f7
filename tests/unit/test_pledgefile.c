/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The pledge of release 0.5.0 is read and deleted. One that cannot be read still binds. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "qarbd/service/service.h"
#include "qarbd/shared/log.h"
#include "sys/smallfile.h"

#define STORED "tests/golden/stored/0.5.0"

static char dir[] = "/tmp/qarb-pledge.XXXXXX";
static char path[sizeof(dir) + sizeof("/pledge")];
static int warnings;

void __wrap_log_at(enum log_level level, const char *format, ...);

void __wrap_log_at(enum log_level level, const char *format, ...)
{
	(void)format;
	warnings += level == LEVEL_WARNING;
}

static int set_up(void **state)
{
	(void)state;
	if (mkdtemp(dir) == NULL)
		return -1;
	(void)snprintf(path, sizeof(path), "%s/pledge", dir);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	(void)remove(path);
	return rmdir(dir);
}

static void any_content_binds(void **state)
{
	static const char *const garbage[] = {
		"",	   "\n",       "0 9\n",		 "-2 9\n",
		"two 9\n", "\xff\xfe", "4294967296 9\n", "22222222222222222222222\n"
	};
	static const char *const valid[] = { "2 9", "2 9\n", "2 9\r\n" };

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(garbage); i++) {
		assert_true(smallfile_replace(AT_FDCWD, path, garbage[i], 0600));
		assert_int_equal(pledgefile_read(path), PLEDGE_UNREADABLE);
	}
	for (size_t i = 0; i < ARRAY_SIZE(valid); i++) {
		assert_true(smallfile_replace(AT_FDCWD, path, valid[i], 0600));
		assert_int_equal(pledgefile_read(path), 2);
	}
}

static void the_released_pledge_is_read(void **state)
{
	(void)state;
	assert_int_equal(pledgefile_read(STORED "/pledge"), 1);
}

/* Permissions would not stop root, but a directory does. */
static void only_a_failure_to_delete_is_logged(void **state)
{
	(void)state;
	assert_true(smallfile_replace(AT_FDCWD, path, "2 9\n", 0600));
	pledgefile_delete(path);
	pledgefile_delete(path);
	assert_int_equal(pledgefile_read(path), 0);
	assert_int_equal(warnings, 0);
	assert_int_equal(mkdir(path, 0700), 0);
	pledgefile_delete(path);
	assert_int_equal(pledgefile_read(path), PLEDGE_UNREADABLE);
	assert_int_equal(warnings, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(any_content_binds),
		cmocka_unit_test(the_released_pledge_is_read),
		cmocka_unit_test(only_a_failure_to_delete_is_logged),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
