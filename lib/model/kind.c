/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "model/kind.h"

#include <string.h>

#define ROW(id, word, worker, ...) [id] = { .type = (id), .name = (word), __VA_ARGS__ },
#define SLOTS_ROW(id, word, worker, address, access, ...)                                          \
	ROW(id, word, worker, .has_slots = true, __VA_ARGS__)

const struct arbiter_kind arbiter_kinds[ARBITER_TYPE_COUNT] = { ARBITER_KINDS(SLOTS_ROW, ROW) };

const struct arbiter_kind *kind_of(const char *device)
{
	FOR_EACH_KIND (k) {
		for (size_t i = 0; i < ARRAY_SIZE(k->schemes) && k->schemes[i] != nullptr; i++)
			if (strncmp(device, k->schemes[i], strlen(k->schemes[i])) == 0)
				return k;
	}
	return &arbiter_kinds[ARBITER_DISK];
}

const struct arbiter_kind *kind_of_word(const char *word)
{
	const struct arbiter_kind *kind = kind_of(word);

	return kind->has_slots ? kind : &arbiter_kinds[ARBITER_DISK];
}

const char *kind_key_value(const char *word)
{
	return kind_of_word(word)->key_omits_scheme ? strchr(word, ':') + 1 : word;
}

const struct arbiter_kind *kind_named(const char *name)
{
	FOR_EACH_KIND (k) {
		if (strcmp(name, k->name) == 0)
			return k;
	}
	return nullptr;
}

void kind_add_to_policy(const struct arbiter_kind *kind, uint32_t arbiter, struct policy *p)
{
	if (!kind->has_slots) {
		p->qnetd = true;
		return;
	}
	if (kind->is_remote)
		p->witnesses |= 1U << arbiter;
	if (kind->is_remote && !kind->refuses_twins)
		p->buckets |= 1U << arbiter;
}

bool kind_any_is_metered(const struct config *c)
{
	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		if (kind_of(c->arbiter[i].device)->is_metered)
			return true;
	return false;
}
