/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/logline.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

static const char *const reason_words[REASON_COUNT] = { VOTE_REASONS(ROW_WORD) };
static const char *const reason_texts[REASON_COUNT] = { VOTE_REASONS(ROW_TEXT) };

const struct log_event_type *logline_type(const struct log_event *e)
{
	const struct log_event_type *type = &log_event_types[e->id];

	return e->a == 0 && type->if_zero != nullptr ? type->if_zero : type;
}

/* in: reasons, their words or their texts.  returns: nullptr if the value is a number. */
static const char *logline_phrase(enum log_event_value_kind kind, uint64_t value,
				  const char *const *reasons)
{
	if (kind == VALUE_REASON)
		return value < REASON_COUNT ? reasons[value] : "?";
	if (kind == VALUE_SELF_ACT)
		return self_act_text((enum self_act)value);
	if (kind == VALUE_RC)
		return rc_text((enum rc)value);
	if (kind == VALUE_EVICT_WHY)
		return evict_why_text((enum evict_why)value);
	return kind == VALUE_EVICT_GATE ? evict_gate_text((enum evict_gate)value) : nullptr;
}

void sentence_add(char text[SENTENCE_SIZE], const char *format, ...)
{
	size_t at = strlen(text);
	va_list ap;

	va_start(ap, format);
	(void)vsnprintf(text + at, SENTENCE_SIZE - at, format, ap);
	va_end(ap);
}

void sentence_add_node(char text[SENTENCE_SIZE], const struct config *c, uint32_t node_id)
{
	for (uint32_t i = 0; i < c->nodes.count; i++) {
		if (c->nodes.node_id[i] == node_id && c->node_name[i][0] != 0) {
			sentence_add(text, "%s", c->node_name[i]);
			return;
		}
	}
	sentence_add(text, "node %" PRIu32, node_id);
}

void sentence_add_nodes(char text[SENTENCE_SIZE], const struct config *c, const char *prefix,
			const struct members *m)
{
	for (uint32_t i = 0; i < m->count; i++) {
		sentence_add(text, "%s", i == 0 ? prefix : ", ");
		sentence_add_node(text, c, m->node_id[i]);
	}
}

static void sentence_add_slots(char *text, const struct config *c, const struct slot_map *map,
			       uint64_t slots)
{
	struct members m = { .count = 0 };

	for (uint8_t i = slot_first(slots); i < NODES_MAX; i = slot_next(slots, i))
		if (map->node_id[i] != 0)
			(void)members_add(&m, map->node_id[i]);
	if (m.count == 0)
		sentence_add(text, "an unknown node");
	sentence_add_nodes(text, c, "", &m);
}

static void sentence_add_value(char *text, const struct log_event_record *r, const struct config *c,
			       enum log_event_value_kind kind, uint64_t value)
{
	if (kind == VALUE_NODE)
		sentence_add_node(text, c, (uint32_t)value);
	else if (kind == VALUE_SLOT)
		sentence_add_slots(text, c, &r->map,
				   value < NODES_MAX ? slot_bit((uint32_t)value) : 0);
	else if (kind == VALUE_SLOTS)
		sentence_add_slots(text, c, &r->map, value);
	else if (kind == VALUE_MS && value >= 1000)
		sentence_add(text, "%" PRIu64 ".%" PRIu64 " s", value / 1000, value % 1000 / 100);
	else if (logline_phrase(kind, value, reason_texts) != nullptr)
		sentence_add(text, "%s", logline_phrase(kind, value, reason_texts));
	else
		sentence_add(text, "%" PRIu64 "%s", value, kind == VALUE_MS ? " ms" : "");
}

static void sentence_add_arbiter(char *text, const struct config *c, uint32_t index)
{
	if (index < ARBITERS_MAX && c->arbiter[index].name[0] != 0)
		sentence_add(text, "arbiter '%s'", c->arbiter[index].name);
	else
		sentence_add(text, "arbiter %u", index + 1);
}

/* Does the text begin with {key}? */
static bool sentence_names(const char *at, const char *key)
{
	return key != nullptr && strncmp(at + 1, key, strlen(key)) == 0 &&
	       at[1 + strlen(key)] == '}';
}

void sentence_of_event(char text[SENTENCE_SIZE], const struct log_event_record *r,
		       const struct config *c)
{
	const uint64_t values[LOG_EVENT_VALUES] = { r->log.a, r->log.b, r->log.c, r->log.d };
	const struct log_event_type *type = logline_type(&r->log);
	bool of_qnetd = !policy_has_slots(&c->policy) && type->qnetd_sentence != nullptr;
	const char *from = of_qnetd ? type->qnetd_sentence : type->sentence;

	for (const char *at; (at = strchr(from, '{')) != nullptr;
	     from = at + strcspn(at, "}") + 1) {
		sentence_add(text, "%.*s", (int)(at - from), from);
		if (sentence_names(at, "arbiter"))
			sentence_add_arbiter(text, c, r->arbiter_index);
		for (int i = 0; i < LOG_EVENT_VALUES; i++)
			if (sentence_names(at, type->value[i].key))
				sentence_add_value(text, r, c, type->value[i].kind, values[i]);
	}
	sentence_add(text, "%s", from);
	for (int i = 0; i < LOG_EVENT_VALUES; i++)
		if (type->value[i].kind == VALUE_RING && values[i] != 0 && values[i] == r->ring.seq)
			sentence_add(text, " (ring %" PRIx32 ".%" PRIx64 ")", r->ring.node_id,
				     r->ring.seq);
}

static void logline_add_value(char *text, const char *key, enum log_event_value_kind kind,
			      uint64_t value)
{
	const char *phrase = logline_phrase(kind, value, reason_words);

	if (kind == VALUE_HEX || kind == VALUE_SLOTS)
		sentence_add(text, " %s=0x%" PRIx64, key, value);
	else if (phrase != nullptr)
		sentence_add(text, kind >= VALUE_RC ? " %s=\"%s\"" : " %s=%s", key, phrase);
	else
		sentence_add(text, " %s=%" PRIu64, key, value);
}

void logline_format(char line[LOGLINE_SIZE], const struct log_event_record *r,
		    const struct config *c)
{
	const uint64_t values[LOG_EVENT_VALUES] = { r->log.a, r->log.b, r->log.c, r->log.d };
	const struct log_event_type *type = logline_type(&r->log);
	char keys[SENTENCE_SIZE] = "";
	char sentence[SENTENCE_SIZE] = "";

	if (type->advice != nullptr)
		sentence_add(keys, ": %s", type->advice);
	if ((type->flags & PER_ARBITER) != 0 && r->arbiter_index < ARBITERS_MAX)
		sentence_add(keys, " arbiter=%s", c->arbiter[r->arbiter_index].name);
	for (int i = 0; i < LOG_EVENT_VALUES; i++)
		if (type->value[i].key != nullptr)
			logline_add_value(keys, type->value[i].key, type->value[i].kind, values[i]);
	sentence_of_event(sentence, r, c);
	/* A name must not end the quoted sentence. */
	for (char *at = sentence; *(at += strcspn(at, "\"\\")) != 0; at++)
		*at = '?';
	(void)snprintf(line, LOGLINE_SIZE, "%.32s%s" SENTENCE_KEY "%.200s\"", type->word, keys,
		       sentence);
}
