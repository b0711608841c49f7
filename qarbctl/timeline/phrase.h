/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the row of phrases.def for a line of a log. */
#ifndef QARBCTL_TIMELINE_PHRASE_H
#define QARBCTL_TIMELINE_PHRASE_H

#include <stddef.h>
#include <stdint.h>

#include "model/limits.h"
#include "model/report/log_event.h"

/* What an event means for an incident. The comments name fields of struct timeline_entry. */
enum timeline_fact {
	FACT_NONE = 0,
	FACT_BOOT,	/* the machine has booted */
	FACT_START,	/* Corosync starts */
	FACT_END,	/* Corosync or the machine ends; yes: cleanly */
	FACT_PACEMAKER, /* Pacemaker runs on the node */
	FACT_TOKEN,	/* the token is lost, after span_ms */
	FACT_RING,	/* a new ring, with the nodes that it has joined and lost */
	FACT_NO_LEAVE,	/* lost: the nodes that did not leave that ring cleanly */
	FACT_VOTE,	/* yes: the ring has the vote */
	FACT_QUORUM,	/* yes: the node has quorum */
	FACT_DECISION,	/* the scheduler gives its reason for a fencing */
	FACT_SCHEDULED, /* a run of the scheduler has ended */
	FACT_REQUEST,	/* a fencing begins */
	FACT_FENCED,	/* a fencing has ended; yes: it has succeeded */
	FACT_WITHDRAWN, /* qarb no longer wants the node evicted */
	FACT_JOURNAL,	/* yes: the journal of this boot is persistent */
	FACT_CLOCK,	/* the clock was set by span_ms; yes: forward */
	FACT_DEAD,	/* only in a trace: the node writes no more heartbeats */
	FACT_INSTANCE,	/* only in a trace: span_ms identifies a run of Corosync */
	FACT_COUNT
};

enum phrase_use {
	/* What a line can explain. */
	WHY_FENCED = 1 << 0,	/* why a node was fenced that was not lost before */
	WHY_SILENT = 1 << 1,	/* why Corosync gave a node up */
	WHY_LEFT = 1 << 2,	/* why a node left the membership cleanly */
	WHY_SHUT_DOWN = 1 << 3, /* the same, but only if the node was not fenced for it */
	WHY_STOPPED = 1 << 4,	/* why Pacemaker ended on a node that stayed a member */
	WHY_AWAY = 1 << 5,	/* why a node's Corosync does not come back */
	WHY_IDLE = 1 << 6,	/* why a node's Pacemaker does not come back */
	/* How it is read. */
	USE_YES = 1 << 7,      /* see enum timeline_fact */
	USE_PAUSE = 1 << 8,    /* it is logged at the end of the %m ms that it is about */
	USE_REPEATS = 1 << 9,  /* it is logged for each packet, so most are dropped */
	USE_RETRIES = 1 << 10, /* the program that asks for this fencing repeats it */
	USE_LATE = 1 << 11,    /* it explains a loss also if it is logged after the ring */
	USE_HIDDEN = 1 << 12,  /* the table of events leaves it out */
	USE_TRACED = 1 << 13,  /* the same, but only for times that a flight recorder covers */
};

/* A row of phrases.def: the head of a group, or a line. */
struct phrase {
	const char *code; /* nullptr: the group explains nothing */
	const char *brief;
	const char *meaning;
	bool symptom;
	const char *program; /* nullptr: this row is a head */
	const char *versions;
	enum timeline_kind kind;
	enum timeline_fact fact;
	uint32_t use;
	const char *pattern;
	const char *details;
};

extern const struct phrase phrases[];
extern const size_t phrase_count;

enum { PHRASE_WORD_SIZE = 256 };

/* What the placeholders of a pattern stood for. The others are empty or 0. */
struct phrase_values {
	char name[PHRASE_WORD_SIZE];
	char address[PHRASE_WORD_SIZE];
	char resource[PHRASE_WORD_SIZE];
	uint32_t node_id;
	uint32_t peer_id;
	uint64_t ms;
};

/* returns: the first row that matches the message, or nullptr. */
const struct phrase *phrase_find(const char *program, const char *message,
				 struct phrase_values *values);
/* returns: the head of the line's group, which has the code and the meaning. */
const struct phrase *phrase_group(const struct phrase *line);
/* returns: the head of the first group with this code, which must exist. */
const struct phrase *phrase_with_code(const char *code);

#endif
