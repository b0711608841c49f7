/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Turns what the other processes of the daemon publish into the core's events.
 *
 * The voter, the checks and the fence bridge publish states, so that a restarted decider finds
 * everything again. A feed remembers what it has passed to the core, and emits one event for each
 * difference. qarbd, the simulator and `qarbctl explain` all use it.
 */
#ifndef QARB_RULES_FEED_H
#define QARB_RULES_FEED_H

#include "model/event.h"
#include "model/fitness.h"
#include "rules/vote.h"

/* What the voter knows about corosync. */
struct voter_report {
	uint64_t host_life; /* the corosync instance; 0 if corosync is known to be gone */
	bool registered;
	bool connected; /* for status only: it does not show whether corosync is gone */
	bool quorate;
	struct ring_id ring;
	struct members members;
	bool peer_registered[NODES_MAX]; /* indexed like members.node_id */
	bool peer_casts[NODES_MAX];	 /* likewise: its device gives it the vote */
	bool peer_polls;		 /* the device of another member is alive */
	bool peer_votes;		 /* and gives it the vote */
	bool cast_vote;			 /* what votequorum counts for this node now */
	uint32_t quorum_votes;
	uint32_t expected_votes;
	uint32_t device_votes;
	bool listened; /* votequorum's listening socket was found when the voter connected */
	int32_t corosync_pid;
	uint64_t corosync_start;      /* start time from /proc/PID/stat, to detect a reused pid */
	char other_device[NAME_SIZE]; /* name of a foreign quorum device, or empty */
};

/* Everything that the fence bridge has reported. */
struct bridge_record {
	struct bridge_facts facts;
	uint32_t report_count;
	struct evict_report report[EVICT_ORDERS_MAX];
	struct fencings fenced;
};

/* Zero it and set `emit` and `user` for each new core. Call feed_config() first, then
 * feed_start(), then the others in any order. feed_bridge() may also precede feed_start(). */
struct feed {
	/* Must fill in the time and the entropy of e, and step the core. */
	void (*emit)(void *user, struct event *e);
	void *user;
	uint32_t node_id; /* of this node */
	/* What the core already knows. */
	struct voter_report voter;
	struct bridge_record bridge;
	uint32_t weight;
	uint32_t watchdog_ms;
	bool leaving;
};

/* in: short_lease, true if the long lease must not be used; watchdog_timeout_ms, as for
 * feed_watchdog(). */
void feed_config(struct feed *f, const struct policy *policy, const struct nodelist *nodes,
		 bool short_lease, uint32_t watchdog_timeout_ms);
/* in: h, the configured checks, or nullptr; left, what the previous decider left published (all
 * zero at the first start). */
void feed_start(struct feed *f, const struct heuristics *h, const struct voter_report *r,
		const struct publication *left);
void feed_corosync(struct feed *f, const struct voter_report *r);
void feed_weight(struct feed *f, uint32_t weight);
void feed_fitness(struct feed *f, const struct fitness *fitness);
void feed_bridge(struct feed *f, const struct bridge_record *r);
/* in: timeout_ms, the timeout of the watchdog device, or 0 if no watchdog is armed. */
void feed_watchdog(struct feed *f, const struct policy *policy, uint32_t timeout_ms);
void feed_leave(struct feed *f);

#endif
