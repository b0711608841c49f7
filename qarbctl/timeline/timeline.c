/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The commands history and timeline: their options, and the sources that they read. */
#include "qarbctl/timeline/timeline.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/number.h"
#include "cib/fencing/fences_first.h"
#include "client/outagefile.h"
#include "qarbctl/change/steps/ssh.h"
#include "qarbctl/timeline/answer.h"
#include "sys/clock.h"
#include "sys/tracefile.h"

#define TIMELINE_SOURCES_HELP                                                                      \
	"The command reads this node's records of outages, flight recorder and journal, and by\n"  \
	"ssh the records and journals of the other nodes.  Each FILE has such records, or is a\n"  \
	"flight recorder, or a log that journalctl, syslog, Pacemaker or Corosync has written.\n"  \
	"TIME is \"YYYY-MM-DD HH:MM:SS\", HH:MM, or an age such as 90s, 30min, 2h, 1d or 1y.\n"    \
	"\n"
#define TIMELINE_OPTIONS_HELP                                                                      \
	"      --all-nodes       read the other nodes also with FILE or --config, and give a\n"    \
	"                        slow one more than 2 s to connect\n"                              \
	"      --ssh-user=NAME   log in there as this user, and use sudo\n"                        \
	"  -c, --config=FILE     take node names from FILE (default " CTL_CONFIG "),\n"            \
	"                        and read only the given files, if there are any\n"                \
	"  -o, --output-as=FORM  text (default), xml or json\n"

static const char history_help[] =
	"Usage: qarbctl history [OPTION]... [FILE]...\n"
	"List the outages of services and the lost nodes of the last week: when, why, and for\n"
	"how long a service was away.  'qarbctl timeline NUMBER' explains a row.\n"
	"\n" TIMELINE_SOURCES_HELP "  -S, --since=TIME      list the rows since TIME\n"
	"  -U, --until=TIME      list the rows up to TIME\n"
	"  -v, --verbose         list more than fits on a screen, as in a "
	"pipe\n" TIMELINE_OPTIONS_HELP;

static const char timeline_help[] =
	"Usage: qarbctl timeline [OPTION]... [NUMBER] [FILE]...\n"
	"Explain the latest loss of a node, or the row with this NUMBER in 'qarbctl history':\n"
	"which node was lost or fenced, the line of a log that says why, and where the time\n"
	"went until the services ran again.\n"
	"\n" TIMELINE_SOURCES_HELP
	"  -v, --verbose         also show its rings, votes and fencings, as in a pipe\n"
	"  -S, --since=TIME      without NUMBER: show all events since TIME, and no cause\n"
	"  -U, --until=TIME      explain the last incident before TIME\n" TIMELINE_OPTIONS_HELP;

enum { TIMELINE_WEEK_MS = 7 * 86400 * 1000 };

/* ---- input ---- */

/* The file may be a pipe, so its first bytes are put back. Each C library takes eight. */
static bool timeline_is_trace(FILE *f)
{
	static const char *const beginnings[] = { "# day_ms", "begin fo", "snapshot" };
	char first[9] = "";

	for (size_t n = fread(first, 1, sizeof(first) - 1, f); n > 0; n--)
		(void)ungetc((unsigned char)first[n - 1], f);
	for (size_t i = 0; i < ARRAY_SIZE(beginnings); i++)
		if (strcmp(first, beginnings[i]) == 0)
			return true;
	return false;
}

static void timeline_read_given(struct timeline *t, FILE *f, const char *path)
{
	struct stat s = {};
	const char *problem;

	(void)fstat(fileno(f), &s);
	problem = read_log_check_size((uint64_t)s.st_size);
	if (problem == nullptr && timeline_is_trace(f)) {
		read_trace(t, f, path);
		t->understood = true;
	} else if (problem == nullptr) {
		problem = read_log(t, f, path);
	}
	if (problem != nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "%s: %s", path, problem);
}

/* Read a file. One that the user has given may be a trace or a log, and must be readable. */
static void timeline_read(void *timeline, const char *path)
{
	struct timeline *t = timeline;
	FILE *f = fopen(path, "re");

	if (f != nullptr)
		(void)ungetc(getc(f), f);
	if (f == nullptr && (errno == EACCES || errno == EPERM))
		COMMAND_FAIL(COMMAND_NOT_PERMITTED, "%s: %s", path, strerror(errno));
	if (f == nullptr || ferror(f) != 0)
		ctl_require(command_refuse(t->reading_given ? COMMAND_FAILED : COMMAND_DONE,
					   "%s: %s", path, strerror(errno)));
	else if (t->reading_given)
		timeline_read_given(t, f, path);
	else
		read_trace(t, f, path);
	if (f != nullptr)
		(void)fclose(f);
}

static void timeline_read_records(struct timeline *t, const char *path)
{
	FILE *f = fopen(path, "re");

	if (f == nullptr && errno != ENOENT)
		command_warn("%s: %s", path, strerror(errno));
	if (f == nullptr)
		return;
	(void)read_log_of_node(t, f, 0);
	(void)fclose(f);
}

