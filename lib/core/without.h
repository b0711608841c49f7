/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The faulty behaviour that replaces a rule when a test switches the rule off
 * (base/mutant.h). These functions are in tests/tools/hooks/without.c, which only builds with
 * MUTANT_ENABLE link. In other builds RULE() is constant, and the compiler drops the calls.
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
/* A decision ahead also applies to a ring that has only some of its nodes. */
bool without_whole_set(const struct members *all, const struct members *m);
/* Shorten a takeover time in one of several ways. */
uint64_t without_takeover_ms(const struct arb *a, struct timings t);
/* Every node has one vote. */
uint32_t without_votes(void);
/* Reverse one step of the ranking. */
bool without_ranking(bool above, enum rank_step step);
/* A revocation does not wait for the successor's nodes. */
void without_all_pending(struct agreed_state *v, const struct contender *successor);
/* A grant holds in any ring. */
bool without_ring(const struct arb *a, const struct agreed_state *v);
/* A vote lasts for an hour. */
uint32_t without_lease_ms(void);
/* The watchdog is fed whether or not rounds complete. */
uint64_t without_rounds_alive_ms(const struct arb *a);
/* The leader changes the slot map without a proposal. */
void without_agreement(struct arb *a, const struct slot_map *map);
/* A block of an earlier corosync instance is watched forever. */
bool without_adoption(const struct arb *a, const struct slot *block);
/* A restarted daemon forgets its predecessor's cast. */
void without_old_cast(struct arb *a);
/* A restarted daemon forgets its predecessor's poison orders. */
void without_old_poison(struct slot *own);

#endif
