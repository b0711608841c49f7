/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs a program of the administrator when an arbiter is lost, and when it is back
 * (quorum.device.qarb.on_arbiter). This is a part of the process that runs checks. Each
 * second it requests the state that `qarbctl status` shows. The deciding process knows
 * nothing of the program.
 */
#ifndef QARBD_CHECKS_ARBHOOK_H
#define QARBD_CHECKS_ARBHOOK_H

#include "sys/checkrun.h"
#include "config/config.h"
#include "qarbd/shared/shm.h"

enum {
	ARBHOOK_LOOK_MS = 1000,	    /* between two looks at the arbiters */
	ARBHOOK_TIMEOUT_MS = 30000, /* then the program is killed, with all that it started */
	ARBHOOK_LOOKS = 2, /* this many looks must agree, so that a short pause is no loss */
	ARBHOOK_LOOKS_AT_START = 10,
};

/* The last state of an arbiter that the program was run for. */
enum arbhook_state { ARBHOOK_UNKNOWN = 0, ARBHOOK_WORKS, ARBHOOK_LOST };

struct arbhook {
	struct shm *m;
	uint64_t asked; /* the report that was asked for */
	uint64_t due_ms;
	uint32_t timeout_ms;	      /* of a run */
	uint32_t looks[ARBITERS_MAX]; /* looks in a row that contradict the state below */
	enum arbhook_state state[ARBITERS_MAX];
	struct config config;
	struct arb_status status;
	struct checkrun run; /* one at a time */
	uint32_t of;	     /* the arbiter that it is about */
};

void arbhook_open(struct arbhook *h, struct shm *m);
/* Look at the arbiters when that is due, take what has ended, and start what is to be run. */
void arbhook_round(struct arbhook *h, uint64_t now_ms);
/* returns: when something is due again; UINT64_MAX: no program is configured. */
uint64_t arbhook_due_ms(const struct arbhook *h);

#endif
