/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds keys that no program reads: misspelt keys, misplaced keys, and keys of another device. */
#include <ctype.h>
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "base/util.h"
#include "config/parser.h"

enum { STRAY_WORD_MAX = 32, STRAY_DISTANCE_MAX = 2, STRAY_HINT_SIZE = 64 };

static bool stray_begins(const char *key, const char *prefix)
{
	return strncmp(key, prefix, strlen(prefix)) == 0;
}

/* returns: the edit distance without regard to case; more than STRAY_DISTANCE_MAX for long words.
 */
static uint32_t stray_distance(const char *a, const char *b)
{
	uint32_t row[STRAY_WORD_MAX + 1];
	size_t la = strlen(a);
	size_t lb = strlen(b);

	if (la > STRAY_WORD_MAX || lb > STRAY_WORD_MAX)
		return STRAY_WORD_MAX;
	for (uint32_t k = 0; k <= lb; k++)
		row[k] = k;
	for (uint32_t i = 1; i <= la; i++) {
		uint32_t corner = row[0];

		row[0] = i;
		for (uint32_t k = 1; k <= lb; k++) {
			bool same = tolower((unsigned char)a[i - 1]) ==
				    tolower((unsigned char)b[k - 1]);
			uint32_t change = corner + (same ? 0 : 1);

			corner = row[k];
			row[k] = min_u32(change, min_u32(row[k], row[k - 1]) + 1);
		}
	}
	return row[lb];
}

/* returns: the last component of name if name and key are in the same section, otherwise
 * nullptr. */
static const char *stray_sibling(const char *name, const char *key)
{
	const char *word = strrchr(name, '.') + 1;

	for (; name < word; name++) {
		if (*name == '*')
			key += strcspn(key, ".");
		else if (*name != *key++)
			return nullptr;
	}
	return strchr(key, '.') == nullptr ? word : nullptr;
}

/* returns: the entry of the key in config_keys, or nullptr if the key is unknown. */
static const struct config_key *stray_find(const char *key)
{
	const char *last = strrchr(key, '.') + 1;

	FOR_EACH_KEY (k) {
		const char *word = k->name != nullptr ? stray_sibling(k->name, key) : nullptr;

		if (word != nullptr && fnmatch(word, last, 0) == 0)
			return k;
	}
	return nullptr;
}

/* returns: hint, which names a similar key of the same section, or is empty. */
static const char *stray_hint(const char *key, char hint[STRAY_HINT_SIZE])
{
	const char *last = strrchr(key, '.') + 1;
	uint32_t nearest = STRAY_DISTANCE_MAX + 1;

	hint[0] = 0;
	FOR_EACH_KEY (k) {
		const char *word = k->name != nullptr ? stray_sibling(k->name, key) : nullptr;

		if (word != nullptr && !(k->flags & KEY_RESERVED) &&
		    stray_distance(last, word) < nearest) {
			nearest = stray_distance(last, word);
			(void)snprintf(hint, STRAY_HINT_SIZE, "; did you mean %s?", word);
		}
	}
	return hint;
}

