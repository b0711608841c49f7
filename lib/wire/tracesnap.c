/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/tracesnap.h"

#include <stdio.h>
#include <string.h>

enum {
	TRACESNAP_RUN_MIN = 4, /* fewer zeros are written out */
	TRACESNAP_RUN_ROOM = 16,
};

size_t tracesnap_write(const void *state, size_t size, char *text, size_t room)
{
	static const char digits[] = "0123456789abcdef";
	const unsigned char *bytes = state;
	size_t at = 0;

	for (size_t i = 0; i < size;) {
		size_t run = 0;

		if (at + TRACESNAP_RUN_ROOM >= room)
			return 0;
		while (i + run < size && bytes[i + run] == 0)
			run++;
		if (run >= TRACESNAP_RUN_MIN) {
			at += (size_t)snprintf(text + at, room - at, "z%zu.", run);
			i += run;
			continue;
		}
		text[at++] = digits[bytes[i] >> 4];
		text[at++] = digits[bytes[i] & 15];
		i++;
	}
	return at;
}

static int tracesnap_digit(char c)
{
	if (c >= '0' && c <= '9')
		return c - '0';
	return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

/* Read `N.`. out: run. returns: the text behind it; NULL: there is none, or N is above most. */
static const char *tracesnap_run(const char *text, const char *end, size_t most, size_t *run)
{
	for (*run = 0; text < end && *text >= '0' && *text <= '9'; text++) {
		*run = *run * 10 + (size_t)(*text - '0');
		if (*run > most)
			return NULL;
	}
	return text < end && *text == '.' ? text + 1 : NULL;
}

bool tracesnap_read(const char *text, size_t length, void *state, size_t size)
{
	const char *end = text + length;
	unsigned char *bytes = state;
	size_t at = 0;

	memset(state, 0, size);
	while (text < end) {
		if (*text == 'z') {
			size_t run;

			text = tracesnap_run(text + 1, end, size - at, &run);
			if (text == NULL)
				return false;
			at += run;
			continue;
		}
		if (at == size || end - text < 2 || tracesnap_digit(text[0]) < 0 ||
		    tracesnap_digit(text[1]) < 0)
			return false;
		bytes[at++] = (unsigned char)(tracesnap_digit(text[0]) * 16 +
					      tracesnap_digit(text[1]));
		text += 2;
	}
	return at == size;
}
