/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The comments that a conversion adds to its result. */
#include <ctype.h>
#include <stdarg.h>
#include <string.h>

#include "qarbctl/convert/convert.h"

enum { CONVERT_COLUMNS = 78, CONVERT_WORD_MAX = 240 };

struct config_problems *convert_notes;

/* A command between backticks stays in one line, so that it can be copied. */
static size_t word_length(const char *text)
{
	const char *end = text[0] == '`' ? strchr(text + 1, '`') : nullptr;
	size_t quoted = end != nullptr && end - text < CONVERT_COLUMNS ? (size_t)(end - text) : 0;

	return quoted + strcspn(text + quoted, " \t\r\n");
}

/* Break the text into short lines: corosync does not start if a line is too long. */
void convert_note(const char *format, ...)
{
	char note[CONVERT_NOTE_SIZE];
	size_t column = 0, length;
	va_list ap;

	va_start(ap, format);
	(void)vsnprintf(note, sizeof(note), format, ap);
	va_end(ap);
	if (convert_notes != nullptr) {
		config_problem(convert_notes, "%s", note);
		return;
	}
	for (const char *text = note; *(text += strspn(text, " \t\r\n")) != 0; text += length) {
		length = word_length(text);
		if (column != 0 && column + 1 + length > CONVERT_COLUMNS) {
			(void)putchar('\n');
			column = 0;
		}
		column += (size_t)printf("%s", column == 0 ? "# " : " ");
		for (size_t i = 0; i < length && i < CONVERT_WORD_MAX; i++)
			(void)putchar(iscntrl((unsigned char)text[i]) ? '?' : text[i]);
		column += length;
	}
	(void)putchar('\n');
}
