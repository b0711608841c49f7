/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qarbctl timeline merges the events of flight recorders (timelinetrace.c) and logs (timelinelog.c)
 * by the time of day. It finds the last incident (timelinefacts.c), and the line of a log that
 * explains it (timelinecause.c).
 */
#ifndef QARBCTL_TIMELINE_TIMELINE_H
#define QARBCTL_TIMELINE_TIMELINE_H

#include "qarbctl/shared/ctl.h"
#include "qarbctl/timeline/phrase.h"
#include "wire/logline.h"

enum {
	/* The clocks of two nodes may differ by this much. */
	TIMELINE_SKEW_MS = 1000,
	/* Events after the loss of a node belong to the failover until there is a pause of this
	 * length. Fencing takes time, and the node may come back. */
	TIMELINE_PAUSE_MS = 120000,
	/* No line that is older than this explains an incident. */
	TIMELINE_CAUSE_MS = 900000,
	/* The time limit for reading the journals. */
	TIMELINE_JOURNALS_MS = 20000,
	TIMELINE_ADDRESSES_MAX = 8, /* of one node: knet has eight links */
};

/* The type of an event, used to find the failover and to drop repetitions. The comments name the
 * fields of struct timeline_entry that are set. */
enum timeline_fact {
	FACT_NONE = 0,
	FACT_RING,     /* ring, members; timeline_settle() adds joined and lost */
	FACT_INSTANCE, /* instance: the corosync instance that has started */
	FACT_QUORATE,  /* yes */
	FACT_POLL,     /* ring, yes: corosync has accepted this vote */
	FACT_MEMBERS,  /* ring, joined, lost: a ring, according to a log */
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
	struct members joined;
	struct members lost;
	uint32_t about;
	uint64_t seen_ms;
	uint64_t instance;
	bool yes;
	char text[SENTENCE_SIZE];
	/* Only a line of a log has these. It also has `about`, which is 0 for a stranger. */
	const struct phrase *phrase;
	const char *message; /* the whole line, if it can be a cause */
	uint32_t peer_id;
	uint64_t span_ms;
	bool before_gap; /* a later part of its journal was not read */
};

/* What is known about the node names.nodes.node_id[i]. */
struct timeline_node {
	const char *address[TIMELINE_ADDRESSES_MAX]; /* as in corosync.conf; NULL: no such link */
	const char
		*numeric; /* all its addresses as numbers between blanks; NULL: not resolved yet */
	bool read;	  /* its journal was read, or given as a file */
	const char *not_read; /* why its journal could not be read, or NULL */
};

struct timeline {
	struct config names; /* of nodes and arbiters; empty where they are not known */
	struct timeline_node node[NODES_MAX];
	size_t count;
	uint64_t added; /* never decreases */
	struct timeline_entry *entry;
	bool reading_given;   /* the files are those of the command line */
	uint32_t own_id;      /* of this node; 0: not known */
	const char *not_read; /* why this node's journal could not be read, or NULL */
	bool all_nodes;
	const char *ssh_user; /* or NULL */
};

/* The answer about one node. Each pointer may be NULL. */
struct timeline_cause {
	uint32_t node_id;
	const struct timeline_entry *loss;    /* the ring that lost the node */
	const struct timeline_entry *request; /* the beginning of its fencing */
	const struct timeline_entry *result;  /* the end of its fencing */
	const struct timeline_entry *line;    /* the cause */
	const struct timeline_entry *detail;  /* an earlier line that makes the cause more exact */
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
	/* One for each lost node, or one for a member whose fencing has failed. */
	struct timeline_cause cause[NODES_MAX];
	uint32_t cause_count;
	struct timeline_cause obstacle; /* why a node does not come back, if it has a line */
};

/* returns: a new entry for the caller to fill in. */
struct timeline_entry *timeline_add(struct timeline *t, enum timeline_kind kind, uint64_t at_ms);

/* Read a trace. Corrupt lines are reported, and any other given file ends the program. */
void timelinetrace_read(struct timeline *t, FILE *f, const char *path);
/* Sort the events, drop repetitions, and determine which nodes joined and left. */
void timeline_settle(struct timeline *t);

/* Take the names and addresses of the nodes from a configuration, or with NULL from the usual one.
 */
void timelinenodes_read(struct timeline *t, const char *path);
/* Take the missing names from the CIB, because crm writes none into corosync.conf. */
void timelinenodes_ask_pacemaker(struct timeline *t);
/* These return 0 or NULL if no such node is configured. */
uint32_t timelinenodes_find_name(const struct timeline *t, const char *name);
uint32_t timelinenodes_find_host(const struct timeline *t, const char *host);
uint32_t timelinenodes_find_address(struct timeline *t, const char *address);
struct timeline_node *timelinenodes_get(struct timeline *t, uint32_t node_id);
/* returns: the node's name, or "node ID", as status_text(). */
const char *timelinenodes_name(const struct timeline *t, uint32_t node_id);

/* The time from from_ms up to, but without, to_ms. */
struct timeline_span {
	uint64_t from_ms;
	uint64_t to_ms;
	bool before_gap; /* the time that follows is not read */
};

/* Read a file that the user gave, with the output of `journalctl -o short-unix`.
 * returns: RC_OK | RC_SYNTAX: the first line has another format. */
RC_MUST_CHECK enum rc timelinelog_read(struct timeline *t, FILE *f);
/* Read such output of one node's journal. Other text is skipped.  in: node_id, or 0. */
void timelinelog_read_node(struct timeline *t, FILE *f, uint32_t node_id,
			   struct timeline_span span);
/* Read this node's journal, and with t->all_nodes those of the others. Failures are noted in t.
 * in: end_ms, of clock_now_ms(). */
void timelinejournal_read(struct timeline *t, struct timeline_span span, uint64_t end_ms);

/* Does this ring show the node together with a node that it was not with before? */
bool timeline_joins(const struct timeline_entry *e, uint32_t node_id);
/* Did the node join between two entries? Other records of their rings do not count. */
bool timeline_joined_between(const struct timeline_entry *from, const struct timeline_entry *to,
			     uint32_t node_id);
/* returns: the first record of the same ring that has lost the same node. */
const struct timeline_entry *timeline_first_record(const struct timeline *t,
						   const struct timeline_entry *ring,
						   uint32_t node_id);
/* returns: when the ring formed that the lost nodes have left, or 0. What is older belongs to an
 * earlier incident. */
uint64_t timeline_whole_ms(const struct timeline *t, const struct timeline_entry *loss);
/* Is this the end of a fencing, whether it succeeded or failed? */
bool timeline_ends_fencing(const struct timeline_entry *e);

/* Choose the entries to show: those since since_ms or, if that is 0, those of the last incident,
 * with its causes. w points into t.  returns: whether there are any entries. */
bool timeline_choose(const struct timeline *t, uint64_t since_ms, struct timeline_window *w);

/* Find out why a node was lost or fenced.  in: loss and result, of which one may be NULL. */
struct timeline_cause timelinecause_find(const struct timeline *t, uint32_t node_id,
					 const struct timeline_entry *loss,
					 const struct timeline_entry *result);
/* Find the last failed attempt of a node to come back. The nodes of `lost` come first. */
struct timeline_cause timelinecause_find_obstacle(const struct timeline *t,
						  const struct members *lost);
/* returns: when the token last came before this loss, as far as the logs tell. */
uint64_t timelinecause_silence_ms(const struct timeline *t, const struct timeline_entry *loss);

void timeline_print(const struct timeline *t, const struct timeline_window *w, bool since);
void timeline_emit(const struct timeline *t, const struct timeline_window *w,
		   enum command_form form);

#endif
