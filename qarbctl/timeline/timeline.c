/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl timeline: the events of the last failover, in milliseconds. */
#include "qarbctl/timeline/timeline.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "config/confile.h"
#include "qarbctl/show/show.h"
#include "qarbctl/status/statustext.h"
#include "sys/tracefile.h"

static const char timeline_help[] =
	"Usage: qarbctl timeline [--since=TIME] [--config=FILE] [--output-as=text|xml|json]\n"
	"                        [FILE]...\n"
	"Show the rings, votes, grants and fencing of the last failover, with times in\n"
	"milliseconds.  The command reads this node's flight recorder and journal.  Each FILE is\n"
	"another node's flight recorder, or its output of 'journalctl -o short-unix'.\n"
	"\n"
	"  -S, --since=TIME      show all events since TIME: \"YYYY-MM-DD HH:MM:SS\", HH:MM, or "
	"an\n"
	"                        age such as 90s, 30min, 2h or 1d\n"
	"  -c, --config=FILE     take node names from FILE (default /etc/corosync/corosync.conf)\n"
	"  -o, --output-as=FORM  text (default), xml or json\n";

enum {
	TIMELINE_AROUND_MS = 60000, /* journal to read before and after the recorded events */
	TIMELINE_LOGS_MS = 7 * 86400 * 1000, /* journal to read if no failover is recorded */
};

static const char *const timeline_kind_words[TIMELINE_KIND_COUNT] = {
	"ring", "quorum", "vote", "grant", "node", "arbiter", "fencing", "daemon"
};

/* returns: the name of the node that recorded the entry. */
static const char *timeline_source(const struct timeline *t, const struct timeline_entry *e)
{
	char name[SENTENCE_SIZE] = "";

	sentence_add_node(name, &t->names, e->node_id);
	return e->node_id != 0 ? status_text("%s", name) : e->host;
}

/* ---- input ---- */

/* Names are optional: without a valid configuration, node ids are shown. */
static void timeline_read_names(struct timeline *t, const char *path)
{
	static struct config_items items;
	static struct config_problems problems;
	char error[CONFIG_LINE_SIZE];

	if (path != NULL)
		ctl_read(path, &items);
	else if (confile_read(CTL_CONFIG, &items, error, sizeof(error)) != RC_OK)
		return;
	if (config_parse(&items, &t->names, &problems) != RC_OK)
		memset(t->names.arbiter, 0, sizeof(t->names.arbiter));
}

/* Read a file. One that the user has given may be a trace or a log, and must be readable. */
static void timeline_read(void *timeline, const char *path)
{
	struct timeline *t = timeline;
	FILE *f = fopen(path, "re");
	int first = f != NULL ? ungetc(getc(f), f) : EOF;

	if (f == NULL && (errno == EACCES || errno == EPERM))
		COMMAND_FAIL(COMMAND_NOT_PERMITTED, "%s: %s", path, strerror(errno));
	if (f == NULL || ferror(f) != 0)
		ctl_require(command_refuse(t->reading_given ? COMMAND_FAILED : COMMAND_DONE,
					   "%s: %s", path, strerror(errno)));
	else if (!t->reading_given || (!isdigit(first) && first != '-'))
		timelinetrace_read(t, f, path);
	else if (timelinelog_read(t, f) != RC_OK)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s: line 1: must be output of journalctl -o short-unix", path);
	if (f != NULL)
		(void)fclose(f);
}

/* The journal has additional events, and goes back further than the flight recorder. */
static void timeline_read_journal(struct timeline *t, uint64_t since_ms)
{
	uint64_t now_ms = (uint64_t)time(NULL) * 1000U;
	struct timeline_window w;

	if (since_ms != 0)
		timelinelog_read_journal(t, since_ms, now_ms);
	else if (timeline_choose(t, 0, &w))
		timelinelog_read_journal(t, w.zero_ms - TIMELINE_AROUND_MS,
					 t->entry[w.end - 1].at_ms + TIMELINE_AROUND_MS);
	else
		timelinelog_read_journal(t, now_ms - TIMELINE_LOGS_MS, now_ms);
	timeline_settle(t);
}

/* ---- --since ---- */

/* returns: the age in seconds; UINT64_MAX if the text is not an age. */
static uint64_t timeline_parse_age(const char *text)
{
	static const struct {
		const char *unit;
		uint32_t seconds;
	} units[] = { { "s", 1 }, { "min", 60 }, { "m", 60 }, { "h", 3600 }, { "d", 86400 } };
	size_t digits = strspn(text, "0123456789");

	for (size_t i = 0; i < ARRAY_SIZE(units) && digits != 0 && digits <= 7; i++)
		if (strcmp(text + digits, units[i].unit) == 0)
			return strtoull(text, NULL, 10) * units[i].seconds;
	return UINT64_MAX;
}

/* returns: ms since 1970; 0 if the text is not a time, or is in the future. */
static uint64_t timeline_parse_time(const char *text)
{
	static const char *const forms[] = { "%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M", "%Y-%m-%d",
					     "%H:%M:%S", "%H:%M" };
	time_t now = time(NULL);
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
		if (end == NULL || *end != 0)
			continue;
		day = tm.tm_mday;
		tm.tm_isdst = -1;
		at = mktime(&tm);
		/* mktime() turns the 31st of a month with 30 days into another day. */
		return at > 0 && at <= now && tm.tm_mday == day ? (uint64_t)at * 1000U : 0;
	}
	return 0;
}

/* ---- output ---- */

