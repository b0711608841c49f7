/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads events from logs with lines as `journalctl -o short-unix` prints them:
 * `SECONDS.FRACTION HOST PROGRAM[PID]: TEXT`. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "qarbctl/timeline/timeline.h"
#include "sys/child.h"

enum { LOG_PROGRAM_SIZE = 32, LOG_JOURNAL_MS = 20000 };

/* The log lines that are shown. qarbd's lines are shown only for times that no trace covers. */
static const struct {
	const char *program;
	const char *phrase;
	enum timeline_kind kind;
} log_phrases[] = {
	{ "corosync", "Token has not been received", TIMELINE_RING },
	{ "corosync", "A processor failed", TIMELINE_RING },
	{ "corosync", "A new membership", TIMELINE_RING },
	{ "corosync", "[KNET  ] link: host", TIMELINE_RING },
	{ "corosync", "waiting for quorum device", TIMELINE_VOTE },
	{ "corosync", "This node is within the", TIMELINE_QUORUM },
	{ "pacemaker-fenced", "targeting ", TIMELINE_FENCING },
	{ "qarbd", "vote-", TIMELINE_VOTE },
	{ "qarbd", "grant", TIMELINE_GRANT },
	{ "qarbd", "peer-", TIMELINE_NODE },
	{ "qarbd", "disk-", TIMELINE_ARBITER },
	{ "qarbd", "eviction-", TIMELINE_FENCING },
};

/* Parse a line such as "A new membership (1.d) was formed. Members left: 2 3". */
static void log_learn_left(struct timeline_entry *e)
{
	const char *ring = strstr(e->text, "A new membership (");
	const char *left = strstr(e->text, "Members left:");
	char *end = NULL;

	if (ring == NULL || left == NULL ||
	    sscanf(ring, "A new membership (%" SCNx32 ".%" SCNx64 ")", &e->ring.node_id,
		   &e->ring.seq) != 2)
		return;
	left += strlen("Members left:");
	for (unsigned long id; (id = strtoul(left, &end, 10)) != 0; left = end)
		(void)members_add(&e->lost, (uint32_t)id);
	e->fact = FACT_LEFT;
}

/* Parse a line such as "vote-yes ... (ring 2.d)". It stands for a poll that no trace has. */
static void log_learn_vote(struct timeline_entry *e)
{
	const char *ring = strstr(e->text, "(ring ");

	if (strstr(e->text, "this node has the vote") == NULL || ring == NULL ||
	    sscanf(ring, "(ring %" SCNx32 ".%" SCNx64 ")", &e->ring.node_id, &e->ring.seq) != 2)
		return;
	e->fact = FACT_POLL;
	e->yes = true;
}

/* returns: the node id of the host; 0 if it is unknown. */
static uint32_t log_node(const struct timeline *t, const char *host)
{
	char own[NAME_SIZE] = "";

	for (uint32_t i = 0; i < t->names.nodes.count; i++)
		if (strcmp(t->names.node_name[i], host) == 0)
			return t->names.nodes.node_id[i];
	(void)gethostname(own, sizeof(own) - 1);
	own[strcspn(own, ".")] = 0;
	return strcmp(own, host) == 0 ? t->own_id : 0;
}

/* Is there a trace of this node for that time? */
static bool log_traced(const struct timeline *t, uint32_t node_id, uint64_t at_ms)
{
	for (size_t i = 0; i < t->count && node_id != 0; i++)
		if (t->entry[i].host[0] == 0 && t->entry[i].node_id == node_id &&
		    t->entry[i].at_ms <= at_ms)
			return true;
	return false;
}

static void log_add_entry(struct timeline *t, uint64_t at_ms, const char *host, const char *program,
			  const char *text)
{
	const char *sentence = strstr(text, SENTENCE_KEY);
	struct timeline_entry *e;
	size_t i = 0;

	while (strcmp(program, log_phrases[i].program) != 0 ||
	       strstr(text, log_phrases[i].phrase) == NULL)
		if (++i == ARRAY_SIZE(log_phrases))
			return;
	if (strcmp(program, "qarbd") == 0 && log_traced(t, log_node(t, host), at_ms))
		return;
	e = timeline_add(t, log_phrases[i].kind, at_ms);
	e->node_id = log_node(t, host);
	(void)snprintf(e->host, sizeof(e->host), "%s", host);
	/* Of a line with a sentence, only the sentence is shown. */
	if (sentence != NULL)
		text = sentence + strlen(SENTENCE_KEY);
	sentence_add(e->text, "%s: %.*s", program,
		     (int)strcspn(text, sentence != NULL ? "\"\n" : "\n"), text);
	log_learn_left(e);
	log_learn_vote(e);
}

/* returns: whether the line has the format of journalctl. */
static bool log_take(struct timeline *t, const char *line)
{
	char fraction[8] = "", host[NAME_SIZE], program[LOG_PROGRAM_SIZE];
	unsigned long long seconds = 0;
	const char *text;
	int at = 0;

	if (sscanf(line, "%20llu.%7[0-9] %63s %31[^][: ]%n", &seconds, fraction, host, program,
		   &at) != 4 ||
	    (text = strstr(line + at, ": ")) == NULL)
		return false;
	/* Truncate the microseconds to milliseconds. */
	fraction[3] = 0;
	log_add_entry(t, seconds * 1000U + strtoull(fraction, NULL, 10), host, program,
		      text + 1 + strspn(text + 1, " "));
	return true;
}

enum rc timelinelog_read(struct timeline *t, FILE *f)
{
	enum rc rc = RC_OK;
	char *line = NULL;
	size_t capacity = 0;

	for (bool first = true; rc == RC_OK && getline(&line, &capacity, f) > 0; first = false)
		if (!log_take(t, line) && first && strncmp(line, "-- ", 3) != 0)
			rc = RC_SYNTAX;
	free(line);
	return rc;
}

void timelinelog_read_journal(struct timeline *t, uint64_t from_ms, uint64_t to_ms)
{
	const struct child_options o = { .drop_stderr = true, .timeout_ms = LOG_JOURNAL_MS };
	const char *since = status_text("--since=@%" PRIu64, from_ms / 1000);
	const char *until = status_text("--until=@%" PRIu64, to_ms / 1000 + 1);
	const char *const argv[] = { "journalctl", "--quiet",
				     "--no-pager", "--output=short-unix",
				     "-tcorosync", "-tpacemaker-fenced",
				     "-tqarbd",	   since,
				     until,	   NULL };
	char *text;

	/* A node without a journal is not an error. */
	(void)child_run(argv, &o, &text);
	for (char *rest = text; rest != NULL;)
		(void)log_take(t, strsep(&rest, "\n"));
	free(text);
}
