/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/quote.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

/* A shell gives these characters no meaning. */
static bool is_harmless(char c)
{
	return !isascii(c) || isalnum(c) || strchr("%+,-./:=@_", c) != nullptr;
}

/* returns: what must stand before this character. */
static const char *escape_of(char c, enum quote_form form)
{
	if (form == QUOTE_SINGLE)
		return c == '\'' ? "'\\'" : "";
	if (form == QUOTE_DOUBLE)
		return strchr("\"$`\\", c) != nullptr ? "\\" : "";
	return is_harmless(c) ? "" : "\\";
}

void quote_append(char *line, size_t size, const char *word, enum quote_form form)
{
	static const char *const marks[] = { "'", "\"", "" };
	size_t n = strlen(line);

	n += (size_t)snprintf(line + n, size - n, "%s", marks[form]);
	for (; *word != 0 && n < size; word++)
		n += (size_t)snprintf(line + n, size - n, "%s%c", escape_of(*word, form), *word);
	if (n < size)
		(void)snprintf(line + n, size - n, "%s", marks[form]);
}
