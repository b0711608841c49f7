/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hides the sbd of this machine from the commands. Debian enables sbd when it is installed. */
#ifndef QARB_TESTS_FIXTURE_NO_SBD_H
#define QARB_TESTS_FIXTURE_NO_SBD_H

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

int __real_lstat(const char *path, struct stat *st);
int __wrap_lstat(const char *path, struct stat *st);

int __wrap_lstat(const char *path, struct stat *st)
{
	if (strstr(path, ".requires/sbd.service") == nullptr)
		return __real_lstat(path, st);
	errno = ENOENT;
	return -1;
}

#endif
