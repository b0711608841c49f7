/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: the faults of a random schedule are recorded in order. Then the schedule runs again with
 * only some of them.
 *
 * Each remaining fault comes at its time, with its node and parameter. Nothing else is carried out
 * that the schedule chooses at random. At the time of each fault, left out or not, the random
 * streams are set to where they were. So with all faults the schedule is the same, event by event.
 * Without some of them it has other latencies for a while.
 */
#ifndef QARB_SIM_TAPE_H
#define QARB_SIM_TAPE_H

#include "tests/sim/world/world.h"

enum { TAPE_STREAMS = 9 };

struct fault {
	uint64_t at;
	uint64_t stream[TAPE_STREAMS]; /* where the random streams were */
	enum op op;
	enum how how;
	uint32_t node, param, arbiters;
	uint32_t late_v; /* the node that OP_CS_LEAVE cuts off */
	/* From 1. A gentle choice and what it plans, such as the return of a node, have one
	 * number. Without the return, the next fault would not come alone. */
	uint32_t number;
	bool done; /* in the schedule that runs; or was left out */
};

struct tape {
	struct fault *fault;
	uint32_t count, capacity, numbers;
	uint64_t final_frng;
	bool final; /* the schedule came to its last phase */
	/* To play it again: */
	bool play;
	bool *left_out; /* by number */
	/* Called after each fault; and with f nullptr when the phase w->plan.phase begins.  Or
	 * nullptr.
	 */
	void (*tell)(struct tape *t, const struct world *w, const struct fault *f);
	FILE *out;		 /* of tell */
	const struct fault *now; /* the one that is being carried out */
};

/* These functions are marked cold, so that they do not slow down ordinary schedules. */
#define TAPE_COLD [[gnu::cold]]

/* The schedule has been planned. Start to record w->tape, or to replay it. */
TAPE_COLD void tape_start(struct world *w);
TAPE_COLD void tape_free(struct tape *t);
TAPE_COLD void tape_alarm(struct world *w); /* OP_TAPE */
TAPE_COLD void tape_phase(struct world *w);
/* A fault is about to be carried out. returns: false if it is left out. */
TAPE_COLD bool tape_fault(struct world *w, enum how how, enum op op, const struct node *n,
			  uint32_t param, uint32_t arbiters);
TAPE_COLD void tape_done(const struct world *w);

#endif
