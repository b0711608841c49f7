/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The rings give the lines their order, but no time of day: one wrong clock would move all that
 * came before it. So each burst of lines, between two long pauses, gets the time that most of its
 * own clocks showed.
 */
#include <stdlib.h>

#include "qarbctl/timeline/segments.h"

struct burst {
	size_t first, end;
	int64_t by_ms; /* from the times of the rings to the time of day */
	uint32_t votes;
};

static int burst_compare(const void *a, const void *b)
{
	int64_t x = segment_time(*(const struct segment_line *const *)a);
	int64_t y = segment_time(*(const struct segment_line *const *)b);

	return (x > y) - (x < y);
}

/* Each node votes with its first and its last line. In a tie, no clock is taken to have changed.
 * in: before_ms, the choice of the burst before. */
static void burst_vote(const struct timeline *t, struct segment_line *const *line, struct burst *b,
		       int64_t before_ms)
{
	const struct segment_line *voter[2 * NODES_MAX + 2] = {};
	size_t count = 2 * (size_t)t->node_count + 2;

	for (size_t i = b->first; i < b->end; i++) {
		size_t n = 2 *
			   (size_t)min_u32(node_names_index(t, line[i]->e->node_id), t->node_count);

		voter[n] = voter[n] != nullptr ? voter[n] : line[i];
		voter[n + 1] = line[i];
	}
	b->by_ms = before_ms;
	for (size_t i = 0; i < count; i++) {
		uint32_t votes = 0;
		int64_t by_ms;

		if (voter[i] == nullptr || voter[i]->behind)
			continue;
		by_ms = -segment_shift(voter[i]);
		for (size_t k = 0; k < count; k++)
			if (voter[k] != nullptr &&
			    llabs(segment_shift(voter[k]) + by_ms) <= TIMELINE_SKEW_MS)
				votes++;
		if (votes > b->votes ||
		    (votes == b->votes && llabs(by_ms - before_ms) < llabs(b->by_ms - before_ms))) {
			b->votes = votes;
			b->by_ms = by_ms;
		}
	}
}

static bool burst_overlaps(struct segment_line *const *line, const struct burst *b)
{
	return segment_time(line[b->first]) + b->by_ms <
	       segment_time(line[b->first - 1]) + b[-1].by_ms + TIMELINE_REACTION_MS;
}

/* Of two bursts that would change places, one had wrong clocks: that with fewer votes, or else
 * that which the rings and the logged steps contradict more. */
static void burst_join(struct burst *earlier, const struct burst *later)
{
	if (later->votes > earlier->votes ||
	    (later->votes == earlier->votes && llabs(later->by_ms) < llabs(earlier->by_ms))) {
		earlier->votes = later->votes;
		earlier->by_ms = later->by_ms;
	}
	earlier->end = later->end;
}

void bursts_date(const struct timeline *t, struct segment_line **line, size_t lines)
{
	struct burst *burst = nullptr;
	size_t count = 0;

	if (lines != 0)
		qsort(line, lines, sizeof(*line), burst_compare);
	for (size_t first = 0, end = 1; first < lines; first = end++) {
		while (end < lines &&
		       segment_time(line[end]) <= segment_time(line[end - 1]) + TIMELINE_LONGEST_MS)
			end++;
		burst = timeline_grow(burst, count, sizeof(*burst));
		burst[count] = (struct burst){ .first = first, .end = end };
		burst_vote(t, line, &burst[count], count != 0 ? burst[count - 1].by_ms : 0);
		for (count++; count > 1 && burst_overlaps(line, &burst[count - 1]); count--)
			burst_join(&burst[count - 2], &burst[count - 1]);
	}
	for (size_t b = 0; b < count; b++)
		for (size_t i = burst[b].first; i < burst[b].end; i++)
			line[i]->by_ms += burst[b].by_ms;
	free(burst);
}
