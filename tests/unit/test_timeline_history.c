/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl history` for the series of incidents in tests/golden/timeline/series, the choice of an
 * incident for `timeline`, and the forms in which logs are saved. */
#include <pty.h>

#include "fixture_timeline.h"
#include "qarbctl/timeline/timeline.h"

#define SERIES "tests/golden/timeline/series/"
#define PAIR SERIES "pair.conf"

static const struct series {
	const char *name;
	const char *config;
	unsigned int nodes;
} all_series[] = {
	{ "pair", PAIR, 2 },
	{ "postgres", PAIR, 2 },
	{ "three", SERIES "../corosync.conf", 3 },
	{ "maintenance", PAIR, 2 },
};

static int make_machine(void **state)
{
	char path[BLKDEV_PATH_SIZE];

	if (make_node(state) != 0)
		return -1;
	fixture_path("trace-0.txt", path);
	have_journal("");
	return unlink(path);
}

/* Write the output of a shell command to the file `other`. */
static void make_other(const char *command)
{
	fixture_path("other", other);
	assert_int_equal(system(text_make("(%s) >'%s'", command, other)), 0);
}

static void each_series_gives_its_history(void **)
{
	char file[BLKDEV_PATH_SIZE];

	fixture_path("out", file);
	for (const struct series *s = all_series; s < all_series + ARRAY_SIZE(all_series); s++) {
		const char *path = text_make(SERIES "%s.journal", s->name);

		assert_int_equal(call(history_main, "history", "-c", s->config, path, nullptr), 0);
		assert_int_equal(system(text_make("diff " SERIES "%s.history %s", s->name, file)),
				 0);
		/* The same lines from two sources count once. */
		assert_int_equal(
			call(history_main, "history", "-c", s->config, path, path, nullptr), 0);
		assert_int_equal(system(text_make("diff " SERIES "%s.history %s", s->name, file)),
				 0);
	}
}

static void a_node_keeps_its_history_when_it_gets_another_id(void **)
{
	char file[BLKDEV_PATH_SIZE];

	fixture_path("out", file);
	for (const struct series *s = all_series; s < all_series + ARRAY_SIZE(all_series); s++) {
		make_other(text_make("sed 's/nodeid: %u/nodeid: 7/' %s", s->nodes, s->config));
		assert_int_equal(call(history_main, "history", "-c", other,
				      text_make(SERIES "%s.journal", s->name), nullptr),
				 0);
		assert_int_equal(system(text_make("diff " SERIES "%s.history %s", s->name, file)),
				 0);
	}
}

#define STARTS(time, host, id)                                                                     \
	"1799150" time ".0 " host                                                                  \
	" corosync[7]: [MAIN  ] Corosync Cluster Engine 3.1.7 starting up\n"                       \
	"1799150" time ".5 " host " corosync[7]: [TOTEM ] A new membership (" id                   \
	".5) was formed. "                                                                         \
	"Members joined: " id "\n"
#define LOSES_9                                                                                    \
	"1799150900.0 node3 corosync[7]: [TOTEM ] A new membership (3.d) was formed. Members "     \
	"left: 9\n"

static void an_id_that_two_nodes_have_had_gets_no_name(void **)
{
	static const char config[] = SERIES "../corosync.conf";

	put("other", STARTS("100", "node1", "9") LOSES_9, other);
	assert_int_equal(call(history_main, "history", "-c", config, other, nullptr), 0);
	expect_not("node 9");
	put("other", STARTS("100", "node1", "9") STARTS("500", "node2", "9") LOSES_9, other);
	assert_int_equal(call(history_main, "history", "-c", config, other, nullptr), 0);
	expect("node 9");
}

static void read_series(struct timeline *t, const struct series *s, const char *hosts)
{
	FILE *f;

	timeline_clear(t);
	node_names_read(t, s->config);
	make_other(text_make("grep '^[^ ]* %s ' " SERIES "%s.journal", hosts, s->name));
	f = fopen(other, "re");
	assert_non_null(f);
	assert_null(read_log(t, f, other));
	(void)fclose(f);
	find_incidents(t);
}

/* Is a claim from fewer journals true of this incident? They may know less, but nothing else. */
static bool agrees(const struct timeline_incident *part, const struct timeline_incident *whole)
{
	const char *code = part->cause.group->code;

	if (part->begin_ms + TIMELINE_SKEW_MS < whole->begin_ms || part->begin_ms > whole->end_ms)
		return false;
	if (part->node_id != whole->node_id && part->cause.others == 0)
		return false;
	/* A fencing resets a node too, and a node that is down is not seen. */
	return part->cause.group->symptom || strcmp(code, whole->cause.group->code) == 0 ||
	       strcmp(code, "went-down") == 0 || (strcmp(code, "never-seen") == 0 && whole->before);
}

static void no_single_journal_gives_a_false_answer(void **)
{
	static struct timeline whole, part;

	for (const struct series *s = all_series; s < all_series + ARRAY_SIZE(all_series); s++) {
		read_series(&whole, s, "node.");
		for (unsigned int n = 1; n <= s->nodes; n++) {
			read_series(&part, s, text_make("node%u", n));
			assert_true(part.incident_count >= whole.incident_count / 2);
			for (size_t i = 0; i < part.incident_count; i++) {
				bool found = false;

				for (size_t k = 0; k < whole.incident_count; k++)
					found = found ||
						agrees(&part.incident[i], &whole.incident[k]);
				if (!found)
					fail_msg("%s, node%u: incident %zu is false", s->name, n,
						 i + 1);
			}
		}
	}
}

/* node1 lost power at 13:42:26.9, and node2, which served, at 13:42:29.8. */
static void a_node_is_not_lost_before_its_last_line(void **)
{
	assert_int_equal(call(history_main, "history", "-c", SERIES "../corosync.conf",
			      SERIES "two-of-three.journal", nullptr),
			 0);
	expect("\n1  2027-01-05 13:42:29  node2  died, hung or was cut off ");
	expect("\n2  2027-01-05 13:42:26  node1  ");
}

static void a_fencing_that_has_failed_is_named(void **)
{
	make_other("awk '$1 < 1799151775' " SERIES "pair.journal");
	assert_int_equal(call(history_main, "history", "-c", PAIR, other, nullptr), 0);
	expect("1  2027-01-05 12:22:40  node1  died, hung or was cut off; fencing failed  ");
}

static void an_incident_is_chosen_by_its_number_or_by_a_time(void **)
{
	static const char file[] = "tests/golden/timeline/debian12/never-seen.log";

	assert_int_equal(call(timeline_main, "timeline", "-c", PAIR, "-U", "2027-01-04 20:07", file,
			      nullptr),
			 0);
	expect("why:  node1 was shut down on purpose");
	assert_int_equal(call(history_main, "history", "-c", PAIR, "-U", "2027-01-04 20:07", file,
			      nullptr),
			 0);
	expect("\n2  2027-01-04 20:06:46  node1  was shut down");
	expect_not("node2");
	assert_int_equal(call(history_main, "history", "-c", PAIR, "-S", "2027-01-04 20:07", file,
			      nullptr),
			 0);
	expect("\n1  2027-01-04 20:07:12  node2  was fenced: Pacemaker started without it");
	expect_not("node1");
	refused(call(timeline_main, "timeline", "-c", PAIR, "3", file, nullptr), COMMAND_FAILED,
		"there is no incident 3");
	refused(call(timeline_main, "timeline", "0", nullptr), COMMAND_USAGE,
		"must be a file, or a number");
	refused(call(history_main, "history", "-U", "soon", nullptr), COMMAND_USAGE,
		"--until=soon: must be a past time");
	refused(call(history_main, "history", "-S", "1h", "-U", "2h", nullptr), COMMAND_USAGE,
		"must not be before --since");
}

/* returns: how many lines the command prints on a terminal. They must fit into its buffer. */
static unsigned int lines_on_terminal(int (*run)(int argc, char **argv))
{
	char *argv[] = { text_make("x"), text_make("--config=" SERIES "../corosync.conf"),
			 text_make(SERIES "three.journal"), nullptr };
	const char *path = text_make("%s", getenv("PATH"));
	int saved = dup(STDOUT_FILENO), master, slave;
	unsigned int lines = 0;

	(void)fflush(stdout);
	assert_int_equal(openpty(&master, &slave, nullptr, nullptr, nullptr), 0);
	assert_true(setenv("PATH", dir, 1) == 0 && dup2(slave, STDOUT_FILENO) >= 0);
	(void)run_to_exit(run, 3, argv);
	(void)fflush(stdout);
	assert_true(setenv("PATH", path, 1) == 0 && dup2(saved, STDOUT_FILENO) >= 0);
	(void)close(slave);
	for (char c; read(master, &c, 1) == 1;)
		lines += c == '\n' ? 1 : 0;
	(void)close(master);
	(void)close(saved);
	return lines;
}

static void both_answers_fit_on_a_screen(void **)
{
	assert_in_range(lines_on_terminal(history_main), 10, 23);
	assert_in_range(lines_on_terminal(timeline_main), 10, 23);
}

#define FAILED "warning: Cluster node two will be fenced: app failed there"
#define FENCED                                                                                     \
	"notice: Operation 'reboot' targeting two by one for pacemaker-controld.7@one: OK "        \
	"(complete)"
#define SYSLOG(time)                                                                               \
	time " one pacemaker-schedulerd[7]:  " FAILED "\n" time                                    \
	     " one pacemaker-fenced[8]:  " FENCED "\n"

static void each_usual_form_of_a_log_gives_the_same_answer(void **)
{
	static const struct {
		const char *text;
		const char *time;
	} forms[] = {
		{ SYSLOG("1766000000.250000"), "2025-12-17 19:33:20.250: " },
		{ "-- Journal begins at Mon. --\n" SYSLOG("Dec 17 19:33:20"),
		  "-12-17 19:33:20.000: " },
		{ SYSLOG("Dec  7 19:33:20.250000"), "-12-07 19:33:20.250: " },
		{ SYSLOG("2025-12-17T21:33:20.25+02:00"), "2025-12-17 19:33:20.250: " },
		{ SYSLOG("2025-12-17T18:33:20-0100"), "2025-12-17 19:33:20.000: " },
		{ "\xef\xbb\xbf" SYSLOG("2025-12-17T19:33:20Z"), "2025-12-17 19:33:20.000: " },
		{ "\n" SYSLOG("Wed 2025-12-17 19:33:20 UTC"), "2025-12-17 19:33:20.000: " },
		{ "1766000000.0 one pacemaker-schedulerd[7]: \033[0;1;38:5:185m " FAILED
		  "\033[0m\r\n"
		  "1766000000.0 one pacemaker-fenced[8]: \033[0;1;39m " FENCED "\033[0m\r\n",
		  "2025-12-17 19:33:20.000: " },
		{ "Dec 17 19:33:20.250 one pacemaker-schedulerd[7] (pe_fence_node) \t" FAILED "\n"
		  "Dec 17 19:33:20.250 one pacemaker-fenced    [8] (finalize_op) \t" FENCED
		  " | id=3f\n",
		  "-12-17 19:33:20.250: " },
	};

	for (size_t i = 0; i < ARRAY_SIZE(forms); i++) {
		put("other", forms[i].text, other);
		assert_int_equal(call(timeline_main, "timeline", "-c", conf, other, nullptr), 0);
		expect(text_make("%sthe fencing of two", forms[i].time));
		expect("why:  Pacemaker had two fenced because a resource failed there.\n");
		assert_string_equal(err, "");
	}
	put("other",
	    "Dec 17 19:33:20.250 [67] one corosync notice  [TOTEM ] A new membership (1.d) was "
	    "formed. Members left: 2\n",
	    other);
	assert_int_equal(call(timeline_main, "timeline", "-c", conf, other, nullptr), 0);
	expect("-12-17 19:33:20.250: two left the ring");
}

static void a_reversed_journal_gives_the_same_history(void **)
{
	char file[BLKDEV_PATH_SIZE];

	fixture_path("out", file);
	make_other("tac " SERIES "pair.journal");
	assert_int_equal(call(history_main, "history", "-c", PAIR, other, nullptr), 0);
	assert_int_equal(system(text_make("diff " SERIES "pair.history %s", file)), 0);
}

/* Each program of awk changes the lines of the series with PostgreSQL. `boot` has the time of the
 * last boot of the line's node. */
static void no_wrong_clock_invents_or_hides_an_incident(void **)
{
	static const char *const programs_of_awk[] = {
		"$2 == \"node2\" { by = -2 }",		 "$2 == \"node2\" { by = 3600 }",
		"$2 == \"node1\" { by = -8 * 86400 }",	 "$1 < boot + 10 { by = -400 * 86400 }",
		"/System Init|Runtime Jou/ { by = 45 }",
	};
	char file[BLKDEV_PATH_SIZE];

	fixture_path("out", file);
	for (size_t i = 0; i < ARRAY_SIZE(programs_of_awk); i++) {
		make_other(text_make(
			"awk '/System Init|Runtime Jou/ && $1 > at[$2] + 10 { at[$2] = $1 } "
			"{ by = 0; boot = at[$2] } %s "
			"{ $1 = sprintf(\"%%.6f\", $1 + by); print }' " SERIES "postgres.journal",
			programs_of_awk[i]));
		assert_int_equal(call(history_main, "history", "-c", PAIR, other, nullptr), 0);
		if (system(text_make("[ \"$(cut -c 24- %s)\" = \"$(cut -c 24- " SERIES
				     "postgres.history)\" ]",
				     file)) != 0)
			fail_msg("%s:\n%s", programs_of_awk[i], out);
	}
}

static void files_that_were_joined_in_the_wrong_order_keep_their_times(void **)
{
	char file[BLKDEV_PATH_SIZE];

	fixture_path("out", file);
	make_other("awk '$1 > 1799151800' " SERIES "pair.journal; awk '$1 <= 1799151800' " SERIES
		   "pair.journal");
	assert_int_equal(call(history_main, "history", "-c", PAIR, other, nullptr), 0);
	assert_int_equal(system(text_make("diff " SERIES "pair.history %s", file)), 0);
}

static void hosts_that_are_no_nodes_and_wrapped_lines_are_named(void **)
{
	put("other", "1766000000.0 db2 corosync[7]: [TOTEM ] FAILED TO RECEIVE\nrest of a line\n",
	    other);
	assert_int_equal(call(history_main, "history", "-c", conf, other, nullptr), 0);
	expect("not read: the journal of db2: no node has this name\n");
	assert_non_null(strstr(err, "the host db2 is no node of corosync.conf"));
	assert_non_null(strstr(err, "line 2 begins with no time"));
}

#define MACHINE_TEST(name) cmocka_unit_test_setup_teardown(name, make_machine, remove_node)

int main(void)
{
	const struct CMUnitTest tests[] = {
		MACHINE_TEST(each_series_gives_its_history),
		MACHINE_TEST(a_node_keeps_its_history_when_it_gets_another_id),
		MACHINE_TEST(an_id_that_two_nodes_have_had_gets_no_name),
		MACHINE_TEST(no_single_journal_gives_a_false_answer),
		MACHINE_TEST(a_node_is_not_lost_before_its_last_line),
		MACHINE_TEST(a_fencing_that_has_failed_is_named),
		MACHINE_TEST(an_incident_is_chosen_by_its_number_or_by_a_time),
		MACHINE_TEST(both_answers_fit_on_a_screen),
		MACHINE_TEST(each_usual_form_of_a_log_gives_the_same_answer),
		MACHINE_TEST(a_reversed_journal_gives_the_same_history),
		MACHINE_TEST(no_wrong_clock_invents_or_hides_an_incident),
		MACHINE_TEST(files_that_were_joined_in_the_wrong_order_keep_their_times),
		MACHINE_TEST(hosts_that_are_no_nodes_and_wrapped_lines_are_named),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
