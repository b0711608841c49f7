/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/text.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/util.h"
#include "cli/command.h"

/* All texts that were made, oldest first. */
static struct {
	char **text;
	size_t count, capacity;
} made;

static void keep(char *text)
{
	if (made.count == made.capacity) {
		size_t capacity = 2 * made.capacity + 64;
		char **larger = reallocarray(made.text, capacity, sizeof(*larger));

		if (larger == nullptr)
			COMMAND_FAIL(COMMAND_FAILED, "out of memory");
		made.text = larger;
		made.capacity = capacity;
	}
	made.text[made.count++] = text;
}

char *text_make(const char *format, ...)
{
	char *text;
	va_list ap;
	int length;

	va_start(ap, format);
	length = vasprintf(&text, format, ap);
	va_end(ap);
	if (length < 0)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	keep(text);
	return text;
}

size_t text_mark(void)
{
	return made.count;
}

void text_release(size_t mark)
{
	while (made.count > mark)
		free(made.text[--made.count]);
}

const char *text_quote(const char *word, enum quote_form form)
{
	size_t size = QUOTE_SIZE(strlen(word));
	char *quoted = text_make("%*s", (int)size, "");

	quoted[0] = 0;
	quote_append(quoted, size, word, form);
	return quoted;
}

const char *text_argument(const char *word)
{
	if (word[strspn(word, LETTERS_AND_DIGITS "/._-:,+@%=")] == 0)
		return word;
	return text_quote(word, QUOTE_DOUBLE);
}

const char *text_time(uint64_t ms)
{
	static const uint64_t unit_ms[] = { 1000, 60000, 3600000, 86400000 };
	static const char *const unit[] = { "s", "min", "h", "days" };
	size_t i = ARRAY_SIZE(unit) - 1;

	while (i > 0 && ms < 2 * unit_ms[i])
		i--;
	return text_make("%" PRIu64 " %s", max_u64(ms / unit_ms[i], 1), unit[i]);
}

const char *text_seconds(uint64_t ms)
{
	return text_make("%" PRIu64 ".%" PRIu64 " s", ms / 1000, ms % 1000 / 100);
}
