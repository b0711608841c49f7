/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The output of qarbctl history: the rows, and their total. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "qarbctl/timeline/answer.h"
#include "qarbctl/timeline/away.h"

enum { HISTORY_SCREEN_ROWS = 18, HISTORY_NAMES_MAX = 2 };
enum {
	COLUMN_NUMBER,
	COLUMN_WHEN,
	COLUMN_NODE,
	COLUMN_CAUSE,
	COLUMN_SERVICE,
	COLUMN_AWAY,
	COLUMN_COUNT
};

struct history_line {
	const char *cell[COLUMN_COUNT];
};

/* Of the rows that were asked for. */
struct history_total {
	uint64_t rows, outages;
	uint64_t unbounded; /* outages without a most time */
	uint64_t unwatched; /* rows that may be no outage */
	uint64_t most_ms, planned_ms;
	uint64_t first_ms; /* of all records; 0: there are none */
};

/* The most time of a row. */
struct history_span {
	uint64_t begin_ms, end_ms;
	bool planned;
};

static int history_compare_spans(const void *a, const void *b)
{
	const struct history_span *x = a, *y = b;

	return (x->begin_ms > y->begin_ms) - (x->begin_ms < y->begin_ms);
}

/* returns: the time that the spans cover, with each moment once.  in: span, sorted. */
static uint64_t history_cover_ms(const struct history_span *span, size_t count, bool with_planned)
{
	uint64_t cover_ms = 0, end_ms = 0;

	for (const struct history_span *s = span; s < span + count; s++) {
		if ((s->planned && !with_planned) || s->end_ms <= end_ms)
			continue;
		cover_ms += s->end_ms - max_u64(s->begin_ms, end_ms);
		end_ms = s->end_ms;
	}
	return cover_ms;
}

