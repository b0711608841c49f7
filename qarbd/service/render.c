/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/render.h"

#include <inttypes.h>
#include <stdio.h>

static const char *const render_reasons[REASON_COUNT] = { VOTE_REASONS(ROW_WORD) };

/* Print " key=value".  returns: as snprintf(). */
static int render_value(char *text, size_t size, const char *key, enum log_event_value_kind kind,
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

enum log_level render_log_event(const struct log_event_record *r, const struct config *c,
				char *line, size_t size)
{
	const uint64_t values[LOG_EVENT_VALUES] = { r->log.a, r->log.b, r->log.c, r->log.d };
	const struct log_event_type *type = &log_event_types[r->log.id];
	size_t at;

	if (r->log.a == 0 && type->if_zero != NULL)
		type = type->if_zero;
	at = (size_t)snprintf(line, size, "%s", type->word);
	if (type->advice != NULL && at < size)
		at += (size_t)snprintf(line + at, size - at, ": %s", type->advice);
	if ((type->flags & PER_ARBITER) != 0 && r->arbiter_index < ARBITERS_MAX && at < size)
		at += (size_t)snprintf(line + at, size - at, " arbiter=%s",
				       c->arbiter[r->arbiter_index].name);
	for (int i = 0; i < LOG_EVENT_VALUES && at < size; i++)
		if (type->value[i].key != NULL)
			at += (size_t)render_value(line + at, size - at, type->value[i].key,
						   type->value[i].kind, values[i]);
	return type->level;
}
