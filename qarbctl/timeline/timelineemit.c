/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/emit.h"
#include "qarbctl/timeline/timeline.h"

static void emit_after(struct emit *e, const char *key, uint64_t at_ms, uint64_t zero_ms)
{
	emit_optional(e, key, at_ms > zero_ms ? at_ms - zero_ms : 0, at_ms != 0);
}

void timeline_emit(const struct timeline *t, const struct timeline_window *w,
		   enum command_form form)
{
	struct emit e;

	emit_begin(&e, form, stdout, "timeline");
	emit_optional(&e, "zero_unix_ms", w->zero_ms, w->zero_ms != 0);
	emit_bool(&e, "zero_is_last_sign_of_life", w->seen);
	emit_after(&e, "ring_ms", w->ring_ms, w->zero_ms);
	emit_after(&e, "vote_ms", w->vote_ms, w->zero_ms);
	emit_after(&e, "fenced_ms", w->fenced_ms, w->zero_ms);
	emit_list(&e, "lost");
	for (uint32_t i = 0; i < w->lost.count; i++)
		emit_node_id(&e, w->lost.node_id[i]);
	emit_close(&e);
	emit_list(&e, "events");
	for (size_t i = w->first; i < w->end; i++) {
		const struct timeline_entry *n = &t->entry[i];
		char room[NAME_SIZE];

		emit_object(&e, "event");
		emit_number(&e, "ms", n->at_ms - w->zero_ms);
		emit_optional(&e, "node_id", n->node_id, n->node_id != 0);
		emit_text(&e, "node", timeline_who(t, n, room));
		emit_text(&e, "kind", timeline_kind_word(n->kind));
		emit_text(&e, "text", n->text);
		emit_close(&e);
	}
	emit_end(&e);
}
