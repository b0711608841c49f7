/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * CHECK() is for bugs, never for bad input. It stays on in release builds, because a process whose
 * invariants are broken must not keep voting. The supervisor restarts the process.
 */
#ifndef QARB_BASE_CHECK_H
#define QARB_BASE_CHECK_H

[[noreturn]] void check_fail(const char *expression, const char *file, int line);

#define CHECK(e)                                                                                   \
	do {                                                                                       \
		if (!(e))                                                                          \
			check_fail(#e, __FILE__, __LINE__);                                        \
	} while (0)

#endif
