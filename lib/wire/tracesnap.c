/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/tracesnap.h"

#include <string.h>

#include "wire/line_codec.h"

enum { TRACESNAP_RUN_MIN = 4 }; /* shorter runs of zeros are written byte by byte */

size_t tracesnap_write(const void *state, size_t size, char *text, size_t text_size)
{
	struct line_codec l = line_codec_writer(text, text_size);
	const uint8_t *bytes = state;

	for (size_t at = 0; at < size && !l.failed;) {
		uint8_t byte = bytes[at];
		uint64_t run = 0;

		while (at + run < size && bytes[at + run] == 0)
			run++;
		if (line_codec_option(&l, "z", run >= TRACESNAP_RUN_MIN)) {
			line_codec_number(&l, &run, size);
			line_codec_text(&l, ".");
			at += (size_t)run;
		} else {
			line_codec_bytes(&l, &byte, 1);
			at++;
		}
	}
	return l.failed || l.at == text_size ? 0 : l.at;
}

bool tracesnap_read(const char *text, size_t length, void *state, size_t size)
{
	struct line_codec l = line_codec_reader(text, length);
	uint64_t run = 0;

	memset(state, 0, size);
	for (size_t at = 0; at < size && !l.failed; at += (size_t)run) {
		if (line_codec_option(&l, "z", false)) {
			line_codec_number(&l, &run, size - at);
			line_codec_text(&l, ".");
		} else {
			line_codec_bytes(&l, (uint8_t *)state + at, 1);
			run = 1;
		}
	}
	return line_codec_end(&l);
}
