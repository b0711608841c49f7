/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Qarbctl timeline. Puts events from flight recorders (timelinetrace.c) and logs
 * (timelinelog.c) in order, by the time of day.
 */
#ifndef QARBCTL_TIMELINE_TIMELINE_H
#define QARBCTL_TIMELINE_TIMELINE_H

#include "model/note.h"
#include "model/vote.h"
#include "qarbctl/shared/ctl.h"

enum { TIMELINE_TEXT_SIZE = 240 };

/* What happened, for the code that finds the failover and leaves out repetitions. */
enum timeline_fact {
	FACT_NONE = 0,
	FACT_RING,    /* ring, members; timeline_settle() adds lost */
	FACT_LIFE,    /* life: of the corosync that has started */
	FACT_QUORATE, /* yes */
	FACT_POLL,    /* ring, yes: corosync has taken this vote */
	FACT_LEFT,    /* ring, lost: these nodes have left, according to a log */
	FACT_DEAD,    /* about: the node; seen_ms: when its slot changed last */
	FACT_FENCED,  /* about: the node; yes: it was fenced */
	FACT_COUNT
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
	uint64_t life;
	bool yes;
	char text[TIMELINE_TEXT_SIZE];
};

struct timeline {
	struct config names; /* of nodes and arbiters; empty where they are not known */
	size_t count;
	size_t room;
	uint64_t added; /* never decreases */
	struct timeline_entry *entry;
	bool full;	 /* memory was short: events are missing */
	uint32_t own_id; /* of this node; 0: not known */
};

/* The part that is shown. Times are as `at_ms`; 0: not known. */
struct timeline_window {
	size_t first;
	size_t end;	  /* behind the last entry */
	uint64_t zero_ms; /* milliseconds count from here */
	bool seen;	  /* zero_ms is the last sign of life of the lost node */
	struct members lost;
	uint64_t ring_ms;
	uint64_t vote_ms;
	uint64_t fenced_ms;
};

/* returns: a new entry with these values, to be filled in; never NULL. */
struct timeline_entry *timeline_add(struct timeline *t, enum timeline_kind kind, uint64_t at_ms);
extern const char *const timeline_kind_words[TIMELINE_KIND_COUNT];
/* out: room.  returns: the node's name, or "node N" in room. */
const char *timeline_node(const struct timeline *t, uint32_t node_id, char room[NAME_SIZE]);
const char *timeline_who(const struct timeline *t, const struct timeline_entry *e,
			 char room[NAME_SIZE]);
void timeline_append(char text[TIMELINE_TEXT_SIZE], const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* Append the prefix and the names of the nodes. If there are no nodes, append nothing. */
void timeline_append_nodes(const struct timeline *t, char text[TIMELINE_TEXT_SIZE],
			   const char *prefix, const struct members *m);

/* Read a trace.  in: f, at its start.  out: why, unless RC_OK.
 * returns: RC_OK | RC_PARTIAL: some lines are damaged | RC_SYNTAX: it is none. */
RC_MUST_CHECK enum rc timelinetrace_read(struct timeline *t, FILE *f, char *why, size_t size);
/* Sort the events, leave out repetitions, and find who joined and left. */
void timeline_settle(struct timeline *t);

/* Read the output of `journalctl -o short-unix`. returns: RC_OK | RC_SYNTAX: the first line is
 * something else. */
RC_MUST_CHECK enum rc timelinelog_read(struct timeline *t, FILE *f);
/* Read the journal of this node, if there is one and it may be read. */
void timelinelog_ask(struct timeline *t, uint64_t from_ms, uint64_t to_ms);

/* Find the last failover. in: since_ms; not 0: everything since then. returns: whether there is
 * anything. */
bool timeline_choose(const struct timeline *t, uint64_t since_ms, struct timeline_window *w);

void timeline_emit(const struct timeline *t, const struct timeline_window *w,
		   enum command_form form);

/* in: folder, with the flight recorder; NULL: that of the daemon, which is asked to write it. */
int timeline_run(const char *folder, int argc, char **argv);

#endif
