/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/timeline/phrase.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/util.h"

#define DIGITS "0123456789"

/* More than a century: a clock may be set from 1970 to today. */
static constexpr uint64_t PHRASE_MS_MAX = UINT64_C(1) << 42;

const struct phrase phrases[] = {
#define CAUSE(word, few, text) { .code = (word), .brief = (few), .meaning = (text) },
#define SYMPTOM(word, few, text)                                                                   \
	{ .code = (word), .brief = (few), .meaning = (text), .symptom = true },
#define EVENTS { .code = nullptr },
#define LINE(name, releases, event_kind, event_fact, uses, ...)                                    \
	{ .program = (name),                                                                       \
	  .versions = (releases),                                                                  \
	  .kind = TIMELINE_##event_kind,                                                           \
	  .fact = FACT_##event_fact,                                                               \
	  .use = (uses),                                                                           \
	  .pattern = __VA_ARGS__ },
#include "qarbctl/timeline/phrases.def"
};
const size_t phrase_count = ARRAY_SIZE(phrases);

/* returns: the length of what was copied; 0 if it is too long to be a name. */
static size_t phrase_copy(char to[PHRASE_WORD_SIZE], const char *text, size_t length)
{
	if (length >= PHRASE_WORD_SIZE)
		return 0;
	memcpy(to, text, length);
	to[length] = 0;
	return length;
}

/* Some lines have the name in quotes. */
static size_t phrase_take_name(const char *text, struct phrase_values *values)
{
	size_t quotes = text[0] == '\'' ? 1 : 0;
	size_t length = phrase_copy(values->name, text + quotes, strcspn(text + quotes, " ']:"));

	if (length == 0 || (quotes != 0 && text[1 + length] != '\''))
		return 0;
	return length + 2 * quotes;
}

/* knet prints ADDRESS:PORT, without brackets for IPv6. */
static size_t phrase_take_address(const char *text, struct phrase_values *values)
{
	size_t length = strcspn(text, " ");
	const char *port = memrchr(text, ':', length);

	if (port == nullptr || phrase_copy(values->address, text, (size_t)(port - text)) == 0)
		return 0;
	return length;
}

static size_t phrase_take_choice(char placeholder, const char *text)
{
	static const struct {
		char placeholder;
		const char *word;
	} choices[] = {
		{ 'f', "reboot" }, { 'f', "off" },     { 'd', "reboot" },
		{ 'd', "stop" },   { 'd', "leave" },   { 'o', "start" },
		{ 'o', "stop" },   { 'o', "promote" }, { 'o', "demote" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(choices); i++)
		if (choices[i].placeholder == placeholder &&
		    strncmp(text, choices[i].word, strlen(choices[i].word)) == 0)
			return strlen(choices[i].word);
	return 0;
}

/* returns: how many characters of the text the placeholder stands for; 0: it does not match. */
static size_t phrase_take(char placeholder, const char *text, struct phrase_values *values)
{
	switch (placeholder) {
	case 'w':
		return strcspn(text, " ");
	case 'r':
		return phrase_copy(values->resource, text, strcspn(text, " '"));
	case 'n':
		return phrase_take_name(text, values);
	case 'a':
		return phrase_take_address(text, values);
	case 'i':
		values->node_id = (uint32_t)strtoul(text, nullptr, 10);
		return strspn(text, DIGITS);
	case 'p':
		values->peer_id = (uint32_t)strtoul(text, nullptr, 10);
		return strspn(text, DIGITS);
	case 'm':
		values->ms = min_u64(strtoull(text, nullptr, 10), PHRASE_MS_MAX);
		return values->ms != 0 ? strspn(text, DIGITS ".") : 0;
	default:
		return phrase_take_choice(placeholder, text);
	}
}

/* After a mismatch, the last * takes more characters, and the rest is tried again. */
static bool phrase_matches(const char *pattern, const char *text, struct phrase_values *values)
{
	const char *after_star = nullptr;
	const char *star_end = nullptr;

	while (*pattern != 0 || *text != 0) {
		size_t length = *pattern == *text ? 1 : 0;

		if (*pattern == '*') {
			after_star = ++pattern;
			star_end = text;
			continue;
		}
		if (*pattern == '%')
			length = phrase_take(pattern[1], text, values);
		else if (*pattern == ' ')
			length = strspn(text, " ");
		if (length != 0) {
			pattern += *pattern == '%' ? 2 : 1;
			text += length;
		} else if (after_star != nullptr && *star_end != 0) {
			pattern = after_star;
			star_end = *pattern == '%' ? star_end + 1
						   : strchrnul(star_end + 1, *pattern);
			text = star_end;
		} else {
			return false;
		}
	}
	return true;
}

const struct phrase *phrase_find(const char *program, const char *message,
				 struct phrase_values *values)
{
	for (const struct phrase *p = phrases; p < phrases + phrase_count; p++) {
		if (p->program == nullptr || p->program[0] != program[0] ||
		    strcmp(p->program, program) != 0)
			continue;
		values->name[0] = values->address[0] = values->resource[0] = 0;
		values->ms = values->node_id = values->peer_id = 0;
		if (phrase_matches(p->pattern, message, values))
			return p;
	}
	return nullptr;
}

const struct phrase *phrase_group(const struct phrase *line)
{
	while (line->program != nullptr)
		line--;
	return line;
}

const struct phrase *phrase_with_code(const char *code)
{
	for (const struct phrase *p = phrases; p < phrases + phrase_count; p++)
		if (p->code != nullptr && strcmp(p->code, code) == 0)
			return p;
	abort();
}
