/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl timeline`: its answer, and the journals of other nodes. */
#include "fixture_timeline.h"
#include "qarbctl/timeline/timeline.h"
#include "sys/clock.h"

/* An ssh that records its calls, and then runs these commands. */
static void have_ssh(const char *commands)
{
	char path[BLKDEV_PATH_SIZE];

	put("ssh",
	    text_make("#!/bin/sh\n[ \"$1\" != -G ] || exit 0\necho \"$*\" >>'%s/calls'\n%s\n", dir,
		      commands),
	    path);
	assert_int_equal(chmod(path, 0700), 0);
}

static const char *ssh_calls(void)
{
	static char calls[4096];
	FILE *f = fopen(text_make("%s/calls", dir), "re");

	assert_non_null(f);
	calls[fread(calls, 1, sizeof(calls) - 1, f)] = 0;
	(void)fclose(f);
	return calls;
}

static const char lost_token[] =
	"1766000020.900000 one corosync[77]: [TOTEM ] A processor failed, forming new "
	"configuration: token timed out (1000ms), waiting 300ms for consensus.\n"
	"1766000021.199000 one corosync[77]: [TOTEM ] A new membership (1.d) was formed. Members "
	"left: 2\n"
	"1766000021.199100 one corosync[77]: [TOTEM ] Failed to receive the leave message. failed: "
	"2\n";

/* The shell greets, the host has another name than the node, and the line has odd characters. */
static const char crash[] = "printf 'Welcome\\n1766000020.000000 other systemd[1]: "
			    "corosync.service: Main process exited, "
			    "code=dumped, status=<\"\\033[2J\\377&>\\n'";

static void all_nodes_finds_the_cause_in_the_journal_of_the_lost_node(void **)
{
	have_journal(lost_token);
	have_ssh(crash);
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, nullptr), COMMAND_DONE);
	expect("The line does not say whether");
	expect("\ndo:   run 'qarbctl timeline --all-nodes', or read the journal of two: ");
	assert_int_equal(access(text_make("%s/calls", dir), F_OK), -1);

	assert_int_equal(call(timeline_main, "timeline", "-c", conf, "--all-nodes", nullptr),
			 COMMAND_DONE);
	expect("\nwhy:  A daemon of the cluster crashed on two, or was killed.\n"
	       "log:  2025-12-17 19:33:40.000 two systemd: corosync.service: Main process exited, "
	       "code=dumped, status=<\"?[2J?&>\n");
	assert_non_null(strstr(ssh_calls(), " -l root -- two echo ; cat "));
	assert_non_null(strstr(ssh_calls(), "/outages ; echo ; journalctl "));
	assert_null(strstr(ssh_calls(), "--boot"));
	assert_null(strstr(ssh_calls(), "-- one"));
}

static void all_nodes_tries_the_address_and_uses_sudo(void **)
{
	have_journal(lost_token);
	have_ssh(text_make("case $* in *'-- two '*) exit 255 ;; esac\n%s", crash));
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, "--all-nodes",
			      "--ssh-user=admin", nullptr),
			 COMMAND_DONE);
	expect("crashed on two");
	assert_non_null(strstr(ssh_calls(), " -l admin -- 127.0.0.2 echo ; sudo -n cat "));
	assert_non_null(strstr(ssh_calls(), " ; echo ; sudo -n journalctl "));
	refused(call(timeline_main, "timeline", "--all-nodes", "--ssh-user=-oX", nullptr),
		COMMAND_USAGE, "must be the name of a user");
	write_conf("totem {\n cluster_name: demo\n}\n");
	refused(call(timeline_main, "timeline", "-c", conf, "--all-nodes", nullptr), COMMAND_FAILED,
		"must have a nodelist");
}

static void a_journal_that_cannot_be_read_is_named_and_not_used(void **)
{
	static const struct {
		const char *end;
		const char *reason;
	} failures[] = { { "exit 255", "ssh cannot connect" },
			 { "exit 1", "journalctl or ssh does not run" } };

	have_journal(lost_token);
	for (size_t i = 0; i < ARRAY_SIZE(failures); i++) {
		have_ssh(text_make("%s\n%s", crash, failures[i].end));
		assert_int_equal(call(timeline_main, "timeline", "-c", conf, "--all-nodes",
				      nullptr),
				 COMMAND_DONE);
		expect(text_make("\nnot read: the journal of two: %s", failures[i].reason));
		expect("\ndo:   read the journal of two: ");
		expect_not("crashed");
	}
}

/* Read as the command does by default, without --config. */
static void read_journals(struct timeline *t, uint64_t limit_ms)
{
	const char *path = text_make("%s", getenv("PATH"));

	timeline_clear(t);
	t->all_nodes = true;
	t->own_id = 1;
	node_names_read(t, conf);
	assert_int_equal(setenv("PATH", dir, 1), 0);
	read_journal(t, 0, clock_now_ms() + limit_ms);
	assert_int_equal(setenv("PATH", path, 1), 0);
}

/* Noise can make a journal endless. */
static void of_a_journal_that_takes_too_long_the_newest_lines_count(void **)
{
	static struct timeline t;

	have_journal("");
	have_ssh(text_make("%s; printf '1766000019.0 two corosync[7]: Killed by node 1'; "
			   "exec /bin/sleep 600",
			   crash));
	read_journals(&t, 3000);
	assert_non_null(strstr(ssh_calls(), " --reverse "));
	assert_int_equal(t.count, 1);
	assert_string_equal(t.gap[0].reason,
			    "its lines before 2025-12-17 19:33:40: no complete answer within 20 s");
}

static void the_reading_of_a_journal_ends_at_many_lines_that_are_too_old(void **)
{
	have_journal("");
	have_ssh("while :; do echo '1700000000.0 two corosync[7]: old'; done");
	assert_int_equal(call(history_main, "history", "-c", conf, "--all-nodes", nullptr), 0);
	expect_not("not read: the journal of two");
	assert_null(strstr(ssh_calls(), "--since"));
}

static void a_node_that_is_off_gets_one_short_attempt(void **)
{
	static struct timeline t;

	have_journal("");
	have_ssh("/bin/sleep 1; exit 255");
	read_journals(&t, TIMELINE_JOURNALS_MS);
	assert_non_null(strstr(ssh_calls(), "-oConnectTimeout=2 "));
	assert_null(strstr(ssh_calls(), "127.0.0.2"));
	assert_non_null(strstr(t.gap[0].reason, "ssh cannot connect"));
}

/* journalctl takes the matches between two + together. The sender cannot set a field with _. */
static void each_match_of_the_journal_has_a_trusted_field(void **)
{
	static struct timeline t;
	char *matches;

	have_journal("");
	have_ssh("");
	read_journals(&t, TIMELINE_JOURNALS_MS);
	matches = text_make("%s", strstr(ssh_calls(), "--output="));
	for (const char *match; (match = strsep(&matches, "+")) != nullptr;)
		assert_non_null(strstr(match, " _"));
}

/* Only the DC logs regularly. Another node can be silent for months, and then boot. */
static void a_node_that_was_silent_all_week_has_a_row_only_if_corosync_ran(void **)
{
	static const struct {
		bool listed;
		const char *last_line;
	} cases[] = {
		{ true, "Started corosync.service - Corosync Cluster Engine." },
		{ true, "Started Corosync Cluster Engine." },
		{ false, "Stopped corosync.service - Corosync Cluster Engine." },
		{ false, "corosync.service: Main process exited, code=killed, status=9/KILL" },
		{ false, "Reached target sysinit.target - System Initialization." },
	};

	have_journal("");
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		have_ssh(text_make(
			"echo '1766100000.0 two systemd[1]: Reached target sysinit.target "
			"- System Initialization.'; echo '1763000000.0 two systemd[1]: %s'",
			cases[i].last_line));
		assert_int_equal(call(history_main, "history", "-c", conf, "--all-nodes", nullptr),
				 0);
		expect_not("2025-11-");
		if (cases[i].listed)
			expect("before 2025-12-18 23:20:00  two ");
		else
			expect_not("2025-12-18");
	}
}

static void the_records_of_another_node_come_with_its_journal(void **)
{
	static const char records[] =
		"outage-back service=app from=one host=two kind=failed least_ms=1000 most_ms=1500 "
		"after=0x1 run=0x2 call=1 node=%s unix_ms=1766000090000 format=1\n";
	char path[BLKDEV_PATH_SIZE];

	have_journal("");
	have_ssh(text_make("printf '%s' two", records));
	assert_int_equal(call(history_main, "history", "-c", conf, "--all-nodes", nullptr), 0);
	expect("a service failed  app      1.5 s\n");
	expect_not("not read: the journal of two");
	have_ssh("");
	put("outages", text_make(records, "one"), path);
	assert_int_equal(call(history_main, "history", "-c", conf, "--all-nodes", nullptr), 0);
	expect("not read: the journal of two: its records of outages: ");
	have_ssh("exit 255");
	assert_int_equal(call(history_main, "history", "-c", conf, "--all-nodes", nullptr), 0);
	expect_not("its records of outages");
}

static void a_journal_that_is_not_persistent_is_named(void **)
{
	static const char runtime[] = "echo '1766000090.0 two systemd-journald[9]: Runtime Journal "
				      "(/run/log/journal/c6) is 8.0M'";

	have_journal(lost_token);
	have_ssh(runtime);
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, "--all-nodes", nullptr), 0);
	expect("not read: the journal of two: its lines before the boot at 2025-12-17 19:34:50: it "
	       "is not persistent; give that node's /var/log/pacemaker/pacemaker.log");
	have_ssh(text_make("%s; echo '1766000091.0 two systemd-journald[9]: System Journal "
			   "(/var/log/journal/c6) is 8.0M'",
			   runtime));
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, "--all-nodes", nullptr), 0);
	expect_not("persistent");
}

static void causes_obstacles_and_unread_journals_fit_the_schema(void **)
{
	static const char *const forms[] = { "xml", "json" };

	have_journal(lost_token);
	have_ssh("exit 255");
	put("other",
	    "1766000020.000 two systemd[1]: corosync.service: Main process exited, code=dumped, "
	    "status=<\"\033\377&>\n"
	    "1766000090.000 two systemd[1]: Failed to start sbd.service - Fencing daemon.\n",
	    other);
	for (size_t i = 0; i < ARRAY_SIZE(forms); i++) {
		assert_int_equal(call(timeline_main, "timeline", "-c", conf, "--all-nodes", "-o",
				      forms[i], other, nullptr),
				 COMMAND_DONE);
		expect("\"crashed\"");
		expect("\"sbd-refused\"");
		expect("ssh cannot connect");
		expect_schema(forms[i], "timeline");
		assert_int_equal(call(history_main, "history", "-c", conf, "--all-nodes", "-o",
				      forms[i], other, nullptr),
				 COMMAND_DONE);
		expect("\"crashed\"");
		expect_schema(forms[i], "history");
	}
}

/* After a boot, the bridge reports an older fencing with the time 0. */
static void a_fencing_from_before_the_boot_is_no_new_incident(void **)
{
	char path[BLKDEV_PATH_SIZE];

	put("trace-1.txt",
	    "# day_ms=1766900000000\nbegin format=1 node=1 incarnation=0x2f start=9000\n"
	    "event fenced now=9500 entropy=0x1 arbiter=0 node=2 action=reboot result=done at=0\n",
	    path);
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, nullptr), COMMAND_DONE);
	expect("\nwhen: 2025-12-17 19:33:41.200: two left the ring");
}

/* Pacemaker was restarted, and then the power failed. Only the trace has the ring. */
static void without_the_line_of_the_ring_no_shutdown_is_named(void **)
{
	have_journal("");
	have_ssh("echo \"1766000010.000 two pacemakerd[9]: notice: Caught 'Terminated' signal\"");
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, "--all-nodes", nullptr),
			 COMMAND_DONE);
	expect("\nwhy:  No line that was read says");
}

static void without_a_vote_no_side_of_a_split_is_called_lost(void **)
{
	put("other",
	    text_make("%s1766000021.300 two corosync[7]: [TOTEM ] A new membership (2.d) was "
		      "formed. Members left: 1\n1766000021.301 two corosync[7]: [TOTEM ] Failed "
		      "to receive the leave message. failed: 1\n",
		      lost_token),
	    other);
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, other, nullptr), COMMAND_DONE);
	expect("why:  one lost contact with two. The lines that were read do not say which side");
	expect_not("lost:");
}

static void nodes_are_found_by_the_names_of_the_cib_and_by_short_host_names(void **)
{
	static struct timeline t;

	write_conf("totem {\n cluster_name: demo\n}\nnodelist {\n node {\n  nodeid: 1\n }\n"
		   " node {\n  nodeid: 2\n }\n node {\n  nodeid: 3\n  name: db.south\n }\n}\n");
	put("cib.xml",
	    "<cib><configuration><nodes><node id='1' uname='web.north'/>"
	    "<node uname='db.north' id='2'/><node id='3' uname='old'/></nodes>"
	    "</configuration></cib>",
	    other);
	node_names_read(&t, conf);
	node_names_read_cib(&t, other);
	assert_int_equal(node_names_find_name(&t, "DB.north"), 2);
	assert_int_equal(node_names_find_name(&t, "old"), 0);
	assert_int_equal(node_names_find_host(&t, "web"), 1);
	assert_int_equal(node_names_find_host(&t, "web.south"), 0);
	assert_int_equal(node_names_find_host(&t, "db"), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(all_nodes_finds_the_cause_in_the_journal_of_the_lost_node),
		TEST(all_nodes_tries_the_address_and_uses_sudo),
		TEST(a_journal_that_cannot_be_read_is_named_and_not_used),
		TEST(of_a_journal_that_takes_too_long_the_newest_lines_count),
		TEST(the_reading_of_a_journal_ends_at_many_lines_that_are_too_old),
		TEST(a_node_that_is_off_gets_one_short_attempt),
		TEST(each_match_of_the_journal_has_a_trusted_field),
		TEST(a_node_that_was_silent_all_week_has_a_row_only_if_corosync_ran),
		TEST(the_records_of_another_node_come_with_its_journal),
		TEST(a_journal_that_is_not_persistent_is_named),
		TEST(causes_obstacles_and_unread_journals_fit_the_schema),
		TEST(a_fencing_from_before_the_boot_is_no_new_incident),
		TEST(without_the_line_of_the_ring_no_shutdown_is_named),
		TEST(nodes_are_found_by_the_names_of_the_cib_and_by_short_host_names),
		TEST(without_a_vote_no_side_of_a_split_is_called_lost),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
