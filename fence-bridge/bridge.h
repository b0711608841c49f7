/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence bridge: decides when Pacemaker's fencer is asked, when it is asked again, when an order
 * is given up, and what is reported to the daemon. Pure: no clock, no library. The caller reports
 * events, and then takes actions with bridge_next() until there is none. qarbd decides who is
 * evicted (doc/protocol.md section 8). The rules here are: (1) One incarnation of a node is
 * fenced once. Before each request the history of the fencer is read, and a fencing that ended
 * after the order fulfils it. (2) An order counts only while qarbd repeats it and has the vote.
 * (3) A failed request is repeated after a growing pause, until the deadline of the order. Times
 * are CLOCK_BOOTTIME milliseconds, as in the messages.
 */
#ifndef QARB_FENCE_BRIDGE_BRIDGE_H
#define QARB_FENCE_BRIDGE_BRIDGE_H

#include "fence-bridge/cluster_state.h"
#include "fence-bridge/pending.h"
#include "wire/evictwire.h"

enum {
	BRIDGE_ENTRIES = NODES_MAX,
	BRIDGE_SEEN_MAX = 128, /* fencings that are not reported yet */
	BRIDGE_STALE_MS = 2 * EVICTWIRE_SYNC_MS,
	BRIDGE_PAUSE_MS = 1000, /* after the first failure; doubled after each further one */
	BRIDGE_PAUSE_MS_MAX = 8000,
	BRIDGE_ANSWER_MS = 15000, /* how long its answer may take after its own timeout */
	BRIDGE_ORPHAN_MS = PENDING_AGENT_MS,
	BRIDGE_NAME_MS = 5000, /* after so long a missing name counts as unknown */
};

enum bridge_phase {
	BRIDGE_FREE = 0,
	BRIDGE_WAITING,	 /* for the fencer, for facts, or for the end of a pause */
	BRIDGE_CHECKING, /* the history was asked for; token 0: it was read, ask for the fencing */
	BRIDGE_ASKED,	 /* the fencer works on it */
	BRIDGE_DONE,	 /* fenced, by any node */
	BRIDGE_GIVEN_UP,
	BRIDGE_WITHDRAWN, /* by the daemon, and no fencing is under way */
};

struct bridge_entry {
	enum bridge_phase phase;
	struct evict_order order; /* from the last answer that had it */
	bool listed;		  /* qarbd's last answer has it */
	uint64_t since_ms;	  /* of the order, as far as known */
	uint64_t phase_ms;	  /* time of that answer */
	uint64_t next_ms;	  /* WAITING: not before this time */
	uint64_t token;		  /* of the request that waits for its answer */
	uint32_t asked_count;	  /* requests made */
	uint32_t failed_count;
	bool pending_elsewhere;	    /* a fencing of the node is under way */
	char text[EVICT_TEXT_SIZE]; /* why it waits, failed or was given up; may be empty */
};

/* A fencing, from the history or a notification of the fencer. Pacemaker uses names. */
struct bridge_seen {
	char name[NAME_SIZE];
	char origin[NAME_SIZE];	     /* the node whose fencer leads it; empty: not known */
	struct fencing_seen fencing; /* node_id is set when it is reported */
};

struct bridge {
	bool fencer;	      /* connected */
	bool qarbd;	      /* qarbd has answered */
	uint64_t answered_ms; /* when */
	uint64_t token;
	bool history_wanted; /* the whole history must be read */
	uint64_t history_ms; /* not before this time */
	struct cluster_state cib;
	struct evict_answer answer;
	struct bridge_entry entry[BRIDGE_ENTRIES];
	uint32_t seen_count;
	uint32_t reported_count; /* how many of them are in the last sync */
	struct bridge_seen seen[BRIDGE_SEEN_MAX];
	struct pending_fencings pending;
};

enum bridge_action_type {
	BRIDGE_NOTHING = 0,
	BRIDGE_ASK_HISTORY, /* read the history of `name`, or of all if it is empty:
			     * bridge_take_fencing() for each fencing, then bridge_history() */
	BRIDGE_ASK_FENCE,   /* the answer is bridge_result() */
};

struct bridge_action {
	enum bridge_action_type type;
	uint64_t token;
	char name[NAME_SIZE];
	enum fence_action fence;
	uint32_t timeout_s;
	uint32_t tolerance_s; /* a fencing that ended so recently is good enough */
};

void bridge_init(struct bridge *b);
void bridge_set_cib(struct bridge *b, const struct cluster_state *f);
/* Take an answer of qarbd with RC_OK. */
void bridge_take_answer(struct bridge *b, uint64_t now_ms, const struct evict_answer *a);
/* The connection to qarbd is lost: no new request is made. */
void bridge_lose_qarbd(struct bridge *b);
void bridge_set_fencer(struct bridge *b, uint64_t now_ms, bool connected);
/* The history has changed: read it again. */
void bridge_reread_history(struct bridge *b);
/* The answer to BRIDGE_ASK_FENCE. */
void bridge_result(struct bridge *b, uint64_t now_ms, uint64_t token, bool ok, const char *text);
/* A fencing of any node, from a notification or from the history. */
void bridge_take_fencing(struct bridge *b, uint64_t now_ms, const struct bridge_seen *s);
/* The answer to BRIDGE_ASK_HISTORY is complete, or failed. */
void bridge_history(struct bridge *b, uint64_t now_ms, uint64_t token, bool ok);

/* returns: the next action; BRIDGE_NOTHING: none now. */
struct bridge_action bridge_next(struct bridge *b, uint64_t now_ms);
/* returns: when bridge_next() must be called at the latest; UINT64_MAX: no time limit. */
uint64_t bridge_deadline_ms(const struct bridge *b);
/* out: s, everything to report. After an answer bridge_take_answer() removes the reported
 * fencings. */
void bridge_make_sync(struct bridge *b, struct evict_sync *s);

/* in: name, that corosync has for this id. returns: NULL if Pacemaker has the same, else a line
 * that says what differs. */
const char *bridge_name_problem(const struct cluster_state *f, const char *name, uint32_t node_id);
/* in: f, of a cluster without fencing. returns: the property that switches it off. */
const char *bridge_disabled_text(const struct cluster_state *f);

#endif
