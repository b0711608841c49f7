/* SPDX-License-Identifier: GPL-2.0-or-later */
/* UTF-8 (RFC 3629). */
#ifndef QARB_CLI_UTF8_H
#define QARB_CLI_UTF8_H

#include <stddef.h>

/* returns: the length of the first character of the string, or 0 if it is not valid UTF-8. Overlong
 * encodings, surrogates and code points above U+10FFFF are invalid. */
size_t utf8_length(const char *text);
/* Replace each byte of a control character or of invalid UTF-8 with '?'. */
void utf8_make_printable(char *text);

#endif