/* returns: the id of this node; 0: not known. */
static uint32_t timeline_find_own_id(const struct timeline *t)
{
	char host[NAME_SIZE] = "";

	if (t->count != 0)
		return t->entry[t->count - 1].node_id;
	(void)gethostname(host, sizeof(host) - 1);
	return node_names_find_host(t, host);
}

/* The journals are always read up to now, so that an incident has one number for all questions.
 * returns: how far back they are read. */
static uint64_t timeline_reach_ms(const struct timeline *t, const struct timeline_question *q)
{
	uint64_t until_ms = min_u64(q->until_ms, (uint64_t)time(nullptr) * 1000U);
	uint64_t from_ms = timeline_earlier(until_ms, TIMELINE_WEEK_MS);

	if (q->events_only)
		return q->since_ms;
	if (q->since_ms != 0)
		from_ms = min_u64(from_ms, timeline_earlier(q->since_ms, TIMELINE_LONGEST_MS));
	if (t->traced_loss_ms != 0)
		from_ms = min_u64(from_ms,
				  timeline_earlier(t->traced_loss_ms, TIMELINE_LONGEST_MS));
	return from_ms;
}

static void timeline_read_this_node(struct timeline *t)
{
	static const struct ipc_request flush = { .type = IPC_TRACE };
	static struct ipc_response r;

	/* Ask the daemon to flush the flight recorder. It is not an error if it is not running. */
	if (ctl_ask_running(&flush, &r) == COMMAND_NOT_PERMITTED)
		command_exit(COMMAND_NOT_PERMITTED);
	tracefile_visit(timeline_read, t);
	timeline_read_records(t, text_make("%s" OUTAGEFILE_OLD, outagefile_path));
	timeline_read_records(t, outagefile_path);
}

/* in: only_files, because they may be those of another cluster. */
static void timeline_read_all(struct timeline *t, struct timeline_question *q, bool only_files,
			      int count, char **files)
{
	uint64_t from_ms;

	if (!only_files)
		timeline_read_this_node(t);
	t->own_id = timeline_find_own_id(t);
	t->reading_given = true;
	for (int i = 0; i < count; i++)
		timeline_read(t, files[i]);
	/* A rotated file can be empty. */
	if (count != 0 && !t->understood)
		COMMAND_FAIL(COMMAND_FAILED, "%s: has no lines of a log", files[0]);
	from_ms = timeline_reach_ms(t, q);
	if (!only_files)
		read_journal(t, from_ms, clock_now_ms() + TIMELINE_JOURNALS_MS);
	/* Of the time before, only the flight recorder tells, and it knows no causes. */
	if (q->since_ms == 0 && count == 0)
		q->since_ms = from_ms;
}

/* An excerpt that begins with a start does not show how the last Corosync has ended. */
static void timeline_doubt_calm(struct timeline *t)
{
	for (size_t i = 0; i < t->count; i++) {
		const struct timeline_entry *e = &t->entry[i];
		uint32_t n = node_names_index(t, e->node_id);

		if (e->fact == FACT_START && n < NODES_MAX && t->node[n].logs_ms == e->at_ms)
			events_add_gap(t, node_names_one(t, e->node_id),
				       text_make("its lines before Corosync's start at %s",
						 ctl_local_time((time_t)(e->at_ms / 1000))));
	}
}

/* ---- the command line ---- */

/* returns: the age in seconds; UINT64_MAX if the text is not an age. */
static uint64_t timeline_parse_age(const char *text)
{
	static const struct {
		const char *unit;
		uint32_t seconds;
	} units[] = { { "s", 1 },     { "min", 60 },	  { "m", 60 },	       { "h", 3600 },
		      { "d", 86400 }, { "w", 7 * 86400 }, { "y", 366 * 86400 } };
	size_t digits = strspn(text, "0123456789");

	for (size_t i = 0; i < ARRAY_SIZE(units) && digits != 0 && digits <= 7; i++)
		if (strcmp(text + digits, units[i].unit) == 0)
			return strtoull(text, nullptr, 10) * units[i].seconds;
	return UINT64_MAX;
}

/* returns: ms since 1970; 0 if the text is not a time, or is in the future. */
static uint64_t timeline_parse_time(const char *text)
{
	static const char *const forms[] = { "%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M", "%Y-%m-%d",
					     "%H:%M:%S", "%H:%M" };
	time_t now = time(nullptr);
	uint64_t age_s = timeline_parse_age(text[0] == '-' ? text + 1 : text);

	if (age_s < (uint64_t)now)
		return ((uint64_t)now - age_s) * 1000U;
	for (size_t i = 0; i < ARRAY_SIZE(forms); i++) {
		struct tm tm;
		const char *end;
		int day;
		time_t at;

		(void)localtime_r(&now, &tm);
		tm.tm_hour = tm.tm_min = tm.tm_sec = 0;
		end = strptime(text, forms[i], &tm);
		if (end == nullptr || *end != 0)
			continue;
		day = tm.tm_mday;
		tm.tm_isdst = -1;
		at = mktime(&tm);
		/* mktime() turns the 31st of a month with 30 days into another day. */
		return at > 0 && at <= now && tm.tm_mday == day ? (uint64_t)at * 1000U : 0;
	}
	return 0;
}

