/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/tasks/past_changes.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "qarbctl/change/edit/device.h"

#define HISTORY_COPY HISTORY "/corosync.conf."

/* returns: a path that has the time in UTC, and that no other text has. */
static const char *dated_path(const char *text)
{
	time_t now = time(nullptr);
	char date[sizeof("2026-01-31T235959Z")] = "";
	const char *path, *other;
	struct tm tm;

	if (gmtime_r(&now, &tm) != nullptr)
		(void)strftime(date, sizeof(date), "%Y-%m-%dT%H%M%SZ", &tm);
	path = text_make(HISTORY_COPY "%s", date);
	for (uint32_t n = 2;
	     (other = node_load_or_fail(path)) != nullptr && strcmp(other, text) != 0; n++)
		path = text_make(HISTORY_COPY "%s.%u", date, n);
	return path;
}

static const char *past_changes_directory(enum past_changes_kind kind)
{
	return kind == HISTORY_LAST ? HISTORY "/last" : HISTORY "/setup";
}

static const char *past_changes_path(enum past_changes_kind kind, const char *name)
{
	return text_make("%s/%s", past_changes_directory(kind), name);
}

struct past_changes_change past_changes_find(enum past_changes_kind kind)
{
	static char *before[2], *after[2];

	if (access(HISTORY, X_OK) != 0 && geteuid() != 0)
		COMMAND_FAIL(COMMAND_NOT_PERMITTED, "not permitted: this needs root");
	free(before[kind]);
	free(after[kind]);
	before[kind] = node_load_conf_or_fail(past_changes_path(kind, "before.conf"));
	after[kind] = node_load_conf_or_fail(past_changes_path(kind, "after.conf"));
	if (before[kind] == nullptr || after[kind] == nullptr)
		return (struct past_changes_change){};
	return (struct past_changes_change){
		.before = before[kind],
		.after = after[kind],
		.before_taken_over = access(past_changes_path(kind, "before.taken"), F_OK) == 0,
		.after_taken_over = access(past_changes_path(kind, "after.taken"), F_OK) == 0,
		.added_delay = access(past_changes_path(kind, "added-delay"), F_OK) == 0,
	};
}

static bool copy_has_arbiter(const char *path, const char *word)
{
	static struct node_file copy;
	char *text = node_load_conf_or_fail(path);

	if (text == nullptr)
		return false;
	node_parse(&copy, text);
	free(text);
	return conf_find_arbiter(&copy.config, word) < copy.config.policy.arbiter_count;
}

bool past_changes_had_arbiter(const char *word)
{
	for (char *const *path = local_find(HISTORY_COPY "*"); *path != nullptr; path++)
		if (copy_has_arbiter(*path, word))
			return true;
	return false;
}

static bool past_changes_forget(enum past_changes_kind kind)
{
	return local_remove_directory(past_changes_directory(kind));
}

/* An interruption must not leave the files of two changes together. */
static bool past_changes_keep(enum past_changes_kind kind, const struct job *job)
{
	return past_changes_forget(kind) &&
	       local_make_directory(past_changes_directory(kind), 0700) &&
	       node_mark(past_changes_path(kind, "before.taken"), job->flags.old_taken) &&
	       node_mark(past_changes_path(kind, "after.taken"), job->flags.new_taken) &&
	       node_mark(past_changes_path(kind, "added-delay"), job->flags.adds_delay) &&
	       local_write(past_changes_path(kind, "before.conf"), job->before.text, 0600) &&
	       local_write(past_changes_path(kind, "after.conf"), job->after.text, 0600);
}

/* The undo of a removal goes on with the earlier setup, which knows the original device. */
static bool is_setup(const struct job *job)
{
	/* The move from a qnetd is where `remove` returns to, however qarbd took over. */
	if (job->flags.old_taken)
		return job->after.device == NODE_QARB && !job->after.suits_qdevice;
	if (job->before.device == NODE_QARB)
		return false;
	return !job->flags.reverts || past_changes_find(HISTORY_SETUP).before == nullptr;
}

bool past_changes_add(const struct job *job)
{
	const char *old = job->before.text;

	if (node_same(old, job->after.text) && job->before.device == job->after.device)
		return true;
	if (!local_make_directory(HISTORY, 0700))
		return false;
	if (!job_keeps_file(job) && !local_write(dated_path(old), old, 0600))
		return false;
	if (is_setup(job) && !past_changes_keep(HISTORY_SETUP, job))
		return false;
	/* A second undo must not make the change again. The node list has its own commands. */
	if (job->flags.reverts || job_resizes(job))
		return past_changes_forget(HISTORY_LAST);
	return past_changes_keep(HISTORY_LAST, job);
}
