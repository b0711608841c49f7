/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The recheck (protocol.md#fresh-checks). All checks run again when the ring changes, because
 * the fault that splits a cluster often cuts a node off from its clients too. Both deciders ask for
 * that with these rules. A request is named by its time.
 * The checks are the configured heuristics.
 */
#ifndef QARB_RULES_RECHECK_H
#define QARB_RULES_RECHECK_H

#include "model/config.h"

struct recheck {
	uint64_t asked_ms;	  /* the last request; 0: there was none */
	uint64_t open_ms;	  /* the first request since the last answer */
	uint64_t until_ms;	  /* no decision waits for the answer beyond this time */
	uint64_t broken_until_ms; /* totem has lost its token, and forms a ring by then */
	uint32_t member_count;	  /* of the last ring */
};

/* Fits the checks into corosync's times.
 * in: run_ms, of fitness_run_ms(); by_sbd, whether sbd limits sync_timeout.
 * returns: the check time, which is added to sync_timeout unless Pacemaker fences first. */
uint32_t recheck_time_ms(const struct policy *p, uint32_t run_ms, bool by_sbd);
/* How often the service looks whether totem has lost its token. */
uint32_t recheck_look_ms(const struct policy *p);

void recheck_ask(struct recheck *r, const struct fitness *f, uint64_t now_ms);
void recheck_token_lost(struct recheck *r, const struct fitness *f, const struct policy *p,
			uint64_t now_ms);
void recheck_new_ring(struct recheck *r, const struct fitness *f, uint32_t member_count,
		      uint64_t now_ms);
/* Are results still to come, and worth waiting for? */
bool recheck_is_open(const struct recheck *r, const struct fitness *f, uint64_t now_ms);

static inline bool recheck_ring_is_broken(const struct recheck *r, uint64_t now_ms)
{
	return now_ms < r->broken_until_ms;
}

#endif
