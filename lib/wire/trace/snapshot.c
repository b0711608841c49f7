/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A snapshot of the core as text, with which each file of the flight recorder begins. */
#include "wire/trace/line.h"

#include <string.h>

enum { TRACESNAPSHOT_RUN_MIN = 4 }; /* shorter runs of zeros are written byte by byte */

/* When reading, the bytes must be zeroed. When writing, they are not changed. */
static void walk_snapshot(struct line_codec *l, uint8_t *bytes, size_t size)
{
	for (size_t at = 0; at < size && !l->failed;) {
		size_t run = 0;

		while (!l->reading && at + run < size && bytes[at + run] == 0)
			run++;
		if (line_codec_option(l, "z", run >= TRACESNAPSHOT_RUN_MIN)) {
			at += (size_t)line_codec_number(l, run, size - at, 10);
			line_codec_text(l, ".");
		} else {
			line_codec_bytes(l, &bytes[at++], 1);
		}
	}
}

size_t tracesnapshot_write(const void *state, size_t size, char *text, size_t text_size)
{
	struct line_codec l = line_codec_writer(text, text_size);

	walk_snapshot(&l, (uint8_t *)(uintptr_t)state, size);
	return l.failed || l.at == text_size ? 0 : l.at;
}

bool tracesnapshot_read(const char *text, size_t length, void *state, size_t size)
{
	struct line_codec l = line_codec_reader(text, length);

	memset(state, 0, size);
	walk_snapshot(&l, state, size);
	return line_codec_end(&l);
}
