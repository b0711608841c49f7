/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The decider's side of lib/pair, which takes the place of the core if the arbiter is a
 * corosync-qnetd. It carries out the rules' output, and feeds them the inputs that the core does
 * not have.
 */
#ifndef QARBD_DECIDER_PAIRIO_H
#define QARBD_DECIDER_PAIRIO_H

#include "pair/pair.h"
#include "qarbd/shared/shm.h"

#define PAIRIO_PATH "/run/qarb/pair"

/* Zero it, and call pairio_open() and pairio_start(). */
struct pairio {
	struct shm *m;
	struct pairio_file *file; /* what outlasts this process and the daemon; may be NULL */
	struct pair pair;
	struct pair_output out;
	uint64_t broken; /* the connection of which an order was lost */
	uint64_t reported_broken;
};

/* This may block. A failure is logged, and only costs the vote at the next restart. */
void pairio_open(struct pairio *io, const char *path);
void pairio_start(struct pairio *io, struct shm *m, const struct identity *me);
void pairio_step(struct pairio *io, const struct event *e);
/* Pass on all waiting hellos and news of the server. */
void pairio_feed(struct pairio *io, const struct voter_report *voter);

#endif
