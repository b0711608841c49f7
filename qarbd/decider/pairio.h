/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The decider's side of what only lib/pair has: its memory, its hellos, and the qnetd's worker. */
#ifndef QARBD_DECIDER_PAIRIO_H
#define QARBD_DECIDER_PAIRIO_H

#include "pair/pair.h"
#include "qarbd/shared/shm.h"

#define PAIRIO_PATH "/run/qarb/pair"

/* Zero it, and call pairio_open(). */
struct pairio {
	struct shm *m;
	struct pairio_file *file; /* what outlasts this process and the daemon; may be nullptr */
	struct pair_votequorum votequorum; /* as last passed on */
	bool has_ordered;		   /* in this step */
	uint64_t broken;		   /* the connection of which an order was lost */
	uint64_t reported_broken;
};

/* This may block. A failure is logged, and only costs the vote at the next restart. */
void pairio_open(struct pairio *io, struct shm *m, const char *path);
/* Fill e with what earlier deciders have left. */
void pairio_past(const struct pairio *io, struct event *e);
/* Fill e with the next waiting event. returns: false if there is none. */
bool pairio_next(struct pairio *io, const struct voter_report *voter, struct event *e);

/* Call these after each step: before its actions, for each ACTION_QNETD and ACTION_PAIR_HELLO,
 * and after its actions. */
void pairio_remember(struct pairio *io, const struct pair *p);
void pairio_apply(struct pairio *io, const struct action *a);
void pairio_finish(struct pairio *io, const struct pair *p);

#endif
