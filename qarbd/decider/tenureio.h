/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The decider's side of tenure: the core's memory in /run, its notes and its pledge. */
#ifndef QARBD_DECIDER_TENUREIO_H
#define QARBD_DECIDER_TENUREIO_H

#include "qarbd/shared/shm.h"

#define TENUREIO_PATH "/run/qarb/tenure"

struct tenureio {
	struct shm *m;
	struct tenureio_file *file; /* may be NULL */
	uint64_t stored_count;
};

/* This may block. */
void tenureio_open(struct tenureio *io, struct shm *m, const char *path);
/* out: e, the EVENT_TENURE_PAST for a new core. */
void tenureio_past(const struct tenureio *io, struct event *e);
void tenureio_remember(struct tenureio *io, const struct tenure_memory *memory);
/* Carry out an ACTION_TENURE_NOTE or an ACTION_PLEDGE. */
void tenureio_apply(struct tenureio *io, const struct action *a);
/* returns: whether there was another event for the core. */
bool tenureio_next(struct tenureio *io, struct event *e);

#endif
