/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Computes failover times from a configuration, and suggests times for a cluster. */
#ifndef QARBCTL_PREDICT_TIMES_H
#define QARBCTL_PREDICT_TIMES_H

#include "rules/timing.h"
#include "wire/ipcwire.h"

enum {
	/* If corosync waits for the vote, Pacemaker may sleep for a second or two. On average a
	 * failover takes this much longer. */
	TIMES_LATE_COSTS_MS = 1000,
	TIMES_RETRANSMIT_MS = 200, /* Linux sends a packet again this long after its round trip */
	TIMES_LOSSES = 3,	   /* packets that one heartbeat may lose in a row */
	TIMES_SPLIT_ROUNDS = 12,   /* the decision of a split takes about nine */
	TIMES_JOIN_MS = 100,	   /* totem repeats its join each 50 ms, and that has to travel */
	TIMES_ROUND_TRIP_MS_MAX = 10000,
	TIMES_GATHER_MS =
		250, /* how long survivors take to end totem's wait after their decision */
};

/* What can determine dead_ms. */
/* clang-format off */
#define TIMES_BOUNDS(X) \
	X(TIMES_BY_TOKEN, "three quarters of the token: the survivors of a dead node agree before " \
			  "corosync's next membership") \
	X(TIMES_BY_DETECTION, "the largest value with which the survivors of a dead node agree " \
			      "before corosync's next membership") \
	X(TIMES_BY_LEAST, "the smallest value with which a busy machine does not look dead") \
	X(TIMES_BY_STORAGE, "enough for a heartbeat that takes twice as long as the slowest recent one") \
	X(TIMES_BY_FAILOVER, "with end_consensus it sets the failover, and how long a node may pause") \
	X(TIMES_BY_MOST, "the maximum") \
	X(TIMES_BY_LINE, "enough for a heartbeat that loses three packets in a row") \
	X(TIMES_BY_QNETD, "three quarters of the token")
/* clang-format on */
enum times_bound { TIMES_BOUNDS(ROW_ID) };

struct times_suggestion {
	struct policy policy;	/* dead_ms, timeout, sync_timeout and what follows from them */
	enum times_bound bound; /* what determined dead_ms */
};

/* in: now, of which the times of totem count, and with end_consensus also dead_ms.
 * in: slowest_beat_ms of the storage, 0: not known.
 * out: s; s->policy passes timing_check(). */
void times_suggest(const struct policy *now, uint32_t slowest_beat_ms, struct times_suggestion *s);

/* How long a heartbeat to a witness takes if it loses TIMES_LOSSES packets. */
uint64_t times_line_beat_ms(uint64_t round_trip_ms);
/* Like times_suggest(), for a line with a round trip of up to TIMES_ROUND_TRIP_MS_MAX. s->policy
 * has a longer token or consensus if a survivor could otherwise lose its quorum. */
void times_suggest_line(const struct policy *now, uint32_t round_trip_ms,
			struct times_suggestion *s);

/* How long a round with a bucket takes. */
struct times_rounds {
	uint32_t median_ms, worst_ms;
};

/* returns: now, with dead_ms, interval_ms, timeout and sync_timeout raised to what these rounds
 * need. The other times of qarb have their defaults then. The token stays. */
struct policy times_for_store(const struct policy *now, struct times_rounds rounds);

/* The requests that a cluster sends to a bucket in a month. */
struct times_month {
	uint64_t writes, reads;
	double usd; /* at the prices of Amazon S3 Standard in us-east-1 */
};

/* in: pace_ms, from one round to the next. */
struct times_month times_month(uint32_t nodes, uint32_t pace_ms);

/* When a node dies, the survivors try to agree on a grant before corosync forms the next ring. If
 * they succeed, corosync does not wait for the vote. The times count from the power loss. */
struct times_advance {
	uint64_t takeover_ms; /* of the dead node */
	uint64_t decided_ms;  /* the latest time at which the survivors agree */
	uint64_t ring_ms;     /* the earliest time at which the next ring forms */
	uint64_t failover_ms; /* when the survivors have the vote */
	/* The decision: three rounds of the leader and one heartbeat of the others, or interval_ms
	 * if the time of a heartbeat is not known. */
	uint64_t round_trips_ms;
	bool in_time;
	bool ended;	     /* with end_consensus, the next ring forms before ring_ms */
	uint64_t missing_ms; /* by how much the decision misses the next ring; 0: in time */
	uint64_t raise_ms;   /* advised increase for a shorter failover, or 0 */
	bool by_token;	     /* raise_ms is for totem.token; if false, for totem.consensus */
};

/* in: takeover_ms, takeover time of the dead node; beat_ms, slowest heartbeat, 0: not known. */
struct times_advance times_advance(const struct policy *p, uint64_t takeover_ms, uint32_t beat_ms);

/* The longest faults that cause no fencing and stop no service, as lower bounds. */
struct times_tolerance {
	uint64_t link_cut_ms, node_pause_ms, arbiter_pause_ms;
};

/* in: links; if they are not known, corosync's defaults are assumed. */
struct times_tolerance times_tolerance(const struct policy *p, struct link_times links,
				       bool self_fences);
/* The same for a running qarbd, as far as its own node shows. */
struct times_tolerance times_running_tolerance(const struct ipc_status *s);
/* returns: the shortest token that tolerates this silence, with knet_quick_timers() and the default
 * consensus.  in: within_dead_ms, whether a node is also removed after dead_ms. */
uint32_t times_token_for(uint32_t silence_ms, bool within_dead_ms);
/* link_cut_ms with end_consensus, if the arbiters fail together with the cluster network. */
uint64_t times_one_path_cut_ms(const struct policy *p, struct link_times links);

/* in: beat_us, the duration of the slowest heartbeat.
 * returns: the smallest dead_ms that tolerates such a heartbeat, and the recommended dead_ms. Both
 * may be above DEAD_MS_MAX. */
uint64_t times_least_dead_ms(uint64_t beat_us);
uint64_t times_advised_dead_ms(uint64_t beat_us);

#endif
