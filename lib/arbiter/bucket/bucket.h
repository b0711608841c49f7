/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A quorum disk in a bucket: one object for the header, and one for each slot. The rules B1 to B12
 * are in protocol.md#buckets. Offsets are those of a disk.
 */
#ifndef QARB_ARBITER_BUCKET_BUCKET_H
#define QARB_ARBITER_BUCKET_BUCKET_H

#include "arbiter/bucket/store.h"
#include "arbiter/transfer.h"
#include "wire/bucketwire.h"
#include "wire/headwire.h"

enum { BUCKET_OBJECTS = 1 + NODES_MAX }; /* the header comes first */

enum bucket_state {
	BUCKET_UNKNOWN = 0, /* it must be read before it is written */
	BUCKET_VALID,
	BUCKET_MISSING,
	BUCKET_MALFORMED,
};

/* An object as it was last read or written. */
struct bucket_entry {
	enum bucket_state state;
	bool sealed; /* this process has written it, so no write of an earlier one can land */
	char etag[STOREREPLY_ETAG_SIZE];
	struct bucket_object object;
};

/* All zero at first. It is large, but only the entries in use are touched. */
struct bucket {
	/* The caller sets these, and opens the store. */
	struct store store;
	uint32_t node_id; /* of a daemon. With 0, this is a command, which may create objects */
	/* Called after each attempt that has failed, with the reason in `store`. It may wait.
	 * returns: whether to try again. */
	bool (*again)(void *context);
	bool (*must_end)(void *context); /* called while a request runs; may be nullptr */
	void *context;

	bool is_disk;		 /* for a daemon: `uuid` is that of the only disk to accept */
	uint8_t uuid[UUID_SIZE]; /* the caller sets these two */
	bool suspect;		 /* the header must be checked before the next transfer */
	char header_etag[STOREREPLY_ETAG_SIZE]; /* the last one, even if the header is lost */
	const char *put_history, *get_history;	/* see bucket_history() */
	struct bucket_entry entry[BUCKET_OBJECTS];
	struct bucket_object next;
	uint8_t body[BUCKETWIRE_SIZE_MAX];
};

/* All functions return RC_OK | RC_GONE: again() has given up, and a write may still land | RC_IO:
 * the objects are not as they must be, and no write can land any more. b->store has the reason. */

/* Read the header.  out: h.  returns: also RC_PARTIAL, as headwire_choose(). */
enum rc bucket_read_header(struct bucket *b, struct disk_header *h);

/* For a daemon: does the bucket still have the header of its disk? Transfers go on either way. */
enum rc bucket_check_header(struct bucket *b);

/* For a daemon, a missing or malformed object is an error. A command gets blocks that do not
 * verify instead, or zeros if the bucket has no header either. */
enum rc bucket_read(struct bucket *b, struct transfer t);
/* Read the objects without showing them, so that a write need not read them one by one. */
enum rc bucket_look(struct bucket *b, struct transfer t);
/* Write only if each object is as it was last read. */
enum rc bucket_write(struct bucket *b, struct transfer t);

/* B10. Older objects keep their versions, so only those count that this process has written.
 * returns: what the last answers about them announce, such as "versions", or an empty text. */
const char *bucket_history(const struct bucket *b);

/* B9. The header must have been read.  returns: RC_IO if the store ignores conditions. */
enum rc bucket_check_conditions(struct bucket *b);

#endif
