/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides whether a block may be written. Unlike a real disk, a witness rejects stale blocks, so a
 * block that was delayed for minutes does no harm. These functions are pure.
 */
#ifndef WITNESS_STORAGE_WRITE_CHECK_H
#define WITNESS_STORAGE_WRITE_CHECK_H

#include "base/util.h"
#include "wire/witness/exportname.h"
#include "wire/headwire.h"

/* Each verdict with its text for the log. */
/* clang-format off */
#define WRITE_VERDICTS(X) \
	X(WRITE_ACCEPTED, "accepted") /* make it durable */ \
	X(WRITE_REPEAT, "accepted: nothing new") /* or a raised block supersedes it */ \
	X(WRITE_HEARTBEAT, "accepted: a heartbeat") /* it may stay in memory if its slot rests */ \
	X(WRITE_READ_ONLY, "this connection may only read") \
	X(WRITE_BAD_RANGE, "not whole blocks of 4096 bytes within the disk") \
	X(WRITE_NO_DISK, "there is no quorum disk yet: see qarbctl disk init") \
	X(WRITE_HEADER, "the header may only be written by qarbctl disk init") \
	X(WRITE_BAD_SLOT, "not a valid slot block for this disk and offset") \
	X(WRITE_FOREIGN_SLOT, "the slot belongs to another node") \
	X(WRITE_STALE, "an old block: the slot holds a newer one") \
	X(WRITE_NOT_NEW, "not a new quorum disk") \
	X(WRITE_NOT_NEWER, "not a renewed disk of a higher generation")
/* clang-format on */
enum write_verdict { WRITE_VERDICTS(ROW_ID) };

static inline bool write_check_accepts(enum write_verdict verdict)
{
	return verdict <= WRITE_HEARTBEAT;
}

/* Check all blocks of one request against the disk as it was before the request.
 * in: disk, HEADWIRE_DISK_SIZE bytes; client, the export that it opened; data, size bytes for
 * offset. */
enum write_verdict write_check(const uint8_t *disk, const struct export_name *client,
			       const uint8_t *data, uint32_t size, uint64_t offset);

/* out: h. returns: whether a copy of the header can be used. */
bool write_check_header(const uint8_t *disk, struct disk_header *h);

/* Check that the disk is new: no node has used its slots, and its UUID differs from the present
 * one.
 * in: disk, complete; before, the present disk, or zeros if there is none. */
enum write_verdict write_check_new_disk(const uint8_t *disk, const uint8_t *before);

/* The same for a disk that the nodes have made. Of two that come at once, the first one stays. */
enum write_verdict write_check_renewal(const uint8_t *disk, const uint8_t *before);

/* Get the highest sequence of each slot, or 0 for a slot without a valid copy.
 * returns: the set of slots whose copies are both valid. */
uint64_t write_check_sequences(const uint8_t *disk, uint64_t sequence[NODES_MAX]);

/* returns: whether any slot's sequence is lower than the given one. A slot with a corrupt copy is
 * skipped, because that copy may be the newer one. */
bool write_check_rolled_back(const uint8_t *disk, const uint64_t sequence[NODES_MAX]);

/* returns: the reason, for a log message. */
const char *write_check_text(enum write_verdict verdict);

/* A witness keeps heartbeats in memory, so that its storage can rest (protocol.md#witnesses).
 * rest.c says which slots may rest, and makes up for heartbeats that a crash has lost. `pair` is
 * the two copies of a slot. */
struct rest_times {
	bool may_rest; /* the heartbeats that follow this block may stay in memory */
	uint32_t interval_ms;
	uint32_t rest_ms;     /* slot_rest_ms() */
	uint64_t settle_ms;   /* save the slot as exact when it has been silent for this long */
	uint64_t failover_ms; /* or for this long, if other nodes go on without its owner */
	uint64_t lapse_ms;    /* after this silence its vote is certainly over; 0: unknown */
	uint64_t wait_ms; /* after a crash, wait this long for the owner before raising the slot */
};

static inline bool rest_vote_has_lapsed(uint64_t lapse_ms, uint64_t idle_ms)
{
	return lapse_ms != 0 && idle_ms >= lapse_ms;
}

/* Decode the newest valid block, usually with a single checksum.
 * returns: its copy, or -1 if neither copy is valid. */
int rest_newest(const uint8_t *pair, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
		struct slot *s);

/* out: times, for the newest valid block; all 0 if there is none. */
void rest_times(const uint8_t *pair, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
		struct rest_times *times);

/* in: when this slot was last written, and when any slot of its cluster was.
 * returns: when to save the last heartbeat of the slot. */
uint64_t rest_due_ms(const struct rest_times *times, uint64_t written_ms, uint64_t newest_ms);

/* Give the newest valid block the last sequence of its range, which is above that of every lost
 * heartbeat. Does nothing if the slot may not rest. */
void rest_raise(uint8_t *pair, const uint8_t uuid[UUID_SIZE], uint32_t slot_index);

#endif
