/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: the content of a copy on an arbiter. It is shared by reference, and encoded when its bytes
 * are needed.
 */
#include <stdlib.h>
#include <string.h>

#include "base/check.h"
#include "tests/sim/world/world.h"

struct blob *blob_new(struct world *w)
{
	struct blob *b = w->io.blobs;

	if (b != nullptr) {
		w->io.blobs = b->next;
	} else {
		b = malloc(sizeof(*b));
		CHECK(b != nullptr);
	}
	b->refs = 1;
	b->content = b->changes = 0;
	b->whole = true;
	b->encoded = false;
	b->next = nullptr;
	return b;
}

struct blob *blob_damaged(struct world *w, uint32_t node, uint8_t slot_index, uint8_t copy)
{
	struct blob *b = blob_new(w);

	b->node = node;
	b->slot_index = slot_index;
	b->copy = copy;
	b->whole = false;
	b->encoded = true;
	return b;
}

/* The first part is new, and the rest is as before. The cut lies where the two blocks differ. */
struct blob *blob_torn(struct world *w, struct blob *written)
{
	struct sim_arbiter *s = &w->arbiter[written->disk];
	struct blob *old = s->copy[written->slot_index][written->copy];
	const uint8_t *from = blob_bytes(s, old), *to = blob_bytes(s, written);
	size_t cut = 64 * (1 + rng_below(&w->rng, SLOTWIRE_SIZE / 64 - 1));
	struct blob *b;

	while (cut != 0 && memcmp(from + cut, to + cut, SLOTWIRE_SIZE - cut) == 0)
		cut -= 64;
	if (cut == 0)
		return blob_get(old);
	b = blob_damaged(w, written->node, written->slot_index, written->copy);
	memcpy(b->bytes, from, SLOTWIRE_SIZE);
	memcpy(b->bytes, to, cut);
	return b;
}

struct blob *blob_get(struct blob *b)
{
	b->refs++;
	return b;
}

void blob_put(struct world *w, struct blob *b)
{
	if (b == nullptr || --b->refs > 0)
		return;
	b->next = w->io.blobs;
	w->io.blobs = b;
}

const uint8_t *blob_bytes(const struct sim_arbiter *s, struct blob *b)
{
	if (!b->encoded) {
		slotwire_encode(&b->slot, s->uuid, b->slot_index, b->copy, b->bytes);
		b->encoded = true;
	}
	return b->bytes;
}

const uint8_t *blob_pair(const struct sim_arbiter *s, struct blob *const copies[2])
{
	static uint8_t pair[2 * SLOTWIRE_SIZE];

	memcpy(pair, blob_bytes(s, copies[0]), SLOTWIRE_SIZE);
	memcpy(pair + SLOTWIRE_SIZE, blob_bytes(s, copies[1]), SLOTWIRE_SIZE);
	return pair;
}

enum rc blob_choose(const struct world *w, const struct sim_arbiter *s,
		    struct blob *const copies[2], uint32_t slot_index, struct slot_read *out)
{
	uint64_t fingerprint;

	return slotwire_read(blob_pair(s, copies), s->uuid, &w->header, slot_index, out,
			     &fingerprint);
}