void config_check_keys(struct config_parser *p)
{
	/* These sections hold only named sections. A missing name is reported once for each. */
	static const char *const section[] = { QARB "arbiter.", QARB "heuristics." };
	static const char *const sample[] = { "arbiter { san1 { ... } }",
					      "heuristics { ping { ... } }" };
	const struct config_items *items = p->items;
	bool reported[ARRAY_SIZE(section)] = { false };
	char hint[STRAY_HINT_SIZE];

	for (const struct config_item *i = items->item; i < items->item + items->count; i++) {
		size_t s = stray_begins(i->key, section[0]) ? 0 : 1;
		const struct config_key *k;

		if (!stray_begins(i->key, QARB))
			continue;
		k = stray_find(i->key);
		if (k != nullptr) {
			if (k->flags & KEY_RESERVED)
				config_problem(p->problems,
					       "%s = %s: not available in this version: remove it",
					       i->key, i->value);
		} else if (!stray_begins(i->key, section[s]) ||
			   strchr(i->key + strlen(section[s]), '.') != nullptr) {
			config_problem(p->problems,
				       "%s = %s: unknown key; it must be listed in qarb.conf(5)%s",
				       i->key, i->value, stray_hint(i->key, hint));
		} else if (!reported[s]) {
			reported[s] = true;
			config_problem(p->problems,
				       "%s = %s: a name is missing; the key must be in a named "
				       "section, as in %s",
				       i->key, i->value, sample[s]);
		}
	}
	if (items->dropped != 0)
		config_problem(
			p->problems,
			"quorum.device.qarb = (%u keys too many): there must be at most %d keys",
			items->dropped, CONFIG_ITEMS_MAX);
	if (items->too_long[0] != 0)
		config_problem(p->problems, "%s = (too long): must have at most %zu characters",
			       items->too_long, config_value_max(items->too_long));
}

/* in: item, a key directly in the section quorum.device. */
static void stray_warn_of_key(const struct config_item *item, struct config_problems *w)
{
	char moved[CONFIG_KEY_SIZE + sizeof(QARB)];
	char hint[STRAY_HINT_SIZE];

	(void)snprintf(moved, sizeof(moved), QARB "%s", item->key + strlen(DEVICE));
	if (stray_find(moved) != nullptr)
		config_problem(w, "%s = %s: has no effect there; it belongs in the section qarb",
			       item->key, item->value);
	else if (stray_find(item->key) == nullptr)
		config_problem(w, "%s = %s: has no effect, because there is no such key%s",
			       item->key, item->value, stray_hint(item->key, hint));
}

/* Warn of a section only at its first key. The section is the first `length` bytes of key. */
static void stray_warn_of_section(const struct config_items *items, const char *key, size_t length,
				  const char *why, struct config_problems *w)
{
	const struct config_item *first = items->item;

	while (strncmp(first->key, key, length + 1) != 0)
		first++;
	if (first->key == key)
		config_problem(w, "%.*s = (section): has no effect, because %s", (int)length, key,
			       why);
}

/* With that model, pcs and crmsh read the section net, whatever the arbiter is. */
static bool stray_is_of_model_net(const struct config_items *items, const char *key)
{
	if (stray_begins(key, DEVICE "net."))
		return config_model_is_net(items);
	return stray_begins(key, DEVICE "heuristics.") && config_suits_qdevice(items);
}

static bool stray_is_written_by_qarbd(const char *key)
{
	return strcmp(key, "qarb.host_life") == 0 || stray_begins(key, "runtime.qarb.");
}

void config_warn_strays(const struct config_items *items, struct config_problems *warnings)
{
	for (uint32_t i = 0; i < items->count; i++) {
		const char *key = items->item[i].key;
		const char *qarb = stray_begins(key, "qarb.") ? key : strstr(key, ".qarb.");
		const char *why = "there is no such section";
		const char *dot = nullptr;

		if (stray_begins(key, QARB) || stray_is_written_by_qarbd(key))
			continue;
		if (qarb == nullptr && stray_is_of_model_net(items, key))
			continue;
		if (qarb != nullptr) {
			dot = strchr(qarb + 1, '.');
			why = "it must be inside quorum.device";
		} else if (stray_begins(key, DEVICE)) {
			dot = strchr(key + strlen(DEVICE), '.');
			if (dot == nullptr)
				stray_warn_of_key(&items->item[i], warnings);
			else if (stray_begins(key, DEVICE "net."))
				why = "only corosync-qdevice reads it";
			else if (stray_begins(key, DEVICE "heuristics."))
				why = "only corosync-qdevice reads it; qarbctl convert translates "
				      "its checks";
		}
		if (dot != nullptr)
			stray_warn_of_section(items, key, (size_t)(dot - key), why, warnings);
	}
}
