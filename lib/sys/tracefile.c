/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/tracefile.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sys/smallfile.h"

const char *tracefile_live_dir = "/run/qarb", *tracefile_saved_dir = STATE_DIR;

void tracefile_find(const char *dir, glob_t *files)
{
	char pattern[PATH_MAX];

	*files = (glob_t){};
	/* trace-0.txt and trace-1.txt are from release 0.2.0. */
	(void)snprintf(pattern, sizeof(pattern), "%s/trace-[01].txt", dir);
	(void)glob(pattern, 0, nullptr, files);
	(void)snprintf(pattern, sizeof(pattern), "%s/trace-[0-9]???????[0-9].txt", dir);
	(void)glob(pattern, GLOB_APPEND, nullptr, files);
}

void tracefile_visit(void (*visit)(void *user, const char *path), void *user)
{
	glob_t live, saved;

	tracefile_find(tracefile_live_dir, &live);
	for (size_t i = 0; i < live.gl_pathc; i++)
		visit(user, live.gl_pathv[i]);
	if (access(tracefile_saved_dir, R_OK) != 0 && errno != ENOENT)
		visit(user, tracefile_saved_dir);
	tracefile_find(tracefile_saved_dir, &saved);
	for (size_t i = 0; i < saved.gl_pathc; i++) {
		bool copy = false;

		for (size_t k = 0; k < live.gl_pathc; k++)
			copy |= strcmp(strrchr(live.gl_pathv[k], '/'),
				       strrchr(saved.gl_pathv[i], '/')) == 0;
		/* The daemon may have removed the file meanwhile. */
		if (!copy && access(saved.gl_pathv[i], F_OK) == 0)
			visit(user, saved.gl_pathv[i]);
	}
	globfree(&live);
	globfree(&saved);
}
