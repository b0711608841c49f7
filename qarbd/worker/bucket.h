/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Lets a worker use a bucket as its disk. A request is repeated until the store answers (B5 in
 * protocol.md#buckets), so to the decider an unreachable store looks like a disk that hangs.
 * Two threads read the credentials and look up the name, because both may block.
 */
#ifndef QARBD_WORKER_BUCKET_H
#define QARBD_WORKER_BUCKET_H

#include "arbiter/bucket/bucket.h"
#include "qarbd/shared/latest.h"
#include "qarbd/worker/bucket_keys.h"

/* The result of reading the file of credentials. */
struct bucket_key {
	bool valid; /* `key` is that of the last good file */
	struct storekey key;
	char why[STORE_WHY_SIZE]; /* the present file is not used, or empty */
};

struct bucket_link {
	/* The caller sets these, and bucket.node_id. All else begins as zero. */
	const char *device;
	const char *dir; /* of the credentials */
	uint32_t hold_ms;
	bool (*must_end)(void *context);
	/* Called after each attempt at a transfer. */
	void (*report)(void *context, enum arbiter_failure failure, const char *why);
	void *context;

	struct bucket bucket;	      /* bucket.store explains every failure */
	char warning[STORE_WHY_SIZE]; /* about credentials that still work, or empty */
	bool loaded;		      /* libcurl is */
	bool resolves, reads_key;     /* these threads run */
	bool opened;		      /* this process has checked the header and the conditions */
	bool banned;		      /* the store has ignored a condition */
	bool header_lost;	      /* the slots still work */
	bool brief;		      /* repeat a request only to correct its date */
	uint32_t failures;	      /* of the present transfer */
	uint32_t timeouts;
	uint64_t since_ms;  /* when it began */
	uint64_t failed_ms; /* when the objects were last found to be wrong */
	uint64_t check_ms;  /* when to check the store's conditions again */
	uint64_t header_ms; /* when to check the header again */
	char logged[STORE_WHY_SIZE];
	struct bucket_keys choice;
	uint64_t idle_ms; /* when the last transfer ended */
	bool after_rest;  /* the present round has begun after a long pause */

	/* From the threads. */
	LATEST_OF(struct bucket_key, keys);
	LATEST_OF(struct store_hosts, hosts);
	uint64_t key_count, hosts_count;
	struct bucket_key key;
	atomic_bool reached;
};

#endif
