/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "base/rc.h"

#include <stddef.h>

#include "base/util.h"

const char *rc_text(enum rc rc)
{
	static const char *const texts[] = {
		[RC_OK] = "ok",
		[RC_BADMAGIC] = "no qarb block",
		[RC_BADVERSION] = "unknown format version",
		[RC_BADSUM] = "checksum mismatch",
		[RC_BADUUID] = "block of another disk",
		[RC_MISDIRECTED] = "block of another place",
		[RC_BADVALUE] = "value out of range",
		[RC_TOOSMALL] = "too small",
		[RC_PARTIAL] = "one copy of two",
		[RC_IO] = "input/output error",
		[RC_TIMEOUT] = "timed out",
		[RC_GONE] = "gone",
		[RC_BUSY] = "busy",
		[RC_REFUSED] = "refused",
		[RC_NOTFOUND] = "not found",
		[RC_SYNTAX] = "syntax error",
		[RC_AGAIN] = "try again",
		[RC_UNSAFE] = "refused because unsafe",
	};
	_Static_assert(ARRAY_SIZE(texts) == RC_COUNT, "each result has a text");

	return (size_t)rc < ARRAY_SIZE(texts) ? texts[rc] : "unknown result";
}
