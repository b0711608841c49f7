/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the invariants of both deciders share. */
#ifndef QARB_TESTS_TOOLS_HOOKS_INVARIANTS_H
#define QARB_TESTS_TOOLS_HOOKS_INVARIANTS_H

#include <stdlib.h>

#include "base/check.h"
#include "base/mutant.h"
#include "rules/decree.h"

/* A deliberate fault must be found by a judge, so the invariants leave it alone. The variable is
 * for the tests which show that they can fail. */
static inline bool invariants_apply(void)
{
	return !MUTANT_SELECTED || getenv("QARB_CHECK_MUTANTS") != nullptr;
}

/* A decree is for the present ring, and runs out if the decider hangs or it is not needed. */
static inline void invariants_check_decree(const struct decree *d, const struct view *view,
					   uint64_t now_ms)
{
	if (!decree_votes(d)) {
		CHECK(d->extra_votes == 0);
		return;
	}
	CHECK(!ring_none(&view->ring) && ring_same(&d->scope.ring, &view->ring));
	CHECK(now_ms < d->until_ms && d->until_ms <= now_ms + DECREE_LEASE_MS);
	CHECK(now_ms < d->needed_ms + DECREE_SETTLE_MS);
}

#endif
