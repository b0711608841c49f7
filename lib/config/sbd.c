/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The settings of sbd. Its watchdog must allow enough time for the arbiter's decision. */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/util.h"
#include "config/parser.h"
#include "config/duration.h"
#include "rules/timing.h"
#include "sys/child.h"
#include "sys/envfile.h"
#include "sys/smallfile.h"

/* The default of SBD_WATCHDOG_TIMEOUT, as compiled into sbd. */
#ifdef __s390x__
#define SBD_DEFAULT "15"
#else
#define SBD_DEFAULT "5"
#endif

enum {
	SBD_LINE_SIZE = 400,
	SBD_DISK_WAIT_MS = 1000,
	/* sbd's watchers report once a second, and sbd feeds the watchdog once a second. */
	SBD_MARGIN_MS = 2000,
	SBD_HEADER_SIZE = 4096, /* a multiple of every sector size */
	/* Where the header of a disk has its times, as big-endian seconds. */
	SBD_WATCHDOG_AT = 16,
	SBD_MSGWAIT_AT = 28,
};

struct sbd {
	const char *path;
	char timeout[SBD_LINE_SIZE];
	char devices[SBD_LINE_SIZE];
	char options[SBD_LINE_SIZE];
	const char *timeout_key; /* where the timeout is set */
	bool has_lines;
	bool has_disk;
	bool has_disk_option;	/* SBD_OPTS names a disk, which is not in `devices` */
	bool ignores_pacemaker; /* then sbd may not watch the quorum */
};

static void sbd_take(const char *text, const char *name, char value[SBD_LINE_SIZE])
{
	char whole[ENVFILE_SIZE];

	envfile_find(text, name, whole);
	(void)snprintf(value, SBD_LINE_SIZE, "%.*s", SBD_LINE_SIZE - 1, whole);
}

/* With disks, sbd uses the header of the first disk that it can read, and ignores the timeout in
 * the file. in: devices, separated by semicolons. */
static void warn_of_disks(char *devices, sbd_ask *ask, const struct policy *y,
			  struct config_problems *warnings)
{
	char *rest = nullptr;
	uint32_t seconds = 0;
	char *device = strtok_r(devices, "; \t", &rest);
	const char *first = device;

	while (device != nullptr && !ask(device, &seconds))
		device = strtok_r(nullptr, "; \t", &rest);
	if (device == nullptr)
		config_problem(
			warnings,
			"SBD_DEVICE = %.100s: cannot be read here; check with 'sbd dump' that its "
			"watchdog timeout is above %u ms (quorum.device.sync_timeout)",
			first, y->sync_timeout_ms);
	else if ((uint64_t)seconds * 1000 <= y->sync_timeout_ms)
		config_problem(warnings,
			       "SBD_DEVICE = %.100s: its watchdog timeout is %u s but must be "
			       "above %u ms (quorum.device.sync_timeout), or sbd resets every node "
			       "that loses this disk",
			       device, seconds, y->sync_timeout_ms);
}

/* sbd distrusts the quorum of any device whose sync_timeout is longer than its watchdog's timeout.
 * Without a disk, it then resets the node at once. With equal times, it resets a node whose ring
 * waits for the arbiter, because corosync delivers nothing meanwhile.
 * returns: whether it added a line. */
static bool warn_of_timeout(const struct sbd *s, const struct policy *y,
			    struct config_problems *warnings)
{
	bool given = s->timeout[0] != 0;
	uint64_t ms;

	if (!duration_read(given ? s->timeout : SBD_DEFAULT, &ms)) {
		config_problem(warnings,
			       "%s = %.100s (%s): must be a whole number of seconds: otherwise it "
			       "cannot be compared with quorum.device.sync_timeout",
			       s->timeout_key, s->timeout, s->path);
		return true;
	}
	/* sbd counts whole seconds. */
	if (ms / 1000 * 1000 > y->sync_timeout_ms)
		return false;
	config_problem(warnings,
		       "%s = %s (%s): must be above %u ms (quorum.device.sync_timeout), or sbd "
		       "resets this node: first raise Pacemaker's waits (sbd.md) and then that "
		       "timeout, and restart the cluster",
		       s->timeout_key, given ? s->timeout : "(not given: " SBD_DEFAULT ")", s->path,
		       y->sync_timeout_ms);
	return true;
}

bool sbd_is_enabled(void)
{
	struct stat st;

	return lstat("/etc/systemd/system/corosync.service.requires/sbd.service", &st) == 0 ||
	       lstat("/etc/systemd/system/pacemaker.service.requires/sbd.service", &st) == 0;
}

/* An sbd that was disabled runs on until corosync stops. */
bool sbd_is_in_use(void)
{
	return sbd_is_enabled() || access(SBD_PID_FILE, F_OK) == 0;
}

