/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Warns of disks, programs and watchdogs in the configuration that do not suit this node. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "config/config_parser.h"
#include "disk/blkdev.h"
#include "sys/checkrun.h"
#include "sys/smallfile.h"
#include "wire/witnessaddr.h"

static bool local_same_disk(const char *a, const char *b)
{
	struct stat x, y;

	if (stat(a, &x) != 0 || stat(b, &y) != 0)
		return false;
	if (S_ISBLK(x.st_mode) && S_ISBLK(y.st_mode))
		return x.st_rdev == y.st_rdev;
	return x.st_dev == y.st_dev && x.st_ino == y.st_ino;
}

/* returns: why this path cannot be a quorum disk, or NULL if no problem was found. */
static const char *local_disk_fault(const char *device)
{
	struct stat st;

	if (device[0] == 0 || witnessaddr_is(device))
		return NULL;
	if (stat(device, &st) == 0)
		return S_ISBLK(st.st_mode) || S_ISREG(st.st_mode)
			       ? NULL
			       : "it is not a block device on this node";
	if (errno != ENOENT && errno != ENOTDIR)
		return NULL;
	/* The path may be copied from a manual, or have a comment after it. */
	if (strpbrk(device, " \t#") == NULL)
		return "there is no such device on this node";
	return "there is no such device on this node; corosync allows no comments after a value";
}

static void local_warn_of_disk(const struct config *c, const struct arbiter_config *a,
			       struct config_problems *w)
{
	const struct arbiter_config *same = c->arbiter;
	const char *why = local_disk_fault(a->device);

	if (why != NULL)
		config_problem(w, QARB "arbiter.%s.device = %s: %s", a->name, a->device, why);
	while (same != a && !local_same_disk(a->device, same->device))
		same++;
	if (same != a)
		config_problem(w,
			       QARB "arbiter.%s.device = %s: this is the same disk as that of "
				    "arbiter %s (%s), so it is not used",
			       a->name, a->device, same->name, same->device);
}

/* returns: the program of a command line if this node cannot run it, otherwise NULL. */
static const char *local_missing_program(const char *line, char buffer[CHECK_PROGRAM_SIZE])
{
	char *word[ARGWORDS_MAX + 1];
	char path[PATH_MAX];

	if (line[0] == 0 || argwords_split(line, buffer, CHECK_PROGRAM_SIZE, word) != NULL)
		return NULL;
	if (word[0][0] == '/')
		return access(word[0], X_OK) == 0 ? NULL : word[0];
	for (const char *at = CHECKRUN_PATH; *at != 0; at += strspn(at, ":")) {
		size_t length = strcspn(at, ":");

		(void)snprintf(path, sizeof(path), "%.*s/%s", (int)length, at, word[0]);
		if (access(path, X_OK) == 0)
			return NULL;
		at += length;
	}
	return word[0];
}

void config_warn_local(const struct config *c, struct config_problems *warnings)
{
	char buffer[CHECK_PROGRAM_SIZE];
	const char *program;

	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		local_warn_of_disk(c, &c->arbiter[i], warnings);
	for (uint32_t i = 0; i < c->heuristics.count; i++) {
		const struct check_config *k = &c->heuristics.check[i];

		program = k->shell ? NULL : local_missing_program(k->program, buffer);
		if (program != NULL)
			config_problem(warnings,
				       QARB "heuristics.%s.program = %s: cannot be run on this "
					    "node, so the check fails here",
				       k->name, program);
	}
	program = local_missing_program(c->on_arbiter, buffer);
	if (program != NULL)
		config_problem(warnings,
			       QARB "on_arbiter = %s: cannot be run on this node, so nothing "
				    "happens here when an arbiter is lost",
			       program);
}

void config_warn_labels(const struct config *c, struct config_problems *warnings)
{
	static const struct blkdev_known unknown;
	char path[BLKDEV_PATH_SIZE];
	char other[BLKDEV_PATH_SIZE];

	for (uint32_t i = 0; i < c->policy.arbiter_count; i++) {
		const struct arbiter_config *a = &c->arbiter[i];

		if (a->device[0] == 0 && blkdev_find_label("", a->label, &unknown, path, other,
							   sizeof(path)) == RC_NOTFOUND)
			config_problem(warnings,
				       QARB "arbiter.%s: no disk of this node has the label %s; "
					    "'qarbctl disk init --label %s DEVICE' creates one",
				       a->name, a->label, a->label);
	}
}

bool nowayout_is(const char *class, const char *device)
{
	char real[PATH_MAX];
	char path[2 * PATH_MAX];
	const char *name = basename(realpath(device, real) != NULL ? real : device);
	char line[8];

	/* /dev/watchdog is the legacy name of the first watchdog. */
	if (strcmp(name, "watchdog") == 0)
		name = "watchdog0";
	(void)snprintf(path, sizeof(path), "%s/%s/nowayout",
		       class != NULL ? class : "/sys/class/watchdog", name);
	return smallfile_read_line(path, line, sizeof(line)) && line[0] == '1';
}

void nowayout_warn(const char *class, const struct config *c, struct config_problems *warnings)
{
	if (c->watchdog[0] != 0 && nowayout_is(class, c->watchdog))
		config_problem(warnings,
			       QARB "watchdog = %s: cannot be disarmed (nowayout), so it resets "
				    "this node even after a clean stop of qarbd, unless qarbd is "
				    "started again within the timeout",
			       c->watchdog);
}
