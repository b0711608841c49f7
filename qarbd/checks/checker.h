/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The process that runs the checks of this node's fitness when they are due, and reports the
 * result. Each run is a process of its own (checkrun.h), so this one never waits for a check.
 */
#ifndef QARBD_CHECKS_CHECKER_H
#define QARBD_CHECKS_CHECKER_H

#include "sys/checkrun.h"
#include "qarbd/shared/shm.h"

struct checker {
	struct shm *m;
	uint64_t config_count;
	struct heuristics now; /* in force */
	struct check_states states;
	struct fitness published;
	struct checkrun run[CHECKS_MAX];
	uint64_t due_ms[CHECKS_MAX]; /* of the next start */
};

/* The process' whole life; returns when it must end. */
void checker_run(struct shm *m);

/* Take over new checks; unchanged ones go on. in: next, which may be c->now. */
void checker_take(struct checker *c, const struct heuristics *next, uint64_t now_ms);
/* Start what is due and take what has ended. */
void checker_round(struct checker *c, uint64_t now_ms);
/* returns: when something is due again. */
uint64_t checker_due_ms(const struct checker *c);

#endif
