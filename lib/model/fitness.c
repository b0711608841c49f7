/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "model/fitness.h"

#include <string.h>

bool check_is_exec(const struct check_config *c)
{
	return memcmp(c->name, CHECK_EXEC_PREFIX, sizeof(CHECK_EXEC_PREFIX) - 1) == 0;
}

const char *check_result_text(enum check_result result)
{
	static const char *const texts[CHECK_RESULT_COUNT] = {
		[CHECK_NONE] = "no result yet", [CHECK_PASSED] = "passed",
		[CHECK_FAILED] = "failed",	[CHECK_SIGNALLED] = "ended by a signal",
		[CHECK_LATE] = "timed out",	[CHECK_NOT_STARTED] = "cannot be run",
	};

	return result < CHECK_RESULT_COUNT ? texts[result] : "?";
}
