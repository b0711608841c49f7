/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The time of day is least true at a boot, and so after a power cut. Two facts do not depend on it:
 * the order of the lines in one log, and that all members log a ring at the same moment. This file
 * changes the times so that they agree with both.
 */
#include <stdlib.h>

#include "qarbctl/timeline/timeline.h"

enum { CLOCKS_SET_MS = 600000 }; /* a clock is set within this time of a boot */

/* From this time of its own clock on, so much must be added to the times of a node. */
struct timeline_shift {
	uint32_t node_id;
	uint64_t from_ms;
	int64_t by_ms;
};

/* Some entries, in their order. */
struct lines {
	struct timeline_entry **e;
	size_t count;
};

static void lines_add(struct lines *l, struct timeline_entry *e)
{
	l->e = timeline_grow(l->e, l->count, sizeof(*l->e));
	l->e[l->count++] = e;
}

static bool clocks_is_ring(const struct timeline_entry *e)
{
	return e->fact == FACT_RING && e->phrase != nullptr;
}

/* ---- the order of one log ---- */

static bool clocks_steps_back(const struct lines *l, size_t k)
{
	return l->e[k]->at_ms + TIMELINE_SKEW_MS < l->e[k - 1]->at_ms;
}

static bool clocks_is_boot(const struct timeline_entry *e)
{
	return e->fact == FACT_BOOT || e->fact == FACT_JOURNAL;
}

/* The time also goes back where two files were joined. The numbers of the rings tell that apart,
 * and without them only a boot speaks for the clock. */
static bool clocks_was_wrong(const struct lines *l, size_t k)
{
	size_t before = k, after = k;
	bool booted = clocks_is_boot(l->e[k]);

	for (; before > 0 && !clocks_is_ring(l->e[before - 1]); before--)
		booted |= clocks_is_boot(l->e[before - 1]) &&
			  l->e[before - 1]->at_ms + CLOCKS_SET_MS > l->e[k - 1]->at_ms;
	while (after < l->count && !clocks_is_ring(l->e[after]))
		after++;
	if (before == 0 || after == l->count)
		return booted;
	return l->e[after]->ring.seq > l->e[before - 1]->ring.seq;
}

/* A clock is usually set soon after a boot. If it was ahead until this step, the lines since the
 * boot move back.  returns: whether there was such a boot, and room for them. */
static bool clocks_undo_lead(const struct lines *l, size_t k)
{
	uint64_t before_ms = l->e[k - 1]->at_ms, by_ms = before_ms - l->e[k]->at_ms;
	size_t boot = k - 1;

	while (boot > 0 && !clocks_is_boot(l->e[boot]) &&
	       l->e[boot]->at_ms + CLOCKS_SET_MS > before_ms)
		boot--;
	while (boot > 0 && clocks_is_boot(l->e[boot]) && clocks_is_boot(l->e[boot - 1]))
		boot--;
	if (!clocks_is_boot(l->e[boot]) || l->e[boot]->at_ms + CLOCKS_SET_MS <= before_ms ||
	    l->e[boot]->at_ms < by_ms + (boot > 0 ? l->e[boot - 1]->at_ms : 0))
		return false;
	for (size_t i = boot; i < k; i++) {
		l->e[i]->at_ms = timeline_earlier(l->e[i]->at_ms, by_ms);
		l->e[i]->misdated = true;
	}
	return true;
}

/* The side of the step with fewer lines out of place had the wrong clock, or else the boot. Lines
 * that were behind are put just before the first line after the clock was set. */
