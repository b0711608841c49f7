/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/render.h"

#include <inttypes.h>
#include <stdio.h>

static const char *const render_reasons[REASON_COUNT] = { VOTE_REASONS(ROW_WORD) };

/* Print " key=value".  returns: as snprintf(). */
static int render_value(char *text, size_t size, const char *key, enum note_value_kind kind,
			uint64_t value)
{
	const char *phrase = "?";

	switch (kind) {
	case VALUE_NUMBER:
	case VALUE_NODE:
		return snprintf(text, size, " %s=%" PRIu64, key, value);
	case VALUE_HEX:
	case VALUE_SLOTS:
		return snprintf(text, size, " %s=0x%" PRIx64, key, value);
	case VALUE_REASON:
		return snprintf(text, size, " %s=%s", key,
				value < REASON_COUNT ? render_reasons[value] : "?");
	case VALUE_SELF_ACT:
		return snprintf(text, size, " %s=%s", key, self_act_text((enum self_act)value));
	case VALUE_RC:
		phrase = rc_text((enum rc)value);
		break;
	case VALUE_EVICT_WHY:
		phrase = evict_why_text((enum evict_why)value);
		break;
	case VALUE_EVICT_GATE:
		phrase = evict_gate_text((enum evict_gate)value);
		break;
	}
	return snprintf(text, size, " %s=\"%s\"", key, phrase);
}

enum log_level render_note(const struct note_record *r, const struct config *c, char *line,
			   size_t size)
{
	const uint64_t values[NOTE_VALUES] = { r->note.a, r->note.b, r->note.c, r->note.d };
	const struct note_type *type = &note_types[r->note.id];
	size_t at;

	if (r->note.a == 0 && type->if_zero != NULL)
		type = type->if_zero;
	at = (size_t)snprintf(line, size, "%s", type->word);
	if (type->advice != NULL && at < size)
		at += (size_t)snprintf(line + at, size - at, ": %s", type->advice);
	if ((type->flags & PER_ARBITER) != 0 && r->arbiter_index < ARBITERS_MAX && at < size)
		at += (size_t)snprintf(line + at, size - at, " arbiter=%s",
				       c->arbiter[r->arbiter_index].name);
	for (int i = 0; i < NOTE_VALUES && at < size; i++)
		if (type->value[i].key != NULL)
			at += (size_t)render_value(line + at, size - at, type->value[i].key,
						   type->value[i].kind, values[i]);
	return type->level;
}