static void timeline_print_head(const struct timeline *t, const struct timeline_window *w)
{
	const char *when = ctl_local_time((time_t)(w->zero_ms / 1000));
	char nodes[SENTENCE_SIZE] = "";

	sentence_add_nodes(nodes, &t->names, "lost: ", &w->lost);
	(void)printf("%s%s0 ms: %s.%03u%s\n", nodes, nodes[0] != 0 ? "\n" : "", when,
		     (unsigned int)(w->zero_ms % 1000), w->seen ? ", the last sign of life" : "");
	if (w->lost.count == 0)
		return;
	(void)printf("new ring: %" PRIu64 " ms\n", w->ring_ms - w->zero_ms);
	if (w->vote_ms != 0)
		(void)printf("vote: %" PRIu64 " ms\n",
			     w->vote_ms > w->zero_ms ? w->vote_ms - w->zero_ms : 0);
	else
		(void)printf("vote: none recorded\n");
	if (w->fenced_ms != 0)
		(void)printf("fenced: %" PRIu64 " ms\n", w->fenced_ms - w->zero_ms);
}

static void timeline_print(const struct timeline *t, const struct timeline_window *w)
{
	timeline_print_head(t, w);
	(void)printf("\n%9s  %-12s  %-7s  %s\n", "ms", "node", "kind", "event");
	for (size_t i = w->first; i < w->end; i++) {
		const struct timeline_entry *e = &t->entry[i];

		(void)printf("%9" PRIu64 "  %-12s  %-7s  %s\n", e->at_ms - w->zero_ms,
			     timeline_source(t, e), timeline_kind_words[e->kind], e->text);
	}
}

static struct field_value time_after(uint64_t at_ms, uint64_t zero_ms)
{
	return FIELD_IF(at_ms != 0, at_ms > zero_ms ? at_ms - zero_ms : 0);
}

void timeline_emit(const struct timeline *t, const struct timeline_window *w,
		   enum command_form form)
{
	struct emit e;

	field_begin(&e, form, "timeline");
	FIELD(&e, "zero_unix_ms", FIELD_UNLESS(0, w->zero_ms),
	      "Unix time that all other times count from. Null without events.");
	FIELD(&e, "zero_is_last_sign_of_life", w->seen,
	      "Whether time zero is a lost node's last sign of life, or else the first event.");
	FIELD(&e, "ring_ms", time_after(w->ring_ms, w->zero_ms),
	      "When the ring without the lost nodes formed. Null with --since.");
	FIELD(&e, "vote_ms", time_after(w->vote_ms, w->zero_ms),
	      "When corosync got the vote for that ring, if it did.");
	FIELD(&e, "fenced_ms", time_after(w->fenced_ms, w->zero_ms),
	      "When a lost node was fenced, if one was.");
	status_emit_nodes(&e, "lost", &w->lost,
			  "The lost nodes. Empty with --since, or if no loss is recorded.");
	field_open(&e, FIELD_LIST, "events", "All events, oldest first.");
	for (size_t i = w->first; i < w->end; i++) {
		const struct timeline_entry *n = &t->entry[i];

		field_open(&e, FIELD_OBJECT, "event", "An event that one node recorded or logged.");
		FIELD(&e, "ms", n->at_ms - w->zero_ms, "Time since zero_unix_ms.");
		FIELD(&e, "node_id", FIELD_UNLESS(0, n->node_id), "ID of that node, if known.");
		FIELD(&e, "node", timeline_source(t, n), "Name of that node.");
		FIELD(&e, "kind", FIELD_WORD(timeline_kind_words, n->kind),
		      "Subject of the event.");
		FIELD(&e, "text", n->text, "The event, as free text.");
		field_close(&e);
	}
	field_end(&e);
}

int timeline_main(int argc, char **argv)
{
	static const struct ipc_request flush = { .type = IPC_TRACE };
	static struct ipc_response r;
	static struct timeline timeline;
	struct timeline *t = &timeline;
	struct timeline_window w;
	enum command_form form = FORM_TEXT;
	const char *config = NULL;
	const char *since = NULL;
	const struct command_option options[] = {
		{ "since", 'S', .text = &since },
		{ "config", 'c', .text = &config },
		{ "output-as", 'o', .form = &form, .allowed = "text, xml or json" },
		{ 0 },
	};
	const struct command_line line = { "timeline", timeline_help, options, 0, INT_MAX, NULL };
	uint64_t since_ms;

	ctl_parse(&line, &argc, &argv);
	since_ms = since != NULL ? timeline_parse_time(since) : 0;
	if (since != NULL && since_ms == 0)
		return command_refuse(COMMAND_USAGE,
				      "--since=%s: must be a past time (\"YYYY-MM-DD HH:MM:SS\" or "
				      "HH:MM), or an age such as 90s, 30min, 2h or 1d",
				      since);
	free(t->entry);
	memset(t, 0, sizeof(*t));
	timeline_read_names(t, config);
	/* Ask the daemon to flush the flight recorder. It is not an error if it is not running. */
	if (ctl_ask_running(&flush, &r) == COMMAND_NOT_PERMITTED)
		return COMMAND_NOT_PERMITTED;
	tracefile_visit(timeline_read, t);
	t->own_id = t->count != 0 ? t->entry[t->count - 1].node_id : 0;
	t->reading_given = true;
	for (int i = 0; i < argc; i++)
		timeline_read(t, argv[i]);
	timeline_settle(t);
	timeline_read_journal(t, since_ms);
	(void)timeline_choose(t, since_ms, &w);
	if (form != FORM_TEXT)
		timeline_emit(t, &w, form);
	else if (w.first == w.end)
		(void)printf(since_ms != 0 ? "nothing is recorded since then\n"
					   : "no loss of a node is recorded\n");
	else
		timeline_print(t, &w);
	return COMMAND_DONE;
}
