/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the golden traces of the stories. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "tests/sim/runner/runs.h"

int golden_check(const char *golden, bool update, const char *text)
{
	FILE *f = fopen(golden, update ? "w" : "r");
	char want[4096];
	int rc = 0;

	if (f == nullptr) {
		fprintf(stderr, "sim: %s: %s\n", golden, strerror(errno));
		return 1;
	}
	if (update)
		fputs(text, f);
	for (size_t line = 1; !update && rc == 0; line++) {
		int length = (int)strcspn(text, "\n");

		if (fgets(want, sizeof(want), f) == nullptr)
			want[0] = '\0';
		if (want[0] == '\0' && text[0] == '\0')
			break;
		rc = strncmp(want, text, (size_t)length + 1) != 0;
		if (rc != 0)
			fprintf(stderr, "sim: %s:%zu differs:\n- %.*s\n+ %.*s\n", golden, line,
				(int)strcspn(want, "\n"), want, length, text);
		text += length + (text[length] != '\0');
	}
	return fclose(f) == 0 ? rc : 1;
}
