/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the rings that several nodes have logged, and dates them from the newest one back. A log
 * without a cut between two of them shows how far apart they are. */
#include <stdlib.h>

#include "qarbctl/timeline/segments.h"

/* The newest ring comes first. */
static int rings_compare(const void *a, const void *b)
{
	const struct timeline_entry *x = (*(const struct segment_line *const *)a)->e;
	const struct timeline_entry *y = (*(const struct segment_line *const *)b)->e;

	if (x->ring.seq != y->ring.seq)
		return x->ring.seq > y->ring.seq ? -1 : 1;
	if (x->ring.node_id != y->ring.node_id)
		return x->ring.node_id < y->ring.node_id ? -1 : 1;
	return (x->node_id > y->node_id) - (x->node_id < y->node_id);
}

/* A cluster that was made again has the same rings again. Those tell nothing.
 * in: twin, the lines of one ring, sorted by node. */
static bool rings_is_common(struct segment_line *const *twin, size_t count)
{
	for (size_t i = 1; i < count; i++)
		if (twin[i]->e->node_id == twin[i - 1]->e->node_id &&
		    llabs((int64_t)(twin[i]->e->at_ms - twin[i - 1]->e->at_ms)) > CLOCKS_DOUBT_MS)
			return false;
	return twin[0]->e->node_id != twin[count - 1]->e->node_id;
}

/* How a log knows the time of a ring. The best way comes first. */
enum rings_source { RINGS_BY_NEXT_RING, RINGS_BY_CLOCK, RINGS_BY_WRONG_CLOCK, RINGS_NO_SOURCE };

/* What one log says about the time of a ring. */
struct rings_vote {
	enum rings_source source;
	bool is_own;
	int64_t ms;
	int64_t error_ms;  /* by which the log's own clock would have been wrong */
	int64_t latest_ms; /* that leaves room for the lines until the next ring */
};

static struct rings_vote rings_ask(const struct timeline *t, const struct segment_line *ring,
				   const struct segment_line *end)
{
	const struct segment_line *next = ring + 1;
	struct rings_vote v = { .source = ring->behind ? RINGS_BY_WRONG_CLOCK : RINGS_BY_CLOCK,
				.is_own = ring->e->node_id == t->own_id,
				.ms = ring->ms,
				.latest_ms = INT64_MAX };
	int64_t lasts_ms = 0;
	bool whole = true;

	for (; next < end && !next->begins_log && next[-1].ring_ms == 0; next++) {
		whole &= !next->cut;
		lasts_ms += next->cut ? 0 : next->ms - next[-1].ms;
	}
	if (next[-1].ring_ms == 0)
		return v;
	v.latest_ms = next[-1].ring_ms - lasts_ms;
	if (whole) {
		v.source = RINGS_BY_NEXT_RING;
		v.ms = v.latest_ms;
		v.error_ms = llabs(v.ms - ring->ms);
	}
	return v;
}

static bool rings_is_better(const struct rings_vote *a, const struct rings_vote *b)
{
	if (a->source != b->source)
		return a->source < b->source;
	if (llabs(a->error_ms - b->error_ms) > CLOCKS_DOUBT_MS)
		return a->error_ms < b->error_ms;
	return a->is_own && !b->is_own;
}

/* A difference that the other steps tolerate is left alone. */
static void rings_date_one(const struct timeline *t, struct segment_line *const *twin, size_t count,
			   const struct segment_line *end)
{
	struct rings_vote best = { .source = RINGS_NO_SOURCE };
	int64_t latest_ms = INT64_MAX;

	for (size_t i = 0; i < count; i++) {
		const struct rings_vote v = rings_ask(t, twin[i], end);

		best = rings_is_better(&v, &best) ? v : best;
		latest_ms = v.latest_ms < latest_ms ? v.latest_ms : latest_ms;
	}
	if (best.source != RINGS_BY_NEXT_RING && latest_ms < best.ms)
		best.ms = latest_ms;
	for (size_t i = 0; i < count; i++) {
		struct segment_line *l = twin[i];
		bool agrees = llabs(best.ms - (int64_t)l->e->at_ms) <= TIMELINE_SKEW_MS;

		l->ring_ms = best.ms;
		l->by_ms = (agrees ? (int64_t)l->e->at_ms : best.ms) - l->ms;
	}
}

static void rings_mark(struct segment_line *const *twin, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		twin[i]->common = true;
		for (size_t k = 0; k < count; k++)
			twin[i]->agreed |= twin[k]->e->node_id != twin[i]->e->node_id &&
					   llabs(twin[k]->ms - twin[i]->ms) <= TIMELINE_SKEW_MS;
	}
}

static size_t rings_count_twins(struct segment_line *const *ring, size_t rest)
{
	size_t count = 1;

	while (count < rest && ring_same(&ring[count]->e->ring, &ring[0]->e->ring))
		count++;
	return count;
}

void rings_date(const struct timeline *t, const struct segment_lines *all)
{
	struct segment_line **ring = nullptr;
	size_t count = 0;

	for (struct segment_line *l = all->line; l < all->end; l++) {
		if (l->e->fact != FACT_RING)
			continue;
		ring = timeline_grow(ring, count, sizeof(*ring));
		ring[count++] = l;
	}
	if (count != 0)
		qsort(ring, count, sizeof(*ring), rings_compare);
	for (size_t i = 0, twins; i < count; i += twins) {
		twins = rings_count_twins(ring + i, count - i);
		if (rings_is_common(ring + i, twins))
			rings_mark(ring + i, twins);
	}
	segments_cut(all);
	for (size_t i = 0, twins; i < count; i += twins) {
		twins = rings_count_twins(ring + i, count - i);
		if (ring[i]->common)
			rings_date_one(t, ring + i, twins, all->end);
	}
	free(ring);
}
