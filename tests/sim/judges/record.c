/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: what a node has on the arbiters, taken together. */
#include <string.h>

#include "tests/sim/world/world.h"
#include "base/util.h"

/* Which of two blocks of one node is newer, as its readers must see it? */
static bool newer(const struct blob *a, const struct blob *b)
{
	if (slot_newer(&a->slot, &b->slot) || slot_newer(&b->slot, &a->slot))
		return slot_newer(&a->slot, &b->slot);
	return a->number > b->number;
}

const struct blob *record_last(const struct world *w, const struct node *n)
{
	const struct blob *last = nullptr;

	for (uint32_t s = 0; s < w->arbiters; s++) {
		const struct record *r = &n->record[s];

		if (r->has_landed && (last == nullptr || newer(r->landed, last)))
			last = r->landed;
	}
	return last;
}

const struct blob *record_shown(const struct record *r)
{
	return r->has_landed || r->replaced ? r->landed : nullptr;
}

/* returns: when the contents of b first landed on an arbiter.  A copy that comes late is no sign of
 * life. Nor is a claim that is ordered before an earlier block, because readers do not notice it.
 * in: before, the same of the block that this arbiter held until now. */
static uint64_t first_landed_at(struct world *w, struct landings *all, struct blob *b,
				uint64_t before)
{
	struct landing *s = &all->landing[b->content % (ARRAY_SIZE(all->landing))];
	bool newest = all->newest == nullptr || slot_newer(&b->slot, &all->newest->slot);

	if (newest) {
		blob_put(w, all->newest);
		all->newest = blob_get(b);
		all->newest_at = w->now;
	}
	if (s->content < b->content) {
		s->content = b->content;
		s->at = slot_only_claims(&b->slot) ? all->newest_at : w->now;
	}
	/* A newer block may have taken its place in the table. */
	return s->content == b->content ? s->at : before;
}

void record_landed(struct world *w, const struct worker *k, struct blob *b)
{
	struct record *r = &k->node->record[k->arbiter];
	struct vq *v = &k->node->vq;

	/* A lease may become shared after the last poll. */
	if (b->slot.timings.short_ms != 0 && v->yes_ring >= 0 &&
	    ring_same(&b->slot.view.ring, &w->net.ring[v->yes_ring].id))
		v->shared = true;
	r->landed_at = w->now;
	r->fresh_at = w->arbiters == 1 ? w->now
				       : first_landed_at(w, &k->node->landings, b, r->fresh_at);
}

uint64_t record_incarnation(const struct world *w, const struct node *n)
{
	const struct blob *last = nullptr;

	for (uint32_t s = 0; s < w->arbiters; s++) {
		const struct record *r = &n->record[s];

		if (r->has_landed && (last == nullptr || r->landed->number > last->number))
			last = r->landed;
	}
	return last != nullptr ? last->slot.incarnation : 0;
}

/* Each arbiter has a sequence of its own, with or without ranges. */
static bool same_contents(const struct slot *a, const struct slot *b)
{
	struct slot like_b = *a;

	like_b.sequence = b->sequence;
	like_b.reads = b->reads;
	return memcmp(&like_b, b, sizeof(*b)) == 0;
}

void record_changes(struct world *w, struct node *n, struct blob *b)
{
	if (w->witnesses == 0)
		return;
	if (n->submitted != nullptr) {
		struct slot before = n->submitted->slot;

		before.reads = b->slot.reads;
		b->changes = n->submitted->changes + !slot_same_promises(&before, &b->slot);
	}
	blob_put(w, n->submitted);
	n->submitted = blob_get(b);
}

void record_content(const struct world *w, const struct node *n, struct blob *b)
{
	for (uint32_t s = 0; s < w->arbiters && b->content == b->number; s++) {
		const struct record *r = &n->record[s];

		if (r->has_submitted && n->worker[s].disk != b->disk &&
		    same_contents(&r->submitted->slot, &b->slot))
			b->content = r->submitted->content;
	}
}

uint64_t record_most(const struct world *w, const uint64_t value[ARBITERS_MAX])
{
	uint64_t top[ARBITERS_MAX / 2 + 1] = {}; /* the highest values, in order */

	for (uint32_t s = 0; s < w->arbiters; s++) {
		uint64_t v = value[s];

		for (uint32_t i = 0; i < ARRAY_SIZE(top); i++) {
			uint64_t lower = v < top[i] ? v : top[i];

			top[i] = v < top[i] ? top[i] : v;
			v = lower;
		}
	}
	return top[w->arbiters / 2];
}

uint64_t record_most_at(const struct world *w, const struct node *n, size_t offset)
{
	uint64_t value[ARBITERS_MAX];

	for (uint32_t s = 0; s < w->arbiters; s++)
		value[s] = *(const uint64_t *)((const char *)&n->record[s] + offset);
	return record_most(w, value);
}

uint64_t record_late_ms(const struct world *w, const struct node *n)
{
	uint64_t late_ms[ARBITERS_MAX] = {}, most_ms;

	for (uint32_t s = 0; s < w->arbiters; s++) {
		const struct record *r = &n->record[s];

		if (r->has_landed && r->landed->slot.timings.hold_ms != 0)
			late_ms[s] = (uint64_t)r->landed->slot.timings.hold_ms +
				     r->landed->slot.timings.poll_ms;
	}
	most_ms = record_most(w, late_ms);
	return most_ms != 0 ? most_ms : (uint64_t)w->policy.hold_ms + w->policy.poll_ms;
}

void record_read(struct world *w, struct node *n, uint32_t arbiter, const struct event_io *io)
{
	struct record *r = &n->record[arbiter];

	if (io->outcome != IO_DONE)
		return;
	announced_answer(w, n, arbiter);
	if (r->read_ms == 0 ||
	    (w->corruption.any && clock_local_ms(w, n) > r->read_ms + w->policy.dead_ms))
		r->corrupted_at = w->corruption.at;
	if (n->vq.blind[arbiter] >= BLIND_WROTE && io->start_ms >= r->submit_ms)
		outside_sighted(w, n, arbiter);
	r->read_ms = clock_local_ms(w, n);
	r->before_at = r->read_at;
	r->read_at = clock_global_us(n, io->start_ms);
	r->read_start_ms = io->start_ms;
}
