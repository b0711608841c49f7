/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#include "qarbd/service/configured.h"

static char directory[64];

static int make_folder(void **state)
{
	(void)state;
	(void)snprintf(directory, sizeof(directory), "/tmp/qarb-configured.XXXXXX");
	return mkdtemp(directory) == NULL ? -1 : 0;
}

static int remove_folder(void **state)
{
	char path[128];

	(void)state;
	(void)snprintf(path, sizeof(path), "%s/configured", directory);
	(void)unlink(path);
	return rmdir(directory);
}

static void a_mark_is_for_one_cluster(void **state)
{
	(void)state;
	assert_false(configured_before(directory, "one"));
	assert_int_equal(configured_mark(directory, "one"), RC_OK);
	assert_true(configured_before(directory, "one"));
	assert_false(configured_before(directory, "on"));
	assert_false(configured_before(directory, "one2"));
	assert_false(configured_before(directory, ""));
	assert_int_equal(configured_mark(directory, "two"), RC_OK);
	assert_false(configured_before(directory, "one"));
	assert_true(configured_before(directory, "two"));
}

static void a_cluster_without_a_name_has_its_mark(void **state)
{
	(void)state;
	assert_int_equal(configured_mark(directory, ""), RC_OK);
	assert_true(configured_before(directory, ""));
	assert_false(configured_before(directory, "one"));
}

static void a_failed_write_is_reported(void **state)
{
	(void)state;
	assert_int_equal(configured_mark("/nonexistent/directory", "one"), RC_IO);
	assert_false(configured_before("/nonexistent/directory", "one"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_mark_is_for_one_cluster, make_folder,
						remove_folder),
		cmocka_unit_test_setup_teardown(a_cluster_without_a_name_has_its_mark, make_folder,
						remove_folder),
		cmocka_unit_test(a_failed_write_is_reported),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
