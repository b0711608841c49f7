/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The output of qarbctl timeline: first the answer, then the events. */
#include <inttypes.h>
#include <string.h>

#include "qarbctl/show/show.h"
#include "qarbctl/timeline/answer.h"
#include "qarbctl/timeline/away.h"

static const char *const text_kind_words[TIMELINE_KIND_COUNT] = { "ring",    "quorum", "vote",
								  "grant",   "node",   "arbiter",
								  "fencing", "daemon" };

/* What is shown. Times are 0 if they are not known. */
struct text_view {
	const struct timeline_row *row; /* the chosen one, or nullptr */
	/* Its incident, and those of the nodes that were lost with it. */
	const struct timeline_incident *incident[NODES_MAX];
	size_t count;
	uint64_t lost;
	struct timeline_cause obstacle; /* why a node does not come back */
	const struct timeline_entry *first, *end;
	uint64_t zero_ms; /* milliseconds count from here */
	bool seen;	  /* zero_ms is the last sign of life of the lost node */
	uint64_t ring_ms;
	uint64_t vote_ms;
	uint64_t fenced_ms;
};

/* ---- what to show ---- */

/* Widen the view, so that it has this entry.  in: e, or nullptr. */
static void text_include(struct text_view *v, const struct timeline_entry *e)
{
	if (e != nullptr && (v->first == nullptr || e < v->first))
		v->first = e;
	if (e != nullptr && (v->end == nullptr || e >= v->end))
		v->end = e + 1;
}

static void text_add_incident(const struct timeline *t, struct text_view *v,
			      const struct timeline_incident *i)
{
	bool fenced = incident_is_fenced(i);
	bool absent = fenced || i->loss != nullptr || i->exit != nullptr || i->boot != nullptr;

	v->incident[v->count++] = i;
	if (absent && i->cause.others == 0)
		v->lost |= node_names_bit(t, i->node_id);
	if (fenced && (v->fenced_ms == 0 || i->result->at_ms < v->fenced_ms))
		v->fenced_ms = i->result->at_ms;
	text_include(v, i->first);
	text_include(v, i->loss);
	text_include(v, i->result);
	text_include(v, i->cause.detail);
	/* A node that was fenced may boot days later. */
	if (i->cause.line != i->boot)
		text_include(v, i->cause.line);
}

/* Let the view begin with what led to this ring. */
static void text_open_at_ring(const struct timeline *t, struct text_view *v,
			      const struct timeline_entry *ring)
{
	const struct timeline_entry *vote = split_vote(t, ring);
	uint64_t silence_ms = cause_silence_ms(ring);

	v->ring_ms = ring->at_ms;
	v->vote_ms = vote != nullptr ? vote->at_ms : 0;
	v->seen = silence_ms != 0 && silence_ms <= v->first->at_ms;
	if (v->seen) {
		v->zero_ms = silence_ms;
		text_include(v, events_seek(t, silence_ms));
	}
	/* Without a log, the missing heartbeats are the first sign. */
	for (const struct timeline_entry *e = ring; ring->phrase == nullptr && !v->seen &&
						    e-- > t->entry && e->fact != FACT_RING &&
						    e->at_ms + TIMELINE_REACTION_MS > ring->at_ms;)
		if (e->fact == FACT_DEAD && (ring->lost & node_names_bit(t, e->about)) != 0)
			text_include(v, e);
}

/* The events go on until there is a pause, or until the next incident begins. */
static void text_close(const struct timeline *t, struct text_view *v, uint64_t next_ms)
{
	for (const struct timeline_entry *e = v->end;
	     e < TIMELINE_END(t) && e->at_ms <= v->end[-1].at_ms + TIMELINE_PAUSE_MS &&
	     e->at_ms < next_ms;
	     e++)
		if (!e->hidden)
			v->end = e + 1;
}

/* Without a number, the latest incident comes before a later outage that has none.
 * returns: nullptr if no row was asked for. */
static const struct timeline_row *text_choose_row(const struct timeline *t,
						  const struct timeline_question *q)
{
	if (q->number != 0)
		return &t->row[q->number - 1];
	for (size_t i = 0; i < t->incident_count; i++)
		if (answer_is_asked(q, t->incident[i].row))
			return t->incident[i].row;
	for (size_t i = 0; i < t->row_count; i++)
		if (answer_is_asked(q, &t->row[i]))
			return &t->row[i];
	return nullptr;
}

