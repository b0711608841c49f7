/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: what a node has on the stores, taken together. */
#include <string.h>

#include "tests/sim/world/world.h"

/* Which of two blocks of one node is newer, as its readers must see it? */
static bool newer(const struct blob *a, const struct blob *b)
{
	if (slot_newer(&a->slot, &b->slot) || slot_newer(&b->slot, &a->slot))
		return slot_newer(&a->slot, &b->slot);
	return a->number > b->number;
}

const struct blob *record_last(const struct world *w, const struct node *n)
{
	const struct blob *last = NULL;

	for (uint32_t s = 0; s < w->stores; s++) {
		const struct record *r = &n->record[s];

		if (r->has_landed && (last == NULL || newer(r->landed, last)))
			last = r->landed;
	}
	return last;
}

const struct blob *record_shown(const struct record *r)
{
	return r->has_landed || r->replaced ? r->landed : NULL;
}

uint64_t record_incarnation(const struct world *w, const struct node *n)
{
	const struct blob *last = NULL;

	for (uint32_t s = 0; s < w->stores; s++) {
		const struct record *r = &n->record[s];

		if (r->has_landed && (last == NULL || r->landed->number > last->number))
			last = r->landed;
	}
	return last != NULL ? last->slot.incarnation : 0;
}

/* Each store has a sequence of its own. */
static bool says_the_same(const struct slot *a, const struct slot *b)
{
	const char *x = (const char *)a;
	const char *y = (const char *)b;
	size_t before = offsetof(struct slot, sequence);
	size_t after = before + sizeof(a->sequence);

	return memcmp(x, y, before) == 0 && memcmp(x + after, y + after, sizeof(*a) - after) == 0;
}

void record_content(const struct world *w, const struct node *n, struct blob *b)
{
	for (uint32_t s = 0; s < w->stores && b->content == b->number; s++) {
		const struct record *r = &n->record[s];

		if (r->has_submitted && n->worker[s].disk != b->disk &&
		    says_the_same(&r->submitted->slot, &b->slot))
			b->content = r->submitted->content;
	}
}

uint64_t record_most(const struct world *w, const uint64_t value[ARBITERS_MAX])
{
	uint64_t top[ARBITERS_MAX / 2 + 1] = { 0 }; /* the highest values, in order */

	for (uint32_t s = 0; s < w->stores; s++) {
		uint64_t v = value[s];

		for (uint32_t i = 0; i < sizeof(top) / sizeof(top[0]); i++) {
			uint64_t lower = v < top[i] ? v : top[i];

			top[i] = v < top[i] ? top[i] : v;
			v = lower;
		}
	}
	return top[w->stores / 2];
}

uint64_t record_most_at(const struct world *w, const struct node *n, size_t offset)
{
	uint64_t value[ARBITERS_MAX];

	for (uint32_t s = 0; s < w->stores; s++)
		value[s] = *(const uint64_t *)((const char *)&n->record[s] + offset);
	return record_most(w, value);
}
