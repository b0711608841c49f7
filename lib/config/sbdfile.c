/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config/sbdfile.h"

#include <stdio.h>
#include <string.h>

#include "config/config_check.h"

static const char *const sbdfile_usual[] = { "/etc/default/sbd", "/etc/sysconfig/sbd" };

/* The default of SBD_WATCHDOG_TIMEOUT, as sbd is built. */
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
	char timeout[SBDFILE_LINE_SIZE]; /* as written; empty: not set */
	char device[SBDFILE_LINE_SIZE];
};

/* in: line; name, with its `=`.  out: value, untouched by a line of another variable. */
static void sbdfile_take(const char *line, const char *name, char value[SBDFILE_LINE_SIZE])
{
	const char *at = line + strspn(line, " \t");
	size_t length;

	if (strncmp(at, name, strlen(name)) != 0)
		return;
	at += strlen(name);
	length = strlen(at);
	while (length != 0 && strchr(" \t\r\n", at[length - 1]) != NULL)
		length--;
	memcpy(value, at, length);
	value[length] = 0;
}

/* The variables as sbd's unit reads them.  returns: whether the file could be read to its end. */
static bool sbdfile_read(FILE *f, struct sbdfile *s)
{
	char line[SBDFILE_LINE_SIZE];

	memset(s, 0, sizeof(*s));
	while (fgets(line, sizeof(line), f) != NULL) {
		sbdfile_take(line, "SBD_WATCHDOG_TIMEOUT=", s->timeout);
		sbdfile_take(line, "SBD_DEVICE=", s->device);
	}
	return ferror(f) == 0;
}

/* out: bare, the value without its quotes. */
static void sbdfile_bare(const char *value, char bare[SBDFILE_LINE_SIZE])
{
	size_t length = strlen(value);
	size_t quotes = length > 1 && (value[0] == '"' || value[0] == '\'') &&
			value[length - 1] == value[0];

	(void)snprintf(bare, SBDFILE_LINE_SIZE, "%.*s", (int)(length - 2 * quotes), value + quotes);
}

/* in: value, as written in the file.
 * returns: whether it is a whole number, without regard to quotes; an empty value means
 * the default. */
static bool sbdfile_seconds(const char *value, uint64_t *seconds)
{
	char bare[SBDFILE_LINE_SIZE];

	sbdfile_bare(value, bare);
	return config_number(bare[0] != 0 ? bare : SBDFILE_DEFAULT, SBDFILE_MAX_S, seconds);
}

/* With disks sbd uses the header of the first disk that it can read, whatever the file says.
 * in: devices, separated by semicolons. */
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
		config_problem(warnings,
			       "SBD_DEVICE = %.100s: cannot be read here: 'sbd dump' shows its "
			       "timeout (watchdog): allowed is above %u ms "
			       "(quorum.device.sync_timeout)",
			       first, y->sync_timeout_ms);
	else if ((uint64_t)seconds * 1000 <= y->sync_timeout_ms)
		config_problem(warnings,
			       "SBD_DEVICE = %.100s: its timeout (watchdog) is %u s: allowed is "
			       "above %u ms (quorum.device.sync_timeout): a node that waits for a "
			       "decision would be reset",
			       device, seconds, y->sync_timeout_ms);
}

/* A ring may wait for the arbiter for as long as sync_timeout. During that time corosync
 * delivers nothing. sbd lets the watchdog fire if the cluster is silent for longer than sbd's
 * own timeout. */
static void sbdfile_judge(const struct sbdfile *s, const char *path, sbdfile_ask *ask,
			  const struct policy *y, struct config_problems *warnings)
{
	char devices[SBDFILE_LINE_SIZE];
	uint64_t seconds;

	sbdfile_bare(s->device, devices);
	if (devices[strspn(devices, "; \t")] != 0) {
		if (ask != NULL)
			sbdfile_warn_of_disks(devices, ask, y, warnings);
		return;
	}
	if (!sbdfile_seconds(s->timeout, &seconds))
		config_problem(warnings,
			       "SBD_WATCHDOG_TIMEOUT = %.100s (%s): allowed is a whole number of "
			       "seconds, up to %d: what sbd makes of it cannot be compared with "
			       "quorum.device.sync_timeout",
			       s->timeout, path, SBDFILE_MAX_S);
	else if (seconds * 1000 <= y->sync_timeout_ms)
		config_problem(warnings,
			       "SBD_WATCHDOG_TIMEOUT = %s (%s): allowed is above %u ms "
			       "(quorum.device.sync_timeout): a node that waits for a decision "
			       "would be reset",
			       s->timeout[0] != 0 ? s->timeout : "(not given: " SBDFILE_DEFAULT ")",
			       path, y->sync_timeout_ms);
}

enum rc sbdfile_warn(const char *path, sbdfile_ask *ask, const struct policy *y,
		     struct config_problems *warnings)
{
	bool given = path != NULL;
	struct sbdfile s;
	bool read;
	FILE *f = NULL;

	if (given)
		f = fopen(path, "re");
	for (size_t i = 0; !given && f == NULL && i < 2; i++) {
		path = sbdfile_usual[i];
		f = fopen(path, "re");
	}
	if (f == NULL)
		return given ? RC_NOTFOUND : RC_OK;
	read = sbdfile_read(f, &s);
	(void)fclose(f);
	if (!read)
		return given ? RC_IO : RC_OK;
	sbdfile_judge(&s, path, ask, y, warnings);
	return RC_OK;
}
