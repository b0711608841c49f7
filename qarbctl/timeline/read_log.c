/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads events from logs. Their lines have one of these forms:
 *
 *	TIME HOST PROGRAM[PID]: TEXT                       journalctl and syslog
 *	TIME HOST PROGRAM [PID] (FUNCTION) TEXT | MORE     pacemaker.log
 *	TIME [PID] HOST PROGRAM TEXT                       corosync.log
 *
 * Lines of the file in which a fence bridge records outages may come in between. journalctl indents
 * the further lines of a message, so these are never taken for lines of a log.
 */
#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/utf8.h"
#include "qarbctl/timeline/timeline.h"

#define DIGITS "0123456789"

enum {
	LOG_MESSAGE_MAX = 1000, /* the rest of a message is ignored */
	LOG_NO_YEAR = -1,
	LOG_UNIX_DIGITS = 10,
};

/* The times other than seconds since 1970. Each may have a fraction and a zone. */
static const struct log_format {
	const char *format; /* for strptime() */
	bool names_zone;    /* a word with the zone follows */
} log_formats[] = {
	{ "%b %d %H:%M:%S", false },	  /* journalctl, syslog, pacemaker.log, corosync.log */
	{ "%Y-%m-%dT%H:%M:%S", false },	  /* RFC 3339, journalctl -o short-iso */
	{ "%a %Y-%m-%d %H:%M:%S", true }, /* journalctl -o short-full */
	{ "%Y-%m-%d %H:%M:%S", false },
};

/* Files that are no text, by their first bytes. */
static const struct {
	const char *magic;
	const char *problem;
} log_magics[] = {
	{ "\x1f\x8b", "is compressed: unpack it first, with zcat" },
	{ "\xfd\x37zXZ", "is compressed: unpack it first, with xzcat" },
	{ "\x28\xb5\x2f\xfd", "is compressed: unpack it first, with zstdcat" },
	{ "BZh", "is compressed: unpack it first, with bzcat" },
	{ "\xff\xfe", "is UTF-16: convert it first, with iconv -f UTF-16" },
	{ "\xfe\xff", "is UTF-16: convert it first, with iconv -f UTF-16" },
	{ "LPKSHHRH", "is a binary journal: give the output of journalctl --file" },
};

struct log_line {
	uint64_t seconds; /* since 1970; 0: tm has the time */
	struct tm tm;
	bool has_zone; /* tm.tm_gmtoff is valid */
	uint32_t ms;
	char *host;
	const char *program; /* empty if the line names none */
	char *message;
};

struct log_source {
	struct timeline *t;
	uint32_t node_id; /* of all lines; 0: their host names tell */
	size_t first;	  /* the first entry from this source */
	char host[NAME_SIZE];
	uint32_t host_id; /* of that host, which logged the last line */
	bool understood;  /* a line comes from the cluster */
};

/* ---- the parts of a line ---- */

/* journalctl colours its lines with ESC [ NUMBERS m. */
static void log_remove_colours(char *text)
{
	char *to = strchr(text, '\033');

	for (const char *from = to; from != nullptr;) {
		const char *end = from[0] == '\033' && from[1] == '[' ? from + 2 : nullptr;

		end = end != nullptr ? end + strspn(end, DIGITS ";:") : nullptr;
		if (end != nullptr && *end == 'm')
			from = end + 1;
		else if ((*to++ = *from++) == 0)
			return;
	}
}

static char *log_parse_fraction(char *text, struct log_line *line)
{
	if (*text != '.')
		return text;
	for (uint32_t unit = 100; isdigit((unsigned char)*++text); unit /= 10)
		line->ms += unit * (uint32_t)(*text - '0');
	return text;
}

/* Other names than UTC are ambiguous, so they count as the local zone. */
static char *log_parse_zone(char *text, const struct log_format *f, struct log_line *line)
{
	char *end;

	text += f->names_zone && *text == ' ' ? 1 : 0;
	end = *text != ' ' ? strptime(text, "%z", &line->tm) : nullptr;
	line->has_zone = end != nullptr || strncmp(text, "UTC ", strlen("UTC ")) == 0;
	return text + strcspn(text, " ");
}

