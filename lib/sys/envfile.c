/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/envfile.h"

#include <string.h>
#include <unistd.h>

#include "base/util.h"

#define BLANKS " \t"
#define LINE_ENDS "\r\n"

/* Copy text up to one of the `ends`. A backslash is dropped before one of the `escaped`, or before
 * anything if that is nullptr. An escaped newline is dropped, too.
 * in and out: to.  returns: the rest of the text, from that end on. */
static const char *file_copy(const char *at, const char *ends, const char *escaped, char **to)
{
	for (; *at != 0 && strchr(ends, *at) == nullptr; at++) {
		if (*at == '\\' && at[1] != 0 &&
		    (escaped == nullptr || strchr(escaped, at[1]) != nullptr)) {
			at++;
			if (*at == '\n')
				continue;
		}
		*(*to)++ = *at;
	}
	return at;
}

/* A value is any number of quoted parts, and then the rest of the line, in which quotes stay.
 * returns: the text after it. */
static const char *file_take_value(const char *at, char *value)
{
	const char *unquoted;

	for (at += strspn(at, BLANKS); *at == '"' || *at == '\''; at += strspn(at, BLANKS)) {
		if (*at == '"')
			at = file_copy(at + 1, "\"", "\"\\`$\n", &value);
		else
			at = file_copy(at + 1, "'", "", &value);
		if (*at != 0)
			at++;
	}
	unquoted = at;
	at = file_copy(at, LINE_ENDS, nullptr, &value);
	/* Blanks at the end are dropped, unless they are escaped. */
	for (const char *last = at - 1; last > unquoted && strchr(BLANKS, *last) != nullptr;
	     last--) {
		if (last[-1] != '\\')
			value--;
	}
	*value = 0;
	return at;
}

bool envfile_next(const char **text, char assignment[ENVFILE_SIZE])
{
	while (*(*text += strspn(*text, BLANKS LINE_ENDS)) != 0) {
		const char *line = *text;
		const char *sign = line + strcspn(line, "=" LINE_ENDS);
		size_t length = strspn(line, LETTERS_AND_DIGITS "_");

		if (*line == '#' || *line == ';' || *sign != '=') {
			*text += strcspn(line, LINE_ENDS);
			continue;
		}
		memcpy(assignment, line, length);
		assignment[length] = '=';
		*text = file_take_value(sign + 1, assignment + length + 1);
		/* systemd ignores an invalid name, such as one that begins with `export`. */
		if (length != 0 && line + length + strspn(line + length, BLANKS) == sign)
			return true;
	}
	return false;
}

void envfile_find(const char *text, const char *name, char value[ENVFILE_SIZE])
{
	char assignment[ENVFILE_SIZE];
	size_t length = strlen(name);

	value[0] = 0;
	while (envfile_next(&text, assignment))
		if (strncmp(assignment, name, length) == 0 && assignment[length] == '=')
			(void)stpcpy(value, assignment + length + 1);
}

const char *envfile_of_qdevice(void)
{
	static const char of_debian[] = "/etc/default/corosync-qdevice";

	return access(of_debian, F_OK) == 0 ? of_debian : "/etc/sysconfig/corosync-qdevice";
}
