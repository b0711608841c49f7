/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/session_list.h"

#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#define ROSTER "sessions"
#define ROSTER_PART "sessions.new"

enum { ROSTER_LINE_SIZE = 256 };

void roster_begin(struct roster *r, int folder)
{
	int fd = openat(folder, ROSTER_PART, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW,
			0600);

	r->folder = folder;
	r->file = fd < 0 ? NULL : fdopen(fd, "w");
	if (r->file == NULL && fd >= 0)
		(void)close(fd);
}

void roster_add(struct roster *r, const struct export_name *name, const char *peer, int64_t since_s)
{
	char text[EXPORTNAME_SIZE];

	exportname_format(name, text);
	if (r->file != NULL)
		(void)fprintf(r->file, "%s %s %" PRId64 "\n", text, peer, since_s);
}

void roster_end(struct roster *r)
{
	if (r->file != NULL && fclose(r->file) == 0)
		(void)renameat(r->folder, ROSTER_PART, r->folder, ROSTER);
}

void roster_read(int folder, roster_see *see, void *context)
{
	int fd = openat(folder, ROSTER, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	FILE *f = fd < 0 ? NULL : fdopen(fd, "r");
	char line[ROSTER_LINE_SIZE];

	while (f != NULL && fgets(line, sizeof(line), f) != NULL) {
		struct export_name name;
		char text[ROSTER_LINE_SIZE];
		char peer[ROSTER_LINE_SIZE];
		int64_t since_s;

		if (sscanf(line, "%255s %255s %" SCNd64, text, peer, &since_s) == 3 &&
		    exportname_parse(text, &name))
			see(context, &name, peer, since_s);
	}
	if (f != NULL)
		(void)fclose(f);
	else if (fd >= 0)
		(void)close(fd);
}
