/* SPDX-License-Identifier: GPL-2.0-or-later */
/* systemd removes quotes twice: from the value in the file, and when it splits $OPTIONS. */
#include "witness/unit_options.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>

#include "sys/smallfile.h"

#define BLANKS " \t\r\n"

/* Copy text up to a blank that is neither quoted nor escaped.  returns: the rest of the text. */
static const char *take_word(const char *at, char *out)
{
	char quote = 0;

	for (; *at != 0 && (quote != 0 || strchr(BLANKS, *at) == nullptr); at++) {
		if (*at == '\\' && quote != '\'' && at[1] != 0)
			*out++ = *++at;
		else if (*at == quote)
			quote = 0;
		else if (quote == 0 && (*at == '"' || *at == '\''))
			quote = *at;
		else
			*out++ = *at;
	}
	*out = 0;
	return at;
}

int unit_options_read(const char *path, struct unit_options *u)
{
	char text[ENVFILE_SIZE], value[ENVFILE_SIZE];
	ssize_t n = smallfile_read(AT_FDCWD, path, O_NONBLOCK, text, sizeof(text));
	const char *at = value;
	char *word = u->words + 1;

	*u = (struct unit_options){ .argc = 1, .argv = { u->words } };
	if (n < 0 || n == (ssize_t)sizeof(text))
		return n < 0 ? errno : EFBIG;
	text[n] = 0;
	envfile_find(text, "OPTIONS", value);
	for (at += strspn(at, BLANKS); *at != 0; at += strspn(at, BLANKS)) {
		if (u->argc > UNIT_OPTIONS_MAX)
			return E2BIG;
		at = take_word(at, word);
		u->argv[u->argc++] = word;
		word += strlen(word) + 1;
	}
	return 0;
}
