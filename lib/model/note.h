/* SPDX-License-Identifier: GPL-2.0-or-later */
/* model: the events that the core logs. note_table.h lists them. */
#ifndef QARB_MODEL_NOTE_H
#define QARB_MODEL_NOTE_H

#include <stdint.h>

enum note_id {
#define LOG_EVENT(id, ...) id,
#include "model/note_table.h"
#undef LOG_EVENT
	NOTE_COUNT
};

enum vote_reason {
	REASON_NONE = 0,
	REASON_STARTING,     /* no corosync, or no ring yet */
	REASON_NOT_GRANTED,  /* the accepted grant does not name this node */
	REASON_REVOKED,	     /* the grant was revoked in favour of another ring */
	REASON_HOLD_PASSED,  /* no round was completed within the lease */
	REASON_SYNC_TIMEOUT, /* no decision within corosync's sync_timeout */
	REASON_NO_ARBITER,   /* no majority of arbiters is reachable */
	REASON_UNFIT,	     /* other nodes are fit */
	REASON_LEAVING,
	REASON_POISONED,
	REASON_NOT_SHARED,
	REASON_UNDECIDED,
	REASON_GRANTED,
	REASON_ARBITERS_DIFFER, /* another node of the ring has more arbiters than this one */
	REASON_COLD_START,	/* cold_start denies this ring the first vote */
	REASON_COUNT
};

struct note {
	enum note_id id;
	uint64_t a, b, c, d; /* in the order of note_type.value */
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

enum note_value_kind {
	VALUE_NUMBER = 0,
	VALUE_HEX,
	VALUE_NODE,  /* a node id */
	VALUE_SLOTS, /* one bit per slot */
	VALUE_REASON,
	VALUE_RC,
	VALUE_EVICT_WHY,
	VALUE_EVICT_GATE,
	VALUE_SELF_ACT,
};

enum note_flag {
	PER_ARBITER = 1, /* the log line names the arbiter */
	THROTTLED = 2,	 /* a lasting failure can repeat the event, so it is logged once a minute */
};

enum { NOTE_VALUES = 4 };

/* A row of note_table.h. Its log line is `word: advice arbiter=NAME key=value ...`. */
struct note_type {
	enum log_level level;
	const char *word;
	uint32_t flags;
	struct {
		const char *key; /* NULL: the value is not shown */
		enum note_value_kind kind;
	} value[NOTE_VALUES];
	const char *advice;
	struct {
		enum timeline_kind kind;
		const char
			*text; /* may contain {arbiter} and {key}; NULL: the event is not shown */
	} timeline;
	const struct note_type *if_zero; /* is logged instead if the first value is 0 */
};

extern const struct note_type note_types[NOTE_COUNT];

#endif
