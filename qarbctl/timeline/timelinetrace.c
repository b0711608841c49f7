/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads events from a trace of the flight recorder. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "qarbctl/status/statustext.h"
#include "qarbctl/timeline/timeline.h"
#include "wire/traceline.h"

struct trace_source {
	struct timeline *t;
	struct traceline reader;
	struct trace_item item;
	uint64_t line_number;
	bool damaged; /* skip lines until the next begin or snapshot line */
	bool dated;   /* the time of day is known */
	uint64_t day_ms;
	uint64_t now_ms; /* time of the last event and of its actions */
	uint32_t node_id;
	uint32_t slot_node[ARBITERS_MAX][NODES_MAX];
};

static void trace_append_slots(struct trace_source *s, char *text, uint32_t arbiter, uint64_t slots)
{
	struct members m = { .count = 0 };

	for (uint32_t i = 0; i < NODES_MAX; i++)
		if ((slots & slot_bit(i)) != 0 && s->slot_node[arbiter][i] != 0)
			(void)members_add(&m, s->slot_node[arbiter][i]);
	if (m.count == 0)
		timeline_append(text, "%s", slots == 0 ? "nobody" : "unknown nodes");
	timeline_append_nodes(s->t, text, "", &m);
}

static void trace_append_value(struct trace_source *s, char *text, uint32_t arbiter,
			       enum log_event_value_kind kind, uint64_t value)
{
	if (kind == VALUE_NODE)
		timeline_append(text, "%s", timeline_node(s->t, (uint32_t)value));
	else if (kind == VALUE_SLOTS)
		trace_append_slots(s, text, arbiter, value);
	else if (kind == VALUE_REASON)
		timeline_append(text, "%s", status_reason((enum vote_reason)value));
	else if (kind == VALUE_EVICT_GATE)
		timeline_append(text, "%s", evict_gate_text((enum evict_gate)value));
	else if (kind == VALUE_SELF_ACT)
		timeline_append(text, "%s", self_act_text((enum self_act)value));
	else
		timeline_append(text, "%" PRIu64, value);
}

/* Append what {key} stands for in the timeline text of a log event. */
static void trace_append_key(struct trace_source *s, char *text, const struct action *a,
			     const char *key)
{
	const struct log_event *n = &a->u.log;
	const struct log_event_type *type = &log_event_types[n->id];
	const uint64_t values[LOG_EVENT_VALUES] = { n->a, n->b, n->c, n->d };
	const char *arbiter = s->t->names.arbiter[a->arbiter_index].name;

	if (strcmp(key, "arbiter") == 0 && arbiter[0] != 0)
		timeline_append(text, "%s", arbiter);
	else if (strcmp(key, "arbiter") == 0)
		timeline_append(text, "arbiter %u", a->arbiter_index + 1);
	for (int i = 0; i < LOG_EVENT_VALUES; i++)
		if (type->value[i].key != NULL && strcmp(key, type->value[i].key) == 0)
			trace_append_value(s, text, a->arbiter_index, type->value[i].kind,
					   values[i]);
}

static struct timeline_entry *trace_add(struct trace_source *s, enum timeline_kind kind,
					enum timeline_fact fact, uint64_t at_ms)
{
	struct timeline_entry *e = timeline_add(s->t, kind, s->day_ms + at_ms);

	e->node_id = s->node_id;
	e->fact = fact;
	return e;
}

static void trace_log_event(struct trace_source *s, const struct action *a)
{
	const struct log_event *n = &a->u.log;
	const char *from = log_event_types[n->id].timeline.text;
	struct timeline_entry *e;

	if (from == NULL)
		return;
	e = trace_add(s, log_event_types[n->id].timeline.kind, FACT_NONE, s->now_ms);
	for (; *from != 0; from++) {
		char key[32];

		if (sscanf(from, "{%31[a-z_]", key) == 1) {
			trace_append_key(s, e->text, a, key);
			from += strlen(key) + 1;
		} else {
			timeline_append(e->text, "%c", *from);
		}
	}
	if (n->id == LOG_PEER_DEAD) {
		e->fact = FACT_DEAD;
		e->about = (uint32_t)n->a;
		e->seen_ms = e->at_ms - n->b;
	} else if (n->id == LOG_COROSYNC_UP) {
		e->fact = FACT_INSTANCE;
		e->instance = n->a;
	}
}

static void trace_action(struct trace_source *s)
{
	const struct action *a = &s->item.action;

	if (a->type == ACTION_WRITE_SLOT) {
		s->node_id = s->item.block.node_id;
	} else if (a->type == ACTION_LOG) {
		trace_log_event(s, a);
	} else if (a->type == ACTION_SELF) {
		struct timeline_entry *e = trace_add(s, TIMELINE_FENCING, FACT_NONE, s->now_ms);

		timeline_append(e->text, "this node must fence itself: %s",
				self_act_text(a->u.self));
	}
}

