/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "model/report/log_event.h"

/* clang-format off */
#define NUMBER(key) { key, VALUE_NUMBER }
#define MS(key) { key, VALUE_MS }
#define RING(key) { key, VALUE_RING }
#define HEX(key) { key, VALUE_HEX }
#define NODE(key) { key, VALUE_NODE }
#define SLOTS(key) { key, VALUE_SLOTS }
#define TYPE(level_, word_, flags_, ...) \
	{ .level = (level_), .word = (word_), .flags = (flags_), .sentence = __VA_ARGS__ }
#define VARIANT(...) &(const struct log_event_type)TYPE(__VA_ARGS__)
/* clang-format on */

const struct log_event_type log_event_types[LOG_EVENT_COUNT] = {
#define LOG_EVENT(id, level, word, trace_word, ...) [id] = TYPE(level, word, __VA_ARGS__),
#include "model/report/log_events.def"
};
