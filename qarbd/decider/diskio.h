/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The decider's side of one disk worker. Requests go through shared memory, and nothing here
 * waits. The outcomes become the core's events.
 */
#ifndef QARBD_DECIDER_DISKIO_H
#define QARBD_DECIDER_DISKIO_H

#include "qarbd/shared/shm.h"

struct diskio {
	struct shm *m;
	struct shm_diskio *shared;
	uint8_t *buffer; /* write block, then the blocks read */
	uint32_t arbiter_index;
	uint32_t patience_ms; /* after this time an outstanding request is reported as unknown */
	uint32_t late_ms;
	uint32_t poll_ms;
	bool several; /* the cluster has several arbiters */
	/* what was reported to the core */
	uint64_t disk_count; /* of the worker's report that was last read */
	struct shm_disk disk;
	bool reported_open;
	bool reported_closed;
	bool reported_late;
	uint64_t late_until_ms; /* the disk is there but not used before this time; 0: no wait */
	enum rc reported_rc;
	/* the write */
	bool writing;
	bool write_held;     /* a poll is outstanding for too long: not submitted yet */
	bool write_repeated; /* after the worker's death */
	bool write_unknown_reported;
	uint64_t write_token;
	uint64_t write_since_ms;
	uint8_t write_copy;
	uint8_t write_slot;
	struct slot held;
	/* the read */
	bool reading;
	bool read_unknown_reported;
	/* the outstanding read is not the one that was asked for: read again after it */
	bool read_stray;
	/* slots of a read that went along with the write; 0: none, or not to be used */
	uint64_t ahead_mask;
	uint64_t read_token;
	uint64_t read_mask; /* asked for by the core */
	uint64_t read_left; /* not settled yet; 0: the header is being read */
	uint64_t read_since_ms;
	uint64_t read_start_ms; /* of the first of the reads that make up this one */
	uint32_t read_rounds;
	uint64_t fingerprint[NODES_MAX];
	bool seen[NODES_MAX];
	struct slot_read slots[NODES_MAX];
};

void diskio_init(struct diskio *p, struct shm *m, uint32_t arbiter_index,
		 const struct policy *policy);
/* Take over the times of a reloaded configuration. */
void diskio_configure(struct diskio *p, const struct policy *policy);
/* Is a poll outstanding for so long that no block may be written? */
bool diskio_poll_hangs(const struct diskio *p, uint64_t now_ms);
void diskio_write(struct diskio *p, uint64_t token, uint8_t slot_index, uint8_t copy,
		  const struct slot *s, uint64_t now_ms);
void diskio_read(struct diskio *p, uint64_t token, uint64_t mask, uint64_t now_ms);

/* Fill e with the next thing that happened to this disk.  returns: false when nothing did. */
bool diskio_next(struct diskio *p, uint64_t now_ms, struct event *e);

/* returns: when to look again even without a wake-up; UINT64_MAX: no need. */
uint64_t diskio_deadline_ms(const struct diskio *p);

/* corosync took a yes: a block that is still held back must not claim that nothing is cast. */
void diskio_yes_came_late(struct diskio *p);
/* Was a block held back by a poll that is over now? The report of that poll is already in the
 * queue. The core, and the block, must take it into account first. */
bool diskio_poll_ended(const struct diskio *p);

#endif
