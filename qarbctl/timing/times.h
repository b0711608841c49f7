/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Computes failover times from a configuration, and suggests times for a cluster. */
#ifndef QARBCTL_TIMING_TIMES_H
#define QARBCTL_TIMING_TIMES_H

#include "model/timing.h"

enum {
	/* If corosync waits for the vote, Pacemaker may sleep for a second or two. On average a
	 * failover takes this much longer. */
	TIMES_LATE_COSTS_MS = 1000,
};

enum times_bound {
	TIMES_BY_TOKEN = 0, /* three quarters of the token */
	TIMES_BY_DETECTION, /* with a larger dead_ms the survivors would agree too late */
	TIMES_BY_LEAST,	    /* DEAD_MS_LEAST */
	TIMES_BY_STORAGE,   /* what the slowest heartbeat needs */
	TIMES_BY_MOST,	    /* DEAD_MS_MAX */
};

struct times_suggestion {
	struct policy policy;	/* dead_ms, timeout, sync_timeout and what follows from them */
	enum times_bound bound; /* what determined dead_ms */
};

/* in: token_ms, consensus_ms; slowest_beat_ms of the storage, 0: not known.
 * out: s; s->policy passes timing_check(). */
void times_suggest(uint32_t token_ms, uint32_t consensus_ms, uint32_t slowest_beat_ms,
		   struct times_suggestion *s);

/* The longest decision if no node is dead: nodes may report different rings for settle_ms, and a
 * heartbeat has just been missed. */
uint64_t times_worst_decision_ms(const struct policy *p);
/* How long corosync waits for a decision. */
uint64_t times_decision_limit_ms(const struct policy *p);

/* The survivors of a dead node agree on the disk that they may go on, before corosync has formed
 * the ring without that node. Then corosync does not wait for the vote. Both times count from the
 * loss of power. */
struct times_advance {
	uint64_t decided_ms; /* at the latest: the takeover time begins with the read that shows the
				last heartbeat */
	uint64_t ring_ms;    /* at the earliest */
	bool in_time;
	uint64_t missing_ms; /* 0 if it is in time */
	uint64_t raise_ms;   /* raise the token by this for a shorter failover; 0: do not */
	bool by_token;	     /* raise totem.token, else totem.consensus */
};

/* in: takeover_ms, takeover time of the dead node; beat_ms, slowest heartbeat, 0: not known. */
struct times_advance times_advance(const struct policy *p, uint64_t takeover_ms, uint32_t beat_ms);

/* From the loss of power of a node until the survivors have the vote.  in: as for times_advance().
 */
uint64_t times_failover_ms(const struct policy *p, uint64_t takeover_ms, uint32_t beat_ms);
/* The decision itself: three rounds of the leader and a heartbeat of the others. in: beat_ms,
 * slowest heartbeat; 0: not known, interval_ms is taken. */
uint64_t times_round_trips_ms(const struct policy *p, uint32_t beat_ms);

#endif
