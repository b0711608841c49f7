/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads events from a trace of the flight recorder. */
#include <inttypes.h>
#include <string.h>

#include "qarbctl/timeline/timeline.h"
#include "wire/trace/line.h"

struct trace_source {
	struct timeline *t;
	struct traceline reader;
	struct trace_item item;
	const char *path;
	size_t first; /* the first entry from this file */
	uint64_t line_number;
	bool reported; /* only the first error is reported */
	bool damaged;  /* skip lines until the next begin or snapshot line */
	bool dated;    /* the time of day is known */
	uint64_t day_ms;
	uint64_t now_ms; /* time of the last event and of its actions */
	uint32_t node_id;
	uint64_t members;		/* of the last ring */
	struct log_event_record record; /* keeps the slot map, which all arbiters share */
};

static struct timeline_entry *trace_add(struct trace_source *s, enum timeline_kind kind,
					enum timeline_fact fact, uint64_t at_ms)
{
	struct timeline_entry *e = events_add(s->t, kind, s->day_ms + at_ms);

	e->node_id = s->node_id;
	e->fact = fact;
	(void)node_names_add(s->t, s->node_id);
	return e;
}

static void trace_log_event(struct trace_source *s, const struct action *a)
{
	const struct log_event *n = &a->u.log;
	char text[SENTENCE_SIZE] = "";
	struct timeline_entry *e;

	if (log_event_types[n->id].timeline == 0)
		return;
	e = trace_add(s, log_event_types[n->id].timeline, FACT_NONE, s->now_ms);
	s->record.arbiter_index = a->arbiter_index;
	s->record.log = *n;
	sentence_of_event(text, &s->record, &s->t->names);
	e->text = text_make("%s", text);
	if (n->id == LOG_PEER_DEAD) {
		e->fact = FACT_DEAD;
		e->about = (uint32_t)n->a;
	} else if (n->id == LOG_COROSYNC_UP) {
		e->fact = FACT_INSTANCE;
		e->span_ms = n->a;
	}
}

static void trace_action(struct trace_source *s)
{
	const struct action *a = &s->item.action;

	if (a->type == ACTION_LOG) {
		trace_log_event(s, a);
	} else if (a->type == ACTION_SELF) {
		struct timeline_entry *e = trace_add(s, TIMELINE_FENCING, FACT_NONE, s->now_ms);

		e->text = text_make("this node must fence itself: %s", self_act_text(a->u.self));
	}
}

static void trace_poll(struct trace_source *s, const struct event_poll *p)
{
	struct timeline_entry *e;

	if (!p->ok || p->answer == ANSWER_SILENT)
		return;
	e = trace_add(s, TIMELINE_VOTE, FACT_VOTE, p->end_ms);
	e->ring = p->ring;
	e->yes = p->answer == ANSWER_YES;
	e->text = e->yes ? "corosync has the vote \"yes\"" : "corosync has the vote \"no\"";
}

static void trace_fenced(struct trace_source *s, const struct fencing_seen *f)
{
	struct timeline_entry *e = trace_add(s, TIMELINE_FENCING, FACT_FENCED, f->at_ms);

	e->about = f->node_id;
	/* Pacemaker's history can have fencings from before the boot. They have no time. */
	e->yes = f->result == FENCING_DONE && f->action != FENCE_ON && f->at_ms != 0;
	e->text = text_make("fencing of %s (%s): %s", node_names_one(s->t, f->node_id),
			    fence_action_words[f->action], tracename_fencing[f->result]);
	(void)node_names_add(s->t, f->node_id);
}

static void trace_view(struct trace_source *s, const struct event *v)
{
	struct timeline_entry *e = trace_add(s, TIMELINE_RING, FACT_RING, s->now_ms);

	e->ring = v->u.view.ring;
	for (uint32_t i = 0; i < v->u.view.members.count; i++)
		e->members |= node_names_add(s->t, v->u.view.members.node_id[i]);
	if ((s->members & ~e->members) != 0)
		s->t->traced_loss_ms = max_u64(s->t->traced_loss_ms, e->at_ms);
	s->members = e->members;
}

