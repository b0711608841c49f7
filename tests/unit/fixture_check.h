/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs `qarbctl check` on a generated corosync.conf, with a mock corosync and no real disks. */
#ifndef QARB_TESTS_FIXTURE_CHECK_H
#define QARB_TESTS_FIXTURE_CHECK_H

#include "fixture_tool.h"
#include "base/util.h"
#include "config/config.h"
#include "qarbctl/shared/ctl.h"

/* A regular file may be a quorum disk, and every machine has this one. */
#define A_FILE "/proc/version"

static uid_t user; /* as the command sees it, whoever runs the test */

uid_t __wrap_geteuid(void);
enum rc __wrap_blkdev_find_label(const char *root, const char *label,
				 const struct blkdev_known *known, char *found, char *other,
				 size_t size);

/* The disks of this machine are not read. */
enum rc __wrap_blkdev_find_label(const char *, const char *label, const struct blkdev_known *,
				 char *found, char *other, size_t)
{
	found[0] = other[0] = 0;
	return strcmp(label, "on-no-disk") == 0 ? RC_NOTFOUND : RC_OK;
}

uid_t __wrap_geteuid(void)
{
	return user;
}

#define NODE(id, more) " node {\n  nodeid: " #id "\n  name: n" #id "\n  " more "\n }\n"
#define LONG "a123456789a123456789a123456789a123456789"
#define NAMED(id, name) " node {\n  nodeid: " #id "\n  " name "\n }\n"
#define GOOD_NODES NAMED(1, "name: a") NAMED(2, "name: b")

enum place { TOTEM, QUORUM, DEVICE, QARB, SAN1, NODES, PLACES };

/* returns: good, a line `key: value`, or nothing if text has a line with this key.
 * in: here, search only before the first brace. */
static inline const char *unless(const char *text, bool here, const char *good)
{
	size_t length = strcspn(good, ":") + 1;

	while (text[0] != 0) {
		text += strspn(text, " \n");
		if (strncmp(text, good, length) == 0)
			return "";
		if (here && strpbrk(text, "{}\n") != nullptr && strpbrk(text, "{}\n")[0] != '\n')
			break;
		text += strcspn(text, "\n");
	}
	return good;
}

/* Write a valid file with text added in one place. A planted key replaces the valid one, because a
 * repeated key is a fault of its own. */
static inline void plant(enum place place, const char *text)
{
	static char whole[8192];
	const char *at[PLACES] = { "", "", "", "", "", "" };
	const char *san1 = place == SAN1 ? text : "";

	at[place] = text;
	(void)snprintf(whole, sizeof(whole),
		       "totem {\n version: 2\n cluster_name: demo\n token: 1000\n %s\n}\n"
		       "quorum {\n provider: corosync_votequorum\n %s\n device {\n  %s\n"
		       "  %s\n  %s\n  %s\n  qarb {\n   %s\n   %s\n"
		       "   arbiter {\n    san1 {\n     %s\n     %s\n     %s\n    }\n   }\n  }\n"
		       " }\n}\nnodelist {\n%s}\n",
		       at[TOTEM], at[QUORUM], unless(text, false, "model: qarb"),
		       unless(text, false, "timeout: 450"),
		       unless(text, false, "sync_timeout: 900"), at[DEVICE],
		       unless(text, false, "dead_ms: 900"), at[QARB],
		       unless(san1, true, "type: disk"), unless(san1, true, "device: " A_FILE),
		       at[SAN1], place == NODES ? text : GOOD_NODES);
	write_conf(whole);
}

/* Write a file with totem's default times, unless the lines for these sections set others. */
static inline void write_sections(const char *totem, const char *device, const char *qarb,
				  const char *nodes)
{
	char text[2048];

	(void)snprintf(text, sizeof(text),
		       "totem {\n cluster_name: demo\n %s\n}\nquorum {\n"
		       " provider: corosync_votequorum\n device {\n  model: qarb\n  %s\n"
		       "  qarb {\n   %s\n  }\n }\n}\nnodelist {\n%s}\n",
		       totem, device, qarb, nodes);
	write_conf(text);
}

static inline int check(void)
{
	return call(check_main, "check", "--config", conf, nullptr);
}

static inline uint32_t lines_of(const char *text)
{
	uint32_t n = 0;

	for (; (text = strchr(text, '\n')) != nullptr; text++)
		n++;
	return n;
}

/* Install a mock corosync that runs this command and exits with this status. */
static inline void put_corosync(const char *command, int status)
{
	static char directory[BLKDEV_PATH_SIZE];
	char program[BLKDEV_PATH_SIZE];
	char text[1024];

	fixture_path(".", directory);
	programs = directory;
	assert_true(fixture_file("corosync", 0, program));
	(void)snprintf(text, sizeof(text),
		       "#!/bin/sh\n[ \"$1 $2\" = '-t -c' ] || exit 0\n%s\nexit %d\n", command,
		       status);
	assert_true(fixture_put(program, text, strlen(text), 0));
	assert_int_equal(chmod(program, 0755), 0);
}

/* Unless a test puts another one there, corosync accepts every file. */
static inline int make_folder_with_corosync(void **state)
{
	if (make_folder(state) != 0)
		return -1;
	put_corosync("", 0);
	return 0;
}

#endif