static void text_include_time(const struct timeline *t, struct text_view *v, uint64_t from_ms,
			      uint64_t to_ms)
{
	for (const struct timeline_entry *e = events_seek(t, from_ms);
	     e < TIMELINE_END(t) && e->at_ms <= to_ms; e++)
		text_include(v, e->hidden ? nullptr : e);
}

/* Is this the chosen row, or another one of its incidents? */
static bool text_shows(const struct text_view *v, const struct timeline_row *r)
{
	for (size_t k = 0; k < v->count; k++)
		if (r->incident == v->incident[k])
			return true;
	return r == v->row;
}

static void text_choose_incident(const struct timeline *t, const struct timeline_question *q,
				 struct text_view *v)
{
	const struct timeline_incident *end = t->incident + t->incident_count;
	const struct timeline_incident *chosen = v->row != nullptr ? v->row->incident : nullptr;
	uint64_t next_ms = UINT64_MAX;

	for (const struct timeline_incident *i = t->incident; chosen != nullptr && i < end; i++)
		if (incident_same_event(chosen, i) && v->count < NODES_MAX)
			text_add_incident(t, v, i);
		else if (i < chosen)
			next_ms = i->begin_ms;
	if (chosen != nullptr && v->first != nullptr && v->end != nullptr) {
		if (chosen->loss != nullptr)
			text_open_at_ring(t, v, chosen->loss);
		text_close(t, v, next_ms);
	}
	/* An obstacle is about today, so it is no part of an earlier incident. */
	if (next_ms == UINT64_MAX && q->until_ms == UINT64_MAX)
		v->obstacle = cause_find_obstacle(t, v->lost);
	for (size_t i = 0; i < v->count; i++)
		if (v->incident[i]->cause.line == v->obstacle.line)
			v->obstacle.group = nullptr;
}

static void text_choose(const struct timeline *t, const struct timeline_question *q,
			struct text_view *v)
{
	v->row = q->events_only ? nullptr : text_choose_row(t, q);
	if (q->events_only)
		text_include_time(t, v, q->since_ms, q->until_ms);
	else if (v->row != nullptr && v->row->incident == nullptr)
		text_include_time(t, v, v->row->begin_ms, v->row->last->end_ms + TIMELINE_SKEW_MS);
	else
		text_choose_incident(t, q, v);
	if (v->first != nullptr && !v->seen)
		v->zero_ms = v->first->at_ms;
}

/* ---- text ---- */

static const char *time_of_day(uint64_t at_ms)
{
	return text_make("%s.%03u", ctl_local_time((time_t)(at_ms / 1000)),
			 (unsigned int)(at_ms % 1000));
}

/* Of a line of qarbd that has a sentence, only the sentence is shown. */
static const char *text_of_event(const struct timeline_entry *e, char text[SENTENCE_SIZE])
{
	const char *sentence = strstr(e->text, SENTENCE_KEY);

	if (e->phrase == nullptr)
		return e->text;
	text[0] = 0;
	if (sentence == nullptr || strcmp(e->phrase->program, "qarbd") != 0) {
		sentence_add(text, "%s: %s", e->phrase->program, e->text);
		return text;
	}
	sentence += strlen(SENTENCE_KEY);
	sentence_add(text, "qarbd: %.*s", (int)strcspn(sentence, "\""), sentence);
	return text;
}

static void text_print_quote(const struct timeline *t, const struct timeline_entry *e)
{
	if (e != nullptr)
		(void)printf("log:  %s %s %s: %s\n", time_of_day(e->at_ms), answer_source(t, e),
			     e->phrase->program, e->text);
}

static void text_print_why(const struct timeline *t, const struct timeline_cause *c,
			   const struct timeline_incident *i)
{
	const char *advice = answer_advice(t, c, i);

	(void)printf("why:  %s\n", answer_fill(t, c, c->group->meaning));
	text_print_quote(t, c->detail);
	text_print_quote(t, c->line);
	if (advice[0] != 0)
		(void)printf("do:   %s\n", advice);
}

