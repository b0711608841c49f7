/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config/duration.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/util.h"

enum { DURATION_DIGITS_MAX = 9 };

bool duration_read(const char *text, uint64_t *ms)
{
	static const struct {
		const char *name;
		uint64_t ms;
	} units[] = {
		{ "", 1000 },	  { "ms", 1 },	    { "msec", 1 },
		{ "s", 1000 },	  { "sec", 1000 },  { "m", 60000 },
		{ "min", 60000 }, { "h", 3600000 }, { "hr", 3600000 },
	};
	size_t digits = strspn(text, "0123456789");
	const char *unit = text + digits + strspn(text + digits, " ");

	if (digits == 0 || digits > DURATION_DIGITS_MAX)
		return false;
	for (size_t i = 0; i < ARRAY_SIZE(units); i++) {
		if (strcasecmp(unit, units[i].name) == 0) {
			*ms = strtoull(text, nullptr, 10) * units[i].ms;
			return true;
		}
	}
	return false;
}