static bool is_on_or_unset(const char *text, const char *name)
{
	static const char *const words[] = { "", "yes", "y", "true", "on", "1" };
	char value[SBD_LINE_SIZE];

	sbd_take(text, name, value);
	for (size_t i = 0; i < ARRAY_SIZE(words); i++)
		if (strcasecmp(value, words[i]) == 0)
			return true;
	return false;
}

/* sbd's option -1 overrides SBD_WATCHDOG_TIMEOUT. Its option -P overrides SBD_PACEMAKER, and each
 * further -P reverses that. */
static void sbd_take_options(struct sbd *s)
{
	char *rest = nullptr;
	size_t switches = 0;

	for (const char *word = strtok_r(s->options, " \t", &rest); word != nullptr;
	     word = strtok_r(nullptr, " \t", &rest)) {
		const char *value = word + 2;

		if (strncmp(word, "-d", 2) == 0)
			s->has_disk_option = true;
		if (strncmp(word, "-P", 2) == 0) {
			switches += strspn(word + 1, "P");
			s->ignores_pacemaker = switches % 2 == 0;
		}
		if (strncmp(word, "-1", 2) != 0)
			continue;
		if (value[0] == 0)
			value = strtok_r(nullptr, " \t", &rest);
		if (value == nullptr)
			return;
		(void)snprintf(s->timeout, sizeof(s->timeout), "%s", value);
		s->timeout_key = "-1 in SBD_OPTS";
	}
}

/* in: path, nullptr for the usual places.  returns: RC_OK | RC_NOTFOUND | RC_IO. */
static enum rc sbd_read(const char *path, struct sbd *s)
{
	char text[ENVFILE_SIZE] = "";
	ssize_t length;

	if (path == nullptr)
		path = access("/etc/default/sbd", R_OK) == 0 ? "/etc/default/sbd"
							     : "/etc/sysconfig/sbd";
	*s = (struct sbd){ .path = path, .timeout_key = "SBD_WATCHDOG_TIMEOUT" };
	if (access(path, R_OK) != 0)
		return RC_NOTFOUND;
	length = smallfile_read(AT_FDCWD, path, 0, text, sizeof(text));
	if (length < 0 || length == (ssize_t)sizeof(text))
		return RC_IO;
	s->has_lines = length != 0;
	sbd_take(text, "SBD_WATCHDOG_TIMEOUT", s->timeout);
	sbd_take(text, "SBD_DEVICE", s->devices);
	sbd_take(text, "SBD_OPTS", s->options);
	s->ignores_pacemaker = !is_on_or_unset(text, "SBD_PACEMAKER");
	sbd_take_options(s);
	s->has_disk = s->devices[strspn(s->devices, "; \t")] != 0;
	return RC_OK;
}

/* sbd counts whole seconds.  returns: 0 if the value is invalid. */
static uint32_t sbd_timeout_s(const struct sbd *s)
{
	uint64_t ms = 0;

	(void)duration_read(s->timeout[0] != 0 ? s->timeout : SBD_DEFAULT, &ms);
	return (uint32_t)(min_u64(ms, UINT32_MAX) / 1000);
}

enum rc sbd_warn(const char *path, sbd_ask *ask, const struct policy *y,
		 struct config_problems *warnings)
{
	struct sbd s;
	enum rc rc = path != nullptr || sbd_is_in_use() ? sbd_read(path, &s) : RC_NOTFOUND;

	if (rc != RC_OK)
		return path != nullptr ? rc : RC_OK;
	if (!s.has_disk)
		(void)warn_of_timeout(&s, y, warnings);
	else if (ask != nullptr)
		warn_of_disks(s.devices, ask, y, warnings);
	return RC_OK;
}

/* An empty given file means "no sbd". sbd_warn() reports an unreadable one.
 * returns: whether this node has sbd. */
static bool sbd_find(const char *path, struct sbd *s)
{
	if (path == nullptr && !sbd_is_in_use())
		return false;
	(void)sbd_read(path, s);
	return path == nullptr || s->has_lines;
}

bool sbd_spares(const char *path, const struct policy *y, struct config_problems *problems)
{
	struct sbd s;

	if (!sbd_find(path, &s) || s.has_disk)
		return true;
	problems->count = 0;
	return !warn_of_timeout(&s, y, problems);
}

/* Was the file edited after the running sbd had read it? */
static bool was_edited(const struct sbd *s)
{
	struct stat started, edited;

	return stat(SBD_PID_FILE, &started) == 0 && stat(s->path, &edited) == 0 &&
	       edited.st_mtime > started.st_mtime;
}