static void text_print_when(const struct timeline *t, const struct timeline_incident *i)
{
	const struct timeline_entry *onset = answer_onset(i);
	const char *name = node_names_one(t, i->node_id);
	const char *end = incident_is_fenced(i) ? "was confirmed" : "failed";
	bool fencing = onset->fact == FACT_REQUEST || onset->fact == FACT_FENCED;

	if (i->before) {
		(void)printf("when: between %s, the last event of %s, and %s\n",
			     time_of_day(i->last_line->at_ms), name, time_of_day(i->begin_ms));
		return;
	}
	(void)printf("when: %s: ", time_of_day(onset->at_ms));
	if (fencing)
		(void)printf("the fencing of %s %s", name, onset == i->result ? end : "began");
	else if (i->cause.others != 0)
		(void)printf("%s formed a ring without %s", name,
			     node_names_list(t, i->cause.others));
	else
		(void)printf("%s left the ring", name);
	if (i->result != nullptr && onset != i->result)
		(void)printf("; %s %s %s later", fencing ? "it" : "its fencing", end,
			     text_seconds(timeline_earlier(i->result->at_ms, onset->at_ms)));
	(void)printf("\n");
}

/* An outage that no incident explains. Pacemaker and the agents log why. */
static void text_print_outage(const struct timeline_row *r)
{
	(void)printf("when: %s%s\n", time_of_day(r->begin_ms),
		     r->sum.unbounded ? ", or earlier" : ", at the earliest");
	(void)printf("why:  %s\n", away_meaning(r));
	if (outage_class_of(&r->sum) != OUTAGE_PLANNED && outage_is_certain(&r->sum))
		(void)printf("do:   read the journal of %s, and of the node that was the DC: "
			     "journalctl --since=@%" PRIu64 " --until=@%" PRIu64 "\n",
			     r->outage->from,
			     timeline_earlier(r->begin_ms, TIMELINE_REACTION_MS) / 1000,
			     (r->last->end_ms + TIMELINE_REACTION_MS) / 1000);
}

static void text_print_age(const struct timeline *t, const struct timeline_row *r)
{
	(void)printf("age:  %s ago; times are in %s; this is incident %" PRIu64
		     " of 'qarbctl history'\n",
		     text_time(timeline_earlier((uint64_t)time(nullptr) * 1000U, r->begin_ms)),
		     answer_zone(r->begin_ms), timeline_number(t, r));
}

static void text_print_answer(const struct timeline *t, const struct text_view *v)
{
	if (v->lost != 0)
		(void)printf("lost: %s\n", node_names_list(t, v->lost));
	for (size_t k = 0; k < v->count; k++) {
		const struct timeline_incident *i = v->incident[k];

		text_print_when(t, i);
		text_print_why(t, &i->cause, i);
		if (i->back != nullptr)
			(void)printf("back: %s\n", time_of_day(i->back->at_ms));
	}
	if (v->row != nullptr && v->row->incident == nullptr)
		text_print_outage(v->row);
	else if (v->row != nullptr && v->row->sum.kind == OUTAGE_NO_QUORUM)
		(void)printf("why:  %s\n", away_meaning(v->row));
	for (size_t k = 0; k < t->row_count; k++)
		if (t->row[k].count != 0 && text_shows(v, &t->row[k]))
			away_print(&t->row[k]);
	if (v->count != 0 && v->incident[0]->away->state == AWAY_NONE)
		away_print(v->incident[0]->away);
	if (v->row != nullptr)
		text_print_age(t, v->row);
	if (v->obstacle.group != nullptr) {
		(void)printf("not back: %s\n", node_names_one(t, v->obstacle.node_id));
		text_print_why(t, &v->obstacle, nullptr);
	}
	answer_print_gaps(t);
}

static void text_print_events(const struct timeline *t, const struct text_view *v)
{
	char text[SENTENCE_SIZE];

	(void)printf("0 ms: %s%s\n", time_of_day(v->zero_ms),
		     v->seen ? ", the last sign of life" : "");
	if (v->ring_ms != 0)
		(void)printf("new ring: %" PRIu64 " ms\n", v->ring_ms - v->zero_ms);
	if (v->vote_ms != 0)
		(void)printf("vote: %" PRIu64 " ms\n", timeline_earlier(v->vote_ms, v->zero_ms));
	else if (v->ring_ms != 0)
		(void)printf("vote: none recorded\n");
	if (v->fenced_ms != 0)
		(void)printf("fenced: %" PRIu64 " ms\n", v->fenced_ms - v->zero_ms);
	(void)printf("\n%9s  %-12s  %-7s  %s\n", "ms", "node", "kind", "event");
	for (const struct timeline_entry *e = v->first; e < v->end; e++)
		if (!e->hidden)
			(void)printf("%9" PRIu64 "  %-12s  %-7s  %s\n", e->at_ms - v->zero_ms,
				     answer_source(t, e), text_kind_words[e->kind],
				     text_of_event(e, text));
}

