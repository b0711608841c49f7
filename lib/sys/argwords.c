/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/checkrun.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/check.h"
#include "sys/quote.h"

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
		for (; *text != 0 && (quote != 0 || strchr(BLANKS, *text) == nullptr); text++) {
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
	word[count] = nullptr;
	if (quote != 0)
		return "a quote is not closed";
	return count == 0 || word[0][0] == 0 ? "the program is missing" : nullptr;
}

void argwords_append(char *line, size_t size, const char *word)
{
	bool plain = word[strcspn(word, " \t'\"\\|&;<>()$`*?[]~#!")] == 0;
	size_t n = strlen(line);
	const char *blank = n != 0 ? " " : "";

	if (plain) {
		(void)snprintf(line + n, size - n, "%s%s", blank, word);
		return;
	}
	(void)snprintf(line + n, size - n, "%s", blank);
	quote_append(line, size, word, QUOTE_SINGLE);
}

/* One word as corosync-qdevice reads it. A single quote is an ordinary character. Between double
 * quotes, a backslash escapes only a double quote or a backslash.
 * out: word, no longer than text.  returns: the rest of the text. */
static const char *take_exec_word(const char *text, char *word)
{
	bool quoted = false;

	for (text += strspn(text, " \t"); *text != 0 && (quoted || !isblank((unsigned char)*text));
	     text++) {
		if (*text == '"')
			quoted = !quoted;
		else if (*text == '\\' && text[1] != 0 &&
			 (!quoted || strchr("\"\\", text[1]) != nullptr))
			*word++ = *++text;
		else if (*text != '\\' || text[1] != 0)
			*word++ = *text;
	}
	*word = 0;
	return text;
}

/* Escaping each single quote could make the line too long. No shell reads it, so double quotes
 * are safe. */
static void append_exec_word(char *line, size_t size, const char *word)
{
	size_t n = strlen(line);

	if (strchr(word, '\'') == nullptr) {
		argwords_append(line, size, word);
		return;
	}
	n += (size_t)snprintf(line + n, size - n, "%s\"", n != 0 ? " " : "");
	for (; *word != 0 && n < size; word++)
		n += (size_t)snprintf(line + n, size - n,
				      strchr("\"\\", *word) != nullptr ? "\\%c" : "%c", *word);
	if (n < size)
		(void)snprintf(line + n, size - n, "\"");
}

bool argwords_from_qdevice(const char *command, char *line, size_t size)
{
	char path[CHECK_PROGRAM_SIZE + 1] = "/";
	char *word = path + 1;
	bool has_path;

	CHECK(strlen(command) < CHECK_PROGRAM_SIZE);
	line[0] = 0;
	command = take_exec_word(command, word);
	has_path = word[0] == 0 || strchr(word, '/') != nullptr;
	/* An empty word ends the command. A relative path begins in the root directory. */
	for (bool first = true; word[0] != 0; first = false) {
		append_exec_word(line, size, first && word[0] != '/' && has_path ? path : word);
		command = take_exec_word(command, word);
	}
	return has_path;
}
