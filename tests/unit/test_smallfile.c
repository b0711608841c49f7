/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "sys/smallfile.h"

/* On a witness, "web.id.new" is the disk that is being initialised for the cluster "web.id". */
static void replacing_a_file_leaves_the_new_disk_of_another_cluster_alone(void **)
{
	char path[] = "/tmp/qarb-smallfile.XXXXXX";
	char id[8] = "", disk[8] = "";
	int dir;

	assert_non_null(mkdtemp(path));
	dir = open(path, O_RDONLY | O_DIRECTORY);
	assert_true(smallfile_replace(dir, "web.id.new", "disk", 0600));
	assert_true(smallfile_replace(dir, "web.id", "id", 0600));
	(void)smallfile_read(dir, "web.id", 0, id, sizeof(id) - 1);
	(void)smallfile_read(dir, "web.id.new", 0, disk, sizeof(disk) - 1);
	(void)unlinkat(dir, "web.id", 0);
	(void)unlinkat(dir, "web.id.new", 0);
	(void)close(dir);
	assert_int_equal(rmdir(path), 0);
	assert_string_equal(id, "id");
	assert_string_equal(disk, "disk");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(replacing_a_file_leaves_the_new_disk_of_another_cluster_alone),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
