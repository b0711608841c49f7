/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Creating, finding and removing real files, in a directory of the test. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "qarbctl/node/local.h"

static char *top;

static int enter(void **)
{
	(void)umask(022);
	top = mkdtemp(text_make("/tmp/qarb-files-XXXXXX"));
	return top != nullptr ? chdir(top) : -1;
}

static int leave(void **)
{
	return chdir("/") == 0 && local_remove_directory(top) ? 0 : -1;
}

static unsigned int mode_of(const char *path)
{
	struct stat st;

	return lstat(path, &st) == 0 ? st.st_mode & 0777 : 0;
}

static void only_the_last_directory_gets_the_mode(void **)
{
	assert_true(local_make_directory("state/change", 0700));
	assert_true(local_make_directory("state/change", 0700));
	assert_int_equal(mode_of("state"), 0755);
	assert_int_equal(mode_of("state/change"), 0700);
}

static void a_missing_file_is_no_failure_but_any_other_error_is(void **)
{
	assert_true(local_remove("none") && local_remove_directory("none/below"));
	assert_true(local_write("file", "", 0600) && local_make_directory("directory", 0700));
	assert_false(local_remove("directory"));
	assert_false(local_make_directory("file/below", 0700));
	assert_true(local_remove("file"));
	assert_int_equal(mode_of("file"), 0);
}

static void a_removal_follows_no_link(void **)
{
	assert_true(local_make_directory("keys", 0700) && local_write("keys/key", "", 0600));
	assert_true(local_make_directory("saved/below", 0700));
	assert_int_equal(symlink("../../keys", "saved/below/link"), 0);
	assert_true(local_remove_directory("saved"));
	assert_int_equal(mode_of("saved"), 0);
	assert_int_equal(mode_of("keys/key"), 0600);
}

static void a_missing_directory_has_no_files(void **)
{
	char *const *found;

	assert_null(local_find("history/copy.*")[0]);
	assert_true(local_make_directory("history/last", 0700));
	assert_true(local_write("history/copy.1", "", 0600));
	found = local_find("history/copy.*");
	assert_string_equal(found[0], "history/copy.1");
	assert_null(found[1]);
	assert_null(local_find("history/other.*")[0]);
	assert_null(local_find("none/copy.*")[0]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_last_directory_gets_the_mode),
		cmocka_unit_test(a_missing_file_is_no_failure_but_any_other_error_is),
		cmocka_unit_test(a_removal_follows_no_link),
		cmocka_unit_test(a_missing_directory_has_no_files),
	};

	return cmocka_run_group_tests(tests, enter, leave);
}
