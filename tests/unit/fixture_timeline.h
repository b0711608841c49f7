/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node with a flight recorder and a journal, for `qarbctl timeline`. */
#ifndef QARB_TESTS_FIXTURE_TIMELINE_H
#define QARB_TESTS_FIXTURE_TIMELINE_H

#include "fixture_tool.h"
#include "base/util.h"
#include "client/outagefile.h"
#include "qarbctl/timeline/timeline.h"
#include "sys/tracefile.h"

#define EVENT(type, now) "event " type " now=" now " entropy=0x1 arbiter=0"
#define NOTE(id) "action note arbiter=0 token=0 id=" id

/* clang-format off */

/* Node 2 loses its power at 20000 of node 1's clock. */
static const char survivor[] =
	"# day_ms=1766000000000\n"
	"begin format=1 node=1 incarnation=0x1f start=5000\n"
	EVENT("view", "5010") " ring=9.1 members=1,2\n"
	EVENT("disk_opened", "5011") " uuid=00000000000000000000000000000000 slots=64 hold=450 poll=90 "
	"d=1350 interval=113 map=1,2\n"
	EVENT("quorate", "5012") " quorate=1\n"
	EVENT("poll_done", "5020") " generation=4 ring=9.1 answer=yes ok=1 start=5019 end=5020\n"
	EVENT("poll_done", "5170") " generation=4 ring=9.1 answer=yes ok=1 start=5169 end=5170\n"
	EVENT("tick", "20900") "\n"
	NOTE("peer_dead") " a=2 b=900 c=0 d=0\n"
	EVENT("view", "21200") " ring=13.1 members=1\n"
	EVENT("tick", "21203") "\n"
	NOTE("granted") " a=1 b=4 c=1 d=13\n"
	EVENT("poll_done", "21205") " generation=5 ring=13.1 answer=yes ok=1 start=21204 end=21205\n"
	EVENT("fenced", "22000") " node=2 action=reboot result=started at=22000\n"
	EVENT("fenced", "25000") " node=2 action=reboot result=done at=25000\n"
	/* The history is reported again. */
	EVENT("fenced", "25900") " node=2 action=reboot result=done at=25000\n"
	EVENT("view", "85000") " ring=17.1 members=1,2\n"
	/* On another day; then the recorder was killed. */
	EVENT("tick", "90000000") "\n"
	NOTE("disk_lost") " a=451 b=0 c=0 d=0\n"
	"event tick now=90000001 en";

/* Its clock began 4000 ms later. */
static const char victim[] =
	"# day_ms=1766000004000\n"
	"snapshot version=1.0.0 size=7 crc=0 node=2 data=z7.\n"
	EVENT("view", "1010") " ring=9.1 members=1,2\n"
	EVENT("view", "80990") " ring=14.2 members=2\n";

static const char journal[] =
	"-- Logs begin at Mon 2025-12-15 10:00:00 UTC. --\n"
	"1766000020.750123 one corosync[77]:   [TOTEM ] Token has not been received in 750 ms \n"
	"1766000021.000000 one corosync[77]:   [TOTEM ] A processor failed, forming new configuration: token timed out (1000ms), waiting 199ms for consensus.\n"
	"1766000021.199000 one corosync[77]:   [TOTEM ] A new membership (1.d) was formed. Members left: 2\n"
	"1766000021.203000 one qarbd[78]: granted arbiter=san ballot=1 k=4 slots=0x1 ring=13\n"
	"1766000021.204000 one qarbd[78]: error: disk-lost arbiter=san last_beat_ms=451 msg=\"san is lost\"\n"
	"1766000022.001000 one pacemaker-fenced[79]:  notice: Requesting peer fencing (reboot) targeting two\n"
	"1766000022.002000 one corosync[77]:   [CFG   ] a line that tells nothing\n";

/* clang-format on */

static char dir[BLKDEV_PATH_SIZE];
static char other[BLKDEV_PATH_SIZE];

static inline void put(const char *name, const char *text, char path[BLKDEV_PATH_SIZE])
{
	assert_true(fixture_file(name, 0, path));
	assert_true(fixture_put(path, text, strlen(text), 0));
}

int __wrap_ctl_ask_running(const struct ipc_request *q, struct ipc_response *r);

int __wrap_ctl_ask_running(const struct ipc_request *q, struct ipc_response *)
{
	assert_int_equal(q->type, IPC_TRACE);
	return COMMAND_NOT_RUNNING;
}

static inline int make_node(void **state)
{
	char path[BLKDEV_PATH_SIZE];

	if (make_folder(state) != 0)
		return -1;
	(void)setenv("TZ", "UTC", 1);
	programs = "/nonexistent";
	fixture_path("", dir);
	tracefile_saved_dir = dir;
	tracefile_live_dir = "/nonexistent";
	fixture_path("outages", path);
	outagefile_path = text_make("%s", path);
	put("trace-0.txt", survivor, path);
	write_conf(
		"totem {\n cluster_name: demo\n}\nnodelist {\n node {\n  nodeid: 1\n  name: one\n"
		" }\n node {\n  nodeid: 2\n  name: two\n  ring0_addr: 127.0.0.2\n }\n}\n");
	return 0;
}

static inline int remove_node(void **state)
{
	static const char *const names[] = { "trace-0.txt", "trace-1.txt", "other",
					     "log",	    "journalctl",  "ssh",
					     "calls",	    "cib.xml",	   "outages" };

	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		char path[BLKDEV_PATH_SIZE];

		fixture_path(names[i], path);
		(void)unlink(path);
	}
	return remove_folder(state);
}

/* A journal that answers every question so. */
static inline void have_journal(const char *text)
{
	char path[BLKDEV_PATH_SIZE];
	char script[BLKDEV_PATH_SIZE + 64];

	put("log", text, path);
	(void)snprintf(script, sizeof(script), "#!/bin/sh\nexec /bin/cat '%s'\n", path);
	put("journalctl", script, path);
	assert_int_equal(chmod(path, 0700), 0);
	programs = dir;
}

static inline void expect(const char *phrase)
{
	if (strstr(out, phrase) == nullptr)
		fail_msg("no '%s' in:\n%s%s", phrase, out, err);
}

static inline void expect_not(const char *phrase)
{
	if (strstr(out, phrase) != nullptr)
		fail_msg("'%s' in:\n%s", phrase, out);
}

static inline void expect_schema(const char *form, const char *command)
{
	char file[BLKDEV_PATH_SIZE];

	fixture_path("out", file);
	if (system(text_make("tests/tools/schema-validate %s %s %s 2>&1", form, command, file)) !=
	    0)
		fail_msg("not what the schema says:\n%s", out);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, make_node, remove_node)

#endif
