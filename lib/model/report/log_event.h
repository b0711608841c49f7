/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The events that the core logs. log_events.def lists them. */
#ifndef QARB_MODEL_REPORT_LOG_EVENT_H
#define QARB_MODEL_REPORT_LOG_EVENT_H

#include "base/util.h"
#include "model/node.h"

enum log_event_id {
#define LOG_EVENT(id, ...) id,
#include "model/report/log_events.def"
#undef LOG_EVENT
	LOG_EVENT_COUNT
};

/* The reasons for the voter's answer, with their word in the log and their text in the status.
 * IPC and the trace use the numbers, so add new rows at the end. */
/* clang-format off */
#define VOTE_REASONS(X) \
	X(REASON_NONE, "none", "starting: nothing is decided yet") \
	X(REASON_STARTING, "starting", "starting: no grant was accepted yet") \
	X(REASON_NOT_GRANTED, "not-granted", "the vote is granted to others") \
	X(REASON_REVOKED, "revoked", "the grant was revoked for another ring") \
	X(REASON_HOLD_PASSED, "hold-passed", "no heartbeat completed within hold_ms") \
	X(REASON_SYNC_TIMEOUT, "sync-timeout", "no decision within sync_timeout") \
	X(REASON_NO_ARBITER, "no-arbiter", "no majority of arbiters is reachable") \
	X(REASON_UNFIT, "unfit", "this node is not fit, but others are") \
	X(REASON_LEAVING, "leaving", "qarbd is shutting down") \
	X(REASON_POISONED, "poisoned", "poisoned by another node") \
	X(REASON_NOT_SHARED, "not-shared", "the other nodes use a different arbiter") \
	X(REASON_UNDECIDED, "undecided", "the new membership is not decided yet") \
	X(REASON_GRANTED, "granted", "granted") \
	X(REASON_ARBITERS_DIFFER, "arbiters-differ", \
	  "another node has more arbiters than this one") \
	X(REASON_COLD_START, "cold-start", \
	  "cold_start waits for other nodes, or one of them may serve alone")
/* clang-format on */
enum vote_reason { VOTE_REASONS(ROW_ID) REASON_COUNT };

struct log_event {
	enum log_event_id id;
	uint64_t a, b, c, d; /* in the order of log_event_type.value */
};

/* A log event with what is needed to name its ring and the nodes of its slots. */
struct log_event_record {
	uint64_t now_ms;
	uint32_t arbiter_index; /* ARBITERS_MAX: all of several arbiters */
	struct log_event log;
	struct ring_id ring; /* is named only if it has the event's sequence number */
	struct slot_map map;
};

/* The levels of syslog, in its order. qarbd(8) says what each one is used for. */
enum log_level { LEVEL_CRIT = 0, LEVEL_ERR, LEVEL_WARNING, LEVEL_NOTICE, LEVEL_INFO, LEVEL_DEBUG };

/* The column "kind" of `qarbctl timeline`. */
enum timeline_kind {
	TIMELINE_RING = 0,
	TIMELINE_QUORUM,
	TIMELINE_VOTE,
	TIMELINE_GRANT,
	TIMELINE_NODE,
	TIMELINE_ARBITER,
	TIMELINE_FENCING,
	TIMELINE_DAEMON,
	TIMELINE_KIND_COUNT
};

enum log_event_value_kind {
	VALUE_NUMBER = 0,
	VALUE_MS,
	VALUE_RING, /* a ring's sequence number */
	VALUE_HEX,
	VALUE_NODE,  /* a node id */
	VALUE_SLOT,  /* a slot index */
	VALUE_SLOTS, /* one bit per slot */
	VALUE_REASON,
	VALUE_SELF_ACT,
	VALUE_RC, /* from here on, values have blanks and are quoted */
	VALUE_EVICT_WHY,
	VALUE_EVICT_GATE,
};

enum log_event_flag {
	PER_ARBITER = 1, /* the log line names the arbiter */
	THROTTLED = 2,	 /* a lasting failure can repeat the event, so it is logged once a minute */
};

enum { LOG_EVENT_VALUES = 4 };

/* A row of log_events.def. Its line is `word: advice arbiter=NAME key=value ... msg="sentence"`. */
struct log_event_type {
	enum log_level level;
	const char *word;
	uint32_t flags;
	const char *sentence;	    /* may contain {arbiter} and {key}, but no double quote */
	const char *qnetd_sentence; /* replaces it if the arbiter is a qnetd; may be nullptr */
	struct {
		const char *key; /* nullptr: the value is not shown */
		enum log_event_value_kind kind;
	} value[LOG_EVENT_VALUES];
	const char *advice;
	enum timeline_kind timeline;	      /* 0: `qarbctl timeline` does not show the event */
	const struct log_event_type *if_zero; /* is logged instead if the first value is 0 */
};

extern const struct log_event_type log_event_types[LOG_EVENT_COUNT];

#endif
