/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/history.h"

#include <string.h>

/* returns: a path that has the time in UTC, and that no other text has. */
static const char *history_dated_path(const char *text)
{
	time_t now = time(NULL);
	char date[sizeof("2026-01-31T235959Z")] = "";
	const char *path, *other;
	struct tm tm;

	if (gmtime_r(&now, &tm) != NULL)
		(void)strftime(date, sizeof(date), "%Y-%m-%dT%H%M%SZ", &tm);
	path = status_text(HISTORY "/corosync.conf.%s", date);
	for (uint32_t n = 2; (other = node_load(path)) != NULL && strcmp(other, text) != 0; n++)
		path = status_text(HISTORY "/corosync.conf.%s.%u", date, n);
	return path;
}

bool history_add(const struct job *job)
{
	const char *old = job->before.text;

	if (node_same(old, job->after.text))
		return true;
	return CHANGE_RUN("mkdir", "-p", "-m", "700", HISTORY) &&
	       change_write(history_dated_path(old), old, 0600);
}
