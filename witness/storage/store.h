/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The disk of one cluster while it is in use: its image in memory, and which of its slots are
 * durable. protocol.md#witnesses has the rules for heartbeats that stay in memory.
 *
 * The caller holds `lock`. Functions that wait for the storage release it meanwhile. Those that
 * return int return 0 or an errno.
 */
#ifndef WITNESS_STORAGE_STORE_H
#define WITNESS_STORAGE_STORE_H

#include <pthread.h>
#include <stdatomic.h>

#include "witness/storage/journal.h"
#include "witness/storage/statedir.h"
#include "witness/storage/write_check.h"

struct store_slot {
	struct rest_times times; /* wait_ms counts from the start of the service */
	uint64_t written_ms;
	struct journal_write write;
};

struct store {
	pthread_mutex_t lock;
	pthread_cond_t changed;
	int dir;
	char name[NAME_SIZE];
	struct statedir_disk disk; /* without an image until it is loaded */
	const char *unused;	   /* why its file is not used as a disk, or nullptr */
	/* It is a renewed disk, and no file or record has a part of it. Any thread may read this.
	 */
	atomic_bool in_memory;
	uint8_t uuid[UUID_SIZE];
	/* Sets of slots. */
	uint64_t busy;	    /* a record is on its way to the journal */
	uint64_t saving;    /* busy, between store_save_begin() and store_save_end() */
	uint64_t journaled; /* the cluster's file may be older than the journal */
	uint64_t marked;    /* the progress file is known to say so */
	uint64_t resting;   /* the journal says that heartbeats may be missing */
	uint64_t unsaved;   /* the journal must be told the last heartbeat */
	uint64_t lost;	    /* an earlier run of the service may have had later heartbeats */
	uint64_t uncertain; /* the journal may have a block whose write has failed */
	bool dirty;	    /* the cluster's files may have pages that are not written out */
	struct store_slot slot[NODES_MAX];
};

/* A store holds no resources except its disk, which statedir_unload() releases. */
void store_init(struct store *s, int dir, const char *cluster);
/* Load the disk, or load it again. journal_open() must have been called. */
int store_load(struct store *s);
/* Make a new disk from the image, which the store owns on success. No slot may be busy. */
int store_replace(struct store *s, uint8_t *image);
/* The same for a renewed disk, without touching the storage. */
void store_keep_in_memory(struct store *s, uint8_t *image);
/* Save a disk that is in memory. If this fails and in_memory is false, a later run of the service
 * may find the disk as it is now. So the image must not change any more: load the disk again. */
int store_leave_memory(struct store *s);
/* Bring the cluster's file up to date, without a flush. */
void store_write_back(struct store *s);

/* Wait until a slot is no longer busy, or another thread has signalled `changed`, at most ms. */
void store_wait(struct store *s, uint32_t ms);

/* in: size and offset, within the disk. returns: the set of slots in this range. */
uint64_t store_slots_of(uint32_t size, uint64_t offset);

/* Write blocks that write_check() has accepted with this verdict. Their slots must not be busy.
 * in: flush, whether even a block that is there already must wait for a flush. */
int store_write(struct store *s, enum write_verdict verdict, bool flush, const uint8_t *data,
		uint32_t size, uint64_t offset);

/* Make these slots fit for a node to read.
 * in: running_ms, since the start of the service.
 * returns: EAGAIN: call store_wait() and try again. */
int store_recover(struct store *s, uint64_t slots, uint64_t running_ms);

/* Save the last heartbeat of each slot that has fallen silent, or of all slots. These are two steps
 * so that one flush serves many clusters. Only one thread at a time may call them, and it may read
 * `saving` without the lock: unless that is 0, store_save_end() must follow. */
void store_save_begin(struct store *s, bool all);
int store_save_end(struct store *s);

#endif
