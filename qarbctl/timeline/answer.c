/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/timeline/answer.h"

#include <inttypes.h>
#include <string.h>

#include "qarbctl/timeline/away.h"

const char *answer_source(const struct timeline *t, const struct timeline_entry *e)
{
	return e->host != nullptr ? e->host : node_names_one(t, e->node_id);
}

static const char *answer_value(const struct timeline *t, const struct timeline_cause *c,
				char placeholder)
{
	const struct timeline_entry *e = c->detail != nullptr ? c->detail : c->line;

	if (placeholder == 'o')
		return node_names_list(t, c->others);
	if (placeholder == 'r')
		return e->resource;
	if (placeholder == 'm')
		return text_seconds(e->span_ms);
	return node_names_one(t, c->node_id);
}

const char *answer_fill(const struct timeline *t, const struct timeline_cause *c, const char *text)
{
	const char *done = "";

	for (const char *mark; (mark = strchr(text, '%')) != nullptr; text = mark + 2)
		done = text_make("%s%.*s%s", done, (int)(mark - text), text,
				 answer_value(t, c, mark[1]));
	return text_make("%s%s", done, text);
}

const struct timeline_entry *answer_onset(const struct timeline_incident *i)
{
	if (i->before)
		return i->boot;
	if (i->first->fact == FACT_DECISION)
		return i->request != nullptr ? i->request : i->result;
	if (i->first->fact == FACT_REQUEST || i->first->fact == FACT_FENCED || i->loss == nullptr)
		return i->first;
	return i->loss;
}

const char *answer_zone(uint64_t at_ms)
{
	time_t at = (time_t)(at_ms / 1000);
	struct tm tm;

	return text_make("%s", localtime_r(&at, &tm) != nullptr ? tm.tm_zone : "UTC");
}

bool answer_has_unasked(const struct timeline *t)
{
	for (uint32_t i = 0; i < t->names.nodes.count; i++)
		if (!t->node[i].read && !t->all_nodes)
			return true;
	return false;
}

bool answer_is_asked(const struct timeline_question *q, const struct timeline_row *r)
{
	uint64_t last_ms = r->begin_ms;

	if (r->count != 0)
		last_ms = r->state == AWAY_BACK ? max_u64(last_ms, r->last->end_ms) : UINT64_MAX;
	return last_ms >= q->since_ms && r->begin_ms <= q->until_ms;
}

const char *answer_advice(const struct timeline *t, const struct timeline_cause *c,
			  const struct timeline_incident *i)
{
	const struct timeline_entry *onset = i != nullptr ? answer_onset(i) : c->line;
	bool dc_decided = c->line == nullptr && onset->kind == TIMELINE_FENCING;

	if (!c->group->symptom)
		return "";
	return text_make("%sread the journal of %s%s: journalctl --since=@%" PRIu64
			 " --until=@%" PRIu64,
			 answer_has_unasked(t) ? "run 'qarbctl timeline --all-nodes', or " : "",
			 node_names_list(t, c->others | node_names_bit(t, c->node_id)),
			 dc_decided ? ", and of the node that was the DC" : "",
			 timeline_earlier(onset->at_ms, TIMELINE_PAUSE_MS) / 1000,
			 (onset->at_ms + TIMELINE_PAUSE_MS) / 1000);
}

void answer_print_gaps(const struct timeline *t)
{
	for (const struct timeline_gap *g = t->gap; g < t->gap + t->gap_count; g++)
		(void)printf("not read: the journal of %s: %s\n", g->node, g->reason);
}

/* ---- JSON and XML ---- */

void answer_emit_gaps(struct emit *e, const struct timeline *t)
{
	field_open(e, FIELD_LIST, "not_read", "The journals that could not be read.");
	for (const struct timeline_gap *g = t->gap; g < t->gap + t->gap_count; g++) {
		field_open(e, FIELD_OBJECT, "journal",
			   "A journal that is missing, in whole or in part.");
		FIELD(e, "node", g->node, "Name of its node.");
		FIELD(e, "reason", g->reason, "Why not, as free text.");
		field_close(e);
	}
	field_close(e);
}

static void answer_emit_quote(struct emit *e, const struct timeline *t,
			      const struct timeline_entry *line)
{
	if (line == nullptr)
		return;
	field_open(e, FIELD_OBJECT, "line", "A line of a log.");
	FIELD(e, "unix_ms", line->at_ms, "When it was logged.");
	FIELD(e, "node", answer_source(t, line), "Name of the node that logged it.");
	FIELD(e, "program", line->phrase->program, "The program that logged it.");
	FIELD(e, "text", line->text, "The message, up to 1000 bytes of it.");
	field_close(e);
}

void answer_emit_cause(struct emit *e, const struct timeline *t, const struct timeline_cause *c,
		       const struct timeline_incident *i)
{
	FIELD(e, "node_id", c->node_id, "ID of the node.");
	FIELD(e, "node", node_names_one(t, c->node_id), "Name of the node.");
	FIELD(e, "code", field_name(c->group->code),
	      "The kind of cause, as qarbctl(8) lists them. Later releases may add codes.");
	FIELD(e, "known", (bool)!c->group->symptom,
	      "Whether the lines say why. If not, they show only what other nodes saw.");
	FIELD(e, "brief", answer_fill(t, c, c->group->brief),
	      "The cause in a few words, as free text.");
	FIELD(e, "meaning", answer_fill(t, c, c->group->meaning),
	      "What the lines mean, as free text.");
	FIELD(e, "advice", answer_advice(t, c, i), "Which journal to read. Empty if known.");
	field_open(e, FIELD_LIST, "lines", "The quoted lines, oldest first. Empty for unknown.");
	answer_emit_quote(e, t, c->detail);
	answer_emit_quote(e, t, c->line);
	field_close(e);
}

void answer_emit_incident(struct emit *e, const struct timeline *t,
			  const struct timeline_incident *i)
{
	bool fenced = incident_is_fenced(i);

	FIELD(e, "number", timeline_number(t, i->row), "The number of its row. The newest has 1.");
	FIELD(e, "begin_unix_ms", i->begin_ms, "Its first sign.");
	FIELD(e, "began_earlier", i->before, "Whether it began at an unknown time before that.");
	FIELD(e, "left_unix_ms", FIELD_UNLESS(0, timeline_time(i->loss)),
	      "When it left the ring, if it did.");
	FIELD(e, "fenced_unix_ms", FIELD_IF(fenced, timeline_time(i->result)),
	      "When it was fenced, if it was.");
	FIELD(e, "not_fenced_unix_ms",
	      FIELD_IF(i->result != nullptr && !fenced, timeline_time(i->result)),
	      "When its last fencing failed, if it did.");
	FIELD(e, "back_unix_ms", FIELD_UNLESS(0, timeline_time(i->back)),
	      "When it was back, if it is.");
	answer_emit_cause(e, t, &i->cause, i);
	away_emit(e, i->away);
}