/* returns: the rest of the text, or nullptr if it does not begin with a time. */
static char *log_parse_time(char *text, struct log_line *line)
{
	char *end;

	if (strspn(text, DIGITS) == LOG_UNIX_DIGITS) {
		line->seconds = strtoull(text, &end, 10);
		return log_parse_fraction(end, line);
	}
	for (size_t i = 0; i < ARRAY_SIZE(log_formats) && isalnum((unsigned char)text[0]); i++) {
		line->tm = (struct tm){ .tm_year = LOG_NO_YEAR };
		end = strptime(text, log_formats[i].format, &line->tm);
		if (end != nullptr)
			return log_parse_zone(log_parse_fraction(end, line), &log_formats[i], line);
	}
	return nullptr;
}

static time_t log_local_time(struct tm tm, int year)
{
	tm.tm_year = year;
	tm.tm_isdst = -1;
	return mktime(&tm);
}

/* A time without a year is the last one that is not after tomorrow. */
static uint64_t log_time_ms(const struct log_line *line)
{
	time_t at = (time_t)line->seconds;
	struct tm tm = line->tm;

	if (at == 0 && tm.tm_year == LOG_NO_YEAR) {
		time_t tomorrow = time(nullptr) + 86400;
		int year = localtime_r(&tomorrow, &tm)->tm_year;

		at = log_local_time(line->tm, year);
		at = at <= tomorrow ? at : log_local_time(line->tm, year - 1);
	} else if (at == 0) {
		at = line->has_zone ? timegm(&tm) - line->tm.tm_gmtoff
				    : log_local_time(tm, tm.tm_year);
	}
	return at > 0 ? (uint64_t)at * 1000U + line->ms : 0;
}

/* Skip blanks, and then a part in these brackets, if there is one. */
static char *log_skip(char *text, const char brackets[2])
{
	char *end;

	text += strspn(text, " \t");
	end = *text == brackets[0] ? strchr(text, brackets[1]) : nullptr;
	return end != nullptr ? end + 1 + strspn(end + 1, " \t") : text;
}

/* returns: whether the text begins with a time. The strings of `line` point into it. */
static bool log_parse(char *text, struct log_line *line)
{
	char *host_end, *program, *program_end, *end;

	log_remove_colours(text);
	text = log_parse_time(text, line);
	if (text == nullptr || *text != ' ')
		return false;
	line->host = log_skip(text, "[]");
	host_end = line->host + strcspn(line->host, " \n");
	program = host_end + strspn(host_end, " ");
	program_end = program + strcspn(program, "[: \n");
	text = log_skip(program_end, "[]");
	if (*text == '(' && (end = strstr(text, " | ")) != nullptr)
		*end = 0;
	text = *text == ':' ? text + 1 + strspn(text + 1, " ") : log_skip(text, "()");
	end = text + strnlen(text, LOG_MESSAGE_MAX);
	while (end != text && isspace((unsigned char)end[-1]))
		end--;
	*end = *program_end = *host_end = 0;
	line->program = program;
	line->message = text;
	return true;
}

/* ---- the event of a line ---- */

/* returns: the nodes whose ids follow the label. */
static uint64_t log_take_ids(struct timeline *t, const char *message, const char *label)
{
	const char *ids = strstr(message, label);
	uint64_t nodes = 0;
	char *end = nullptr;

	if (ids == nullptr)
		return 0;
	ids += strlen(label);
	for (unsigned long id; (id = strtoul(ids, &end, 10)) != 0; ids = end)
		nodes |= node_names_add(t, (uint32_t)id);
	return nodes;
}

/* Take the ring that follows the label. A line without one marks nothing. */
static void log_take_ring(struct timeline_entry *e, const char *label)
{
	const char *ring = strstr(e->text, label);

	if (ring == nullptr || sscanf(ring + strlen(label), "%" SCNx32 ".%" SCNx64 ")",
				      &e->ring.node_id, &e->ring.seq) != 2)
		e->fact = FACT_NONE;
}

static void log_take_lists(struct timeline *t, struct timeline_entry *e)
{
	if (e->fact == FACT_VOTE) {
		log_take_ring(e, "(ring ");
	} else if (e->fact == FACT_NO_LEAVE) {
		e->lost = log_take_ids(t, e->text, " failed:");
	} else if (e->fact == FACT_RING) {
		log_take_ring(e, "membership (");
		e->joined = log_take_ids(t, e->text, " joined:");
		e->lost = log_take_ids(t, e->text, " left:");
	}
}

