/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The time of day is least true at a boot, and so after a power cut. Two facts do not depend on it:
 * the order of the lines in one log, and that all members log a ring at the same moment.
 *
 * So rings.c dates the common rings, and each segment of a log moves with its ring. Where the logs
 * contradict each other, a clock has changed at an unknown moment, and that time is in doubt. At
 * the end, bursts.c gives the time of day.
 */
#include <stdlib.h>

#include "qarbctl/timeline/segments.h"

/* So much must be added to these times of a node's own clock. */
struct timeline_shift {
	uint32_t node_id;
	uint64_t first_ms, last_ms;
	int64_t by_ms;
};

/* In this time, the node's lines have no certain order with those of the others. */
struct timeline_doubt {
	uint32_t node_id;
	uint64_t from_ms, to_ms;
};

/* ---- the lines between the common rings ---- */

static struct segment_line *clocks_next_ring(struct segment_line *l, const struct segment_line *end)
{
	while (l < end && !l->common)
		l++;
	return l;
}

static void clocks_move(struct segment_line *l, const struct segment_line *end, int64_t by_ms)
{
	for (; l < end; l++)
		l->by_ms = by_ms;
}

/* A clock that has changed unseen has most likely done so in the longest pause.
 * returns: the line after that pause. */
static struct segment_line *clocks_find_pause(struct segment_line *ring,
					      const struct segment_line *last)
{
	struct segment_line *best = ring + 1;

	for (struct segment_line *l = best; l <= last; l++)
		best = l->ms - l[-1].ms > best->ms - best[-1].ms ? l : best;
	return best;
}

/* in: ring, after which the doubt begins. It ends with the next common one. */
static void clocks_doubt(struct segment_line *ring, const struct segment_line *end)
{
	do
		ring->doubtful = true;
	while (++ring < end && !ring->common);
}

/* Place the lines of a ring's segment, up to the next common ring.  returns: their end. */
static struct segment_line *clocks_follow_ring(struct segment_line *ring,
					       const struct segment_line *end)
{
	struct segment_line *cut = ring + 1;

	while (cut < end && !cut->cut && !cut->common)
		cut++;
	clocks_move(ring, cut, ring->by_ms);
	if (cut < end && !cut->cut) {
		clocks_move(clocks_find_pause(ring, cut), cut, cut->by_ms);
		if (llabs((cut->ring_ms - cut->ms) - (ring->ring_ms - ring->ms)) > CLOCKS_DOUBT_MS)
			clocks_doubt(ring, end);
	} else if (cut < end && !cut->starts && cut->ms < cut[-1].ms) {
		clocks_doubt(ring, end);
	}
	return cut;
}

/* A segment without a ring moves like its neighbour, unless only that one's clock was behind. */
static int64_t clocks_inherit(const struct segment_line *l, const struct segment_line *neighbour)
{
	return neighbour->behind && !l->behind ? 0 : neighbour->by_ms;
}

/* Place the lines before a fixed one, so that no segment overlaps the next. */
static void clocks_place_before(const struct segment_line *first, struct segment_line *fixed)
{
	for (struct segment_line *l = fixed; l > first; l--) {
		l[-1].by_ms = clocks_inherit(l - 1, l);
		if (l->cut && segment_time(l - 1) > segment_time(l))
			l[-1].by_ms = segment_time(l) - l[-1].ms;
	}
}

static void clocks_place_after(struct segment_line *fixed, const struct segment_line *end)
{
	for (struct segment_line *l = fixed + 1; l < end; l++) {
		l->by_ms = clocks_inherit(l, l - 1);
		if (l->cut && segment_time(l - 1) > segment_time(l))
			l->by_ms = segment_time(l - 1) - l->ms;
	}
}

/* Place the lines between two rings that a cut divides. If those of the first ring reach into those
 * of the next, their clock has run ahead unseen. */
static void clocks_join(struct segment_line *ring, struct segment_line *cut,
			struct segment_line *next)
{
	struct segment_line *fixed = next;
	int64_t excess_ms;

