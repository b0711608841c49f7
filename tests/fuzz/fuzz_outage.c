/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A line about outages, from a file or a log. One that is accepted keeps its values. */
#include <stdlib.h>
#include <string.h>

#include "wire/outagewire.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = strndup((const char *)data, size);
	char written[OUTAGEWIRE_LINE_SIZE];
	struct outage_line line, again;

	if (text == nullptr)
		abort();
	if (outagewire_decode(text, &line)) {
		size_t length = outagewire_encode(&line, written);

		if (length == 0 || length == sizeof(written))
			abort();
		written[length] = 0;
		if (!outagewire_decode(written, &again) || memcmp(&line, &again, sizeof(line)) != 0)
			abort();
	}
	free(text);
	return 0;
}
