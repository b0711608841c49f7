/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qarbctl timeline merges the events of flight recorders (timelinetrace.c) and logs (timelinelog.c)
 * by the time of day.
 */
#ifndef QARBCTL_TIMELINE_TIMELINE_H
#define QARBCTL_TIMELINE_TIMELINE_H

#include "qarbctl/shared/ctl.h"
#include "wire/logline.h"

/* The type of an event, used to find the failover and to drop repetitions. The comments name the
 * fields of struct timeline_entry that are set. */
enum timeline_fact {
	FACT_NONE = 0,
	FACT_RING,     /* ring, members; timeline_settle() adds lost */
	FACT_INSTANCE, /* instance: the corosync instance that has started */
	FACT_QUORATE,  /* yes */
	FACT_POLL,     /* ring, yes: corosync has accepted this vote */
	FACT_LEFT,     /* ring, lost: these nodes have left, according to a log */
	FACT_DEAD,     /* about: the node; seen_ms: when its slot changed last */
	FACT_FENCED,   /* about: the node; yes: it was fenced */
};

struct timeline_entry {
	uint64_t at_ms;	      /* since 1970 */
	uint64_t order;	      /* orders events of the same millisecond */
	uint32_t node_id;     /* the node that recorded it */
	char host[NAME_SIZE]; /* from a log, if node_id is not known */
	enum timeline_kind kind;
	enum timeline_fact fact;
	struct ring_id ring;
	struct members members;
	struct members lost;
	uint32_t about;
	uint64_t seen_ms;
	uint64_t instance;
	bool yes;
	char text[SENTENCE_SIZE];
};

struct timeline {
	struct config names; /* of nodes and arbiters; empty where they are not known */
	size_t count;
	uint64_t added; /* never decreases */
	struct timeline_entry *entry;
	bool reading_given; /* the files are those of the command line */
	uint32_t own_id;    /* of this node; 0: not known */
};

/* The part of the timeline that is shown. Times are in ms since 1970, or 0 if unknown. */
struct timeline_window {
	size_t first;
	size_t end;	  /* one past the last entry */
	uint64_t zero_ms; /* milliseconds count from here */
	bool seen;	  /* zero_ms is the last sign of life of the lost node */
	struct members lost;
	uint64_t ring_ms;
	uint64_t vote_ms;
	uint64_t fenced_ms;
};

/* returns: a new entry for the caller to fill in. */
struct timeline_entry *timeline_add(struct timeline *t, enum timeline_kind kind, uint64_t at_ms);

/* Read a trace. Corrupt lines are reported, and any other given file ends the program. */
void timelinetrace_read(struct timeline *t, FILE *f, const char *path);
/* Sort the events, drop repetitions, and determine which nodes joined and left. */
void timeline_settle(struct timeline *t);

/* Read the output of `journalctl -o short-unix`.
 * returns: RC_OK | RC_SYNTAX: the first line has another format. */
RC_MUST_CHECK enum rc timelinelog_read(struct timeline *t, FILE *f);
/* Read this node's journal, if it exists and is readable. */
void timelinelog_read_journal(struct timeline *t, uint64_t from_ms, uint64_t to_ms);

/* Choose the entries to show: those since since_ms or, if that is 0, those of the last failover.
 * returns: whether there are any. */
bool timeline_choose(const struct timeline *t, uint64_t since_ms, struct timeline_window *w);

void timeline_emit(const struct timeline *t, const struct timeline_window *w,
		   enum command_form form);

#endif
