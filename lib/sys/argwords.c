/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/checkrun.h"

#include <string.h>

#define BLANKS " \t\n\r"

const char *argwords_split(const char *text, char *buffer, size_t size,
			   char *word[ARGWORDS_MAX + 1])
{
	size_t count = 0;
	char quote = 0;

	if (strlen(text) >= size)
		return "it is too long";
	while (*(text += strspn(text, BLANKS)) != 0) {
		if (count == ARGWORDS_MAX)
			return "it has too many words";
		word[count++] = buffer;
		for (; *text != 0 && (quote != 0 || strchr(BLANKS, *text) == NULL); text++) {
			bool escape = *text == '\\' && quote != '\'' &&
				      (quote == 0 || text[1] == '"' || text[1] == '\\');

			if (quote == 0 && (*text == '\'' || *text == '"'))
				quote = *text;
			else if (*text == quote)
				quote = 0;
			else if (escape && *++text == 0)
				return "it ends with a backslash";
			else
				*buffer++ = *text;
		}
		*buffer++ = 0;
	}
	word[count] = NULL;
	if (quote != 0)
		return "a quote is not closed";
	return count == 0 || word[0][0] == 0 ? "the program is missing" : NULL;
}
