/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Cuts each node's log into segments. Within one, the clock is not known to have changed, so the
 * times between its lines hold. Between two, only the order holds. */
#ifndef QARBCTL_TIMELINE_SEGMENTS_H
#define QARBCTL_TIMELINE_SEGMENTS_H

#include "qarbctl/timeline/timeline.h"

/* A smaller contradiction can come from whole seconds in a log, or from a busy node. */
enum { CLOCKS_DOUBT_MS = 3 * TIMELINE_SKEW_MS / 2 };

struct segment_line {
	struct timeline_entry *e;
	int64_t ms;	 /* its time, without the steps that qarbd has logged */
	bool begins_log; /* it has no order with the line before it */
	bool cut;	 /* it begins a segment */
	bool starts;	 /* and does so with a boot, or with the start of Corosync */
	bool behind;	 /* its clock has gone back, so `ms` only keeps the order */
	bool common;	 /* a ring that another node has logged, too */
	bool agreed;	 /* and with the same time */
	bool doubtful;	 /* its clock has changed by an unknown amount, or at an unknown moment */
	int64_t ring_ms; /* when a common ring was formed; 0: not known yet */
	int64_t by_ms;	 /* what must be added to `ms` */
};

/* All lines of nodes, log by log. */
struct segment_lines {
	struct segment_line *line, *end;
};

static inline int64_t segment_time(const struct segment_line *l)
{
	return l->ms + l->by_ms;
}

/* returns: by how much the line has moved from the time that it was logged with. */
static inline int64_t segment_shift(const struct segment_line *l)
{
	return segment_time(l) - (int64_t)l->e->at_ms;
}

/* in: t, whose entries are in the order of reading.  returns: the caller frees `line`. */
struct segment_lines segments_gather(const struct timeline *t);
/* The common rings must be marked. */
void segments_cut(const struct segment_lines *all);
/* returns: the line that begins the next log, or the end. */
struct segment_line *segments_end_of_log(struct segment_line *l, const struct segment_line *end);

/* rings.c: mark the common rings, cut the logs, and give these rings their time. */
void rings_date(const struct timeline *t, const struct segment_lines *all);
/* bursts.c: add to each `by_ms` what gives the time of day. */
void bursts_date(const struct timeline *t, struct segment_line **line, size_t lines);

#endif
