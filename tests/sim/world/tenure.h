/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: what surrounds the core's tenure. tenure.c has the memory in /run, the file of the pledge
 * and the notes. snapshot.c takes a whole node back to an earlier moment.
 */
#ifndef QARB_SIM_TENURE_H
#define QARB_SIM_TENURE_H

#include "core/arb.h"
#include "tests/sim/world/random.h"

struct ev;
struct node;
struct snapshot;
struct world;

struct tenure_world {
	bool known;    /* the daemons of this release get EVENT_TENURE_PAST */
	bool favoured; /* the settings were chosen to allow tenure */
	struct rng rng;
};

struct note_queue {
	struct tenure_note note[16];
	uint32_t count;
};

/* The files of a node that matter to tenure. */
struct backup {
	uint32_t heir_id;
	uint64_t pledge_seq;
	uint64_t ring_seq;
};

struct tenure_node {
	bool older;	      /* its daemon is of a release without tenure */
	bool older_installed; /* its next daemon will be */
	struct tenure_memory memory;
	struct pledge wanted; /* in the daemon's shared memory */
	uint32_t heir_id;     /* in the file */
	uint64_t pledge_seq;  /* the same */
	uint64_t store_at;    /* when the file follows `wanted`; 0: nothing is to be stored */
	uint32_t store_ms;    /* how much longer than usual that takes */
	bool store_fails;
	struct note_queue out, in;
	bool service_due;	/* an EV_TENURE is queued */
	uint64_t declared_life; /* the corosync that `qarbctl alone` has yet to get the vote for */
	struct backup backup;
	struct snapshot *snapshot; /* may be NULL */
};

/* tenure.c */
bool tenureio_is_known(const struct world *w, const struct node *n);
void tenureio_daemon_starts(struct world *w, struct node *n);
void tenureio_decider_starts(struct world *w, struct node *n);
/* After a step of the core, and before its other actions. */
void tenureio_step(struct world *w, struct node *n, const struct actions *out);
void tenureio_event(struct world *w, struct node *n); /* EV_TENURE */

/* snapshot.c: only for stories, at a moment without I/O */
void snapshot_take(struct world *w, struct node *n);
void snapshot_revert(struct world *w, struct node *n);

#endif
