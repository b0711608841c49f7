/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/checkrun.h"

#include <string.h>

#define BLANKS " \t\n\r"

/* Copy the word at *text to *to, and advance both pointers past it.
 * returns: NULL, or an error text. */
static const char *parse_word(const char **text, char **to)
{
	const char *at = *text;
	char *out = *to;
	char quote = 0;

	for (; *at != 0 && (quote != 0 || strchr(BLANKS, *at) == NULL); at++) {
		if (quote == 0 && (*at == '\'' || *at == '"')) {
			quote = *at;
		} else if (*at == quote) {
			quote = 0;
		} else if (*at == '\\' && quote != '\'' &&
			   (quote == 0 || at[1] == '"' || at[1] == '\\')) {
			if (*++at == 0)
				return "it ends with a backslash";
			*out++ = *at;
		} else {
			*out++ = *at;
		}
	}
	if (quote != 0)
		return "a quote is not closed";
	*out++ = 0;
	*to = out;
	*text = at;
	return NULL;
}

const char *argwords_split(const char *text, char *buffer, size_t size,
			   char *word[ARGWORDS_MAX + 1])
{
	const char *why = NULL;
	char *to = buffer;
	size_t count = 0;

	if (strlen(text) >= size)
		return "it is too long";
	while (why == NULL && *(text += strspn(text, BLANKS)) != 0) {
		if (count == ARGWORDS_MAX)
			return "it has too many words";
		word[count++] = to;
		why = parse_word(&text, &to);
	}
	word[count] = NULL;
	if (why == NULL && (count == 0 || word[0][0] == 0))
		return "the program is missing";
	return why;
}
