/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/util.h"

#include <string.h>

#include "cli/utf8.h"

/* Characters that need no quotes. isalnum() is not used, because the shell's locale may differ. */
static const char text_harmless[] = G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._:=+-";

void *memory_keep(size_t size)
{
	static GSList *kept; /* tells a leak checker that the memory is not lost */

	kept = g_slist_prepend(kept, g_malloc0(size));
	return kept->data;
}

size_t array_count(const void *array)
{
	return array != nullptr ? (size_t)((const uint64_t *)array)[-1] : 0;
}

void *array_grow(void *array, size_t size)
{
	size_t count = array_count(array);
	uint64_t *grown = array;

	/* The array is full if its count is 0 or a power of two. */
	if ((count & (count - 1)) == 0)
		grown = (uint64_t *)memory_keep(sizeof(*grown) + MAX(2 * count, 1) * size) + 1;
	if (array != nullptr && grown != array)
		memcpy(grown, array, count * size);
	grown[-1] = count + 1;
	return grown;
}

const char *text_copy(const char *text)
{
	return text != nullptr ? text_make("%s", text) : nullptr;
}

bool text_same(const char *a, const char *b)
{
	return g_strcmp0(a, b) == 0;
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
	return text != nullptr && strncmp(text, prefix, strlen(prefix)) == 0;
}

bool text_is_in(const char *text, const char *const words[])
{
	return text != nullptr && g_strv_contains(words, text);
}

const char *text_printable(char *line)
{
	utf8_make_printable(line);
	return line;
}

const char *text_word(const char *text)
{
	if (text[0] != 0 && text[strspn(text, text_harmless)] == 0)
		return text;
	return text_quote(text, QUOTE_SINGLE);
}

bool text_is_usable(const char *name)
{
	/* U+0080 to U+009F take two bytes in UTF-8. */
	for (const unsigned char *c = (const unsigned char *)name; *c != 0; c++)
		if (g_ascii_iscntrl(*c) || (c[0] == 0xc2 && c[1] >= 0x80 && c[1] <= 0x9f))
			return false;
	return name[0] != '-';
}

bool text_suits_crmsh(const char *name)
{
	for (const char *c = name; *c != 0; c++)
		if ((unsigned char)*c < 0x80 &&
		    (strchr(text_harmless, *c) == nullptr ||
		     strchr(c == name ? ".:=+-" : ":=+", *c) != nullptr))
			return false;
	return true;
}
