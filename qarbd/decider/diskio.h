/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The decider's side of one arbiter's worker. Requests go through shared memory, and nothing here
 * waits. The outcomes become the core's events.
 */
#ifndef QARBD_DECIDER_DISKIO_H
#define QARBD_DECIDER_DISKIO_H

#include "qarbd/shared/shm.h"
#include "wire/slotwire.h"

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
	uint32_t patience_ms; /* after this time an outstanding request is reported as unknown */
	uint32_t late_ms;
	uint32_t poll_ms;
	bool several; /* the cluster has several arbiters */

	struct shm_disk disk; /* as last reported to the core */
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

#endif