	while (!fixed->cut)
		fixed--;
	clocks_place_before(cut, next);
	/* Lines after a step back belong to the same run of Corosync. */
	while (!cut->starts && cut < fixed)
		cut++;
	clocks_place_after(ring, cut);
	excess_ms = segment_time(cut - 1) - segment_time(fixed);
	if (excess_ms > CLOCKS_DOUBT_MS && cut - 1 > ring) {
		clocks_move(clocks_find_pause(ring, cut - 1), cut,
			    ring->by_ms - (segment_time(cut - 1) - segment_time(cut)));
		clocks_doubt(ring, next);
	}
}

/* Each line stays between the common rings before and after it. Two programs can log a moment out
 * of order, but not across a start. */
static void clocks_keep_order(struct segment_line *first, struct segment_line *end)
{
	int64_t ring_ms = INT64_MAX;

	for (struct segment_line *l = first + 1; l < end; l++)
		if (!l->common && segment_time(l) < segment_time(l - 1) &&
		    (l->starts || l->by_ms != l[-1].by_ms || l->by_ms != 0))
			l->by_ms = segment_time(l - 1) - l->ms;
	for (struct segment_line *l = end; l-- > first;) {
		if (l->common)
			ring_ms = segment_time(l);
		else if (segment_time(l) > ring_ms)
			l->by_ms = ring_ms - 1 - l->ms;
	}
}

/* Without a common ring, the newest line keeps its time. */
static void clocks_place_log(struct segment_line *first, struct segment_line *end)
{
	struct segment_line *ring = clocks_next_ring(first, end);

	clocks_place_before(first, ring < end ? ring : end - 1);
	while (ring < end) {
		struct segment_line *cut = clocks_follow_ring(ring, end);
		struct segment_line *next = clocks_next_ring(cut, end);

		if (next == end)
			clocks_place_after(cut - 1, end);
		else if (cut->cut)
			clocks_join(ring, cut, next);
		ring = next;
	}
	clocks_keep_order(first, end);
}

/* ---- the results ---- */

static void clocks_note_doubts(struct timeline *t, const struct segment_line *first,
			       const struct segment_line *end)
{
	for (const struct segment_line *l = first; l < end; l++) {
		if (!l->doubtful)
			continue;
		if (l == first || !l[-1].doubtful) {
			t->doubt = timeline_grow(t->doubt, t->doubt_count, sizeof(*t->doubt));
			t->doubt[t->doubt_count++] = (struct timeline_doubt){
				l->e->node_id, (uint64_t)segment_time(l), 0
			};
		}
		t->doubt[t->doubt_count - 1].to_ms = l + 1 < end ? (uint64_t)segment_time(l + 1)
								 : UINT64_MAX;
	}
}

bool clocks_are_in_doubt(const struct timeline *t, uint32_t node_id, uint64_t at_ms)
{
	for (size_t i = 0; i < t->doubt_count; i++)
		if (t->doubt[i].node_id == node_id && t->doubt[i].from_ms < at_ms &&
		    at_ms < t->doubt[i].to_ms)
			return true;
	return false;
}

static void clocks_note_shifts(struct timeline *t, const struct segment_line *first,
			       const struct segment_line *end)
{
	struct timeline_shift *s = nullptr;

	for (const struct segment_line *l = first; l < end; l++) {
		uint64_t at_ms = l->e->at_ms;

		if (s == nullptr || llabs(s->by_ms - segment_shift(l)) > TIMELINE_SKEW_MS / 2) {
			t->shift = timeline_grow(t->shift, t->shift_count, sizeof(*s));
			s = &t->shift[t->shift_count++];
			*s = (struct timeline_shift){ l->e->node_id, at_ms, at_ms,
						      segment_shift(l) };
		}
		s->last_ms = max_u64(s->last_ms, at_ms);
	}
}

/* A clock that was wrong for a moment has shown times of another day, so the shortest shift counts.
 * returns: nullptr if no log of the node covers this time. */
