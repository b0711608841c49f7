/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#include "qarbd/worker/worker.h"

static char directory[] = "/tmp/qarb-late-write.XXXXXX";
static char path[64];

static int make_folder(void **)
{
	if (mkdtemp(directory) == nullptr)
		return -1;
	(void)snprintf(path, sizeof(path), "%s/write-failed", directory);
	return 0;
}

static int remove_folder(void **)
{
	(void)unlink(path);
	return rmdir(directory);
}

/* Each call is another daemon: only the file passes from one to the next.
 * in: failed_ms, of a write; 0: none fails.
 * returns: the time that the daemon begins with. */
static uint64_t daemon_at(uint64_t now_ms, uint64_t failed_ms)
{
	uint64_t since_ms = 0;
	int fd = late_write_open(path, now_ms);

	assert_true(fd >= 0 && late_write_lock(fd, 7, &since_ms));
	if (failed_ms != 0)
		late_write_record(fd, failed_ms);
	assert_int_equal(close(fd), 0);
	return since_ms;
}

static void the_first_start_of_a_boot_waits_for_what_was_before_it(void **)
{
	(void)unlink(path);
	assert_int_equal(daemon_at(5000, 0), 1);
	assert_int_equal(daemon_at(9000, 0), 1);
}

static void a_failed_write_is_known_to_the_next_daemon(void **)
{
	(void)daemon_at(10000, 12000);
	assert_int_equal(daemon_at(14000, 0), 12000);
	assert_int_equal(daemon_at(15000, 16000), 12000);
	assert_int_equal(daemon_at(17000, 0), 16000);
}

/* The directory survived a boot. */
static void a_time_to_come_is_taken_for_now(void **)
{
	(void)daemon_at(10000, 12000);
	assert_int_equal(daemon_at(700, 0), 700);
	assert_int_equal(daemon_at(900, 0), 700);
}

static void a_file_of_another_kind_is_taken_for_now(void **)
{
	FILE *f;

	(void)unlink(path);
	f = fopen(path, "w");
	assert_non_null(f);
	(void)fputs("abc", f);
	assert_int_equal(fclose(f), 0);
	assert_int_equal(daemon_at(800, 0), 800);
}

static void without_a_file_nothing_is_known(void **)
{
	assert_int_equal(late_write_open("/proc/there-is-no-such-directory/x", 30000), -1);
	late_write_record(-1, 31000);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_first_start_of_a_boot_waits_for_what_was_before_it),
		cmocka_unit_test(a_failed_write_is_known_to_the_next_daemon),
		cmocka_unit_test(a_time_to_come_is_taken_for_now),
		cmocka_unit_test(a_file_of_another_kind_is_taken_for_now),
		cmocka_unit_test(without_a_file_nothing_is_known),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