static void trace_learn_slots(struct trace_source *s, const struct event *v)
{
	uint32_t *node = s->record.map.node_id;

	if (v->type == EVENT_DISK_OPENED)
		s->record.map = v->u.facts.map;
	else if (v->u.io.outcome == IO_DONE)
		for (uint32_t i = 0; i < NODES_MAX; i++)
			if ((v->u.io.mask & slot_bit(i)) != 0 && v->u.io.slots[i].rc == RC_OK)
				node[i] = v->u.io.slots[i].slot.node_id;
}

static void trace_event(struct trace_source *s)
{
	const struct event *v = &s->item.event;
	struct timeline_entry *e;

	s->now_ms = v->now_ms;
	if (v->type == EVENT_VIEW) {
		trace_view(s, v);
	} else if (v->type == EVENT_QUORATE) {
		e = trace_add(s, TIMELINE_QUORUM, FACT_QUORUM, s->now_ms);
		e->yes = v->u.quorate;
		e->text = e->yes ? "quorate" : "not quorate";
	} else if (v->type == EVENT_POLL_DONE) {
		trace_poll(s, &v->u.poll);
	} else if (v->type == EVENT_FENCED) {
		trace_fenced(s, &v->u.fencing);
	} else if (v->type == EVENT_DISK_OPENED || v->type == EVENT_READ_DONE) {
		trace_learn_slots(s, v);
	}
}

/* A file that has an error before its first event is not a trace. If the user has not named it,
 * that is only a warning, because a saved file may stay for months. */
static void trace_report(struct trace_source *s, const char *why)
{
	bool refused = s->t->reading_given && s->t->count == s->first;

	if (!s->reported)
		ctl_require(command_refuse(refused ? COMMAND_FAILED : COMMAND_DONE,
					   "%s: line %" PRIu64 "%s", s->path, s->line_number, why));
	s->reported = true;
}

static void trace_learn_node(struct trace_source *s, const char *snapshot)
{
	const char *field = strstr(snapshot, " node=");
	uint32_t node_id;

	if (field != nullptr && sscanf(field, " node=%" SCNu32, &node_id) == 1)
		s->node_id = node_id;
}

static void trace_line(struct trace_source *s, const char *line, size_t length)
{
	bool snapshot = strncmp(line, "snapshot ", 9) == 0;
	uint32_t column = 0;

	if (line[0] == '#') {
		s->dated = sscanf(line, "# day_ms=%" SCNu64, &s->day_ms) == 1 || s->dated;
		return;
	}
	if (snapshot || strncmp(line, "begin ", 6) == 0) {
		traceline_init(&s->reader);
		s->damaged = false;
	}
	if (snapshot)
		trace_learn_node(s, line);
	if (length == 0 || snapshot || s->damaged)
		return;
	if (traceline_read(&s->reader, line, length, &s->item, &column) != RC_OK) {
		s->damaged = true;
		trace_report(s, text_make(", column %u: must be a line of qarb's flight recorder",
					  column));
	} else if (!s->dated) {
		trace_report(s, ": the trace has no time of day");
	} else if (s->item.kind == TRACE_EVENT) {
		trace_event(s);
	} else if (s->item.kind == TRACE_ACTION) {
		trace_action(s);
	} else {
		s->node_id = s->item.begin.node_id;
		s->now_ms = s->item.begin.now_ms;
		trace_add(s, TIMELINE_DAEMON, FACT_NONE, s->now_ms)
			->text = "the decider has started";
	}
}

/* After a power loss the last lines of the file can be corrupt. The lines before them are still
 * read, and so are those that a later daemon has appended. */
void read_trace(struct timeline *t, FILE *f, const char *path)
{
	static struct trace_source s;
	static char *line;
	static size_t capacity;
	ssize_t n;

	s = (struct trace_source){ .t = t, .path = path, .first = t->count };
	/* The last line may be truncated if the recorder was killed. */
	while ((n = getline(&line, &capacity, f)) > 0 && line[n - 1] == '\n') {
		s.line_number++;
		line[n - 1] = 0;
		trace_line(&s, line, (size_t)n - 1);
	}
}
