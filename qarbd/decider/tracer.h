/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The decider's side of the flight recorder. Every event and action goes as a line of text
 * into the queue that the service writes to a file. A trace begins with a `begin` line, or with a
 * `snapshot` line that holds the whole state of the core. So any file that starts with one of them
 * can be replayed.
 */
#ifndef QARBD_DECIDER_TRACER_H
#define QARBD_DECIDER_TRACER_H

#include "core/arb.h"
#include "qarbd/shared/shm.h"
#include "wire/traceline.h"

struct tracer {
	struct shm *m;
	bool broken; /* a line was lost: write nothing until the next snapshot */
	uint64_t snapshot_done;
	struct traceline state;
	char line[TRACELINE_SIZE];
};

void tracer_start(struct tracer *t, struct shm *m, const struct identity *me);
/* Record an event and its actions. in: a, the state after the step. */
void tracer_step(struct tracer *t, const struct arb *a, const struct event *e,
		 const struct actions *actions);

/* Format the `snapshot` line: the bytes of *a in hexadecimal, with runs of zeros written as `zN.`.
 * returns: its length including the newline, or 0 if it does not fit. */
size_t tracer_snapshot(const struct arb *a, char *line, size_t size);

#endif