static const struct timeline_shift *clocks_find_shift(const struct timeline *t, uint32_t node_id,
						      uint64_t at_ms)
{
	const struct timeline_shift *best = nullptr;
	uint64_t best_ms = TIMELINE_REACTION_MS;

	for (size_t i = 0; i < t->shift_count; i++) {
		const struct timeline_shift *s = &t->shift[i];
		uint64_t ms = timeline_earlier(s->first_ms, at_ms) +
			      timeline_earlier(at_ms, s->last_ms);

		if (s->node_id != node_id || ms > best_ms)
			continue;
		if (best == nullptr || ms < best_ms ||
		    s->last_ms - s->first_ms < best->last_ms - best->first_ms)
			best = s;
		best_ms = ms;
	}
	return best;
}

static uint64_t clocks_add(uint64_t at_ms, int64_t by_ms)
{
	return by_ms < 0 ? timeline_earlier(at_ms, (uint64_t)-by_ms) : at_ms + (uint64_t)by_ms;
}

uint64_t clocks_correct(const struct timeline *t, uint32_t node_id, uint64_t at_ms)
{
	const struct timeline_shift *s = clocks_find_shift(t, node_id, at_ms);

	return s != nullptr ? clocks_add(at_ms, s->by_ms) : at_ms;
}

static void clocks_warn(const struct timeline *t)
{
	for (uint32_t n = 0; n < t->node_count; n++) {
		uint64_t most_ms = 0;

		for (size_t i = 0; i < t->shift_count; i++)
			if (t->shift[i].node_id == t->node[n].id)
				most_ms = max_u64(most_ms, (uint64_t)llabs(t->shift[i].by_ms));
		if (most_ms > TIMELINE_SKEW_MS)
			command_warn(
				"the clock of %s differed by up to %s; its times are corrected",
				node_names_one(t, t->node[n].id), text_seconds(most_ms));
	}
}

static bool clocks_has_ring(const struct segment_line *l, const struct segment_line *end)
{
	while (l < end && l->e->fact != FACT_RING)
		l++;
	return l < end;
}

/* A log without rings, such as pacemaker.log, follows its node's log with rings if there is one. */
static bool clocks_follows(const struct timeline *t, const struct segment_line *first,
			   const struct segment_line *end, uint64_t with_rings)
{
	return (with_rings & node_names_bit(t, first->e->node_id)) != 0 &&
	       !clocks_has_ring(first, end);
}

static void clocks_place_logs(const struct timeline *t, const struct segment_lines *all,
			      uint64_t with_rings)
{
	struct segment_line **placed = nullptr;
	size_t count = 0;

	for (struct segment_line *first = all->line, *end; first < all->end; first = end) {
		end = segments_end_of_log(first, all->end);
		if (clocks_follows(t, first, end, with_rings))
			continue;
		clocks_place_log(first, end);
		for (struct segment_line *l = first; l < end; l++) {
			placed = timeline_grow(placed, count, sizeof(*placed));
			placed[count++] = l;
		}
	}
	bursts_date(t, placed, count);
	free(placed);
}

void clocks_align(struct timeline *t)
{
	const struct segment_lines all = segments_gather(t);
	uint64_t with_rings = 0;

	for (const struct segment_line *l = all.line; l < all.end; l++)
		with_rings |= l->e->fact == FACT_RING ? node_names_bit(t, l->e->node_id) : 0;
	rings_date(t, &all);
	clocks_place_logs(t, &all, with_rings);
	for (struct segment_line *first = all.line, *end; first < all.end; first = end) {
		end = segments_end_of_log(first, all.end);
		clocks_note_doubts(t, first, end);
		if (!clocks_follows(t, first, end, with_rings))
			clocks_note_shifts(t, first, end);
	}
	for (struct segment_line *first = all.line, *end; first < all.end; first = end) {
		bool follows;

		end = segments_end_of_log(first, all.end);
		follows = clocks_follows(t, first, end, with_rings);
		for (const struct segment_line *l = first; l < end; l++)
			l->e->at_ms = follows ? clocks_correct(t, l->e->node_id, l->e->at_ms)
					      : clocks_add(0, segment_time(l));
	}
	for (struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++)
		if (e->phrase == nullptr)
			e->at_ms = clocks_correct(t, e->node_id, e->at_ms);
	free(all.line);
	clocks_warn(t);
}
