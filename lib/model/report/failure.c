/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "model/report/failure.h"

#define FAILURE_WORD(id, word) word,
const char *const arbiter_failure_words[] = { ARBITER_FAILURES(FAILURE_WORD) };

enum arbiter_failure failure_of_rc(enum rc rc)
{
	static const enum arbiter_failure failures[RC_COUNT] = {
		[RC_BADMAGIC] = FAILURE_NOT_INITIALISED,
		[RC_BADVERSION] = FAILURE_BAD_HEADER,
		[RC_BADSUM] = FAILURE_BAD_HEADER,
		[RC_BADUUID] = FAILURE_BAD_HEADER,
		[RC_MISDIRECTED] = FAILURE_BAD_HEADER,
		[RC_PARTIAL] = FAILURE_BAD_HEADER,
		[RC_BADVALUE] = FAILURE_UNSUITABLE,
		[RC_TOOSMALL] = FAILURE_UNSUITABLE,
		[RC_IO] = FAILURE_IO,
		[RC_TIMEOUT] = FAILURE_NO_ANSWER,
		[RC_BUSY] = FAILURE_BUSY,
		[RC_NOTFOUND] = FAILURE_NOT_FOUND,
	};

	if (rc == RC_OK)
		return FAILURE_NONE;
	return failures[rc] != FAILURE_NONE ? failures[rc] : FAILURE_OTHER;
}
