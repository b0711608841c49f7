/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lets tools use a bucket, one at a time. */
#include "arbiter/access.h"

#include <stdio.h>
#include <string.h>

#include "arbiter/bucket/bucket.h"
#include "arbiter/bucket/trial.h"

enum { OVERWRITES = 20 };

static const char *const endings[] = { [ACCESS_KEY] = STOREKEY_CREDENTIALS,
				       [ACCESS_CA] = STOREKEY_CA };

static struct bucket bucket;
static bool in_use, overwrites;
static uint32_t failures; /* in the present transfer, or for one object of a write */

static bool may_try_again(void *)
{
	return store_may_try_again(&bucket.store, ++failures);
}

static enum rc conclude(bool good)
{
	if (good)
		return RC_OK;
	return access_fail(RC_IO, bucket.store.failure, bucket.store.why);
}

static enum rc bucket_access_trial(const char *path, struct trial *t)
{
	if (trial_run(path, access_key_dir(&bucket_access_ops), t))
		return RC_OK;
	return access_fail(trial_refuses_store(t) ? RC_UNSAFE : RC_IO, t->failure, t->why);
}

/* For a new quorum disk the store must pass its trial, and a write replaces whatever is there. */
static enum rc bucket_access_open(struct access *io, const char *path, enum access_mode mode)
{
	bool fresh = mode == ACCESS_CREATE || mode == ACCESS_REPLACE;
	struct disk_header ignored;
	struct trial trial;
	enum rc rc;

	if (in_use)
		return access_fail(RC_IO, FAILURE_OTHER, "only one bucket can be open at a time");
	rc = fresh ? bucket_access_trial(path, &trial) : RC_OK;
	if (rc != RC_OK)
		return rc;
	memset(&bucket, 0, sizeof(bucket));
	bucket.again = may_try_again;
	failures = 0;
	/* Like a device, a bucket can be opened without being a quorum disk. */
	if (!store_open_here(&bucket.store, path, access_key_dir(io->ops)) ||
	    bucket_read_header(&bucket, &ignored) == RC_GONE) {
		store_close(&bucket.store);
		return conclude(false);
	}
	if (fresh)
		bucket.store.bare_etags = trial.bare_etags;
	overwrites = fresh;
	in_use = true;
	return RC_OK;
}

static void bucket_access_close(struct access *)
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

static enum rc bucket_access_transfer(const struct access *, struct transfer t, bool writing)
{
	enum rc rc = RC_OK;

	failures = 0;
	/* For a write of many objects, this learns all ETags side by side. */
	if (writing && overwrites && t.size > BUCKETWIRE_PAIR_SIZE)
		rc = bucket_look(&bucket, t);
	if (!writing)
		rc = bucket_read(&bucket, t);
	while (writing && rc == RC_OK && t.size != 0) {
		uint32_t size = min_u32(t.size, BUCKETWIRE_PAIR_SIZE);

		rc = write_part((struct transfer){ t.data, size, t.offset });
		t = (struct transfer){ (uint8_t *)t.data + size, t.size - size, t.offset + size };
	}
	return conclude(rc == RC_OK);
}

static const char *bucket_key_text(const struct arbiter_config *a, enum access_file file,
				   access_loader *load)
{
	char path[STOREKEY_PATH_SIZE];
	struct bucket_address address;

	if (bucketaddr_parse(a->device, &address) != nullptr ||
	    !storekey_find(STOREKEY_DIR, address.bucket, endings[file], path))
		return nullptr;
	return (*load)(path);
}

static bool bucket_key_path(const char *device, enum access_file file, const char *dir,
			    char path[ACCESS_PATH_SIZE])
{
	struct bucket_address a;

	if (bucketaddr_parse(device, &a) != nullptr)
		return false;
	(void)snprintf(path, ACCESS_PATH_SIZE, "%s/%s.%s", dir, a.bucket, endings[file]);
	return true;
}

const struct access_ops bucket_access_ops = {
	.open = bucket_access_open,
	.close = bucket_access_close,
	.transfer = bucket_access_transfer,
	.trial = bucket_access_trial,
	.key_dir = STOREKEY_DIR,
	.credentials_glob = STOREKEY_DIR "/*." STOREKEY_CREDENTIALS,
	.key_text = bucket_key_text,
	.key_path = bucket_key_path,
};