static void clocks_undo_step(const struct lines *l, size_t k)
{
	uint64_t before_ms = l->e[k - 1]->at_ms, after_ms = l->e[k]->at_ms, by_ms;
	size_t first = k, end = k;

	if (!clocks_is_boot(l->e[k]) && clocks_undo_lead(l, k))
		return;
	while (first > 0 && l->e[first - 1]->at_ms > after_ms)
		first--;
	while (end < l->count && l->e[end]->at_ms < before_ms)
		end++;
	if (!clocks_is_boot(l->e[k]) && k - first <= end - k) {
		for (size_t i = first; i < k; i++)
			l->e[i]->at_ms = after_ms;
		return;
	}
	by_ms = end < l->count ? l->e[end]->at_ms - l->e[end - 1]->at_ms : before_ms - after_ms;
	for (size_t i = k; i < end; i++) {
		l->e[i]->at_ms = max_u64(l->e[i]->at_ms + by_ms, before_ms);
		l->e[i]->misdated = true;
	}
}

void clocks_keep_order(struct timeline *t, size_t first)
{
	for (uint32_t n = 0; n < t->node_count; n++) {
		struct lines l = {};
		size_t steps = 0;

		for (size_t i = first; i < t->count; i++)
			if (t->entry[i].node_id == t->node[n].id)
				lines_add(&l, &t->entry[i]);
		for (size_t k = 1; k < l.count; k++)
			steps += clocks_steps_back(&l, k) ? 1 : 0;
		/* Lines that were sorted by something else have no order to keep. */
		for (size_t k = 1; k < l.count && steps <= 2 + l.count / 8; k++)
			if (clocks_steps_back(&l, k) && clocks_was_wrong(&l, k))
				clocks_undo_step(&l, k);
		free(l.e);
	}
}

/* ---- the clocks of several nodes ---- */

static int clocks_compare_rings(const void *a, const void *b)
{
	const struct timeline_entry *const *x = a, *const *y = b;

	if ((*x)->ring.seq != (*y)->ring.seq)
		return (*x)->ring.seq < (*y)->ring.seq ? -1 : 1;
	return ((*x)->ring.node_id > (*y)->ring.node_id) -
	       ((*x)->ring.node_id < (*y)->ring.node_id);
}

/* A cluster that was made again has the same rings again, so the nearest one counts.
 * out: by_ms, from this line to the same ring on one of these nodes.  returns: whether one has it.
 */
static bool clocks_find_twin(const struct timeline *t, const struct lines *rings,
			     const struct timeline_entry *e, uint64_t nodes, int64_t *by_ms)
{
	struct timeline_entry **k = bsearch(&e, rings->e, rings->count, sizeof(*rings->e),
					    clocks_compare_rings);
	bool found = false;

	while (k != nullptr && k > rings->e && ring_same(&k[-1]->ring, &e->ring))
		k--;
	for (; k != nullptr && k < rings->e + rings->count && ring_same(&(*k)->ring, &e->ring);
	     k++) {
		int64_t ms = (int64_t)(*k)->at_ms - (int64_t)e->at_ms;

		if ((nodes & node_names_bit(t, (*k)->node_id)) == 0 || (*k)->misdated ||
		    (found && llabs(ms) >= llabs(*by_ms)))
			continue;
		*by_ms = ms;
		found = true;
	}
	return found;
}

static uint64_t clocks_add(uint64_t at_ms, int64_t by_ms)
{
	return by_ms < 0 ? timeline_earlier(at_ms, (uint64_t)-by_ms) : at_ms + (uint64_t)by_ms;
}

/* Lines whose clock was wrong get their time from a ring among them, as far as the node's lines
 * before and after them allow. */
static void clocks_date_lines(struct timeline *t, const struct lines *rings, uint32_t node_id)
{
	struct lines l = {};

	for (struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++)
		if (e->node_id == node_id)
			lines_add(&l, e);
	for (size_t first = 1, end = 1; first < l.count; first = ++end) {
		int64_t by_ms = 0;
		bool found = false;

		for (; end < l.count && l.e[end]->misdated; end++)
			found = found || (clocks_is_ring(l.e[end]) &&
					  clocks_find_twin(t, rings, l.e[end], UINT64_MAX, &by_ms));
		for (size_t i = first; i < end && found; i++) {
			uint64_t at_ms = max_u64(clocks_add(l.e[i]->at_ms, by_ms),
						 l.e[i - 1]->at_ms);

			l.e[i]->at_ms = end < l.count ? min_u64(at_ms, l.e[end]->at_ms) : at_ms;
		}
	}
	free(l.e);
}

