/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "base/number.h"

bool number_read(const char *text, uint64_t max, uint64_t *number)
{
	uint64_t n = 0;

	if (*text == 0)
		return false;
	for (; *text != 0; text++) {
		uint64_t digit = (uint64_t)(*text - '0');

		if (*text < '0' || *text > '9' || digit > max || n > (max - digit) / 10)
			return false;
		n = n * 10 + digit;
	}
	*number = n;
	return true;
}
