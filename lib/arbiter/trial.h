/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The result of testing whether a store can be an arbiter. */
#ifndef QARB_ARBITER_TRIAL_H
#define QARB_ARBITER_TRIAL_H

#include <stdint.h>

#include "model/report/failure.h"

/* Each step with its word in JSON, and what it shows. They run in this order. */
/* clang-format off */
#define TRIAL_STEPS(X) \
	X(TRIAL_ACCESS, "access", "an object can be written and read") \
	X(TRIAL_HISTORY, "history", "no versions, replication or expiry are announced") \
	X(TRIAL_CONDITIONS, "conditions", "a write with a wrong or an old ETag is refused") \
	X(TRIAL_LATE_WRITE, "late-write", "a write that arrives late cannot undo a newer one") \
	X(TRIAL_RACE, "race", "of several writes at once, at most one succeeds") \
	X(TRIAL_ROUNDS, "rounds", "writes in a row are not throttled, and each is read back")
/* clang-format on */
enum trial_step { TRIAL_STEPS(ROW_ID) TRIAL_STEP_COUNT };

enum { TRIAL_ROUND_COUNT = 20, TRIAL_WHY_SIZE = 400, TRIAL_DATE_SIZE = 32 };

struct trial {
	enum trial_step passed; /* how many have; so also the step that failed */
	enum arbiter_failure failure;
	char why[TRIAL_WHY_SIZE];
	bool bare_etags;	      /* the store needs ETags without their quotes */
	char expiry[TRIAL_DATE_SIZE]; /* of a SAS, or empty */
	/* A round is a write, and then two reads side by side, on open connections. */
	uint32_t best_round_ms, median_round_ms, worst_round_ms;
};

/* returns: whether the store itself is unfit. Otherwise the trial has passed, or could not be
 * completed. */
static inline bool trial_refuses_store(const struct trial *t)
{
	return t->failure == FAILURE_CONDITIONS_IGNORED || t->failure == FAILURE_UNSUITABLE ||
	       t->failure == FAILURE_THROTTLED;
}

#endif
