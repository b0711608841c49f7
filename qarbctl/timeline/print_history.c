/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The output of qarbctl history: one row for each incident. */
#include <string.h>

#include "qarbctl/timeline/answer.h"

enum { HISTORY_SCREEN_ROWS = 18 };
enum { COLUMN_NUMBER, COLUMN_WHEN, COLUMN_NODE, COLUMN_CAUSE, COLUMN_AWAY, COLUMN_COUNT };

struct history_row {
	const char *cell[COLUMN_COUNT];
};

static const char *history_away(const struct timeline_away *away)
{
	if (away->state == AWAY_BACK)
		return text_make("%s%s", away->at_least ? "more than " : "",
				 text_seconds(away->to_ms - away->from_ms));
	if (away->state == AWAY_NOT_BACK)
		return "not back yet";
	return away->state == AWAY_NONE ? "no service moved" : "not known";
}

/* in: zone, which the head of the table names. */
static struct history_row history_row(const struct timeline *t, const struct timeline_incident *i,
				      const char *zone)
{
	const char *own_zone = answer_zone(i->begin_ms);
	bool other_zone = strcmp(own_zone, zone) != 0;
	bool failed = i->result != nullptr && !i->result->yes;

	return (struct history_row){ {
		text_make("%zu", (size_t)(i - t->incident) + 1),
		text_make("%s%s%s%s", i->before ? "before " : "",
			  ctl_local_time((time_t)(i->begin_ms / 1000)), other_zone ? " " : "",
			  other_zone ? own_zone : ""),
		i->cause.others != 0 ? "unclear" : node_names_one(t, i->node_id),
		text_make("%s%s", answer_fill(t, &i->cause, i->cause.group->brief),
			  failed ? "; fencing failed" : ""),
		history_away(&i->away),
	} };
}

static void history_print_row(const struct history_row *row, const size_t width[COLUMN_COUNT])
{
	for (size_t k = 0; k < COLUMN_AWAY; k++)
		(void)printf("%-*s  ", (int)width[k], row->cell[k]);
	(void)puts(row->cell[COLUMN_AWAY]);
}

static void history_print_table(const struct timeline *t, const struct timeline_incident *first,
				size_t count)
{
	const char *zone = answer_zone(first->begin_ms);
	const struct history_row head = { { "#", text_make("WHEN (%s)", zone), "NODE", "CAUSE",
					    "SERVICE AWAY" } };
	size_t width[COLUMN_COUNT] = {};

	for (size_t i = 0; i <= count; i++) {
		const struct history_row row = i < count ? history_row(t, first + i, zone) : head;

		for (size_t k = 0; k < COLUMN_COUNT; k++)
			width[k] = (size_t)max_u64(width[k], strlen(row.cell[k]));
	}
	history_print_row(&head, width);
	for (size_t i = 0; i < count; i++) {
		const struct history_row row = history_row(t, first + i, zone);

		history_print_row(&row, width);
	}
}

static void history_print(const struct timeline *t, const struct timeline_question *q,
			  const struct timeline_incident *first, size_t count)
{
	size_t shown = q->verbose ? count : (size_t)min_u64(count, HISTORY_SCREEN_ROWS);

	if (count != 0)
		history_print_table(t, first, shown);
	else if (q->since_ms == 0)
		(void)puts("no incident is recorded");
	else
		(void)printf("no incident is recorded since %s %s\n",
			     ctl_local_time((time_t)(q->since_ms / 1000)),
			     answer_zone(q->since_ms));
	if (shown < count)
		(void)printf("and %zu earlier ones, which --verbose lists\n", count - shown);
	answer_print_gaps(t);
}

void print_history(const struct timeline *t, const struct timeline_question *q)
{
	const struct timeline_incident *first = nullptr;
	size_t count = 0;
	struct emit e;

	for (size_t i = 0; i < t->incident_count; i++)
		if (answer_is_asked(q, &t->incident[i]) && count++ == 0)
			first = &t->incident[i];
	if (q->form == FORM_TEXT) {
		history_print(t, q, first, count);
		return;
	}
	field_begin(&e, q->form, "history");
	field_open(&e, FIELD_LIST, "incidents", "The incidents, the newest first.");
	for (size_t i = 0; i < count; i++) {
		field_open(&e, FIELD_OBJECT, "incident", "One absence of a node.");
		answer_emit_incident(&e, t, first + i);
		field_close(&e);
	}
	field_close(&e);
	answer_emit_gaps(&e, t);
	field_end(&e);
}
