/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads events from a trace of the flight recorder. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "qarbctl/status/statustext.h"
#include "qarbctl/timeline/timeline.h"
#include "wire/traceline.h"
#include "wire/tracename.h"

struct trace_source {
	struct timeline *t;
	struct traceline reader;
	struct trace_item item;
	uint64_t line_number;
	bool damaged; /* skip lines up to the next beginning of a trace */
	bool dated;   /* the time of day is known */
	uint64_t day_ms;
	uint64_t now_ms; /* of the last event; its actions have the same time */
	uint32_t node_id;
	uint32_t slot_node[ARBITERS_MAX][NODES_MAX];
};

/* Placeholders: $a the arbiter; $n the node a; $s and $c the nodes of the slots a and c; $m and
 * $b the numbers a and b; $r the reason b; $g the condition c that forbids an eviction; $x the
 * action b. Other notes are left out. */
static const struct {
	enum timeline_kind kind;
	const char *text;
} trace_notes[NOTE_COUNT] = {
	[NOTE_VOTE_NO] = { TIMELINE_VOTE, "votes \"no\": $r" },
	[NOTE_VOTE_SILENT] = { TIMELINE_VOTE, "awaits the decision" },
	[NOTE_LEADING] = { TIMELINE_GRANT, "$a: this node leads" },
	[NOTE_DEPOSED] = { TIMELINE_GRANT, "$a: this node leads no more" },
	[NOTE_REVOKED] = { TIMELINE_GRANT, "$a: the grant is revoked, a new one is decided" },
	[NOTE_GRANTED] = { TIMELINE_GRANT, "$a: the vote is granted to $c" },
	[NOTE_WAITING] = { TIMELINE_GRANT,
			   "$a: waits until $s cannot vote any more, at most $b ms" },
	[NOTE_NEXT_DECIDED] = { TIMELINE_GRANT, "$a: $s may go on in the next ring" },
	[NOTE_NEXT_WITHDRAWN] = { TIMELINE_GRANT, "$a: the next ring is undecided again" },
	[NOTE_PEER_UP] = { TIMELINE_NODE, "$a: $n is live" },
	[NOTE_PEER_DEAD] = { TIMELINE_NODE, "$a: $n is dead, silent for $b ms" },
	[NOTE_PEER_LEFT] = { TIMELINE_NODE, "$a: $n has left in order" },
	[NOTE_DISK_CLOSED] = { TIMELINE_ARBITER, "$a is not there" },
	[NOTE_DISK_READY] = { TIMELINE_ARBITER, "$a is in use" },
	[NOTE_DISK_LOST] = { TIMELINE_ARBITER, "$a is lost: no answer for $m ms" },
	[NOTE_DISK_BACK] = { TIMELINE_ARBITER, "$a is back after $m ms" },
	[NOTE_WRITE_UNKNOWN] = { TIMELINE_ARBITER, "$a has not answered a write for $m ms" },
	[NOTE_WRITE_FAILED] = { TIMELINE_ARBITER, "$a: a write failed" },
	[NOTE_READ_FAILED] = { TIMELINE_ARBITER, "$a: a read failed" },
	[NOTE_SLOT_FOREIGN] = { TIMELINE_ARBITER,
				"$a is out of use: another daemon writes its slot" },
	[NOTE_SLOT_LOST] = { TIMELINE_ARBITER, "$a is out of use: the own slot is damaged" },
	[NOTE_DISK_ROLLED_BACK] = { TIMELINE_ARBITER, "$a shows an older state, and is not used "
						      "until the newer one is back" },
	[NOTE_OWN_NOT_READ_BACK] = { TIMELINE_ARBITER, "$a is out of use: it loses writes" },
	[NOTE_NOT_SHARED] = { TIMELINE_ARBITER, "$a is not shared with $n" },
	[NOTE_SHARED_AGAIN] = { TIMELINE_ARBITER, "$a is shared again" },
	[NOTE_POLL_LATE] = { TIMELINE_VOTE, "corosync took the vote after $m ms only" },
	[NOTE_COROSYNC_UP] = { TIMELINE_DAEMON, "corosync runs" },
	[NOTE_COROSYNC_GONE] = { TIMELINE_DAEMON, "corosync is gone" },
	[NOTE_ARBITERS_DIFFER] = { TIMELINE_VOTE, "$n has more arbiters: no vote" },
	[NOTE_LEFT] = { TIMELINE_DAEMON, "qarbd has left in order" },
	[NOTE_EVICT_ORDERED] = { TIMELINE_FENCING, "the eviction of $n is ordered" },
	[NOTE_EVICT_HELD] = { TIMELINE_FENCING, "the eviction of $n is held up: $g" },
	[NOTE_EVICT_WITHDRAWN] = { TIMELINE_FENCING, "the eviction of $n is withdrawn" },
	[NOTE_EVICT_DONE] = { TIMELINE_FENCING, "$n is evicted" },
	[NOTE_EVICT_FAILED] = { TIMELINE_FENCING, "the eviction of $n failed and is tried again" },
	[NOTE_EVICT_GAVE_UP] = { TIMELINE_FENCING, "the eviction of $n is given up" },
	[NOTE_POISONED] = { TIMELINE_FENCING, "$n ordered this node to end: $x" },
	[NOTE_VOTE_LOST] = { TIMELINE_VOTE, "without the vote for $m ms: $x" },
	[NOTE_OUTDONE] = { TIMELINE_VOTE, "not fit for $m ms while others are: $x" },
	[NOTE_OTHER_SET] = { TIMELINE_ARBITER,
			     "$a is out of use: it was used with other arbiters" },
	[NOTE_SLOTS_DIFFER] = { TIMELINE_ARBITER,
				"no decision: the arbiters were initialised for different nodes" },
	[NOTE_COLD_START] = { TIMELINE_VOTE, "no vote: cold_start waits for more nodes" },
};

