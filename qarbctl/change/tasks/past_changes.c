/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/tasks/past_changes.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "qarbctl/change/edit/device.h"

#define HISTORY_COPY "corosync.conf."

/* returns: a path that has the time in UTC, and that no other text has. */
static const char *history_dated_path(const char *text)
{
	time_t now = time(NULL);
	char date[sizeof("2026-01-31T235959Z")] = "";
	const char *path, *other;
	struct tm tm;

	if (gmtime_r(&now, &tm) != NULL)
		(void)strftime(date, sizeof(date), "%Y-%m-%dT%H%M%SZ", &tm);
	path = status_text(HISTORY "/" HISTORY_COPY "%s", date);
	for (uint32_t n = 2; (other = node_load(path)) != NULL && strcmp(other, text) != 0; n++)
		path = status_text(HISTORY "/" HISTORY_COPY "%s.%u", date, n);
	return path;
}

static const char *history_directory(enum history_kind kind)
{
	return kind == HISTORY_LAST ? HISTORY "/last" : HISTORY "/setup";
}

static const char *history_path(enum history_kind kind, const char *name)
{
	return status_text("%s/%s", history_directory(kind), name);
}

struct history_change history_find(enum history_kind kind)
{
	static char *before[2], *after[2];

	if (access(HISTORY, X_OK) != 0 && geteuid() != 0)
		COMMAND_FAIL(COMMAND_NOT_PERMITTED, "not permitted: this needs root");
	free(before[kind]);
	free(after[kind]);
	before[kind] = node_load_conf(history_path(kind, "before.conf"));
	after[kind] = node_load_conf(history_path(kind, "after.conf"));
	if (before[kind] == NULL || after[kind] == NULL)
		return (struct history_change){ 0 };
	return (struct history_change){
		.before = before[kind],
		.after = after[kind],
		.before_taken_over = access(history_path(kind, "before.taken"), F_OK) == 0,
		.after_taken_over = access(history_path(kind, "after.taken"), F_OK) == 0,
	};
}

static bool history_copy_has_arbiter(const char *name, const char *word)
{
	static struct node_file copy;
	char *text = node_load_conf(status_text(HISTORY "/%s", name));

	if (text == NULL)
		return false;
	node_parse(&copy, text);
	free(text);
	return conf_find_arbiter(&copy.config, word) < copy.config.policy.arbiter_count;
}

bool history_had_arbiter(const char *word)
{
	char *rest = CHANGE_ASK("ls", HISTORY) ? change_output : NULL;

	for (const char *name; (name = strsep(&rest, "\n")) != NULL;)
		if (strncmp(name, HISTORY_COPY, strlen(HISTORY_COPY)) == 0 &&
		    history_copy_has_arbiter(name, word))
			return true;
	return false;
}

static bool history_forget(enum history_kind kind)
{
	return CHANGE_RUN("rm", "-rf", history_directory(kind));
}

/* An interruption must not leave the files of two changes together. */
static bool history_keep(enum history_kind kind, const struct job *job)
{
	return history_forget(kind) && CHANGE_RUN("mkdir", history_directory(kind)) &&
	       node_mark(history_path(kind, "before.taken"), job->flags.old_taken) &&
	       node_mark(history_path(kind, "after.taken"), job->flags.new_taken) &&
	       change_write(history_path(kind, "before.conf"), job->before.text, 0600) &&
	       change_write(history_path(kind, "after.conf"), job->after.text, 0600);
}

/* The undo of a removal goes on with the earlier setup, which knows the original device. */
static bool history_is_setup(const struct job *job)
{
	/* The move from a qnetd is where `remove` returns to, however qarbd took over. */
	if (job->flags.old_taken)
		return job->after.device == NODE_QARB && !job->after.suits_qdevice;
	if (job->before.device == NODE_QARB)
		return false;
	return !job->flags.reverts || history_find(HISTORY_SETUP).before == NULL;
}

bool history_add(const struct job *job)
{
	const char *old = job->before.text;

	if (node_same(old, job->after.text) && job->before.device == job->after.device)
		return true;
	if (!CHANGE_RUN("mkdir", "-p", "-m", "700", HISTORY))
		return false;
	if (!job_keeps_file(job) && !change_write(history_dated_path(old), old, 0600))
		return false;
	if (history_is_setup(job) && !history_keep(HISTORY_SETUP, job))
		return false;
	/* A second undo must not make the change again. The node list has its own commands. */
	if (job->flags.reverts || job_resizes(job))
		return history_forget(HISTORY_LAST);
	return history_keep(HISTORY_LAST, job);
}