/* returns: the node id of the host; 0 if it is unknown. */
static uint32_t log_node(struct log_source *s, const char *host)
{
	char own[NAME_SIZE] = "";

	if (s->node_id != 0)
		return s->node_id;
	if (strcmp(s->host, host) == 0)
		return s->host_id;
	(void)snprintf(s->host, sizeof(s->host), "%s", host);
	(void)gethostname(own, sizeof(own) - 1);
	own[strcspn(own, ".")] = 0;
	s->host_id = node_names_find_host(s->t, host);
	if (s->host_id == 0 && strcmp(own, host) == 0)
		s->host_id = s->t->own_id;
	if (node_names_add(s->t, s->host_id) != 0)
		s->t->node[node_names_index(s->t, s->host_id)].read = true;
	return s->host_id;
}

/* returns: the node that a line is about; 0 if that is no node of Corosync. */
static uint32_t log_subject(struct timeline *t, const struct phrase_values *values,
			    uint32_t writer_id)
{
	if (values->name[0] != 0)
		return node_names_find_name(t, values->name);
	if (values->address[0] != 0)
		return node_names_find_address(t, values->address);
	return values->node_id != 0 ? values->node_id : writer_id;
}

static const char *log_keep(const char *text)
{
	char *copy = text_make("%s", text);

	utf8_make_printable(copy);
	return copy;
}

static bool log_is_daemon(const char *program)
{
	return strcmp(program, "corosync") == 0 || strcmp(program, "qarbd") == 0 ||
	       strcmp(program, "qarb-fence-bridge") == 0 || strcmp(program, "pacemakerd") == 0 ||
	       strncmp(program, "pacemaker-", strlen("pacemaker-")) == 0;
}

static void log_add_entry(struct log_source *s, const struct log_line *line)
{
	struct phrase_values values;
	const struct phrase *phrase = phrase_find(line->program, line->message, &values);
	uint32_t node_id = log_node(s, line->host);
	struct timeline_entry *e;

	s->understood |= log_is_daemon(line->program) ||
			 (phrase != nullptr &&
			  (phrase->use & (WHY_SILENT | WHY_STOPPED | WHY_IDLE)) != 0);
	if (phrase == nullptr && strcmp(line->program, "qarb-fence-bridge") == 0)
		(void)records_add(s->t, line->message, true);
	if (phrase == nullptr)
		return;
	e = events_add(s->t, phrase->kind, log_time_ms(line));
	e->source = s->t->sources;
	e->node_id = node_id;
	e->about = log_subject(s->t, &values, node_id);
	e->peer_id = values.peer_id;
	e->span_ms = values.ms;
	e->phrase = phrase;
	e->fact = phrase->fact;
	e->yes = (phrase->use & USE_YES) != 0;
	e->text = log_keep(line->message);
	e->host = node_id == 0 ? log_keep(line->host) : nullptr;
	e->resource = values.resource[0] != 0 ? log_keep(values.resource) : nullptr;
	log_take_lists(s->t, e);
}

/* ---- a whole log ---- */

static struct log_source log_begin(struct timeline *t, uint32_t node_id)
{
	t->sources++;
	(void)node_names_add(t, node_id);
	return (struct log_source){ .t = t, .node_id = node_id, .first = t->count };
}

/* If the newest line comes first, the lines are turned around. */
static void log_finish(const struct log_source *s)
{
	struct timeline_entry *entry = s->t->entry;
	long trend = 0;

	for (size_t i = s->first + 1; i < s->t->count; i++)
		if (entry[i].at_ms != entry[i - 1].at_ms)
			trend += entry[i].at_ms > entry[i - 1].at_ms ? 1 : -1;
	for (size_t i = s->first, k = s->t->count; i + 1 < k && trend < 0; i++, k--) {
		const struct timeline_entry newer = entry[i];

		entry[i] = entry[k - 1];
		entry[k - 1] = newer;
		entry[i].order = i;
		entry[k - 1].order = k - 1;
	}
}

/* A fencing between two strangers cannot be listed, and "no incident" would then be false. A node
 * may also fence a remote node.  returns: nullptr, or the problem. */
static const char *log_find_dropped_fencing(const struct log_source *s)
{
	for (size_t i = s->first; i < s->t->count; i++) {
		const struct timeline_entry *e = &s->t->entry[i];

		if ((e->fact == FACT_FENCED || e->fact == FACT_REQUEST) && e->about == 0 &&
		    e->node_id == 0)
			return text_make(
				"%s has logged a fencing, but is no node of corosync.conf: "
				"give its cluster's file with --config",
				e->host);
	}
	return nullptr;
}

