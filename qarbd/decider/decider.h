/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The decider process. Its loop turns the reports of the other processes into events for the
 * protocol, and carries out its actions. After startup it allocates no memory and makes no call
 * that can block. It communicates only through shared memory and eventfds.
 */
#ifndef QARBD_DECIDER_DECIDER_H
#define QARBD_DECIDER_DECIDER_H

#include "qarbd/shared/shm.h"
#include "protocol/protocol.h"
#include "wire/trace/line.h"

/* The main loop. Returns when the process must exit. */
void decider_run(struct shm *m);

/* diskio.c: the decider's side of one arbiter's worker. Requests go through shared memory, and
 * nothing here waits. The outcomes become the core's events. */

/* A write or a read that the core has asked for. */
struct diskio_request {
	bool active;
	bool unknown_reported;
	uint64_t token;
	uint64_t since_ms;
};

struct diskio {
	struct shm *m;
	struct shm_diskio *shared;
	uint8_t *buffer; /* the block to write, followed by the blocks that were read */
	uint32_t arbiter_index;
	struct policy policy;
	uint32_t poll_ms;
	bool several; /* the cluster has several arbiters */

	struct shm_disk disk; /* as last reported to the core */
	uint64_t disk_count;
	bool is_replaced; /* the core knows that the worker has moved to a renewed disk */
	bool reported_closed;
	bool logged_late;
	uint64_t late_until_ms; /* do not use the open arbiter before this time; 0 if no wait */

	struct diskio_request write;
	bool write_held;     /* not submitted yet, because a poll hangs */
	bool write_repeated; /* the worker died, so the block is written again */
	uint8_t write_copy;
	uint8_t write_slot;
	struct slot block;

	struct diskio_request read;
	bool read_stray;     /* the worker is busy with a read that is no longer wanted */
	uint64_t ahead_mask; /* slots that were read along with the write; 0 if not usable */
	uint64_t read_mask;  /* slots that the core has asked for */
	bool first_pass;
	uint64_t read_start_ms;	  /* when the first pass began */
	struct slotread progress; /* if no slot is left, the header is being read */
	struct slot_read slots[NODES_MAX];
};

void diskio_init(struct diskio *p, struct shm *m, uint32_t arbiter_index,
		 const struct policy *policy);
/* Apply the times of a reloaded configuration. */
void diskio_configure(struct diskio *p, const struct policy *policy);
/* Has a poll been outstanding for so long that no block may be written? */
bool diskio_poll_hangs(const struct diskio *p, uint64_t now_ms);
void diskio_write(struct diskio *p, uint64_t token, uint8_t slot_index, uint8_t copy,
		  const struct slot *s, uint64_t now_ms);
void diskio_read(struct diskio *p, uint64_t token, uint64_t mask, uint64_t now_ms);

/* Fill e with the next event of this arbiter. returns: false if there is none. */
bool diskio_next(struct diskio *p, uint64_t now_ms, struct event *e);

/* returns: the latest time for the next call of diskio_next(), or UINT64_MAX. */
uint64_t diskio_deadline_ms(const struct diskio *p);

/* corosync has accepted a yes, so a held-back block must not claim that no vote is cast. */
void diskio_yes_came_late(struct diskio *p);
/* Has the poll that held back a block returned? Then its report is in the queue, and must be
 * processed before the block is written. */
bool diskio_poll_ended(const struct diskio *p);

/* tracer.c: the decider's side of the flight recorder. Every event and action goes as a line of
 * text into the queue that the service writes to a file. A trace begins with a `begin` line, or
 * with a `snapshot` line that holds the whole state of the rules. So any file that starts with one
 * of them can be replayed. */

struct tracer {
	struct shm *m;
	bool broken; /* a line was lost: write nothing until the next snapshot */
	uint64_t snapshot_done;
	struct traceline state;
	char line[TRACELINE_SIZE];
};

void tracer_start(struct tracer *t, struct shm *m, const struct identity *me);
/* Record an event and its actions. in: p, the state after the step. */
void tracer_step(struct tracer *t, const struct protocol *p, const struct event *e,
		 const struct actions *actions);

/* Format the `snapshot` line: the bytes of *p in hexadecimal, with runs of zeros written as `zN.`.
 * returns: its length, without a newline, or 0 if it does not fit. */
size_t tracer_snapshot(const struct protocol *p, char *line, size_t size);

#endif
