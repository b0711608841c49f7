/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The checks process runs this node's heuristics when they are due, and publishes the node's
 * fitness. Each run is a separate process (checkrun.h), so this process never waits for a check.
 */
#ifndef QARBD_CHECKS_CHECKER_H
#define QARBD_CHECKS_CHECKER_H

#include "sys/checkrun.h"
#include "qarbd/shared/shm.h"

struct checker {
	struct shm *m;
	uint64_t config_count;
	struct heuristics now; /* the checks in force */
	struct check_states states;
	struct fitness published;
	struct checkrun run[CHECKS_MAX];
	uint64_t due_ms[CHECKS_MAX]; /* when each check starts next */
};

/* The main function of the process. It returns when the process must exit. */
void checker_run(struct shm *m);

/* Apply a new list of checks. Unchanged checks keep running. in: next, which may be c->now. */
void checker_take(struct checker *c, const struct heuristics *next, uint64_t now_ms);
/* Collect finished checks, and start those that are due. */
void checker_round(struct checker *c, uint64_t now_ms);
/* returns: when to call checker_round() again. */
uint64_t checker_due_ms(const struct checker *c);

#endif
