/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A root directory with a /sys and a /dev for a test, made of directories, texts and links. */
#ifndef QARB_TESTS_FIXTURE_SYSFS_H
#define QARB_TESTS_FIXTURE_SYSFS_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_device.h"

static inline void in_root(const char *what, char path[BLKDEV_PATH_SIZE])
{
	assert_true(snprintf(path, BLKDEV_PATH_SIZE, "%s/%s", fixture_folder, what) <
		    BLKDEV_PATH_SIZE);
}

static inline void make_directory(const char *what)
{
	char path[BLKDEV_PATH_SIZE];

	in_root(what, path);
	for (char *p = path + strlen(fixture_folder) + 1; *p; p++) {
		if (*p != '/')
			continue;
		*p = 0;
		assert_true(mkdir(path, 0755) == 0 || errno == EEXIST);
		*p = '/';
	}
	assert_true(mkdir(path, 0755) == 0 || errno == EEXIST);
}

static inline void text(const char *what, const char *content)
{
	char path[BLKDEV_PATH_SIZE];
	FILE *f;

	in_root(what, path);
	f = fopen(path, "we");
	assert_non_null(f);
	assert_true(fputs(content, f) >= 0);
	assert_int_equal(fclose(f), 0);
}

static inline void link_to(const char *what, const char *target)
{
	char path[BLKDEV_PATH_SIZE];
	char to[BLKDEV_PATH_SIZE];

	in_root(what, path);
	in_root(target, to);
	assert_int_equal(symlink(to, path), 0);
}

static inline int make_root(void **)
{
	return fixture_folder_make() ? 0 : -1;
}

static inline int remove_root(void **)
{
	return fixture_folder_remove();
}

#endif
