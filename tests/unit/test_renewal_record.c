/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The record of a witness's newest disk is read back. One that cannot be read is not ignored. */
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

#include "arbiter/renewal_record.h"
#include "base/util.h"
#include "sys/smallfile.h"

#define STORED "tests/golden/stored/0.7.0"

static char dir[] = "/tmp/qarb-renewal.XXXXXX";
static char path[sizeof(dir) + sizeof("/" RENEWAL_RECORD_FILE)];
static bool directories_fail;

int __real_fsync(int fd);
int __wrap_fsync(int fd);

int __wrap_fsync(int fd)
{
	struct stat st;

	if (directories_fail && fstat(fd, &st) == 0 && S_ISDIR(st.st_mode))
		return -1;
	return __real_fsync(fd);
}

static int set_up(void **)
{
	if (mkdtemp(dir) == nullptr)
		return -1;
	(void)snprintf(path, sizeof(path), "%s/" RENEWAL_RECORD_FILE, dir);
	return 0;
}

static int tear_down(void **)
{
	(void)remove(path);
	return rmdir(dir);
}

static void no_file_is_no_record(void **)
{
	struct renewal_record r;

	renewal_record_read(dir, &r);
	assert_false(r.unreadable);
	assert_int_equal(r.disk.generation, 0);
}

static void the_stored_record_is_read_and_written_alike(void **)
{
	char stored[256] = "", written[256] = "";
	struct renewal_record r;

	renewal_record_read(STORED, &r);
	assert_false(r.unreadable);
	assert_int_equal(renewal_record_disk(&r, "lab").generation, 1);
	assert_int_equal(renewal_record_disk(&r, "other").generation, 0);
	assert_int_equal(renewal_record_write(dir, &r), RC_OK);
	assert_true(smallfile_read(AT_FDCWD, STORED "/" RENEWAL_RECORD_FILE, 0, stored, 255) > 0);
	assert_true(smallfile_read(AT_FDCWD, path, 0, written, 255) > 0);
	assert_string_equal(written, stored);
}

static void blanks_at_the_end_of_the_line_change_nothing(void **)
{
	static const char *const ends[] = { "\r\n", " \n", "\t \r\n", "\n\n", "\r\n\r\n" };
	struct renewal_record r;
	char text[128];

	for (size_t i = 0; i < ARRAY_SIZE(ends); i++) {
		(void)snprintf(
			text, sizeof(text),
			"format=1 generation=7 uuid=000102030405060708090a0b0c0d0e0f cluster=lab%s",
			ends[i]);
		assert_true(smallfile_replace(AT_FDCWD, path, text, 0600));
		renewal_record_read(dir, &r);
		assert_int_equal(renewal_record_disk(&r, "lab").generation, 7);
	}
}

/* Otherwise a loss of power could bring back the old record, and with it the old disk. */
static void a_record_counts_as_written_only_after_the_flush_of_its_directory(void **)
{
	const struct renewal_record r = { .disk.generation = 1, .cluster_name = "lab" };

	directories_fail = true;
	assert_int_equal(renewal_record_write(dir, &r), RC_IO);
	directories_fail = false;
	assert_int_equal(renewal_record_write(dir, &r), RC_OK);
}

static void other_content_is_unreadable(void **)
{
	static const char *const garbage[] = {
		"",
		"\n",
		"\xff\xfe",
		"format=1 generation=1 uuid=00 cluster=lab\n",
		"format=2 generation=1 uuid=000102030405060708090a0b0c0d0e0f cluster=lab\n",
	};
	struct renewal_record r;

	for (size_t i = 0; i < ARRAY_SIZE(garbage); i++) {
		assert_true(smallfile_replace(AT_FDCWD, path, garbage[i], 0600));
		renewal_record_read(dir, &r);
		assert_true(r.unreadable);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_file_is_no_record),
		cmocka_unit_test(the_stored_record_is_read_and_written_alike),
		cmocka_unit_test(blanks_at_the_end_of_the_line_change_nothing),
		cmocka_unit_test(a_record_counts_as_written_only_after_the_flush_of_its_directory),
		cmocka_unit_test(other_content_is_unreadable),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
