/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: the arbiters (shared disks and witnesses), the processes of each node that read and write
 * them, and the paths between them.
 */
#ifndef QARB_SIM_DISK_H
#define QARB_SIM_DISK_H

#include "core/arb.h"
#include "tests/sim/world/witness.h"
#include "wire/slotwire.h"

struct ev;
struct node;
struct proc;
struct world;

enum { PEERS = NODES_MAX };
enum { WRITES_EACH = 16, READS_EACH = 32 }; /* of a worker, at the same time */

/* One content of a copy, shared by reference.  whole: exactly what one write submitted. */
struct blob {
	struct blob *next; /* free list */
	uint32_t refs;
	uint32_t number;  /* of all that were submitted: the order in which that happened */
	uint32_t node;	  /* writer */
	uint32_t disk;	  /* of w->arbiter */
	uint32_t boot;	  /* boot count of the writer */
	uint32_t content; /* number of the first block with the same contents; or 0 */
	uint32_t changes; /* how many blocks of its writer were more than a heartbeat until then */
	bool whole;
	bool encoded; /* bytes are valid */
	uint8_t slot_index, copy;
	uint64_t submit_ms; /* by its writer's clock */
	struct slot slot;
	uint8_t bytes[SLOTWIRE_SIZE];
};

enum path { PATH_OK, PATH_ERROR, PATH_HANG };

/* A disk, or what a witness serves.  The first w->arbiters of them are the arbiters.  Private
 * copies of these follow, of which only the content is used. */
struct sim_arbiter {
	uint8_t uuid[UUID_SIZE];
	struct blob *copy[PEERS][2];
	struct blob *saved[PEERS][2]; /* by disk-save */
	uint32_t life;		      /* counts the disks in this place */
	bool blank;		      /* it has no header, so no daemon opens it */
	bool damaged; /* slots became corrupt here, and the other arbiters must make up for it */
	uint64_t replaced_at;	 /* by another disk, or by zeros; 0: never */
	struct witness *witness; /* nullptr: it is a disk */
	/* for all nodes */
	enum path path;
	uint32_t path_event; /* counts the changes of path */
	uint64_t stall_until;
	uint32_t slow_us;   /* of every answer */
	uint32_t lat_class; /* 0 fast .. 2 slow */
};

/* Was the arbiter never emptied, replaced or damaged? */
static inline bool arbiter_intact(const struct sim_arbiter *s)
{
	return !s->blank && !s->damaged && s->life == 1;
}

enum write_fault {
	WF_NONE,
	WF_FAIL,
	WF_FAIL_LATE,
	WF_TORN,
	WF_UNKNOWN_LANDS,
	WF_UNKNOWN_FAILS,
	WF_LOST, /* reported done, and never lands */
	WF_STRAY /* reported done, and lands in another place */
};
enum wr_state { WR_FREE, WR_POLL_HELD, WR_QUEUED, WR_ACTIVE, WR_GHOST };

struct wr {
	enum wr_state state;
	uint32_t serial; /* detects that an entry was reused */
	struct worker *worker;
	uint32_t depoch;
	uint32_t life; /* of the arbiter */
	uint64_t token;
	struct blob *blob;
	uint64_t start_us, start_ms;
	uint64_t unknown_at;
	uint64_t land_at; /* NEVER: never lands */
	bool parked;	  /* the path hangs: its outcome is open */
	bool torn;
	bool stray;
	bool settled; /* it landed, or never will */
	bool unknown; /* was reported unknown */
	bool end_due; /* finished while the worker was stopped or dying */
	enum io_outcome outcome;
};

struct rd {
	bool used, parked, queued, end_due, failing;
	uint32_t serial;
	struct worker *worker;
	uint32_t depoch;
	uint64_t token, mask;
	uint64_t start_ms;
	uint64_t start_us;
	uint32_t samples_left;
	struct blob *seen[PEERS][2];
	struct slotread progress;
	/* The result stays until the entry is used again. */
	struct blob *newer[PEERS]; /* of two whole copies; nullptr: the codec wrote into slots */
	struct slot_read *slots;
};

/* A node's process for one arbiter, and the path to it. */
struct worker {
	struct node *node;
	struct proc *proc;
	uint32_t arbiter;     /* the arbiter's index */
	uint32_t disk;	      /* of w->arbiter: the same, or a private copy */
	uint32_t life;	      /* of the arbiter that this daemon has opened; 0: none */
	struct wr *wr;	      /* WRITES_EACH */
	struct rd *rd;	      /* READS_EACH */
	uint32_t rd_last;     /* the entry of its last read */
	uint32_t rd_top;      /* no entry from this one on was ever used */
	uint32_t writes_open; /* entries of its writes that are not free */
	enum path path;
	bool lost; /* the path is lost permanently */
	uint64_t stall_until;
	uint64_t peak_until; /* one answer is late by more than an interval */
	uint64_t read_only_until;
	uint32_t slow_us; /* of every answer */
	enum write_fault next_write;
	bool lied_to; /* the disk lost a write that it had reported done */
	bool dying, fresh;
	bool open_due;	      /* for a new decider */
	bool closed_reported; /* to this decider */
	struct link link;     /* to a witness */
	bool hello_due;	      /* waits for the service or for the ring */
	struct action hello;
};