/* ---- texts ---- */

static void trace_put(char *text, const char *more)
{
	size_t at = strlen(text);

	(void)snprintf(text + at, TIMELINE_TEXT_SIZE - at, "%s", more);
}

static void trace_put_number(char *text, uint64_t number)
{
	char digits[24];

	(void)snprintf(digits, sizeof(digits), "%" PRIu64, number);
	trace_put(text, digits);
}

static void trace_put_slots(struct trace_source *s, char *text, uint32_t arbiter, uint64_t slots)
{
	struct members m = { .count = 0 };

	for (uint32_t i = 0; i < NODES_MAX; i++)
		if ((slots & slot_bit(i)) != 0 && s->slot_node[arbiter][i] != 0)
			(void)members_add(&m, s->slot_node[arbiter][i]);
	if (slots == 0)
		trace_put(text, "nobody");
	else if (m.count == 0)
		trace_put(text, "unknown nodes");
	timeline_put_nodes(s->t, text, TIMELINE_TEXT_SIZE, &m);
}

static void trace_put_arbiter(struct trace_source *s, char *text, uint32_t arbiter)
{
	const char *name = s->t->names.arbiter[arbiter].name;

	trace_put(text, name[0] != 0 ? name : "arbiter ");
	if (name[0] == 0)
		trace_put_number(text, arbiter + 1);
}

static void trace_put_value(struct trace_source *s, char *text, char what, const struct action *a)
{
	const struct note *n = &a->u.note;
	char room[NAME_SIZE];

	if (what == 'a')
		trace_put_arbiter(s, text, a->arbiter_index);
	else if (what == 'n')
		trace_put(text, timeline_node(s->t, (uint32_t)n->a, room));
	else if (what == 's' || what == 'c')
		trace_put_slots(s, text, a->arbiter_index, what == 's' ? n->a : n->c);
	else if (what == 'm' || what == 'b')
		trace_put_number(text, what == 'm' ? n->a : n->b);
	else if (what == 'r')
		trace_put(text, status_reason((enum vote_reason)n->b));
	else if (what == 'g')
		trace_put(text, evict_gate_text((enum evict_gate)n->c));
	else
		trace_put(text, self_act_text((enum self_act)n->b));
}

/* ---- entries ---- */

static struct timeline_entry *trace_add(struct trace_source *s, enum timeline_kind kind,
					uint64_t at_ms)
{
	struct timeline_entry *e = timeline_add(s->t, kind, s->day_ms + at_ms);

	e->node_id = s->node_id;
	return e;
}

static void trace_note(struct trace_source *s, const struct action *a)
{
	const struct note *n = &a->u.note;
	const char *from = (unsigned int)n->id < NOTE_COUNT ? trace_notes[n->id].text : NULL;
	struct timeline_entry *e;

	if (from == NULL || a->arbiter_index >= ARBITERS_MAX)
		return;
	e = trace_add(s, trace_notes[n->id].kind, s->now_ms);
	for (; *from != 0; from++) {
		const char one[2] = { *from, 0 };

		if (*from == '$')
			trace_put_value(s, e->text, *++from, a);
		else
			trace_put(e->text, one);
	}
	if (n->id == NOTE_PEER_DEAD) {
		e->fact = FACT_DEAD;
		e->about = (uint32_t)n->a;
		e->seen_ms = e->at_ms - n->b;
	} else if (n->id == NOTE_COROSYNC_UP) {
		e->fact = FACT_LIFE;
		e->life = n->a;
	}
}

