/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/timeline/segments.h"

#include <stdlib.h>

enum { SEGMENT_SET_MS = 600000 }; /* a clock is set within this time of a boot */

static bool segment_is_boot(const struct segment_line *l)
{
	return l->e->fact == FACT_BOOT || l->e->fact == FACT_JOURNAL;
}

static bool segment_starts(const struct segment_line *l)
{
	return segment_is_boot(l) || l->e->fact == FACT_START;
}

static bool segment_steps_back(const struct segment_line *l)
{
	return l->ms + TIMELINE_SKEW_MS < l[-1].ms;
}

static int segment_compare_logs(const void *a, const void *b)
{
	const struct timeline_entry *x = ((const struct segment_line *)a)->e;
	const struct timeline_entry *y = ((const struct segment_line *)b)->e;

	if (x->source != y->source)
		return x->source < y->source ? -1 : 1;
	if (x->node_id != y->node_id)
		return x->node_id < y->node_id ? -1 : 1;
	return x < y ? -1 : 1;
}

static int segment_compare_times(const void *a, const void *b)
{
	const struct segment_line *x = a, *y = b;

	return x->ms != y->ms ? (x->ms > y->ms) - (x->ms < y->ms) : segment_compare_logs(a, b);
}

/* Lines that were sorted by something else have no order to keep. */
static void segment_sort_if_mixed(struct segment_line *first, const struct segment_line *end)
{
	size_t count = (size_t)(end - first), steps = 0;

	for (const struct segment_line *l = first + 1; l < end; l++)
		steps += segment_steps_back(l) && l->e->fact != FACT_CLOCK ? 1 : 0;
	if (steps > 2 + count / 8)
		qsort(first, count, sizeof(*first), segment_compare_times);
}

/* A step after a ring with equal times may be a mistake, or make up for time that a guest has lost.
 * Only the next ring can tell. */
static void segment_doubt_steps(struct segment_line *first, const struct segment_line *end)
{
	bool agreed = false, doubtful = false;

	for (struct segment_line *l = first; l < end; l++) {
		if (l->common || segment_starts(l)) {
			agreed = l->agreed;
			doubtful = false;
		}
		doubtful |= agreed && l->e->fact == FACT_CLOCK;
		l->doubtful = doubtful;
	}
}

/* The lines since the start get the time that the clock has after a step. qarbd logs that a moment
 * late, so a line before its own can already have the new time. */
static void segment_undo_steps(const struct segment_line *first, struct segment_line *end)
{
	int64_t by_ms = 0, ahead_ms = 0, until_ms = INT64_MAX;

	for (struct segment_line *l = end; l-- > first;) {
		int64_t step_ms = l->e->fact == FACT_CLOCK ? (int64_t)l->e->span_ms : 0;

		if (l->ms <= until_ms) {
			by_ms += ahead_ms;
			ahead_ms = 0;
		}
		if (step_ms != 0 && l->e->yes && !l->doubtful) {
			ahead_ms += step_ms;
			until_ms = l->ms - step_ms + TIMELINE_SKEW_MS;
		}
		l->ms += by_ms;
		by_ms -= l->e->yes ? 0 : step_ms;
		if (l > first && segment_starts(l) && !segment_is_boot(l - 1))
			by_ms = ahead_ms = 0;
	}
}

/* The time also goes back where two files were joined. The numbers of the rings tell that apart,
 * and without them only a boot speaks for the clock. */
static bool segment_clock_was_wrong(const struct segment_line *first, const struct segment_line *l,
				    const struct segment_line *end)
{
	const struct segment_line *before = l, *after = l;
	bool booted = segment_is_boot(l);

	for (; before > first && before[-1].e->fact != FACT_RING; before--)
		booted |= segment_is_boot(before - 1) && before[-1].ms + SEGMENT_SET_MS > l[-1].ms;
	while (after < end && after->e->fact != FACT_RING)
		after++;
	if (before == first || after == end)
		return booted;
	return after->e->ring.seq > before[-1].e->ring.seq;
}

/* A clock that is behind at a boot usually catches up in one step. The lines until then are put
 * just before the next one. */
static void segment_catch_up(struct segment_line *boot, const struct segment_line *end)
{
	struct segment_line *set = boot;
	int64_t by_ms = boot[-1].ms - boot->ms;

	while (set < end && set->ms < boot[-1].ms)
		set++;
	if (set[-1].ms > boot->ms + SEGMENT_SET_MS)
		return;
	if (set < end) {
		set->cut = true;
		by_ms = set->ms - set[-1].ms;
	}
	for (struct segment_line *l = boot; l < set; l++) {
		l->ms += by_ms;
		l->behind = true;
	}
}

/* No ring follows these lines, so nothing shows whether they are as old as their time says. */
static void segment_mark_undated(struct segment_line *first, struct segment_line *end)
{
	struct segment_line *tail = end;

	for (struct segment_line *l = end - 1; l > first && l->e->fact != FACT_RING; l--)
		if (l->begins_log)
			tail = l;
	for (; tail < end; tail++)
		tail->e->undated = true;
}

/* While Corosync does not run, no qarbd logs a step. */
static void segment_cut_log(struct segment_line *first, struct segment_line *end)
{
	segment_doubt_steps(first, end);
	segment_undo_steps(first, end);
	first->cut = true;
	for (struct segment_line *l = first + 1; l < end; l++) {
		l->starts = segment_starts(l);
		l->cut |= l->starts || segment_steps_back(l);
		if (!segment_steps_back(l))
			continue;
		l->begins_log = !segment_clock_was_wrong(first, l, end);
		if (!l->begins_log && l->starts)
			segment_catch_up(l, end);
	}
	segment_mark_undated(first, end);
}

struct segment_lines segments_gather(const struct timeline *t)
{
	struct segment_lines all = { .line = calloc(t->count + 1, sizeof(*all.line)) };

	if (all.line == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	all.end = all.line;
	for (struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++)
		if (e->phrase != nullptr && e->node_id != 0)
			*all.end++ = (struct segment_line){ .e = e, .ms = (int64_t)e->at_ms };
	qsort(all.line, (size_t)(all.end - all.line), sizeof(*all.line), segment_compare_logs);
	for (struct segment_line *first = all.line, *end = first; first < all.end; first = end) {
		while (end < all.end && end->e->source == first->e->source &&
		       end->e->node_id == first->e->node_id)
			end++;
		segment_sort_if_mixed(first, end);
		first->begins_log = true;
	}
	return all;
}

void segments_cut(const struct segment_lines *all)
{
	for (struct segment_line *first = all->line, *end; first < all->end; first = end) {
		end = segments_end_of_log(first, all->end);
		segment_cut_log(first, end);
	}
}

struct segment_line *segments_end_of_log(struct segment_line *l, const struct segment_line *end)
{
	do
		l++;
	while (l < end && !l->begins_log);
	return l;
}