bool sbd_is_in_force(const struct policy *y, struct config_problems *problems)
{
	struct sbd s;
	uint64_t default_ms = 0;

	(void)duration_read(SBD_DEFAULT, &default_ms);
	if (y->sync_timeout_ms < default_ms || !sbd_find(nullptr, &s) || s.has_disk)
		return true;
	if (!was_edited(&s))
		return true;
	problems->count = 0;
	config_problem(problems,
		       "%s was edited after sbd started, and sbd resets this node if its old "
		       "watchdog timeout is below %u ms: first restart the cluster on this node",
		       s.path, y->sync_timeout_ms);
	return false;
}

/* Runs in a child: prints the watchdog timeout and msgwait of the disk argv[0]. Another node may
 * have written the header, so the page cache is not used. */
static int sbd_print_header(int, char **argv)
{
	alignas(SBD_HEADER_SIZE) uint8_t header[SBD_HEADER_SIZE];
	int fd;

	/* A reader that hangs must not hold the daemon's locks and connections. */
	child_close_from(STDERR_FILENO + 1);
	fd = open(argv[0], O_RDONLY | O_DIRECT | O_CLOEXEC);
	if (fd < 0 && errno == EINVAL)
		fd = open(argv[0], O_RDONLY | O_CLOEXEC);
	if (fd < 0 || read(fd, header, sizeof(header)) < SBD_MSGWAIT_AT + 4 ||
	    memcmp(header, "SBD_SBD_", 8) != 0)
		return EXIT_FAILURE;
	(void)dprintf(STDOUT_FILENO, "%u %u",
		      __builtin_bswap32(bytes_load_u32(header + SBD_WATCHDOG_AT)),
		      __builtin_bswap32(bytes_load_u32(header + SBD_MSGWAIT_AT)));
	return EXIT_SUCCESS;
}

/* A child reads the disk, so that a disk that hangs delays the caller only for seconds. */
static bool sbd_read_header(const char *device, uint64_t *watchdog_s, uint64_t *msgwait_s)
{
	const struct child_options o = { .function = sbd_print_header,
					 .drop_stderr = true,
					 .timeout_ms = SBD_DISK_WAIT_MS };
	char *text = nullptr, *rest;
	bool known = child_run((const char *const[]){ device, nullptr }, &o, &text) == EXIT_SUCCESS;

	if (known) {
		*watchdog_s = strtoull(text, &rest, 10);
		*msgwait_s = strtoull(rest, nullptr, 10);
	}
	free(text);
	return known;
}

/* A node that has lost its disks feeds the watchdog for as long as it has quorum. The other nodes
 * take it for dead msgwait after their message. */
static bool disks_allow(char *devices, const struct policy *y, struct config_problems *problems)
{
	char *rest = nullptr;
	const char *first = strtok_r(devices, "; \t", &rest);
	bool known = false;

	for (const char *device = first; device != nullptr;
	     device = strtok_r(nullptr, "; \t", &rest)) {
		uint64_t watchdog_s, msgwait_s, runs_ms;

		if (!sbd_read_header(device, &watchdog_s, &msgwait_s))
			continue;
		known = true;
		runs_ms = timing_detection_ms(y) + watchdog_s * 1000;
		if (msgwait_s * 1000 > runs_ms)
			continue;
		problems->count = 0;
		config_problem(problems,
			       QARB
			       "end_consensus = on: must be off, because sbd's msgwait on "
			       "%.100s is %" PRIu64 " s: it must be above %" PRIu64
			       " ms (token + consensus + sbd's watchdog timeout), or a cut-off "
			       "node could still run when it counts as fenced",
			       device, msgwait_s, runs_ms);
		return false;
	}
	if (known)
		return true;
	problems->count = 0;
	config_problem(problems,
		       QARB "end_consensus = on: must be off while sbd's msgwait is not known: "
			    "%.100s cannot be read as a disk of sbd%s",
		       first, geteuid() != 0 ? " (this needs root)" : "");
	return false;
}

/* Without a disk, sbd resets a node only after it has lost quorum. If the qarbd of a cut-off node
 * is dead, that takes token + consensus, but the other nodes stop waiting much sooner. */
bool sbd_allows(const char *path, const struct policy *y, struct config_problems *problems)
{
	struct sbd s;

	if (!y->end_consensus || !sbd_find(path, &s))
		return true;
	if (s.has_disk)
		return disks_allow(s.devices, y, problems);
	problems->count = 0;
	config_problem(
		problems,
		QARB "end_consensus = on: must be off, because sbd has no disk (%.100s): a cut-off "
		     "node could still run when Pacemaker assumes that it was reset",
		s.path);
	return false;
}

/* A node that has lost its disks feeds the watchdog until corosync's wait ends. So that wait and
 * the watchdog's timeout together must fit into msgwait.
 * out: limit_ms, unchanged if no disk can be read. */
