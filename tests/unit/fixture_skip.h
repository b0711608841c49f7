/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tests that cannot run on this machine, because a permission, a device or a kernel module is
 * missing. Each is skipped with its reason on a line "SKIPPED  TEST: REASON". tests/tools/run-unit
 * shows these lines. It counts a skipped test without such a line as failed. Include this after
 * cmocka.h.
 */
#ifndef QARB_TESTS_FIXTURE_SKIP_H
#define QARB_TESTS_FIXTURE_SKIP_H

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include "base/util.h"

/* Does this error mean that the kernel forbids something, or does not have it? Any other error is a
 * fault of the test. */
static inline bool skip_is_forbidden(int error)
{
	static const int forbidden[] = { EPERM,	 EACCES, ENOENT,     ENODEV, ENXIO,
					 ENOSYS, ENOTTY, EOPNOTSUPP, EUSERS, ENOSPC };

	for (size_t i = 0; i < ARRAY_SIZE(forbidden); i++)
		if (error == forbidden[i])
			return true;
	return false;
}

static inline void skip_report(const char *test, const char *reason)
{
	(void)printf("SKIPPED  %s: %s\n", test, reason);
	(void)fflush(stdout); /* a child process must not print it again */
}

/* Use this in a test that cannot run here, with the reason. */
#define skip_because(reason)                                                                       \
	do {                                                                                       \
		skip_report(__func__, reason);                                                     \
		skip();                                                                            \
	} while (0)

/* Use this in a test if the kernel refused what the test needs. The test fails if the error has
 * another cause. */
#define skip_without(what, error)                                                                  \
	do {                                                                                       \
		char reason_[160];                                                                 \
                                                                                                   \
		(void)snprintf(reason_, sizeof(reason_), "needs %s: %s", what, strerror(error));   \
		if (!skip_is_forbidden(error))                                                     \
			fail_msg("%s", reason_);                                                   \
		skip_because(reason_);                                                             \
	} while (0)

#endif