static void trace_poll(struct trace_source *s, const struct event_poll *p)
{
	struct timeline_entry *e;

	if (!p->ok || p->answer == ANSWER_SILENT)
		return;
	e = trace_add(s, TIMELINE_VOTE, FACT_POLL, p->end_ms);
	e->ring = p->ring;
	e->yes = p->answer == ANSWER_YES;
	timeline_append(e->text, "corosync has the vote \"%s\"", e->yes ? "yes" : "no");
}

static void trace_fenced(struct trace_source *s, const struct fencing_seen *f)
{
	struct timeline_entry *e = trace_add(s, TIMELINE_FENCING, FACT_FENCED, f->at_ms);

	e->about = f->node_id;
	e->yes = f->result == FENCING_DONE && f->action != FENCE_ON;
	timeline_append(e->text, "fencing of %s (%s): %s", timeline_node(s->t, f->node_id),
			fence_action_words[f->action], tracename_fencing[f->result]);
}

static void trace_learn_slots(struct trace_source *s, const struct event *v)
{
	uint32_t *node = s->slot_node[v->arbiter_index];

	if (v->type == EVENT_DISK_OPENED)
		memcpy(node, v->u.facts.map.node_id, sizeof(s->slot_node[0]));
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
		e = trace_add(s, TIMELINE_RING, FACT_RING, s->now_ms);
		e->ring = v->u.view.ring;
		e->members = v->u.view.members;
	} else if (v->type == EVENT_QUORATE) {
		e = trace_add(s, TIMELINE_QUORUM, FACT_QUORATE, s->now_ms);
		e->yes = v->u.quorate;
		timeline_append(e->text, "%s", e->yes ? "quorate" : "not quorate");
	} else if (v->type == EVENT_POLL_DONE) {
		trace_poll(s, &v->u.poll);
	} else if (v->type == EVENT_FENCED) {
		trace_fenced(s, &v->u.fencing);
	} else if (v->type == EVENT_DISK_OPENED || v->type == EVENT_READ_DONE) {
		trace_learn_slots(s, v);
	}
}

/* out: why, if the line cannot be read. */
static enum rc trace_line(struct trace_source *s, const char *line, size_t length, char *why,
			  size_t size)
{
	bool snapshot = strncmp(line, "snapshot ", 9) == 0;
	uint32_t column = 0;

	if (line[0] == '#') {
		s->dated = sscanf(line, "# day_ms=%" SCNu64, &s->day_ms) == 1 || s->dated;
		return RC_OK;
	}
	if (snapshot || strncmp(line, "begin ", 6) == 0) {
		traceline_init(&s->reader);
		s->damaged = false;
	}
	if (length == 0 || snapshot || s->damaged)
		return RC_OK;
	if (traceline_read(&s->reader, line, length, &s->item, &column) != RC_OK) {
		s->damaged = true;
		(void)snprintf(why, size,
			       "line %" PRIu64 ", column %u: must be a line of qarb's flight "
			       "recorder, or output of journalctl -o short-unix",
			       s->line_number, column);
		return RC_SYNTAX;
	}
	if (!s->dated) {
		(void)snprintf(
			why, size,
			"line %" PRIu64
			": the trace has no time of day, because it was recorded by an older qarbd",
			s->line_number);
		return RC_SYNTAX;
	}
	if (s->item.kind == TRACE_EVENT) {
		trace_event(s);
	} else if (s->item.kind == TRACE_ACTION) {
		trace_action(s);
	} else {
		s->node_id = s->item.begin.node_id;
		s->now_ms = s->item.begin.start_ms;
		timeline_append(trace_add(s, TIMELINE_DAEMON, FACT_NONE, s->now_ms)->text,
				"the decider has started");
	}
	return RC_OK;
}

/* After a power loss the last lines of the file can be corrupt. The lines before them are still
 * read, and so are those that a later daemon has appended. */
enum rc timelinetrace_read(struct timeline *t, FILE *f, char *why, size_t size)
{
	static struct trace_source source;
	struct trace_source *s = &source;
	size_t first = t->count;
	enum rc rc = RC_OK;
	char *line = NULL;
	size_t capacity = 0;
	ssize_t n;

	memset(s, 0, sizeof(*s));
	s->t = t;
	while (rc != RC_SYNTAX && (n = getline(&line, &capacity, f)) > 0) {
		s->line_number++;
		/* The last line may be truncated if the recorder was killed. */
		if (line[n - 1] != '\n')
			break;
		line[n - 1] = 0;
		/* Only the first error is reported. */
		if (trace_line(s, line, (size_t)n - 1, why, rc == RC_OK ? size : 0) != RC_OK)
			rc = t->count != first ? RC_PARTIAL : RC_SYNTAX;
	}
	free(line);
	/* In a file that begins with a snapshot, the first write shows the id of the node. */
	for (size_t i = first; i < t->count; i++)
		if (t->entry[i].node_id == 0)
			t->entry[i].node_id = s->node_id;
	return rc;
}
