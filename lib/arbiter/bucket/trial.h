/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tests whether an object store can be an arbiter (B8 and B10 in doc/protocol.md#buckets), and
 * measures its rounds. It writes only objects of its own, so a cluster may run meanwhile.
 */
#ifndef QARB_ARBITER_BUCKET_TRIAL_H
#define QARB_ARBITER_BUCKET_TRIAL_H

#include <stdbool.h>
#include <stdint.h>

#include "arbiter/bucket/storekey.h"
#include "model/failure.h"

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

enum { TRIAL_ROUND_COUNT = 20, TRIAL_WHY_SIZE = 400 };

struct trial {
	enum trial_step passed; /* how many have; so also the step that failed */
	enum arbiter_failure failure;
	char why[TRIAL_WHY_SIZE];
	bool bare_etags;		 /* the store needs ETags without their quotes */
	char expiry[STOREKEY_DATE_SIZE]; /* of a SAS, or empty */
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

/* This takes about 80 round trips and 2 s.
 * in: address, with a prefix; dir, of the credentials.  out: t.
 * returns: whether the store has passed. */
bool trial_run(const char *address, const char *dir, struct trial *t);

#endif
