/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "sys/smallfile.h"

static char directory[64];
static uint32_t directories_flushed;

int __real_fsync(int fd);
int __wrap_fsync(int fd);

int __wrap_fsync(int fd)
{
	struct stat st;

	directories_flushed += fstat(fd, &st) == 0 && S_ISDIR(st.st_mode);
	return __real_fsync(fd);
}

static int make_folder(void **)
{
	(void)snprintf(directory, sizeof(directory), "/tmp/qarb-statefile.XXXXXX");
	return mkdtemp(directory) == nullptr ? -1 : 0;
}

static int remove_folder(void **)
{
	char path[128];

	(void)snprintf(path, sizeof(path), "%s/configured", directory);
	(void)unlink(path);
	return rmdir(directory);
}

static bool holds(const char *dir, const char *text)
{
	char line[64];

	return statefile_read(dir, "configured", line, sizeof(line)) == RC_OK &&
	       strcmp(line, text) == 0;
}

static void the_last_line_is_read_back(void **)
{
	assert_false(holds(directory, "one"));
	assert_int_equal(statefile_write(directory, "configured", "one"), RC_OK);
	assert_true(holds(directory, "one"));
	assert_false(holds(directory, "on"));
	assert_false(holds(directory, "one2"));
	assert_false(holds(directory, ""));
	assert_int_equal(statefile_write(directory, "configured", "two"), RC_OK);
	assert_false(holds(directory, "one"));
	assert_true(holds(directory, "two"));
}

static void an_empty_line_is_read_back(void **)
{
	assert_int_equal(statefile_write(directory, "configured", ""), RC_OK);
	assert_true(holds(directory, ""));
	assert_false(holds(directory, "one"));
}

static void a_failed_write_is_reported(void **)
{
	assert_int_equal(statefile_write("/nonexistent/directory", "configured", "one"), RC_IO);
	assert_false(holds("/nonexistent/directory", "one"));
}

/* Otherwise a power cut can take the change back. */
static void each_change_is_flushed_with_its_directory(void **)
{
	directories_flushed = 0;
	assert_int_equal(statefile_write(directory, "configured", "one"), RC_OK);
	assert_int_equal(directories_flushed, 1);
	assert_int_equal(statefile_remove(directory, "configured"), RC_OK);
	assert_int_equal(directories_flushed, 2);
	assert_false(holds(directory, "one"));
	assert_int_equal(statefile_remove(directory, "configured"), RC_OK);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(the_last_line_is_read_back, make_folder,
						remove_folder),
		cmocka_unit_test_setup_teardown(an_empty_line_is_read_back, make_folder,
						remove_folder),
		cmocka_unit_test_setup_teardown(each_change_is_flushed_with_its_directory,
						make_folder, remove_folder),
		cmocka_unit_test(a_failed_write_is_reported),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