static void limit_of_disks(char *devices, uint64_t *limit_ms)
{
	uint64_t shortest_s = UINT64_MAX;
	char *rest = nullptr;

	for (const char *device = strtok_r(devices, "; \t", &rest); device != nullptr;
	     device = strtok_r(nullptr, "; \t", &rest)) {
		uint64_t watchdog_s, msgwait_s;

		if (!sbd_read_header(device, &watchdog_s, &msgwait_s))
			continue;
		shortest_s = min_u64(shortest_s, watchdog_s);
		shortest_s = min_u64(shortest_s, msgwait_s - min_u64(msgwait_s, watchdog_s));
	}
	if (shortest_s != UINT64_MAX)
		*limit_ms = shortest_s * 1000;
}

uint32_t sbd_sync_limit_ms(const char *path)
{
	uint64_t default_ms = 0, limit_ms;
	struct sbd s;

	if (path == nullptr && !sbd_is_in_use())
		return UINT32_MAX;
	if (sbd_read(path, &s) == RC_OK && path != nullptr && !s.has_lines)
		return UINT32_MAX;
	(void)duration_read(SBD_DEFAULT, &default_ms);
	limit_ms = default_ms;
	if (s.has_disk)
		limit_of_disks(s.devices, &limit_ms);
	else
		(void)duration_read(s.timeout, &limit_ms);
	/* In these cases the running sbd may have another timeout. */
	if (s.has_disk_option || (path == nullptr && was_edited(&s)))
		limit_ms = min_u64(limit_ms, default_ms);
	/* sbd counts whole seconds. */
	limit_ms = min_u64(limit_ms, UINT32_MAX) / 1000 * 1000;
	return (uint32_t)(limit_ms - min_u64(limit_ms, SBD_MARGIN_MS));
}

/* Of the disks that can be read, take the longest watchdog timeout and the shortest msgwait. */
static void times_of_disks(char *devices, struct sbd_times *t)
{
	char *rest = nullptr;

	t->msgwait_s = UINT32_MAX;
	for (const char *device = strtok_r(devices, "; \t", &rest); device != nullptr;
	     device = strtok_r(nullptr, "; \t", &rest)) {
		uint64_t watchdog_s, msgwait_s;

		if (!sbd_read_header(device, &watchdog_s, &msgwait_s))
			continue;
		t->watchdog_s = max_u32(t->watchdog_s, (uint32_t)watchdog_s);
		t->msgwait_s = min_u32(t->msgwait_s, (uint32_t)msgwait_s);
	}
}

enum rc sbd_read_settings(const char *path, struct sbd_settings *settings)
{
	struct sbd_times t = {};
	struct sbd s;
	enum rc rc = sbd_read(path, &s);

	times_of_disks(s.devices, &t);
	settings->msgwait_s = t.watchdog_s != 0 ? t.msgwait_s : 0;
	settings->has_disk = s.has_disk || s.has_disk_option;
	settings->watchdog_ms = s.has_lines ? sbd_timeout_s(&s) * 1000 : 0;
	return rc;
}

/* out: the times in t, if they are known.  returns: what to do if they are not. */
static const char *find_times(struct sbd *s, struct sbd_times *t)
{
	if (s->has_disk_option)
		return "name sbd's disks in SBD_DEVICE instead of SBD_OPTS";
	if (was_edited(s))
		return "restart the cluster on this node, because sbd's file was edited after sbd "
		       "started";
	if (s->has_disk) {
		times_of_disks(s->devices, t);
		return "make sbd's disk readable";
	}
	if (s->ignores_pacemaker)
		return "set SBD_PACEMAKER=yes, so that sbd watches the quorum";
	if (s->has_lines)
		t->watchdog_s = sbd_timeout_s(s);
	return "set SBD_WATCHDOG_TIMEOUT to a whole number of seconds";
}

struct sbd_times sbd_read_times(const char *path)
{
	struct sbd s;
	struct sbd_times t = { .in_use = sbd_find(path, &s) };

	if (!t.in_use)
		return t;
	t.has_disk = s.has_disk;
	(void)snprintf(t.cure, sizeof(t.cure), "%s", find_times(&s, &t));
	return t;
}

uint32_t sbd_diskless_timeout_s(void)
{
	struct sbd s;

	if (!sbd_find(nullptr, &s) || s.has_disk || s.has_disk_option)
		return 0;
	return sbd_timeout_s(&s);
}

uint32_t sbd_least_timeout_s(const struct policy *y)
{
	uint64_t default_ms = 0;

	(void)duration_read(SBD_DEFAULT, &default_ms);
	return (uint32_t)((max_u64(default_ms, y->sync_timeout_ms + SBD_MARGIN_MS) + 999) / 1000);
}
