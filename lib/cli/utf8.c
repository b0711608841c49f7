/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/utf8.h"

#include <stdint.h>

size_t utf8_length(const char *text)
{
	static const uint32_t lowest[] = { [2] = 0x80, [3] = 0x800, [4] = 0x10000 };
	const unsigned char *p = (const unsigned char *)text;
	size_t length = p[0] >= 0xf0 ? 4 : p[0] >= 0xe0 ? 3 : 2;
	uint32_t code = p[0] & 0xffU >> length;

	if (p[0] < 0xc0)
		return p[0] < 0x80;
	for (size_t i = 1; i < length; i++) {
		if ((p[i] & 0xc0) != 0x80)
			return 0;
		code = code << 6 | (p[i] & 0x3fU);
	}
	return code < lowest[length] || code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff)
		       ? 0
		       : length;
}

void utf8_make_printable(char *text)
{
	while (*text != 0) {
		const unsigned char *p = (const unsigned char *)text;
		size_t length = utf8_length(text);

		/* U+0080 to U+009F are control characters too. */
		if (length == 0 || p[0] < ' ' || p[0] == 0x7f || (p[0] == 0xc2 && p[1] < 0xa0))
			*text++ = '?';
		else
			text += length;
	}
}
