/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/session_list.h"

#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#define SESSION_LIST "sessions"
#define SESSION_LIST_PART "sessions.new"

enum { SESSION_LIST_LINE_SIZE = 256 };

void session_list_begin(struct session_list *r, int dir)
{
	int fd = openat(dir, SESSION_LIST_PART,
			O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);

	r->dir = dir;
	r->file = fd < 0 ? NULL : fdopen(fd, "w");
	if (r->file == NULL && fd >= 0)
		(void)close(fd);
}

void session_list_add(struct session_list *r, const struct export_name *name, const char *peer,
		      int64_t since_s)
{
	char text[EXPORTNAME_SIZE];

	exportname_format(name, text);
	if (r->file != NULL)
		(void)fprintf(r->file, "%s %s %" PRId64 "\n", text, peer, since_s);
}

void session_list_end(struct session_list *r)
{
	if (r->file != NULL && fclose(r->file) == 0)
		(void)renameat(r->dir, SESSION_LIST_PART, r->dir, SESSION_LIST);
}

void session_list_read(int dir, session_list_see *see, void *context)
{
	int fd = openat(dir, SESSION_LIST, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	FILE *f = fd < 0 ? NULL : fdopen(fd, "r");
	char line[SESSION_LIST_LINE_SIZE];

	while (f != NULL && fgets(line, sizeof(line), f) != NULL) {
		struct export_name name;
		char text[SESSION_LIST_LINE_SIZE];
		char peer[SESSION_LIST_LINE_SIZE];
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
