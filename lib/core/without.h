/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * core: the faulty behaviour that replaces a rule when a test switches the rule off
 * (base/mutant.h). These functions exist only in builds with MUTANT_ENABLE. In other builds RULE()
 * is constant, and the compiler drops the calls.
 */
#ifndef QARB_CORE_WITHOUT_H
#define QARB_CORE_WITHOUT_H

#include "base/mutant.h"
#include "core/arb.h"

struct contender;

/* Was the node fenced after its last block? */
bool without_silence(const struct arb *a, const struct peer *p);
/* All live members of the ring, including those that do not report it. */
uint64_t without_reports(const struct arb *a, const struct contender *w);
/* Count all members, whether or not they can cast. `old` has the slots of the last grant. */
void without_availability(const struct arb *a, uint64_t old, struct contender *c);

#endif
