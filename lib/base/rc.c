/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "base/rc.h"

#include <stddef.h>

const char *rc_text(enum rc rc)
{
	static const char *const texts[] = { RESULTS(ROW_TEXT) };

	return (size_t)rc < ARRAY_SIZE(texts) ? texts[rc] : "unknown result";
}