static struct history_total history_add_up(const struct timeline *t,
					   const struct timeline_question *q)
{
	struct history_total sum = {};
	struct history_span *span = calloc(t->row_count + 1, sizeof(*span));
	size_t count = 0;

	if (span == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	for (size_t i = 0; i < t->life_count; i++)
		if (i == 0 || t->life[i].first_ms < sum.first_ms)
			sum.first_ms = t->life[i].first_ms;
	for (size_t i = 0; i < t->row_count; i++) {
		const struct timeline_row *r = &t->row[i];

		sum.rows += answer_is_asked(q, r) ? 1 : 0;
		if (!answer_is_asked(q, r) || r->count == 0)
			continue;
		if (!outage_is_certain(&r->sum)) {
			sum.unwatched++;
			continue;
		}
		sum.outages++;
		if (r->state != AWAY_BACK || r->sum.unbounded) {
			sum.unbounded++;
			continue;
		}
		span[count++] = (struct history_span){ r->outage->begin_ms,
						       r->outage->begin_ms + r->sum.most_ms,
						       away_class(t, r) == OUTAGE_PLANNED };
	}
	qsort(span, count, sizeof(*span), history_compare_spans);
	sum.most_ms = history_cover_ms(span, count, true);
	sum.planned_ms = sum.most_ms - history_cover_ms(span, count, false);
	free(span);
	return sum;
}

static const char *history_services(const struct timeline *t, const struct timeline_row *r)
{
	size_t configured = 0;

	if (r->count == 0)
		return "-";
	for (const struct timeline_life *l = t->life; l < t->life + t->life_count; l++)
		configured += l->first_ms <= r->last->end_ms && l->gone_ms >= r->begin_ms ? 1 : 0;
	return r->count > HISTORY_NAMES_MAX && r->count >= configured
		       ? "all"
		       : away_services(r, HISTORY_NAMES_MAX);
}

static const char *history_cause(const struct timeline *t, const struct timeline_row *r)
{
	const struct timeline_incident *i = away_explains(r) ? nullptr : r->incident;
	const char *cause = i != nullptr ? answer_fill(t, &i->cause, i->cause.group->brief)
					 : away_brief(r);

	if (i != nullptr && r->sum.kind == OUTAGE_NO_QUORUM)
		cause = text_make("%s; %s had no quorum", cause, r->outage->from);
	if (i != nullptr && i->result != nullptr && !i->result->yes)
		return text_make("%s; fencing failed", cause);
	if (i == nullptr && r->sum.troubled)
		return text_make("%s; an operation failed", cause);
	if (r->count != 0 && away_class(t, r) == OUTAGE_PLANNED)
		return text_make("%s (planned)", cause);
	return cause;
}

/* in: zone, which the head of the table names. */
static struct history_line history_line(const struct timeline *t, const struct timeline_row *r,
					const char *zone)
{
	const struct timeline_incident *i = r->incident;
	const char *own_zone = answer_zone(r->begin_ms);
	bool other_zone = strcmp(own_zone, zone) != 0;
	bool before = i != nullptr ? i->before : r->sum.unbounded;
	struct history_line line = { {
		text_make("%" PRIu64, timeline_number(t, r)),
		text_make("%s%s%s%s", before ? "before " : "",
			  ctl_local_time((time_t)(r->begin_ms / 1000)), other_zone ? " " : "",
			  other_zone ? own_zone : ""),
		i != nullptr ? node_names_one(t, i->node_id) : r->outage->from,
		history_cause(t, r),
		history_services(t, r),
		away_length(r),
	} };

	if (i != nullptr && i->cause.others != 0)
		line.cell[COLUMN_NODE] = "unclear";
	if (i != nullptr && i->away != i->row)
		line.cell[COLUMN_AWAY] = text_make("see %" PRIu64, timeline_number(t, i->away));
	return line;
}

static void history_print_table(const struct timeline *t, const struct timeline_question *q,
				size_t count)
{
	struct history_line *line = calloc(count + 1, sizeof(*line));
	size_t width[COLUMN_COUNT] = {}, made = 0;
	const char *zone = nullptr;

	if (line == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	for (const struct timeline_row *r = t->row; made < count; r++) {
		if (!answer_is_asked(q, r))
			continue;
		zone = zone != nullptr ? zone : answer_zone(r->begin_ms);
		line[++made] = history_line(t, r, zone);
	}
	line[0] = (struct history_line){ { "#", text_make("WHEN (%s)", zone), "NODE", "CAUSE",
					   "SERVICE", "AWAY" } };
	for (size_t i = 0; i <= count; i++)
		for (size_t k = 0; k < COLUMN_COUNT; k++)
			width[k] = (size_t)max_u64(width[k], strlen(line[i].cell[k]));
	for (size_t i = 0; i <= count; i++) {
		for (size_t k = 0; k < COLUMN_AWAY; k++)
			(void)printf("%-*s  ", (int)width[k], line[i].cell[k]);
		(void)puts(line[i].cell[COLUMN_AWAY]);
	}
	free(line);
}

static void history_print_total(const struct history_total *sum)
{
	uint64_t bounded = sum->outages - sum->unbounded;

	if (sum->first_ms == 0) {
		(void)puts("The times away are not known, because no fence bridge's records were "
			   "read");
		return;
	}
	(void)printf("total: %" PRIu64 " outage%s", bounded, bounded == 1 ? "" : "s");
	if (bounded != 0)
		(void)printf(", at most %s", away_seconds(sum->most_ms));
	if (sum->planned_ms != 0)
		(void)printf(", of which %s were planned", away_seconds(sum->planned_ms));
	if (sum->unbounded != 0)
		(void)printf("; %" PRIu64 " more of unknown length", sum->unbounded);
	if (sum->unwatched != 0)
		(void)printf("; %" PRIu64 " time%s not watched", sum->unwatched,
			     sum->unwatched == 1 ? "" : "s");
	(void)printf(". Records begin at %s\n", ctl_local_time((time_t)(sum->first_ms / 1000)));
}

static void history_print(const struct timeline *t, const struct timeline_question *q,
			  const struct history_total *sum)
{
	uint64_t shown = q->verbose ? sum->rows : min_u64(sum->rows, HISTORY_SCREEN_ROWS);

	if (sum->rows != 0)
		history_print_table(t, q, (size_t)shown);
	else if (q->since_ms == 0)
		(void)puts("no incident is recorded");
	else
		(void)printf("no incident is recorded since %s %s\n",
			     ctl_local_time((time_t)(q->since_ms / 1000)),
			     answer_zone(q->since_ms));
	if (shown < sum->rows)
		(void)printf("and %" PRIu64 " earlier ones, which --verbose lists\n",
			     sum->rows - shown);
	answer_print_gaps(t);
	history_print_total(sum);
}

static void history_emit_total(struct emit *e, const struct history_total *sum)
{
	field_open(e, FIELD_OBJECT, "total", "The total of the listed outages that are certain.");
	FIELD(e, "outages", sum->outages, "Their number.");
	FIELD(e, "unknown_length", sum->unbounded, "How many of them have no most_ms.");
	FIELD(e, "most_ms", sum->most_ms, "The most time in which any of the others lasted.");
	FIELD(e, "planned_ms", sum->planned_ms, "The part of it with only planned outages.");
	FIELD(e, "records_begin_unix_ms", FIELD_UNLESS(0, sum->first_ms),
	      "The time of the oldest record. Nothing is known about earlier outages.");
	field_close(e);
}

void print_history(const struct timeline *t, const struct timeline_question *q)
{
	const struct history_total sum = history_add_up(t, q);
	struct emit e;

	if (q->form == FORM_TEXT) {
		history_print(t, q, &sum);
		return;
	}
	field_begin(&e, q->form, "history");
	field_open(&e, FIELD_LIST, "incidents", "The incidents, the newest first.");
	for (size_t i = 0; i < t->incident_count; i++) {
		if (!answer_is_asked(q, t->incident[i].row))
			continue;
		field_open(&e, FIELD_OBJECT, "incident", "One absence of a node.");
		answer_emit_incident(&e, t, &t->incident[i]);
		field_close(&e);
	}
	field_close(&e);
	answer_emit_gaps(&e, t);
	field_open(&e, FIELD_LIST, "outages", "The outages of services, the newest first.");
	for (size_t i = 0; i < t->row_count; i++)
		if (t->row[i].count != 0 && answer_is_asked(q, &t->row[i]))
			away_emit_outage(&e, t, &t->row[i]);
	field_close(&e);
	history_emit_total(&e, &sum);
	field_end(&e);
}
