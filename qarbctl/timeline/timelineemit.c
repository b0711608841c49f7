/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/field.h"
#include "qarbctl/timeline/timeline.h"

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
	field_node_ids(&e, "lost", w->lost.node_id, w->lost.count,
		       "The lost nodes. Empty with --since, or if no loss is recorded.");
	field_open(&e, FIELD_LIST, "events", "All events, oldest first.");
	for (size_t i = w->first; i < w->end; i++) {
		const struct timeline_entry *n = &t->entry[i];
		char buffer[NAME_SIZE];

		field_open(&e, FIELD_OBJECT, "event", "An event that one node recorded or logged.");
		FIELD(&e, "ms", n->at_ms - w->zero_ms, "Time since zero_unix_ms.");
		FIELD(&e, "node_id", FIELD_UNLESS(0, n->node_id), "ID of that node, if known.");
		FIELD(&e, "node", timeline_source(t, n, buffer), "Name of that node.");
		FIELD(&e, "kind", FIELD_WORD(timeline_kind_words, n->kind),
		      "Subject of the event.");
		FIELD(&e, "text", n->text, "The event, as free text.");
		field_close(&e);
	}
	field_end(&e);
}
