/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/supervisor/hang.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "qarbd/shared/proc.h"
#include "sys/smallfile.h"

#define THREADS_SLEEPS "\nvoluntary_ctxt_switches:"

/* returns: a text that is valid until the next call; empty if the file cannot be read. */
static const char *threads_read_file(int32_t pid, int32_t id, const char *name)
{
	static char text[8192];
	char path[64];
	ssize_t n;

	(void)snprintf(path, sizeof(path), "/proc/%d/task/%d/%s", (int)pid, (int)id, name);
	n = smallfile_read(AT_FDCWD, path, 0, text, sizeof(text) - 1);
	text[n > 0 ? n : 0] = 0;
	return text;
}

bool threads_read_one(int32_t pid, int32_t id, struct thread *t)
{
	const char *at = strrchr(threads_read_file(pid, id, "stat"), ')');
	uint64_t user, system;
	char state;

	/* These are the fields 3, 14 and 15 of proc(5). */
	if (at == NULL ||
	    sscanf(at, ") %c %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %" SCNu64 " %" SCNu64, &state,
		   &user, &system) != 3)
		return false;
	*t = (struct thread){ .id = id,
			      .asleep = state == 'S',
			      .cpu_ms = (user + system) * 1000 / (uint64_t)sysconf(_SC_CLK_TCK) };
	at = strstr(threads_read_file(pid, id, "status"), THREADS_SLEEPS);
	return at != NULL && sscanf(at, THREADS_SLEEPS "%" SCNu64, &t->sleeps) == 1;
}

void threads_read(int32_t pid, struct threads *all)
{
	char path[32];
	int32_t id;
	DIR *d;

	all->count = 0;
	(void)snprintf(path, sizeof(path), "/proc/%d/task", (int)pid);
	d = opendir(path);
	if (d == NULL)
		return;
	while (all->count < THREADS_MAX && (id = proc_next(d)) != 0) {
		if (threads_read_one(pid, id, &all->thread[all->count]))
			all->count++;
	}
	(void)closedir(d);
}