/* Between two rings, the clock has changed at a boot, or else at any time. A difference that the
 * other steps tolerate is left alone.  returns: the largest shift. */
static uint64_t clocks_find_shifts(struct timeline *t, const struct lines *rings, uint32_t node_id,
				   uint64_t aligned)
{
	uint64_t ring_ms = 0, boot_ms = 0, most_ms = 0;
	int64_t last_ms = 0, by_ms = 0;

	for (const struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++) {
		if (e->node_id == node_id && clocks_is_boot(e))
			boot_ms = e->at_ms;
		if (e->node_id != node_id || !clocks_is_ring(e) || e->misdated ||
		    !clocks_find_twin(t, rings, e, aligned, &by_ms))
			continue;
		if (llabs(by_ms - last_ms) > TIMELINE_SKEW_MS) {
			uint64_t from_ms = boot_ms > ring_ms ? boot_ms : (ring_ms + e->at_ms) / 2;

			t->shift = timeline_grow(t->shift, t->shift_count, sizeof(*t->shift));
			t->shift[t->shift_count++] = (struct timeline_shift){
				node_id, ring_ms != 0 ? from_ms : 0, by_ms
			};
			last_ms = by_ms;
			most_ms = max_u64(most_ms, (uint64_t)llabs(by_ms));
		}
		ring_ms = e->at_ms;
	}
	return most_ms;
}

uint64_t clocks_correct(const struct timeline *t, uint32_t node_id, uint64_t at_ms)
{
	for (size_t i = t->shift_count; i-- > 0;) {
		const struct timeline_shift *s = &t->shift[i];

		if (s->node_id == node_id && s->from_ms <= at_ms)
			return clocks_add(at_ms, s->by_ms);
	}
	return at_ms;
}

static void clocks_shift(struct timeline *t, uint32_t node_id)
{
	uint64_t last_ms = 0;

	for (struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++)
		if (e->node_id == node_id)
			e->at_ms = last_ms = max_u64(last_ms, clocks_correct(t, node_id, e->at_ms));
}

/* returns: the index of the node whose clock counts: this node, or else the first with a ring. */
static uint32_t clocks_choose(const struct timeline *t, const struct lines *rings)
{
	uint32_t chosen = NODES_MAX;

	for (size_t i = 0; i < rings->count; i++) {
		uint32_t n = node_names_index(t, rings->e[i]->node_id);

		if (n < NODES_MAX && rings->e[i]->node_id == t->own_id)
			return n;
		chosen = min_u32(chosen, n);
	}
	return chosen < NODES_MAX ? chosen : 0;
}

void clocks_align(struct timeline *t)
{
	struct lines rings = {};
	uint32_t first;
	uint64_t aligned = 0;

	for (struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++)
		if (clocks_is_ring(e))
			lines_add(&rings, e);
	if (rings.count == 0)
		return;
	qsort(rings.e, rings.count, sizeof(*rings.e), clocks_compare_rings);
	first = clocks_choose(t, &rings);
	for (uint32_t n = 0; n < t->node_count; n++)
		clocks_date_lines(t, &rings, t->node[n].id);
	for (uint32_t k = 0; k < t->node_count; k++) {
		uint32_t n = (first + k) % t->node_count;
		uint64_t most_ms = clocks_find_shifts(t, &rings, t->node[n].id, aligned);

		aligned |= slot_bit(n);
		if (most_ms == 0)
			continue;
		clocks_shift(t, t->node[n].id);
		command_warn("the clock of %s differed by up to %s; times are those of %s",
			     node_names_one(t, t->node[n].id), text_seconds(most_ms),
			     node_names_one(t, t->node[first].id));
	}
	free(rings.e);
}
