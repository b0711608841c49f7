/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Warns of disks, programs and watchdogs in the configuration that do not suit this node. */
#include <errno.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "arbiter/disk/blkdev.h"
#include "config/parser.h"
#include "config/harm.h"
#include "model/kind.h"
#include "sys/checkrun.h"
#include "sys/smallfile.h"

static bool local_same_disk(const char *a, const char *b)
{
	struct stat x, y;

	if (stat(a, &x) != 0 || stat(b, &y) != 0)
		return false;
	if (S_ISBLK(x.st_mode) && S_ISBLK(y.st_mode))
		return x.st_rdev == y.st_rdev;
	return x.st_dev == y.st_dev && x.st_ino == y.st_ino;
}

/* returns: why this path cannot be a quorum disk, or nullptr if no problem was found. */
static const char *local_disk_fault(const char *device)
{
	struct stat st;

	if (device[0] == 0 || kind_of(device)->is_remote)
		return nullptr;
	if (stat(device, &st) == 0)
		return S_ISBLK(st.st_mode) || S_ISREG(st.st_mode)
			       ? nullptr
			       : "it is not a block device on this node";
	if (errno != ENOENT && errno != ENOTDIR)
		return nullptr;
	/* The path may be copied from a manual, or have a comment after it. */
	if (strpbrk(device, " \t#") == nullptr)
		return "there is no such device on this node";
	return "there is no such device on this node; corosync allows no comments after a value";
}

static void local_warn_of_disk(const struct config *c, const struct arbiter_config *a,
			       struct config_problems *w)
{
	const struct arbiter_config *same = c->arbiter;
	const char *why = local_disk_fault(a->device);

	if (why != nullptr)
		config_problem(w, QARB "arbiter.%s.device = %s: %s", a->name, a->device, why);
	while (same != a && !local_same_disk(a->device, same->device))
		same++;
	if (same != a)
		config_problem(w,
			       QARB "arbiter.%s.device = %s: this is the same disk as that of "
				    "arbiter %s (%s), so it is not used",
			       a->name, a->device, same->name, same->device);
}

/* in: key, which has the command line; harm, what follows if this node cannot run it. */
static void local_warn_of_program(const char *key, const char *line, const char *harm,
				  struct config_problems *w)
{
	char buffer[CHECK_PROGRAM_SIZE], path[PATH_MAX], directories[] = CHECKRUN_PATH;
	char *word[ARGWORDS_MAX + 1], *rest = directories;

	if (line[0] == 0 || argwords_split(line, buffer, sizeof(buffer), word) != nullptr)
		return;
	while (rest != nullptr) {
		(void)snprintf(path, sizeof(path), "%s/%s", strsep(&rest, ":"), word[0]);
		if (access(word[0][0] == '/' ? word[0] : path, X_OK) == 0)
			return;
	}
	config_problem(w, QARB "%s = %s: cannot be run on this node, so %s", key, word[0], harm);
}

void config_warn_local(const struct config *c, struct config_problems *w)
{
	char key[CONFIG_KEY_SIZE];

	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		local_warn_of_disk(c, &c->arbiter[i], w);
	for (uint32_t i = 0; i < c->heuristics.count; i++) {
		const struct check_config *k = &c->heuristics.check[i];

		(void)snprintf(key, sizeof(key), "heuristics.%s.program", k->name);
		if (!k->shell)
			local_warn_of_program(key, k->program, "the check fails here", w);
	}
	local_warn_of_program("on_arbiter", c->on_arbiter,
			      "nothing happens here when an arbiter is lost", w);
}

void config_warn_secrets(const char *pattern, struct config_problems *warnings)
{
	struct stat st;
	glob_t found;

	if (glob(pattern, 0, nullptr, &found) != 0)
		return;
	for (char **path = found.gl_pathv; *path != nullptr; path++)
		if (stat(*path, &st) == 0 && (st.st_mode & S_IROTH) != 0)
			config_problem(warnings,
				       "%s: its mode lets all users read it; run 'chmod 600' on it",
				       *path);
	globfree(&found);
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
	const char *name = basename(realpath(device, real) != nullptr ? real : device);
	char line[8];

	/* /dev/watchdog is the legacy name of the first watchdog. */
	if (strcmp(name, "watchdog") == 0)
		name = "watchdog0";
	(void)snprintf(path, sizeof(path), "%s/%s/nowayout",
		       class != nullptr ? class : "/sys/class/watchdog", name);
	return smallfile_read_line(path, line, sizeof(line)) && line[0] == '1';
}

void nowayout_warn(const char *class, const struct config *c, struct config_problems *warnings)
{
	const struct harm_facts facts = { .config = c,
					  .nowayout = nowayout_is(class, c->watchdog) };

	harm_warn(HARM_NOWAYOUT, &facts, warnings);
}
