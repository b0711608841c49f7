/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "base/check.h"

/* Keep the arguments in the stack frame, for a debugger or a core dump. Nothing is printed, because
 * the caller may be the decider, which must never block. */
[[noreturn]] void check_fail(const char *expression, const char *file, int line)
{
	const char *volatile check_expression = expression;
	const char *volatile check_file = file;
	volatile int check_line = line;

	(void)check_expression;
	(void)check_file;
	(void)check_line;
	__builtin_trap();
}