/* Lines of a host that is no node cannot explain anything, so the user must hear of them. */
static void log_name_strangers(const struct log_source *s, const char *path)
{
	const char *named = " ";

	for (const struct timeline_entry *e = s->t->entry + s->first; e < TIMELINE_END(s->t); e++) {
		if (e->node_id != 0 || e->fact == FACT_BOOT || e->fact == FACT_JOURNAL ||
		    memmem(named, strlen(named), e->host, strlen(e->host)) != nullptr)
			continue;
		named = text_make("%s%s ", named, e->host);
		command_warn(
			"%s: the host %s is no node of corosync.conf: give the right file with "
			"--config, or replace the host's name by that of its node",
			path, e->host);
		events_add_gap(s->t, e->host, "no node has this name");
	}
}

/* Blank lines, indented ones, and journalctl's remarks are expected between the lines of a log. */
static bool log_is_remark(const char *text)
{
	return text[0] == 0 || isspace((unsigned char)text[0]) || strncmp(text, "-- ", 3) == 0;
}

static const char *log_find_magic(const char *text)
{
	for (size_t i = 0; i < ARRAY_SIZE(log_magics); i++)
		if (strncmp(text, log_magics[i].magic, strlen(log_magics[i].magic)) == 0)
			return log_magics[i].problem;
	return nullptr;
}

/* What the lines of a given file have shown about its form. */
struct log_census {
	size_t good, hostless;
	size_t bad, first_bad; /* lines without a time */
};

static const char *log_judge(const struct log_source *s, const struct log_census *c)
{
	if (c->good == 0 && c->bad != 0)
		return text_make("line %zu: must begin with a time, such as \"Jan 05 10:16:18\", "
				 "2027-01-05T10:16:18+01:00 or 1799144178.5",
				 c->first_bad);
	if (c->hostless > c->good / 2)
		return "its lines name no host: run journalctl without --no-hostname";
	if (c->good != 0 && !s->understood)
		return "no line is from Corosync, Pacemaker or qarb: each must have the form "
		       "TIME HOST PROGRAM: TEXT";
	return log_find_dropped_fencing(s);
}

const char *read_log(struct timeline *t, FILE *f, const char *path)
{
	static const char bom[] = "\xef\xbb\xbf";
	struct log_source s = log_begin(t, 0);
	struct log_census c = {};
	size_t capacity = 0, number = 0;
	uint64_t size = 0;
	const char *problem = nullptr;
	char *text = nullptr;

	for (ssize_t n; problem == nullptr && (n = getline(&text, &capacity, f)) > 0;) {
		char *start = text + (strncmp(text, bom, strlen(bom)) == 0 ? strlen(bom) : 0);
		struct log_line line = { .seconds = 0 };

		size += (uint64_t)n;
		problem = ++number == 1 ? log_find_magic(text) : read_log_check_size(size);
		if (records_add(t, start, false)) {
			c.good++;
			s.understood = true;
		} else if (log_parse(start, &line)) {
			c.good++;
			c.hostless += strchr(line.host, '[') != nullptr ? 1 : 0;
			log_add_entry(&s, &line);
		} else if (!log_is_remark(start) && c.bad++ == 0) {
			c.first_bad = number;
		}
	}
	free(text);
	problem = problem != nullptr ? problem : log_judge(&s, &c);
	if (problem != nullptr)
		return problem;
	/* The first line can be a shell's prompt. */
	if (c.bad > (c.first_bad == 1 ? 1 : 0))
		command_warn("%s: line %zu begins with no time; all %zu such lines are left out; "
			     "were long lines wrapped?",
			     path, c.first_bad, c.bad);
	t->understood |= s.understood;
	log_finish(&s);
	log_name_strangers(&s, path);
	return nullptr;
}

const char *read_log_check_size(uint64_t bytes)
{
	if (bytes <= (uint64_t)TIMELINE_FILE_MIB << 20)
		return nullptr;
	return text_make("must not have more than %d MiB: give only the days that matter",
			 TIMELINE_FILE_MIB);
}

uint64_t read_log_of_node(struct timeline *t, FILE *f, uint32_t node_id)
{
	struct log_source s = log_begin(t, node_id);
	uint64_t oldest_ms = 0;
	size_t capacity = 0;
	char *text = nullptr;
	ssize_t n;

	/* The last line is incomplete if the journal was cut short. */
	while ((n = getline(&text, &capacity, f)) > 0 && text[n - 1] == '\n') {
		struct log_line line = { .seconds = 0 };

		if (records_add(t, text, false) || !log_parse(text, &line))
			continue;
		oldest_ms = log_time_ms(&line);
		log_add_entry(&s, &line);
	}
	free(text);
	log_finish(&s);
	return oldest_ms;
}
