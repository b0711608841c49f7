/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/bucket/blkbucket.h"

#include <string.h>

#include "arbiter/bucket/bucket.h"
#include "sys/clock.h"

enum { ATTEMPTS = 3, PAUSE_MS = 200, OVERWRITES = 20 };

const char *blkbucket_dir = STOREKEY_DIR;

static struct bucket bucket;
static bool in_use, overwrites;
static uint32_t failures; /* in the present transfer, or for one object of a write */

/* Even a healthy store fails a request now and then. A refusal would only be repeated. */
static bool may_try_again(void *context)
{
	enum arbiter_failure f = bucket.store.failure;

	(void)context;
	if (++failures >= ATTEMPTS ||
	    (f != FAILURE_OTHER && f != FAILURE_NO_ANSWER && f != FAILURE_WRONG_CLOCK &&
	     f != FAILURE_THROTTLED && f != FAILURE_STORE_UNAVAILABLE))
		return false;
	clock_sleep_ms((uint64_t)PAUSE_MS * (failures - 1));
	return true;
}

static enum rc conclude(bool good)
{
	if (good)
		return blknet_fault(RC_OK, FAILURE_NONE, "");
	return blknet_fault(RC_IO, bucket.store.failure, bucket.store.why);
}

enum rc blkbucket_try(const char *path, struct trial *t)
{
	if (trial_run(path, blkbucket_dir, t))
		return conclude(true);
	return blknet_fault(trial_refuses_store(t) ? RC_UNSAFE : RC_IO, t->failure, t->why);
}

enum rc blkbucket_open(const char *path, bool fresh, int *fd)
{
	struct disk_header ignored;
	struct trial trial;
	enum rc rc;

	*fd = -1;
	if (in_use)
		return blknet_fault(RC_IO, FAILURE_OTHER, "only one bucket can be open at a time");
	rc = fresh ? blkbucket_try(path, &trial) : RC_OK;
	if (rc != RC_OK)
		return rc;
	memset(&bucket, 0, sizeof(bucket));
	bucket.again = may_try_again;
	failures = 0;
	/* Like a device, a bucket can be opened without being a quorum disk. */
	if (!store_open_here(&bucket.store, path, blkbucket_dir) ||
	    bucket_read_header(&bucket, &ignored) == RC_GONE) {
		store_close(&bucket.store);
		return conclude(false);
	}
	if (fresh)
		bucket.store.bare_etags = trial.bare_etags;
	overwrites = fresh;
	in_use = true;
	*fd = BLKBUCKET_FD;
	return conclude(true);
}

void blkbucket_close(void)
{
	store_close(&bucket.store);
	in_use = false;
}

/* With --while-running, a node may write its slot at any time. */
static enum rc write_part(struct transfer t)
{
	enum rc rc = RC_IO;

	for (uint32_t n = 0; rc == RC_IO && n < (overwrites ? OVERWRITES : 1); n++) {
		failures = 0;
		rc = bucket_write(&bucket, t);
	}
	return rc;
}

enum rc blkbucket_transfer(int part, struct transfer t)
{
	enum rc rc = RC_OK;

	failures = 0;
	/* For a write of many objects, this learns all ETags side by side. */
	if (part == REQUEST_WRITE && overwrites && t.size > BUCKETWIRE_PAIR_SIZE)
		rc = bucket_look(&bucket, t);
	if (part == REQUEST_READ)
		rc = bucket_read(&bucket, t);
	while (part == REQUEST_WRITE && rc == RC_OK && t.size != 0) {
		uint32_t size = min_u32(t.size, BUCKETWIRE_PAIR_SIZE);

		rc = write_part((struct transfer){ t.data, size, t.offset });
		t = (struct transfer){ (uint8_t *)t.data + size, t.size - size, t.offset + size };
	}
	return conclude(rc == RC_OK);
}