/* in: text, or nullptr.  returns: the time, or `otherwise` without a text. */
static uint64_t timeline_time_option(const char *option, const char *text, uint64_t otherwise)
{
	uint64_t at_ms = text != nullptr ? timeline_parse_time(text) : otherwise;

	if (text != nullptr && at_ms == 0)
		COMMAND_FAIL(COMMAND_USAGE,
			     "--%s=%s: must be a past time (\"YYYY-MM-DD HH:MM:SS\" or HH:MM), or "
			     "an age such as 90s, 30min, 2h, 1d or 1y",
			     option, text);
	return at_ms;
}

/* returns: the incident that the first argument names, or 0 if it is a file. */
static uint64_t timeline_number_argument(const char *word)
{
	uint64_t number = 0;

	if (word[0] == 0 || word[strspn(word, "0123456789")] != 0 || access(word, F_OK) == 0)
		return 0;
	if (!number_read(word, UINT32_MAX, &number) || number == 0)
		COMMAND_FAIL(COMMAND_USAGE, "%s: must be a file, or a number of 'qarbctl history'",
			     word);
	return number;
}

/* Parse the command line, read all sources, and find the incidents. */
static const struct timeline *timeline_prepare(bool history, int argc, char **argv,
					       struct timeline_question *q)
{
	static struct timeline t;
	bool all_nodes = false;
	const char *ssh_user = nullptr, *config = nullptr, *since = nullptr, *until = nullptr;
	const struct command_option options[] = {
		{ "all-nodes", 0, .flag = &all_nodes },
		{ "ssh-user", 0, .text = &ssh_user },
		{ "since", 'S', .text = &since },
		{ "until", 'U', .text = &until },
		{ "verbose", 'v', .flag = &q->verbose },
		{ "config", 'c', .text = &config },
		{ "output-as", 'o', .form = &q->form, .allowed = "text, xml or json" },
		{ 0 },
	};
	const struct command_line line = { .name = history ? "history" : "timeline",
					   .help = history ? history_help : timeline_help,
					   .options = options,
					   .most = INT_MAX };

	ctl_parse(&line, &argc, &argv);
	q->since_ms = timeline_time_option("since", since, 0);
	q->until_ms = timeline_time_option("until", until, UINT64_MAX - 999) + 999;
	if (q->until_ms < q->since_ms)
		COMMAND_FAIL(COMMAND_USAGE, "--until=%s: must not be before --since", until);
	q->number = !history && argc > 0 ? timeline_number_argument(argv[0]) : 0;
	if (q->number != 0) {
		argc--;
		argv++;
	}
	q->events_only = !history && since != nullptr && q->number == 0;
	q->verbose = q->verbose || !isatty(STDOUT_FILENO);
	ssh_check_user(ssh_user);
	timeline_clear(&t);
	t.patient = all_nodes;
	t.ssh_user = ssh_user;
	/* Files and another configuration may describe another cluster. */
	t.all_nodes = all_nodes || ssh_user != nullptr || (argc == 0 && config == nullptr);
	node_names_read(&t, config);
	if (config == nullptr)
		node_names_read_cib(&t, FENCES_FIRST_SAVED);
	if (all_nodes && t.names.nodes.count == 0)
		COMMAND_FAIL(COMMAND_FAILED, "--all-nodes: %s must have a nodelist",
			     config != nullptr ? config : CTL_CONFIG);
	timeline_read_all(&t, q, config != nullptr && argc != 0 && !t.all_nodes, argc, argv);
	find_incidents(&t);
	rows_make(&t);
	if (argc != 0 && t.incident_count == 0)
		timeline_doubt_calm(&t);
	return &t;
}

int history_main(int argc, char **argv)
{
	struct timeline_question q = { .form = FORM_TEXT };

	print_history(timeline_prepare(true, argc, argv, &q), &q);
	return COMMAND_DONE;
}

int timeline_main(int argc, char **argv)
{
	struct timeline_question q = { .form = FORM_TEXT };
	const struct timeline *t = timeline_prepare(false, argc, argv, &q);
	const struct timeline_question since = { .since_ms = q.since_ms, .until_ms = UINT64_MAX };

	if (q.number > t->row_count ||
	    (q.number != 0 && !answer_is_asked(&since, &t->row[q.number - 1])))
		return command_refuse(COMMAND_FAILED,
				      "there is no incident %" PRIu64
				      ": see 'qarbctl history', and "
				      "give both commands the same --since",
				      q.number);
	print_timeline(t, &q);
	return COMMAND_DONE;
}