static void trace_action(struct trace_source *s)
{
	const struct action *a = &s->item.action;

	if (a->type == ACTION_WRITE_SLOT) {
		s->node_id = s->item.block.node_id;
	} else if (a->type == ACTION_NOTE) {
		trace_note(s, a);
	} else if (a->type == ACTION_SELF) {
		struct timeline_entry *e = trace_add(s, TIMELINE_FENCING, s->now_ms);

		(void)snprintf(e->text, sizeof(e->text), "this node is to end itself: %s",
			       self_act_text(a->u.self));
	}
}

static void trace_poll(struct trace_source *s, const struct event_poll *p)
{
	struct timeline_entry *e;

	if (!p->ok || p->answer == ANSWER_SILENT)
		return;
	e = trace_add(s, TIMELINE_VOTE, p->end_ms);
	e->fact = FACT_POLL;
	e->ring = p->ring;
	e->yes = p->answer == ANSWER_YES;
	(void)snprintf(e->text, sizeof(e->text), "corosync has the vote \"%s\"",
		       e->yes ? "yes" : "no");
}

static void trace_fenced(struct trace_source *s, const struct fencing_seen *f)
{
	struct timeline_entry *e = trace_add(s, TIMELINE_FENCING, f->at_ms);
	char room[NAME_SIZE];

	e->fact = FACT_FENCED;
	e->about = f->node_id;
	e->yes = f->result == FENCING_DONE && f->action != FENCE_ON;
	(void)snprintf(e->text, sizeof(e->text), "fencing of %s (%s): %s",
		       timeline_node(s->t, f->node_id, room), tracename_fence[f->action],
		       tracename_fencing[f->result]);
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
		e = trace_add(s, TIMELINE_RING, s->now_ms);
		e->fact = FACT_RING;
		e->ring = v->u.view.ring;
		e->members = v->u.view.members;
	} else if (v->type == EVENT_QUORATE) {
		e = trace_add(s, TIMELINE_QUORUM, s->now_ms);
		e->fact = FACT_QUORATE;
		e->yes = v->u.quorate;
		(void)snprintf(e->text, sizeof(e->text), "%s", e->yes ? "quorate" : "not quorate");
	} else if (v->type == EVENT_POLL_DONE) {
		trace_poll(s, &v->u.poll);
	} else if (v->type == EVENT_FENCED) {
		trace_fenced(s, &v->u.fencing);
	} else if ((v->type == EVENT_DISK_OPENED || v->type == EVENT_READ_DONE) &&
		   v->arbiter_index < ARBITERS_MAX) {
		trace_learn_slots(s, v);
	}
}

static void trace_begin(struct trace_source *s)
{
	struct timeline_entry *e;

	s->node_id = s->item.begin.node_id;
	s->now_ms = s->item.begin.start_ms;
	e = trace_add(s, TIMELINE_DAEMON, s->now_ms);
	(void)snprintf(e->text, sizeof(e->text), "qarbd decides from now on");
}

/* ---- lines ---- */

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
			       "line %" PRIu64 ", column %u: allowed are lines of qarb's flight "
			       "recorder, or what journalctl -o short-unix prints",
			       s->line_number, column);
		return RC_SYNTAX;
	}
	if (!s->dated) {
		(void)snprintf(why, size,
			       "line %" PRIu64 ": no time of day stands before it: it was recorded "
			       "by an older qarbd",
			       s->line_number);
		return RC_SYNTAX;
	}
	if (s->item.kind == TRACE_BEGIN)
		trace_begin(s);
	else if (s->item.kind == TRACE_EVENT)
		trace_event(s);
	else
		trace_action(s);
	return RC_OK;
}

/* After a loss of power the last lines of the file can be damaged. The lines before them can be
 * read, and those that a later daemon has appended. */
enum rc timelinetrace_read(struct timeline *t, FILE *f, char *why, size_t size)
{
	static struct trace_source source;
	struct trace_source *s = &source;
	size_t first = t->count;
	enum rc rc = RC_OK;
	char *line = NULL;
	size_t room = 0;
	ssize_t n;

	memset(s, 0, sizeof(*s));
	s->t = t;
	while (rc != RC_SYNTAX && (n = getline(&line, &room, f)) > 0) {
		char what[200];

		s->line_number++;
		/* The last line may be cut if the recorder was killed. */
		if (line[n - 1] != '\n')
			break;
		line[n - 1] = 0;
		if (trace_line(s, line, (size_t)n - 1, what, sizeof(what)) == RC_OK)
			continue;
		if (rc == RC_OK)
			(void)snprintf(why, size, "%s", what);
		rc = t->count != first ? RC_PARTIAL : RC_SYNTAX;
	}
	free(line);
	/* In a file that begins with a snapshot, the first write shows the id of the node. */
	for (size_t i = first; i < t->count; i++)
		if (t->entry[i].node_id == 0)
			t->entry[i].node_id = s->node_id;
	return rc;
}
