/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "rules/weight.h"

#include <string.h>

#include "base/mutant.h"

static void weight_table_remove(struct weight_table *t, uint32_t at)
{
	t->count--;
	memmove(&t->lease[at], &t->lease[at + 1], (t->count - at) * sizeof(t->lease[0]));
	memset(&t->lease[t->count], 0, sizeof(t->lease[0]));
}

static uint32_t weight_table_find(const struct weight_table *t, const char *name)
{
	uint32_t i = 0;

	while (i < t->count && strcmp(t->lease[i].name, name) != 0)
		i++;
	return i;
}

enum rc weight_table_set(struct weight_table *t, const char *name, uint32_t weight,
			 uint32_t lease_ms, uint64_t now_ms)
{
	struct weight_entry gone;
	struct weight_entry *l;
	uint32_t at;

	if (!name_is_valid(name) ||
	    (lease_ms != 0 && (lease_ms < WEIGHT_TTL_MS_MIN || lease_ms > WEIGHT_TTL_MS_MAX)))
		return RC_BADVALUE;
	/* An expired weight must not keep a new one out of the table. */
	while (weight_table_expire(t, now_ms, &gone))
		;
	at = weight_table_find(t, name);
	if (at == WEIGHTS_MAX)
		return RC_TOOSMALL;
	l = &t->lease[at];
	if (at == t->count) {
		t->count++;
		memcpy(l->name, name, strlen(name) + 1);
	}
	l->weight = weight;
	l->until_ms = lease_ms == 0 || !RULE(leases_end) ? UINT64_MAX : now_ms + lease_ms;
	return RC_OK;
}

bool weight_table_clear(struct weight_table *t, const char *name)
{
	uint32_t at = weight_table_find(t, name);

	if (at == t->count)
		return false;
	weight_table_remove(t, at);
	return true;
}

bool weight_table_expire(struct weight_table *t, uint64_t now_ms, struct weight_entry *gone)
{
	for (uint32_t i = 0; i < t->count; i++) {
		if (t->lease[i].until_ms > now_ms)
			continue;
		*gone = t->lease[i];
		weight_table_remove(t, i);
		return true;
	}
	return false;
}

uint32_t weight_table_sum(const struct weight_table *t, uint64_t now_ms)
{
	uint64_t sum = 0;

	for (uint32_t i = 0; i < t->count; i++)
		if (t->lease[i].until_ms > now_ms)
			sum += t->lease[i].weight;
	return sum < UINT32_MAX ? (uint32_t)sum : UINT32_MAX;
}

uint64_t weight_table_deadline_ms(const struct weight_table *t)
{
	uint64_t first = UINT64_MAX;

	for (uint32_t i = 0; i < t->count; i++)
		first = min_u64(first, t->lease[i].until_ms);
	return first;
}
