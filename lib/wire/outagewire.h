/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The lines in which the fence bridge records the outages of services. They are a stored format:
 * tests/golden/stored has a file of each release.
 *
 * A *run* of a service is named by the transition key of the operation that began it. All nodes see
 * the same key. An outage lies between two runs, so the lines of a service form a chain. A reader
 * merges the lines of several nodes, and finds the holes, without any clock.
 */
#ifndef QARB_WIRE_OUTAGEWIRE_H
#define QARB_WIRE_OUTAGEWIRE_H

#include <stddef.h>

#include "base/util.h"
#include "model/limits.h"

#define OUTAGEWIRE_MAGIC "outage-"

enum { OUTAGEWIRE_ID_SIZE = 256, OUTAGEWIRE_LINE_SIZE = 1000 };

/* Of the last four, the newest line of a service has its whole state. */
enum outage_type {
	OUTAGE_HEAD,  /* begins a file, and says until when its node has watched the services */
	OUTAGE_TOTAL, /* what the node has counted for a service before this line */
	OUTAGE_RUN,   /* the service runs, and has gone on from `after` without an outage */
	OUTAGE_DOWN,  /* an outage has begun, or has reached its next part */
	OUTAGE_BACK,  /* the outage has ended */
	OUTAGE_GONE,  /* the service is no longer configured */
	OUTAGE_TYPE_COUNT
};

enum outage_class { OUTAGE_PLANNED, OUTAGE_FAILURE, OUTAGE_UNKNOWN, OUTAGE_CLASS_COUNT };

/* Each kind has a released word and a class. No word begins with another one. */
/* clang-format off */
#define OUTAGE_KINDS(X) \
	X(OUTAGE_NODE_LOST, "node-lost", OUTAGE_FAILURE) \
	X(OUTAGE_FAILED, "failed", OUTAGE_FAILURE) \
	X(OUTAGE_NO_QUORUM, "no-quorum", OUTAGE_FAILURE) \
	X(OUTAGE_SHUTDOWN, "shutdown", OUTAGE_PLANNED) \
	X(OUTAGE_STANDBY, "standby", OUTAGE_PLANNED) \
	X(OUTAGE_DISABLED, "disabled", OUTAGE_PLANNED) \
	X(OUTAGE_REQUESTED, "requested", OUTAGE_PLANNED) /* a move by an administrator */ \
	X(OUTAGE_MOVED, "moved", OUTAGE_UNKNOWN)	 /* the CIB does not show why */ \
	X(OUTAGE_UNSEEN, "unseen", OUTAGE_UNKNOWN)	 /* this node has not seen it begin */ \
	/* These two are times in which there may have been an outage. */ \
	X(OUTAGE_UNMANAGED, "unmanaged", OUTAGE_UNKNOWN) \
	X(OUTAGE_UNWATCHED, "unwatched", OUTAGE_UNKNOWN)
/* clang-format on */
enum outage_kind { OUTAGE_KINDS(ROW_ID) OUTAGE_KIND_COUNT };

/* The moments of an outage, in their usual order. */
enum outage_step {
	OUTAGE_STEP_SILENT,  /* the node has hung until then, and may have fallen silent */
	OUTAGE_STEP_NOTICED, /* by a ring or by a monitor */
	OUTAGE_STEP_VOTED,
	OUTAGE_STEP_STOPPED,
	OUTAGE_STEP_FENCED,
	OUTAGE_STEP_STARTING, /* the start or promotion that has succeeded */
	OUTAGE_STEP_COUNT
};

/* A moment by both clocks of one node. */
struct outage_time {
	uint64_t unix_ms;
	uint64_t boot; /* names the boot that now_ms belongs to */
	uint64_t now_ms;
};

/* One outage, up to the time of its line. */
struct outage_span {
	enum outage_kind kind;
	uint64_t least_ms; /* for how long the service was certainly down */
	uint64_t most_ms;  /* since the earliest time at which it can have stopped */
	uint64_t step_ms[OUTAGE_STEP_COUNT]; /* since that time; 0: not seen */
	uint64_t ring_seq;		     /* of the ring that lost its node; 0: none did */
	uint64_t mark;	 /* tells apart the outages within one run, alike on all nodes */
	bool unbounded;	 /* it may have begun at any time before most_ms */
	bool by_day;	 /* most_ms spans a boot, so it rests on the time of day */
	bool hole;	 /* this node has not watched all of it */
	bool saw_end;	 /* this node has seen the next run begin */
	bool troubled;	 /* a stop, start or promotion has failed */
	bool stopping;	 /* the stop of the run has begun */
	bool quorate;	 /* this node has quorum */
	bool has_others; /* another node stays in the cluster, and could start the service */
};

struct outage_total {
	uint64_t count, least_ms, most_ms;
};

struct outage_line {
	enum outage_type type;
	char node[NAME_SIZE]; /* that has written the line */
	struct outage_time at;
	uint64_t file; /* HEAD: counts the files of this node */
	bool watching; /* HEAD: the node still watched at that time */
	char service[OUTAGEWIRE_ID_SIZE];
	uint64_t run; /* the last one; 0: the service was never seen running */
	char host[NAME_SIZE];
	uint64_t call;		   /* the call ID of the operation that began the run */
	uint64_t after;		   /* RUN, BACK: the run before; 0: not known */
	char from[NAME_SIZE];	   /* BACK: the host of that run */
	struct outage_span outage; /* DOWN, BACK */
	struct outage_total total[OUTAGE_CLASS_COUNT]; /* TOTAL */
};

extern const char *const outage_kind_words[OUTAGE_KIND_COUNT];
extern const char *const outage_class_words[OUTAGE_CLASS_COUNT];

/* Is the service known to have been away? */
static inline bool outage_is_certain(const struct outage_span *o)
{
	return o->kind != OUTAGE_UNMANAGED && o->kind != OUTAGE_UNWATCHED;
}

/* Planned work during which an operation fails is a failure. */
enum outage_class outage_class_of(const struct outage_span *o);
/* Apply a line to the totals of its service. Only the node on which the service resumes counts an
 * outage, so that the totals of all nodes can be added. */
void outage_count(struct outage_total total[OUTAGE_CLASS_COUNT], const struct outage_line *line);

/* Blanks and control characters in names become "?".
 * returns: the length of the text, which has no newline and no NUL. */
size_t outagewire_encode(const struct outage_line *line, char text[OUTAGEWIRE_LINE_SIZE]);
/* White space may follow the line.  returns: whether it is whole and valid. */
bool outagewire_decode(const char *text, struct outage_line *line);

#endif