static void text_print(const struct timeline *t, const struct timeline_question *q,
		       const struct text_view *v)
{
	if (v->first == nullptr && v->row == nullptr)
		(void)puts(q->events_only ? "nothing is recorded since then"
					  : "no loss of a node is recorded");
	/* A node that was fenced has usually not seen that itself. */
	if (v->row == nullptr && !q->events_only && answer_has_unasked(t))
		(void)puts("do:   run 'qarbctl timeline --all-nodes', because another node may "
			   "know more");
	text_print_answer(t, v);
	if (v->first == nullptr || (!q->verbose && !q->events_only))
		return;
	if (!q->events_only)
		(void)puts("");
	text_print_events(t, v);
}

/* ---- JSON and XML ---- */

static struct field_value text_time_after(uint64_t at_ms, uint64_t zero_ms)
{
	return FIELD_IF(at_ms != 0, timeline_earlier(at_ms, zero_ms));
}

static void text_emit_events(struct emit *e, const struct timeline *t, const struct text_view *v)
{
	char text[SENTENCE_SIZE];

	field_open(e, FIELD_LIST, "events", "All events, oldest first.");
	for (const struct timeline_entry *n = v->first; n != v->end; n++) {
		if (n->hidden)
			continue;
		field_open(e, FIELD_OBJECT, "event", "An event that one node recorded or logged.");
		FIELD(e, "ms", n->at_ms - v->zero_ms, "Time since zero_unix_ms.");
		FIELD(e, "node_id", FIELD_UNLESS(0, n->node_id), "ID of that node, if known.");
		FIELD(e, "node", answer_source(t, n), "Name of that node.");
		FIELD(e, "kind", FIELD_WORD(text_kind_words, n->kind), "Subject of the event.");
		FIELD(e, "text", text_of_event(n, text), "The event, as free text.");
		field_close(e);
	}
	field_close(e);
}

static void text_emit(const struct timeline *t, const struct text_view *v, enum command_form form)
{
	const struct members lost = node_names_members(t, v->lost);
	struct emit e;

	field_begin(&e, form, "timeline");
	FIELD(&e, "zero_unix_ms", FIELD_UNLESS(0, v->zero_ms),
	      "Unix time that all other times count from. Null without events.");
	FIELD(&e, "zero_is_last_sign_of_life", v->seen,
	      "Whether time zero is a lost node's last sign of life, or else the first event.");
	FIELD(&e, "ring_ms", text_time_after(v->ring_ms, v->zero_ms),
	      "When the ring without the lost nodes formed. Null with --since, or without such a "
	      "ring.");
	FIELD(&e, "vote_ms", text_time_after(v->vote_ms, v->zero_ms),
	      "When corosync got the vote for that ring, if it did.");
	FIELD(&e, "fenced_ms", text_time_after(v->fenced_ms, v->zero_ms),
	      "When a lost node was fenced, if one was.");
	status_emit_nodes(&e, "lost", &lost,
			  "The lost nodes. Empty with --since, or if the lines name none.");
	text_emit_events(&e, t, v);
	field_open(&e, FIELD_LIST, "causes",
		   "Why each node was lost or fenced. Empty with --since.");
	for (size_t i = 0; i < v->count; i++) {
		field_open(&e, FIELD_OBJECT, "cause", "The answer about one node.");
		answer_emit_incident(&e, t, v->incident[i]);
		field_close(&e);
	}
	field_close(&e);
	if (v->obstacle.group != nullptr) {
		field_open(&e, FIELD_OPTIONAL, "obstacle", "Why a node has failed to come back.");
		answer_emit_cause(&e, t, &v->obstacle, nullptr);
		field_close(&e);
	}
	answer_emit_gaps(&e, t);
	field_open(&e, FIELD_LIST, "outages", "The outages of services. Empty with --since.");
	for (size_t k = 0; k < t->row_count; k++)
		if (t->row[k].count != 0 && text_shows(v, &t->row[k]))
			away_emit_outage(&e, t, &t->row[k]);
	field_close(&e);
	field_end(&e);
}

void print_timeline(const struct timeline *t, const struct timeline_question *q)
{
	struct text_view v = { .count = 0 };

	text_choose(t, q, &v);
	if (q->form == FORM_TEXT)
		text_print(t, q, &v);
	else
		text_emit(t, &v, q->form);
}
