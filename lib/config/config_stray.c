/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Keys of a quorum device that no program reads: misspelt, of another device, or
 * misplaced. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/util.h"
#include "config/config_check.h"

enum { STRAY_WORD_MAX = 32, STRAY_DISTANCE_MAX = 2 };

/* All keys that votequorum reads there. */
static const char *const stray_device[] = {
	"model", "votes", "timeout", "sync_timeout", "master_wins",
};

/* returns: how many letters must be changed, added or left out; more than STRAY_DISTANCE_MAX for
 * long words. */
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

/* returns: the key that was meant, NULL: there is none like it. */
static const char *stray_meant(const char *word)
{
	const char *best = NULL;
	uint32_t nearest = STRAY_DISTANCE_MAX + 1;

	for (size_t i = 0; i < ARRAY_SIZE(stray_device); i++) {
		uint32_t n = stray_distance(word, stray_device[i]);

		if (n < nearest) {
			nearest = n;
			best = stray_device[i];
		}
	}
	return best;
}

static bool is_known(const char *word)
{
	for (size_t i = 0; i < ARRAY_SIZE(stray_device); i++)
		if (strcmp(word, stray_device[i]) == 0)
			return true;
	return false;
}

/* A key directly in the device's section.  in: word, behind the prefix. */
static void warn_of_key(const struct config_item *item, const char *word, struct config_problems *w)
{
	char own[CONFIG_KEY_SIZE + sizeof(QARB)];
	const char *meant = stray_meant(word);

	(void)snprintf(own, sizeof(own), QARB "%s", word);
	if (config_key_known(own))
		config_problem(w, "%s = %s: has no effect there: it belongs in the section qarb",
			       item->key, item->value);
	else if (meant != NULL)
		config_problem(w, "%s = %s: has no effect: there is no such key; %s was meant?",
			       item->key, item->value, meant);
	else
		config_problem(w, "%s = %s: has no effect: there is no such key", item->key,
			       item->value);
}

/* Report a section once, whatever is in it. in: length, of its name in the item's key. */
static bool is_first(const struct config_items *items, uint32_t at, size_t length)
{
	for (uint32_t i = 0; i < at; i++)
		if (strncmp(items->item[i].key, items->item[at].key, length + 1) == 0)
			return false;
	return true;
}

static void warn_of_section(const char *section, struct config_problems *w)
{
	if (strcmp(section, DEVICE "heuristics") == 0)
		config_problem(w,
			       "%s = (section): has no effect with qarb: it is corosync-qdevice's: "
			       "qarbctl convert prints the same checks for the section qarb",
			       section);
	else if (strcmp(section, DEVICE "net") == 0)
		config_problem(w,
			       "%s = (section): has no effect with qarb: it is corosync-qdevice's",
			       section);
	else
		config_problem(w, "%s = (section): has no effect: there is no such section",
			       section);
}

/* in: the item at `at`, whose key begins with "quorum.device." */
static void look_at_device(const struct config_items *items, uint32_t at, struct config_problems *w)
{
	const struct config_item *item = &items->item[at];
	const char *word = item->key + sizeof(DEVICE) - 1;
	const char *dot = strchr(word, '.');
	char section[CONFIG_KEY_SIZE];
	size_t length;

	if (dot == NULL) {
		if (!is_known(word))
			warn_of_key(item, word, w);
		return;
	}
	length = (size_t)(dot - item->key);
	if (strncmp(item->key, QARB, sizeof(QARB) - 1) == 0 || !is_first(items, at, length))
		return;
	(void)snprintf(section, sizeof(section), "%.*s", (int)length, item->key);
	warn_of_section(section, w);
}

/* returns: the length of a key up to a section `qarb` that is in the wrong place; 0:
 * there is none. */
static size_t misplaced(const char *key)
{
	const char *at = strncmp(key, "qarb.", 5) == 0 ? key : strstr(key, ".qarb.");

	if (at == NULL || strncmp(key, QARB, sizeof(QARB) - 1) == 0 ||
	    strcmp(key, "qarb.host_life") == 0)
		return 0;
	return (size_t)(at - key) + (at == key ? 4 : 5);
}

void config_warn_strays(const struct config_items *items, struct config_problems *warnings)
{
	for (uint32_t i = 0; i < items->count; i++) {
		const char *key = items->item[i].key;
		size_t length = misplaced(key);

		if (length != 0 && is_first(items, i, length))
			config_problem(
				warnings,
				"%.*s = (section): has no effect there: allowed is inside of "
				"quorum.device",
				(int)length, key);
		else if (length == 0 && strncmp(key, DEVICE, sizeof(DEVICE) - 1) == 0)
			look_at_device(items, i, warnings);
	}
}
