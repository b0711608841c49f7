/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl report`: what the archive contains, and what it must not contain. */

#include "fixture_tool.h"
#include "sys/tracefile.h"
#include "tests/unit/fixture_ipc.h"
#include "base/util.h"
#include "qarbctl/shared/ctl.h"

static const char secret_conf[] =
	"totem {\n cluster_name: demo\n keyfile: /etc/corosync/authkey\n key: planted-one\n}\n"
	"# the old password was planted-two\npassword=planted-six\n"
	"quorum {\n device {\n  qarb {\n   password : planted-3  \n   heuristics {\n    db {\n"
	"     program: /usr/bin/dbping --login=planted-four\n    }\n    db2 {\n"
	"     program : PW=planted-five dbping\n     shell: yes\n    }\n   }\n  }\n }\n}\n";

static char archive[BLKDEV_PATH_SIZE];
static char listing[OUTPUT_SIZE];

/* Run tar on the archive. */
static void tar(const char *words)
{
	char line[2 * BLKDEV_PATH_SIZE];
	FILE *f;

	(void)snprintf(line, sizeof(line), "tar -f '%s' %s 2>&1", archive, words);
	f = popen(line, "re");
	assert_non_null(f);
	listing[fread(listing, 1, sizeof(listing) - 1, f)] = 0;
	if (pclose(f) != 0)
		fail_msg("%s:\n%s", line, listing);
}

static void has(const char *phrase)
{
	if (strstr(listing, phrase) == nullptr)
		fail_msg("no '%s' in:\n%s", phrase, listing);
}

static void the_archive_has_what_a_bug_report_needs(void **)
{
	static const char *const names[] = { "/corosync.conf\n", "/check.txt\n",
					     "/status.txt\n",	 "/status.json\n",
					     "/why.txt\n",	 "/timing.txt\n",
					     "/trace-0.txt\n",	 "/trace-000000007.txt\n",
					     "/version.txt\n" };
	char old[BLKDEV_PATH_SIZE], saved[BLKDEV_PATH_SIZE];
	struct stat st;

	fixture_path("disk", archive);
	write_conf(conf_text);
	tracefile_saved_dir = fixture_folder;
	tracefile_live_dir = "/nonexistent";
	assert_true(fixture_file("trace-0.txt", 0, old) &&
		    fixture_file("trace-000000007.txt", 0, saved));
	assert_int_equal(call(report_main, "report", "--config", conf, archive, nullptr),
			 COMMAND_DONE);
	assert_memory_equal(out, archive, strlen(archive));
	/* Others on this machine need not read it. */
	assert_int_equal(stat(archive, &st), 0);
	assert_int_equal(st.st_mode & 0777, 0600);
	tar("-t");
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		has(names[i]);
	tar("-xO --wildcards '*/corosync.conf'");
	assert_string_equal(listing, conf_text);
	tar("-xO --wildcards '*/status.txt'");
	assert_string_equal(listing, "qarbctl: qarbd is not running on this node\n");
	tar("-xO --wildcards '*/version.txt'");
	has("qarbctl " QARB_VERSION "\nLinux ");
	(void)unlink(old);
	(void)unlink(saved);
	(void)unlink(archive);
}

static void secrets_stay_here(void **)
{
	fixture_path("disk", archive);
	write_conf(secret_conf);
	assert_int_equal(call(report_main, "report", "--config", conf, archive, nullptr),
			 COMMAND_DONE);
	tar("-xO");
	if (strstr(listing, "planted") != nullptr)
		fail_msg("a secret is in:\n%s", listing);
	has(" cluster_name: demo\n keyfile: /etc/corosync/authkey\n key: (left out)\n}\n#\n");
	has("program: /usr/bin/dbping (left out)\n");
	(void)unlink(archive);
}

/* `check` shows 399 characters of a problem. */
static void a_secret_that_is_quoted_in_part_is_hidden(void **)
{
	char text[1024];
	char filler[151];

	memset(filler, 'x', 150);
	filler[150] = 0;
	fixture_path("disk", archive);
	(void)snprintf(text, sizeof(text),
		       "quorum {\n device {\n  model: qarb\n  qarb {\n   password%s: "
		       "planted-planted%s%.80s\n"
		       "   heuristics {\n    db {\n     program: PW=planted dbping x\n    }\n   }\n"
		       "  }\n }\n}\n",
		       filler, filler, filler);
	write_conf(text);
	assert_int_equal(call(report_main, "report", "--config", conf, archive, nullptr),
			 COMMAND_DONE);
	tar("-xO --wildcards '*/check.txt'");
	has(" = ************");
	tar("-xO");
	if (strstr(listing, "planted") != nullptr)
		fail_msg("a secret is in:\n%s", listing);
	(void)unlink(archive);
}

/* Each row stands in the section qarb.  `check` quotes most of them in its complaints. */
static void no_spelling_lets_a_secret_out(void **)
{
	static const struct {
		const char *lines;
		const char *shown;
	} t[] = {
		{ "on_arbiter: /no/notify --password=zq-made-up",
		  "on_arbiter: /no/notify (left out)" },
		{ "heuristics.db.program: /no/dbping zq-made-up",
		  "program: /no/dbping (left out)" },
		{ "exec_db: /no/dbping -u admin:zq-made-up", "exec_db: /no/dbping (left out)" },
		{ "On-Arbiter:/no/notify\tzq-made-up", "On-Arbiter:/no/notify (left out)" },
		{ "on_arbiter: /no/notify -pzq", "on_arbiter: /no/notify (left out)" },
		{ "on_arbiter: /no/notify -v\r--user zq-made-up", "/no/notify (left out)" },
		{ "on_arbiter: /no/notify\xc2\xa0zq-made-up", "on_arbiter: (left out)" },
		{ "on_arbiter: /no/notify \\\n  --user zq-made-up", "\n   (left out)" },
		{ "on_arbiter /no/notify zq-made-up", "\n (left out)" },
		{ "on_arbiter=/no/notify -u zq-user:zq-made-up", "\n (left out)" },
		{ "on_arbiter: /no/notify zq-made-up {", "on_arbiter: /no/notify (left out)" },
		{ "heuristics.db.program: dbping<<<zq-made-up", "program: (left out)" },
		{ "heuristics.db.arguments: -pzq-made-up", "arguments: (left out)" },
		{ "password: zq", "password: (left out)" },
		{ "api_token: zq-made-up", "api_token: (left out)" },
		{ "witness: nbds://admin:zq-made-up@192.0.2.9", "witness: (left out)" },
		{ "dead_ms: 3000 # ask zq-made-up", "dead_ms: 3000 (left out)" },
		{ "heuristics { # zq: made-up\n} # zq-made-up", "{ (left out)\n} (left out)" },
		/* Two secrets begin alike. */
		{ "heuristics.a.program: /no/a --password=first-zq\n"
		  "heuristics.b.program: /no/b --password=first-other-zq",
		  "program: /no/b (left out)" },
		/* These are no secrets. */
		{ "gateway: 192.0.2.1 192.0.2.2\nwitness: [fe80::1%eth0]:10809/a,b\r\narbiter: "
		  "{\n}",
		  "gateway: 192.0.2.1 192.0.2.2\nwitness: [fe80::1%eth0]:10809/a,b\narbiter: "
		  "{\n}" },
	};
	char text[1024];
	int leaks = 0;

	fixture_path("disk", archive);
	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		(void)snprintf(
			text, sizeof(text),
			"totem {\ncluster_name: demo\ntoken: 3000\n}\n"
			"nodelist {\nnode {\nnodeid: 1\nname: node1\n}\n}\n"
			"quorum {\nprovider: corosync_votequorum\ndevice {\nmodel: qarb\n"
			"timeout: 1125\nsync_timeout: 2250\nqarb {\ndisk: san1\n%s\n}\n}\n}\n",
			t[i].lines);
		write_conf(text);
		assert_int_equal(call(report_main, "report", "--config", conf, archive, nullptr),
				 COMMAND_DONE);
		tar("-xO --wildcards '*/corosync.conf' '*/check.txt' '*/timing.txt'");
		(void)unlink(archive);
		has("token: 3000\n");
		/* The name of the temporary file has random letters. */
		for (char *at = strstr(listing, conf); at != nullptr; at = strstr(at, conf))
			memset(at, '_', strlen(conf));
		if (strstr(listing, "zq") != nullptr || strstr(listing, t[i].shown) == nullptr) {
			print_error("row %zu:\n%s\n", i, listing);
			leaks++;
		}
	}
	assert_int_equal(leaks, 0);
}

/* No filter knows the secrets of agents, which Pacemaker logs with the reason of a failure. */
static void what_an_agent_has_logged_stays_here(void **)
{
	static const char *const scripts[] = {
		"#!/bin/sh\necho \"$(date +%s).000000 $(uname -n) pacemaker-schedulerd[7]:  "
		"warning: "
		"Unexpected result (error: dbctl --password=planted has failed) was recorded for "
		"stop "
		"of app on node2 at Jan  5 10:00:00 2027\"\n: >\"$0.called\"\n",
		"#!/bin/sh\necho planted >&2\n: >\"$0.called\"\nexit 1\n",
	};
	char journalctl[BLKDEV_PATH_SIZE];
	char *path = strdup(getenv("PATH"));

	fixture_path("disk", archive);
	write_conf(conf_text);
	assert_int_equal(setenv("PATH", text_make("%s:%s", fixture_folder, path), 1), 0);
	for (size_t i = 0; i < ARRAY_SIZE(scripts); i++) {
		assert_true(fixture_file("journalctl", 0, journalctl) &&
			    fixture_put(journalctl, scripts[i], strlen(scripts[i]), 0));
		assert_int_equal(chmod(journalctl, 0700), 0);
		assert_int_equal(call(report_main, "report", "--config", conf, archive, nullptr),
				 COMMAND_DONE);
		tar("-xvO");
		if (strstr(listing, "planted") != nullptr ||
		    strstr(listing, "timeline.txt") != nullptr)
			fail_msg("a log is in:\n%s", listing);
		assert_int_not_equal(unlink(text_make("%s.called", journalctl)), 0);
		assert_int_equal(unlink(archive) | unlink(journalctl), 0);
	}
	assert_int_equal(setenv("PATH", path, 1), 0);
	free(path);
}

static void what_exists_is_not_overwritten(void **)
{
	write_conf(conf_text);
	refused(call(report_main, "report", conf, nullptr), COMMAND_UNSAFE, "is not overwritten");
	fixture_path("disk", archive);
	(void)snprintf(archive + strlen(archive), 8, "/no/no");
	refused(call(report_main, "report", archive, nullptr), COMMAND_FAILED, "/no/no: ");
	refused(call(report_main, "report", "a", "b", nullptr), COMMAND_USAGE,
		"unexpected argument 'b'");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_archive_has_what_a_bug_report_needs),
		cmocka_unit_test(secrets_stay_here),
		cmocka_unit_test(a_secret_that_is_quoted_in_part_is_hidden),
		cmocka_unit_test(no_spelling_lets_a_secret_out),
		cmocka_unit_test(what_an_agent_has_logged_stays_here),
		cmocka_unit_test(what_exists_is_not_overwritten),
	};

	if (!ipc_permitted(tests, ARRAY_SIZE(tests)))
		return 0;
	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
