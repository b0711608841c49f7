/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The settings of sbd. Its watchdog must allow enough time for the arbiter's decision. */
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/number.h"
#include "config/config_parser.h"

/* The default of SBD_WATCHDOG_TIMEOUT, as compiled into sbd. */
#ifdef __s390x__
#define SBDFILE_DEFAULT "15"
#else
#define SBDFILE_DEFAULT "5"
#endif

enum {
	SBDFILE_MAX_S = 4000000,
	SBDFILE_LINE_SIZE = 400,
};

struct sbdfile {
	const char *path;
	char timeout[SBDFILE_LINE_SIZE];
	char devices[SBDFILE_LINE_SIZE];
	bool has_lines;
	bool has_disk;
};

/* Copy the value without its quotes, if the line sets the variable.  in: name, with its `=`. */
static void sbdfile_take(const char *line, const char *name, char value[SBDFILE_LINE_SIZE])
{
	const char *at = line + strspn(line, " \t");
	size_t length, quotes;

	if (strncmp(at, name, strlen(name)) != 0)
		return;
	at += strlen(name);
	for (length = strlen(at); length != 0 && strchr(" \t\r\n", at[length - 1]) != NULL;)
		length--;
	quotes = length > 1 && strchr("\"'", at[0]) != NULL && at[length - 1] == at[0];
	(void)snprintf(value, SBDFILE_LINE_SIZE, "%.*s", (int)(length - 2 * quotes), at + quotes);
}

/* With disks, sbd uses the header of the first disk that it can read, and ignores the timeout in
 * the file. in: devices, separated by semicolons. */
static void sbdfile_warn_of_disks(char *devices, sbdfile_ask *ask, const struct policy *y,
				  struct config_problems *warnings)
{
	char *rest = NULL;
	uint32_t seconds = 0;
	char *device = strtok_r(devices, "; \t", &rest);
	const char *first = device;

	while (device != NULL && !ask(device, &seconds))
		device = strtok_r(NULL, "; \t", &rest);
	if (device == NULL)
		config_problem(
			warnings,
			"SBD_DEVICE = %.100s: cannot be read here; check with 'sbd dump' that its "
			"watchdog timeout is above %u ms (quorum.device.sync_timeout)",
			first, y->sync_timeout_ms);
	else if ((uint64_t)seconds * 1000 <= y->sync_timeout_ms)
		config_problem(warnings,
			       "SBD_DEVICE = %.100s: its watchdog timeout is %u s but must be "
			       "above %u ms (quorum.device.sync_timeout), or a node that waits for "
			       "a decision would be reset",
			       device, seconds, y->sync_timeout_ms);
}

/* A ring may wait for the arbiter for as long as sync_timeout. During that time corosync
 * delivers nothing. sbd lets the watchdog fire if the cluster is silent for longer than sbd's
 * own timeout. */
static void sbdfile_warn_of_timeout(const char *timeout, const char *path, const struct policy *y,
				    struct config_problems *warnings)
{
	uint64_t seconds;

	if (!number_read(timeout[0] != 0 ? timeout : SBDFILE_DEFAULT, SBDFILE_MAX_S, &seconds))
		config_problem(
			warnings,
			"SBD_WATCHDOG_TIMEOUT = %.100s (%s): must be a whole number of seconds, up "
			"to %d: otherwise it cannot be compared with quorum.device.sync_timeout",
			timeout, path, SBDFILE_MAX_S);
	else if (seconds * 1000 <= y->sync_timeout_ms)
		config_problem(warnings,
			       "SBD_WATCHDOG_TIMEOUT = %s (%s): must be above %u ms "
			       "(quorum.device.sync_timeout), or a node that waits for a decision "
			       "would be reset",
			       timeout[0] != 0 ? timeout : "(not given: " SBDFILE_DEFAULT ")", path,
			       y->sync_timeout_ms);
}

bool sbd_is_enabled(void)
{
	struct stat st;

	return lstat("/etc/systemd/system/corosync.service.requires/sbd.service", &st) == 0 ||
	       lstat("/etc/systemd/system/pacemaker.service.requires/sbd.service", &st) == 0;
}

/* in: path, NULL for the usual places.  returns: RC_OK | RC_NOTFOUND | RC_IO. */
static enum rc sbdfile_read(const char *path, struct sbdfile *s)
{
	char line[SBDFILE_LINE_SIZE];
	enum rc rc;
	FILE *f;

	if (path == NULL)
		path = access("/etc/default/sbd", R_OK) == 0 ? "/etc/default/sbd"
							     : "/etc/sysconfig/sbd";
	*s = (struct sbdfile){ .path = path };
	f = fopen(path, "re");
	if (f == NULL)
		return RC_NOTFOUND;
	while (fgets(line, sizeof(line), f) != NULL) {
		s->has_lines = true;
		sbdfile_take(line, "SBD_WATCHDOG_TIMEOUT=", s->timeout);
		sbdfile_take(line, "SBD_DEVICE=", s->devices);
	}
	s->has_disk = s->devices[strspn(s->devices, "; \t")] != 0;
	rc = ferror(f) != 0 ? RC_IO : RC_OK;
	(void)fclose(f);
	return rc;
}

enum rc sbdfile_warn(const char *path, sbdfile_ask *ask, const struct policy *y,
		     struct config_problems *warnings)
{
	struct sbdfile s;
	enum rc rc = path != NULL || sbd_is_enabled() ? sbdfile_read(path, &s) : RC_NOTFOUND;

	if (rc != RC_OK)
		return path != NULL ? rc : RC_OK;
	if (!s.has_disk)
		sbdfile_warn_of_timeout(s.timeout, s.path, y, warnings);
	else if (ask != NULL)
		sbdfile_warn_of_disks(s.devices, ask, y, warnings);
	return RC_OK;
}

/* Without a disk, sbd resets a node only after it has lost quorum. If the qarbd of a cut-off node
 * is dead, that takes token + consensus, but the other nodes stop waiting much sooner. */
bool sbdfile_allows(const char *path, const struct policy *y, struct config_problems *problems)
{
	struct sbdfile s;

	if (!y->end_consensus || (path == NULL && !sbd_is_enabled()))
		return true;
	/* An empty given file means "no sbd". sbdfile_warn() reports an unreadable one. */
	(void)sbdfile_read(path, &s);
	if (s.has_disk || (path != NULL && !s.has_lines))
		return true;
	problems->count = 0;
	config_problem(
		problems,
		QARB "end_consensus = on: must be off, because sbd has no disk (%.100s): a cut-off "
		     "node could still run when Pacemaker assumes that it was reset",
		s.path);
	return false;
}
