/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config/parser.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/number.h"
#include "sys/checkrun.h"

enum { FULL_KEY_SIZE = 2 * CONFIG_KEY_SIZE };

size_t config_value_max(const char *key)
{
	if (strstr(key, ".heuristics.") != nullptr)
		return CHECK_PROGRAM_SIZE - 1;
	return CONFIG_VALUE_SIZE - 1;
}

void config_add(struct config_items *items, const char *key, const char *value)
{
	uint32_t i = 0;

	while (i < items->count && strcmp(items->item[i].key, key) != 0)
		i++;
	if (i == CONFIG_ITEMS_MAX) {
		items->dropped++;
		return;
	}
	items->count += i == items->count;
	(void)snprintf(items->item[i].key, CONFIG_KEY_SIZE, "%s", key);
	(void)snprintf(items->item[i].value, config_value_max(key) + 1, "%s", value);
}

const char *config_find(const struct config_items *items, const char *key)
{
	for (uint32_t i = 0; i < items->count; i++)
		if (strcmp(items->item[i].key, key) == 0)
			return items->item[i].value;
	return nullptr;
}

bool config_has_device(const struct config_items *items)
{
	const char *model = config_find(items, DEVICE "model");

	return model != nullptr && model[0] != 0;
}

bool config_is_alone(const struct config_items *items)
{
	const char *votes = config_find(items, DEVICE "votes");

	return votes != nullptr && strcmp(votes, "0") == 0;
}

bool config_next_name(const struct config_items *items, const char *prefix, uint32_t *at,
		      char *name, size_t size)
{
	size_t skip = strlen(prefix);

	while (*at < items->count) {
		const char *key = items->item[(*at)++].key;
		const struct config_item *first = items->item;
		size_t end;

		if (strncmp(key, prefix, skip) != 0)
			continue;
		end = skip + strcspn(key + skip, ".");
		while (strncmp(first->key, key, end) != 0 ||
		       strchr(".", first->key[end]) == nullptr)
			first++;
		if (first->key == key) {
			(void)snprintf(name, size, "%.*s", (int)(end - skip), key + skip);
			return true;
		}
	}
	return false;
}

bool config_next_section(struct config_parser *p, const char *prefix, uint32_t *at)
{
	char key[FULL_KEY_SIZE];

	while (config_next_name(p->items, prefix, at, p->section, sizeof(p->section))) {
		(void)snprintf(key, sizeof(key), "%s%s", prefix, p->section);
		if (config_find(p->items, key) == nullptr)
			return true;
	}
	return false;
}

bool config_copy_name(char to[NAME_SIZE], const char *from)
{
	if (!name_is_valid(from))
		return false;
	memcpy(to, from, strlen(from) + 1);
	return true;
}

void config_problem(struct config_problems *problems, const char *format, ...)
{
	va_list ap;

	if (problems->count < CONFIG_PROBLEMS_MAX) {
		va_start(ap, format);
		(void)vsnprintf(problems->line[problems->count], CONFIG_LINE_SIZE, format, ap);
		va_end(ap);
	}
	problems->count++;
}

/* out: key, the name of the key in the current section.  returns: as config_text(). */
static const char *config_lookup(const struct config_parser *p, enum config_key_id id,
				 char key[FULL_KEY_SIZE])
{
	const char *name = config_keys[id].name;
	size_t star = strcspn(name, "*");
	bool in_section = name[star] != 0;

	(void)snprintf(key, FULL_KEY_SIZE, "%.*s%s%s", (int)star, name,
		       in_section ? p->section : "", name + star + in_section);
	return config_find(p->items, key);
}

const char *config_text(const struct config_parser *p, enum config_key_id id)
{
	char key[FULL_KEY_SIZE];

	return config_lookup(p, id, key);
}

void config_complain(struct config_parser *p, enum config_key_id id, const char *format, ...)
{
	char key[FULL_KEY_SIZE];
	char why[CONFIG_LINE_SIZE];
	const char *text = config_lookup(p, id, key);
	va_list ap;

	va_start(ap, format);
	(void)vsnprintf(why, sizeof(why), format, ap);
	va_end(ap);
	config_problem(p->problems, "%s = %s: %s", key, text != nullptr ? text : "(not given)",
		       why);
}

uint32_t config_find_word(enum config_key_id id, const char *text, size_t length)
{
	const struct config_key *k = &config_keys[id];
	uint32_t i = k->min;

	while (i <= k->max && (strncmp(k->words[i], text, length) != 0 || k->words[i][length] != 0))
		i++;
	return i;
}

uint32_t config_value(struct config_parser *p, enum config_key_id id)
{
	const struct config_key *k = &config_keys[id];
	const char *text = config_text(p, id);
	char words[CONFIG_VALUE_SIZE] = "";
	uint64_t n = 0;

	if (text == nullptr)
		return k->fallback;
	if (k->type == KEY_NUMBER) {
		if (number_read(text, k->max, &n) && n >= k->min)
			return (uint32_t)n;
		config_complain(p, id, "must be a whole number from %u to %u (%s)", k->min, k->max,
				k->about);
		return k->fallback;
	}
	n = config_find_word(id, text, strlen(text));
	if (n <= k->max)
		return (uint32_t)n;
	for (uint32_t i = k->min; i <= k->max; i++)
		(void)snprintf(words + strlen(words), sizeof(words) - strlen(words), "%s%s",
			       i != k->min ? ", " : "", k->words[i]);
	config_complain(p, id, "must be one of %s (%s)", words, k->about);
	return k->fallback;
}

void config_check_program(struct config_parser *p, enum config_key_id id)
{
	char buffer[CHECK_PROGRAM_SIZE];
	char *word[ARGWORDS_MAX + 1];
	const char *why = argwords_split(config_text(p, id), buffer, sizeof(buffer), word);

	if (why == nullptr && word[0][0] != '/' && strchr(word[0], '/') != nullptr)
		why = "the program has a relative path";
	if (why != nullptr)
		config_complain(p, id,
				"must be a program, given by its absolute path or by its name, "
				"with its arguments: %s",
				why);
}

void config_take(struct config_parser *p, enum config_key_id id)
{
	const struct config_key *k = &config_keys[id];
	const char *text;

	if (k->type == KEY_CUSTOM)
		return;
	if (k->type == KEY_NUMBER || k->type == KEY_WORD) {
		config_key_set(k, p->c, config_value(p, id));
		return;
	}
	text = config_text(p, id);
	if (text == nullptr || (k->type == KEY_PATH && strcmp(text, "off") == 0))
		return;
	if (k->type == KEY_PROGRAM)
		config_check_program(p, id);
	else if (text[0] != '/')
		config_complain(p, id, "must be off or a path that begins with / (%s)", k->about);
	if ((size_t)snprintf((char *)p->c + k->offset, k->size, "%s", text) >= k->size)
		config_complain(p, id, "must have at most %u characters", k->size - 1);
}

static int config_compare_names(const void *a, const void *b)
{
	return strcmp(a, b);
}

void config_sort(void *array, uint32_t count, size_t size)
{
	qsort(array, count, size, config_compare_names);
}
