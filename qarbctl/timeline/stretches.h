/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Cuts each node's log into stretches. Within one, the clock is not known to have changed, so the
 * times between its lines hold. Between two, only the order holds. */
#ifndef QARBCTL_TIMELINE_STRETCHES_H
#define QARBCTL_TIMELINE_STRETCHES_H

#include "qarbctl/timeline/timeline.h"

struct stretch_line {
	struct timeline_entry *e;
	int64_t ms;	 /* its time, without the steps that qarbd has logged */
	bool begins_log; /* it has no order with the line before it */
	bool cut;	 /* it begins a stretch */
	bool starts;	 /* and does so with a boot, or with the start of Corosync */
	bool behind;	 /* its clock has gone back, so `ms` only keeps the order */
	/* For clocks.c. */
	bool common;	 /* a ring that another node has logged, too */
	int64_t ring_ms; /* when that was formed; 0: not known yet */
	int64_t by_ms;	 /* what must be added to `ms` */
};

/* All lines of nodes, log by log. */
struct stretch_lines {
	struct stretch_line *line, *end;
};

/* in: t, whose entries are in the order of reading.  returns: the caller frees `line`. */
struct stretch_lines stretches_find(const struct timeline *t);
/* returns: the line that begins the next log, or the end. */
struct stretch_line *stretches_end_of_log(struct stretch_line *l, const struct stretch_line *end);

#endif
