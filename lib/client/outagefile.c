/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "client/outagefile.h"

#include <stdio.h>

#include "sys/smallfile.h"

const char *outagefile_path = STATE_DIR "/outages";

void outagefile_read(const char *path, void (*take)(void *user, const struct outage_line *line),
		     void *user)
{
	FILE *f = fopen(path, "re");
	char text[OUTAGEWIRE_LINE_SIZE + 2];
	struct outage_line line;

	if (f == nullptr)
		return;
	while (fgets(text, sizeof(text), f) != nullptr)
		if (outagewire_decode(text, &line))
			take(user, &line);
	(void)fclose(f);
}
