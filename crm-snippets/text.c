/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <libxml/tree.h>

#include "crm-snippets/dom.h"

/* Characters that need no quotes. isalnum() is not used, because the shell's locale may differ. */
static const char text_harmless[] = "abcdefghijklmnopqrstuvwxyz"
				    "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
				    "0123456789._:=+-";

__attribute__((format(printf, 1, 0))) static char *format_text(const char *format, va_list ap)
{
	char *text;

	if (vasprintf(&text, format, ap) < 0)
		abort();
	return text;
}

static const char *intern_text(char *text)
{
	static xmlDict *all;
	const xmlChar *kept;

	if (all == NULL)
		all = xmlDictCreate();
	kept = xmlDictLookup(all, dom_text(text), -1);
	if (kept == NULL)
		abort();
	free(text);
	return (const char *)kept;
}

const char *text_make(const char *format, ...)
{
	const char *text;
	va_list ap;

	va_start(ap, format);
	text = intern_text(format_text(format, ap));
	va_end(ap);
	return text;
}

const char *text_before(const char *text, const char *ends)
{
	return text_make("%.*s", (int)strcspn(text, ends), text);
}

const char *text_join(const char *list, const char *separator, const char *item)
{
	return text_make("%s%s%s", list, list[0] != 0 ? separator : "", item);
}

bool text_starts_with(const char *text, const char *prefix)
{
	return text != NULL && strncmp(text, prefix, strlen(prefix)) == 0;
}

bool text_is_in(const char *text, const char *const words[])
{
	while (text != NULL && *words != NULL && strcmp(text, *words) != 0)
		words++;
	return text != NULL && *words != NULL;
}

/* returns: the length in bytes of the control character at the start of text, or 0 if there is
 * none. U+0080 to U+009F take two bytes in UTF-8. */
static size_t control_length(const char *text)
{
	const unsigned char *c = (const unsigned char *)text;

	if (c[0] == 0xc2 && c[1] >= 0x80 && c[1] <= 0x9f)
		return 2;
	return (c[0] != 0 && c[0] < 0x20) || c[0] == 0x7f;
}

const char *text_line(const char *format, va_list ap)
{
	char *line = format_text(format, ap);

	for (char *c = line; *c != 0; c++)
		memset(c, '?', control_length(c));
	return intern_text(line);
}

const char *text_word(const char *text)
{
	const char *word = "";

	if (text[0] != 0 && text[strspn(text, text_harmless)] == 0)
		return text;
	/* For each single quote, close the quotes, add an escaped quote, and reopen them. */
	for (size_t n; text[n = strcspn(text, "'")] != 0; text += n + 1)
		word = text_make("%s%.*s'\\''", word, (int)n, text);
	return text_make("'%s%s'", word, text);
}

bool text_is_usable(const char *name)
{
	if (name[0] == '-')
		return false;
	for (; *name != 0; name++)
		if (control_length(name) != 0)
			return false;
	return true;
}

bool text_suits_crmsh(const char *name)
{
	for (const char *c = name; *c != 0; c++)
		if ((unsigned char)*c < 0x80 && (strchr(text_harmless, *c) == NULL ||
						 strchr(c == name ? ".:=+-" : ":=+", *c) != NULL))
			return false;
	return true;
}
