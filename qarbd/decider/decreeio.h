/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Passes the decree on to the next decider, and to the service for the other members.
 * A decree is the vote that `qarbctl alone` gives when the missing nodes are declared off. */
#ifndef QARBD_DECIDER_DECREEIO_H
#define QARBD_DECIDER_DECREEIO_H

#include "qarbd/shared/shm.h"
#include "rules/decree.h"

#define DECREEIO_PATH "/run/qarb/alone"

struct decreeio {
	struct shm *m;
	struct decreeio_file *file; /* nullptr if it could not be mapped */
	bool has_put;
	struct shm_decree put;
	uint64_t heard_count;
};

void decreeio_open(struct decreeio *io, struct shm *m, const char *path);
/* returns: whether the previous decider has left a decree.  out: e, its event. */
bool decreeio_past(const struct decreeio *io, struct event *e);
/* returns: whether a member has reported a decree.  out: e, its event. */
bool decreeio_next(struct decreeio *io, uint64_t host_life, struct event *e);
/* Call this after each round of events. */
void decreeio_put(struct decreeio *io, const struct decree *d);

#endif
