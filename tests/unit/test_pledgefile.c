/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A pledge that cannot be read still binds, and one that cannot be stored is not reported. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "qarbd/service/service.h"
#include "qarbd/shared/log.h"
#include "sys/smallfile.h"

#define STORED "tests/golden/stored/0.5.0"

static char dir[] = "/tmp/qarb-pledge.XXXXXX";
static char path[sizeof(dir) + sizeof("/pledge")];
static struct shm *m;
static int warnings;
static bool directory_fails;

void __wrap_log_at(enum log_level level, const char *format, ...);
int __wrap_fsync(int fd);

void __wrap_log_at(enum log_level level, const char *format, ...)
{
	(void)format;
	warnings += level == LEVEL_WARNING;
}

int __wrap_fsync(int fd)
{
	struct stat file;

	assert_int_equal(fstat(fd, &file), 0);
	errno = EIO;
	return directory_fails && S_ISDIR(file.st_mode) ? -1 : 0;
}

static int set_up(void **state)
{
	(void)state;
	m = shm_create();
	if (m == NULL || mkdtemp(dir) == NULL)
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

static uint32_t heir_in(const char *where)
{
	struct pledge found = { 0 };

	pledgefile_load(m, where);
	(void)LATEST_GET(&m->pledge_wanted, &found);
	return found.heir_id;
}

/* returns: whether the decider gets the report. Otherwise there must be one warning. */
static bool store(const char *where, uint32_t heir_id)
{
	static uint64_t incarnation;
	struct pledge wanted = { heir_id, ++incarnation, 9 }, stored = { 0 };
	uint64_t count = 0;

	warnings = 0;
	LATEST_PUT(&m->pledge_wanted, &wanted);
	pledgefile_follow(m, where, &count);
	pledgefile_follow(m, where, &count);
	(void)LATEST_GET(&m->pledge_stored, &stored);
	assert_int_equal(warnings, stored.incarnation != incarnation);
	return stored.incarnation == incarnation;
}

static void any_content_binds(void **state)
{
	static const char *const garbage[] = {
		"",	    "\n",	"0 9\n",	  "-2 9\n",
		"2 ring\n", "\xff\xfe", "4294967296 9\n", "22222222222222222222222\n"
	};
	static const char *const valid[] = { "2 9", "2 9\n", "2 9\r\n" };

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(garbage); i++) {
		assert_true(smallfile_replace(AT_FDCWD, path, garbage[i], 0600));
		assert_int_equal(heir_in(dir), PLEDGE_UNREADABLE);
	}
	for (size_t i = 0; i < ARRAY_SIZE(valid); i++) {
		assert_true(smallfile_replace(AT_FDCWD, path, valid[i], 0600));
		assert_int_equal(heir_in(dir), 2);
	}
}

/* Permissions would not stop root. */
static void a_failure_to_store_is_logged_and_not_reported(void **state)
{
	(void)state;
	(void)remove(path);
	assert_false(store(path, 2));
	assert_int_equal(mkdir(path, 0700), 0);
	assert_false(store(dir, 2));
	assert_false(store(dir, 0));
	assert_int_equal(heir_in(dir), PLEDGE_UNREADABLE);
	assert_int_equal(rmdir(path), 0);
	directory_fails = true;
	assert_false(store(dir, 2));
	directory_fails = false;
}

static void a_pledge_is_stored_and_deleted(void **state)
{
	char golden[16] = "", written[16] = "";

	(void)state;
	assert_int_equal(heir_in(STORED), 1);
	assert_true(store(dir, 1));
	assert_true(smallfile_read(AT_FDCWD, STORED "/pledge", 0, golden, sizeof(golden)) > 0);
	assert_true(smallfile_read(AT_FDCWD, path, 0, written, sizeof(written)) > 0);
	assert_memory_equal(golden, written, sizeof(golden));
	assert_true(store(dir, 0));
	assert_true(store(dir, 0));
	assert_int_equal(heir_in(dir), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(any_content_binds),
		cmocka_unit_test(a_failure_to_store_is_logged_and_not_reported),
		cmocka_unit_test(a_pledge_is_stored_and_deleted),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
