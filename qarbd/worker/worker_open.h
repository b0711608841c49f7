/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of a worker, and how it finds, checks and opens its arbiter. */
#ifndef QARBD_WORKER_WORKER_OPEN_H
#define QARBD_WORKER_WORKER_OPEN_H

#include "qarbd/shared/shm.h"
#include "qarbd/worker/bucket.h"
#include "qarbd/worker/witness.h"

enum {
	WORKER_RETRY_MS = 1000, /* between attempts to open a device that is not there */
	WORKER_WHY_SIZE = 640,
};

struct worker {
	struct shm *m;
	struct shm_diskio *diskio;
	uint32_t arbiter_index;
	const struct arbiter_config *config; /* part of `latest` */
	uint64_t config_count;
	int fd;			     /* -1: not open */
	struct witness_link *remote; /* NULL unless the arbiter is a witness */
	struct bucket_link *cloud;   /* NULL unless it is a bucket */
	uint64_t retry_ms;
	uint64_t path_dev; /* the open device, if it could be one path of several; otherwise 0 */
	uint64_t multipath_ms;	      /* when to look for a multipath device again */
	char why[WORKER_WHY_SIZE];    /* opening failed; empty if rc_text() says it all */
	enum arbiter_failure failure; /* its code; FAILURE_NONE if failure_of_rc() says it all */
	bool failing[REQUEST_PARTS];  /* the last write, or read, of a local disk has failed */
	char logged[WORKER_WHY_SIZE]; /* the failure that was logged last; empty if all is well */
	struct shm_disk disk;	      /* as last published */
	struct shm_trouble trouble;   /* likewise */
	struct config latest;
};

bool worker_is_local(const struct worker *w);
bool worker_is_open(const struct worker *w);
/* Tell the status why the arbiter cannot be used. */
void worker_report(void *context, enum arbiter_failure failure, const char *why);
/* in: device, empty for a search by label. */
void worker_open(struct worker *w, const char *device);
/* At boot, multipathd may set up its device only after this process has opened one path. */
void worker_follow_multipath(struct worker *w);

#endif