/* Everything that is under way between nodes and arbiters. */
struct io {
	struct wr *wr;	     /* WRITES_EACH a worker */
	struct rd *rd;	     /* READS_EACH a worker */
	struct blob *blobs;  /* free ones */
	uint32_t submitted;  /* blocks */
	uint64_t codec_tick; /* which blocks pass through the codec */
	uint64_t peak_until; /* of a gentle schedule: no other peak begins before */
};

/* A node that has its own disks in the places of some arbiters. */
struct lone {
	uint32_t node;	   /* from 1; 0: there is none */
	uint32_t arbiters; /* by bit */
	bool others;	   /* with UUIDs of their own; else they are copies */
};

/* blob.c */
struct blob *blob_new(struct world *w);
/* For the place of another; the caller gives it bytes that no write submitted there. */
struct blob *blob_damaged(struct world *w, uint32_t node, uint8_t slot_index, uint8_t copy);
/* returns: a prefix of b's bytes, the rest as it was in its place. */
struct blob *blob_torn(struct world *w, struct blob *b);
/* The production codec's choice between the two copies of a slot. */
enum rc blob_choose(const struct world *w, const struct sim_arbiter *s,
		    struct blob *const copies[2], uint32_t slot_index, struct slot_read *out);
/* returns: the bytes of both copies, valid until the next call. */
const uint8_t *blob_pair(const struct sim_arbiter *s, struct blob *const copies[2]);
struct blob *blob_get(struct blob *b);
void blob_put(struct world *w, struct blob *b);
const uint8_t *blob_bytes(const struct sim_arbiter *s, struct blob *b);

/* arbiter.c */
void arbiters_open(struct world *w);
void arbiters_close(struct world *w);
/* Does one node have its own disk in this place? */
bool arbiter_lone(const struct world *w, uint32_t arbiter);
/* Another disk is in its place: with a UUID of its own, or blank. */
void arbiter_replace(struct world *w, struct sim_arbiter *s, bool blank);
/* For the trace. only: the name of the arbiter if the cluster has only one. */
const char *arbiter_text(const struct world *w, uint32_t arbiter, const char *only);

/* worker.c */
void worker_write(struct world *w, struct node *n, const struct action *a, const struct slot *s);
void worker_release_held(struct world *w, struct worker *k); /* the poll returned, it runs */
void worker_power_lost(struct world *w, struct worker *k);
void worker_kill(struct world *w, struct worker *k);
void worker_run(struct world *w, struct worker *k); /* started or continued */
void worker_decider_gone(struct world *w, struct worker *k);
/* Of a witness: the write that was asked for is over; it takes long. */
void worker_answered(struct world *w, struct wr *wr, enum io_outcome outcome);
void worker_unanswered(struct world *w, struct wr *wr);
/* The node's clock stood still for us. */
void worker_paused(struct world *w, struct worker *k, uint64_t us);
void worker_path_ok(struct world *w, struct worker *k);
/* Another disk stands there than the one that this daemon opened. */
bool worker_replaced(const struct world *w, const struct worker *k);
enum path worker_path(const struct world *w, const struct worker *k);
bool worker_quiet(const struct worker *k); /* nothing that it wrote can still land */
bool worker_quiet_all(const struct world *w, const struct node *n);  /* on any arbiter */
bool worker_quiet_most(const struct world *w, const struct node *n); /* on most arbiters */
bool worker_runs(const struct worker *k);
void worker_event(struct world *w, const struct ev *e);

/* latency.c */
uint64_t latency_io(struct world *w, struct worker *k); /* of one transfer, µs */

/* read.c */
void read_submit(struct world *w, struct node *n, const struct action *a);
void read_pass(struct world *w, struct rd *rd);
void read_all(struct world *w, struct rd *rd); /* all copies at this instant */
void read_end(struct world *w, struct rd *rd);
void read_free(struct world *w, struct rd *rd);
void read_close(struct world *w, struct rd *rd); /* with the world */
/* e is the end of a read, and the decider of n takes it now. */
void read_deliver(const struct world *w, struct node *n, struct event *e);
void read_event(struct world *w, const struct ev *e);

#endif
