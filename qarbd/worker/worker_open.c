/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/worker/worker_open.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "arbiter/disk/blkdev.h"
#include "base/mutant.h"
#include "qarbd/shared/log.h"
#include "qarbd/worker/worker.h"
#include "sys/clock.h"

enum {
	WORKER_MULTIPATH_MS = 10000, /* between looks for a multipath device on top of this one */
	WORKER_SWITCH_MS = 60000,    /* between attempts to switch to a multipath device */
};

bool worker_is_local(const struct worker *w)
{
	return w->remote == NULL && w->cloud == NULL;
}

/* Note why the disk cannot be opened. returns: rc. */
__attribute__((format(printf, 4, 5))) static enum rc
worker_fail(struct worker *w, enum rc rc, enum arbiter_failure failure, const char *format, ...)
{
	va_list ap;

	w->failure = failure;
	va_start(ap, format);
	(void)vsnprintf(w->why, sizeof(w->why), format, ap);
	va_end(ap);
	return rc;
}

static void worker_publish(struct worker *w)
{
	LATEST_PUT(&w->diskio->disk, &w->disk);
	shm_wake(w->m, PROC_DECIDER);
}

static void worker_log_storage(const struct worker *w, enum storage_state state)
{
	if (state != STORAGE_WORKS)
		log_err("arbiter=%s: the storage of the witness %s, so it cannot decide a failover",
			w->config->name, storage_state_text(state));
	else if (w->remote->w.nbd != NULL)
		log_info("arbiter=%s: the storage of the witness works again", w->config->name);
}

void worker_report(void *context, enum arbiter_failure failure, const char *why)
{
	struct worker *w = context;
	struct shm_trouble now = { .code = failure };

	(void)snprintf(now.failure, sizeof(now.failure), "%.399s", why);
	if (w->remote != NULL) {
		(void)snprintf(now.key_warning, sizeof(now.key_warning), "%s",
			       w->remote->rekey.warning);
		(void)snprintf(now.address, sizeof(now.address), "%s", w->remote->w.address);
		(void)snprintf(now.dead_host, sizeof(now.dead_host), "%s",
			       w->remote->spare.dead_host);
		(void)snprintf(now.dead_host_why, sizeof(now.dead_host_why), "%s",
			       w->remote->spare.why);
		now.storage = w->remote->w.storage;
		if (now.storage != w->trouble.storage)
			worker_log_storage(w, now.storage);
	}
	if (w->cloud != NULL) {
		(void)snprintf(now.key_warning, sizeof(now.key_warning), "%s", w->cloud->warning);
		(void)snprintf(now.history, sizeof(now.history), "%s",
			       bucket_history(&w->cloud->bucket));
	}
	if (memcmp(&now, &w->trouble, sizeof(now)) == 0)
		return;
	w->trouble = now;
	LATEST_PUT(&w->diskio->trouble, &now);
}

/* Check what the device is built on. Warn about a device that works but is not recommended. */
static enum rc worker_check_stack(struct worker *w, uint64_t dev)
{
	struct blkstack s;

	blkstack_inspect("", dev, &s);
	if (blkstack_refused(s.kind))
		return worker_fail(w, RC_REFUSED, FAILURE_UNSUITABLE, "%s is %s; it is not used",
				   s.name, blkstack_text(s.kind));
	if (s.kind != BLKSTACK_PLAIN && !w->disk.open)
		log_warning("arbiter=%s: %s is %s", w->config->name, s.name, blkstack_text(s.kind));
	return RC_OK;
}

/* One disk must not serve as two arbiters, whatever paths and labels lead to it. Each worker first
 * claims the disk and then checks the claims of the others. So if two workers open it at once, at
 * least one of them sees the other. The worker with the lower index keeps its claim, and the other
 * one yields. */
static enum rc worker_claim(struct worker *w, const uint8_t *uuid)
{
	uint64_t claim = blkdev_short_uuid(uuid);

	atomic_store(&w->diskio->claim, claim);
	for (uint32_t i = 0; i < ARBITERS_MAX; i++) {
		if (i == w->arbiter_index || atomic_load(&w->m->diskio[i].claim) != claim)
			continue;
		if (i < w->arbiter_index)
			atomic_store(&w->diskio->claim, 0);
		return worker_fail(w, RC_REFUSED, FAILURE_SAME_DISK,
				   "this is the same disk as arbiter %s; it is not used",
				   w->latest.arbiter[i].name);
	}
	return RC_OK;
}

bool worker_is_open(const struct worker *w)
{
	if (w->cloud != NULL)
		return w->cloud->bucket.is_disk;
	return w->remote != NULL ? w->remote->uuid != NULL : w->fd >= 0;
}

/* Check that this is the configured disk, and that it belongs to this cluster. */
static enum rc worker_check_header(struct worker *w, const struct disk_header *h)
{
	if (headwire_is_retired(h, w->latest.cluster_name))
		return worker_fail(w, RC_REFUSED, FAILURE_RETIRED,
				   "it was retired while this node was off, so it is not used");
	if (strcmp(h->cluster_name, w->latest.cluster_name) != 0)
		return worker_fail(
			w, RC_REFUSED, FAILURE_OTHER_CLUSTER,
			"the disk belongs to cluster '%s', not to '%s', so it is not used",
			h->cluster_name, w->latest.cluster_name);
	if (w->config->label[0] != 0 && strcmp(h->label, w->config->label) != 0)
		return RC_NOTFOUND;
	/* A device that comes back must be the same disk as before. */
	if (w->disk.open && memcmp(h->facts.uuid, w->disk.facts.uuid, UUID_SIZE) != 0)
		return worker_fail(w, RC_BADUUID, FAILURE_REPLACED, WORKER_OTHER_DISK);
	return RC_OK;
}

/* A failed write of the previous daemon may still reach the disk (T8 in doc/protocol.md#timing),
 * but witnesses and buckets reject old blocks. Without the file for locks and failures, the worker
 * keeps the lock of the whole daemon instead, and assumes that a write has just failed. */
static enum rc worker_lock_disk(struct worker *w, const uint8_t *uuid)
{
	uint64_t failed_ms = clock_now_ms();

	if (!worker_is_local(w))
		return RC_OK;
	if (w->m->late_write_fd >= 0 &&
	    !late_write_lock(w->m->late_write_fd, blkdev_short_uuid(uuid), &failed_ms))
		return worker_fail(w, RC_BUSY, FAILURE_BUSY,
				   "a process of an earlier qarbd still uses this disk");
	if (!w->disk.open)
		atomic_store(&w->diskio->write_failed_ms, failed_ms);
	return RC_OK;
}

/* Read and check the header of an open device. out: h. */
static enum rc worker_verify(struct worker *w, int fd, struct disk_header *h)
{
	struct blkdev_facts facts;
	enum rc rc = blkdev_inspect(fd, &facts);

	if (rc == RC_OK && !facts.regular)
		rc = worker_check_stack(w, facts.dev);
	if (rc == RC_OK)
		rc = blkdev_read_header(fd, h);
	if (rc == RC_BADMAGIC)
		rc = worker_fail(w, rc, FAILURE_NOT_INITIALISED, WORKER_NO_DISK);
	if (rc != RC_OK && rc != RC_PARTIAL)
		return rc;
	if (facts.regular && !h->lab && facts.home != BLKDEV_HOME_NFS)
		return worker_fail(w, RC_REFUSED, FAILURE_UNSUITABLE,
				   "cannot use a regular file, which no other node can share");
	if (facts.size < h->slot_offset + (uint64_t)h->facts.slot_count * SHM_PAIR_SIZE)
		return RC_TOOSMALL;
	return worker_check_header(w, h);
}

static enum rc worker_open_remote(struct worker *w, struct disk_header *h)
{
	enum rc rc = witness_link_open(w->remote, h);

	if (rc != RC_OK && rc != RC_PARTIAL)
		return worker_fail(w, rc, w->remote->w.failure, "%s", w->remote->w.why);
	return worker_check_header(w, h);
}

static enum rc worker_open_bucket(struct worker *w, struct disk_header *h)
{
	const struct store *s = &w->cloud->bucket.store;
	enum rc rc = bucket_link_open(w->cloud, h);

	if (rc != RC_OK && rc != RC_PARTIAL)
		return worker_fail(w, rc, s->failure, "%s", s->why);
	return worker_check_header(w, h);
}

/* Log each reason once. A failure without a specific reason may be temporary, so it is only a
 * warning. */
static void worker_log_failure(struct worker *w, const char *path, enum rc rc)
{
	const char *text = w->why[0] != 0 ? w->why : rc_text(rc);

	if (strcmp(w->logged, text) == 0)
		return;
	(void)snprintf(w->logged, sizeof(w->logged), "%s", text);
	if (w->remote != NULL && w->remote->rekey.ban[0] != 0)
		log_err("arbiter=%s device=%s: cannot be used: %s", w->config->name, path, text);
	else
		log_at(w->why[0] != 0 ? LEVEL_ERR : LEVEL_WARNING,
		       "arbiter=%s %s=%s: %s; trying again quietly", w->config->name,
		       path[0] != 0 ? "device" : "label", path[0] != 0 ? path : w->config->label,
		       text);
}

/* Find the disk by its label. Unlike a device path, a label may match several disks. */
static enum rc worker_find_label(struct worker *w, char *path)
{
	const char *label = w->config->label;
	struct blkdev_known known = { .used = w->disk.open };
	char other[BLKDEV_PATH_SIZE];
	enum rc rc;

	if (known.used) {
		memcpy(known.uuid, w->disk.facts.uuid, UUID_SIZE);
		memcpy(known.device, w->disk.path, sizeof(known.device));
	} else {
		known = blkdev_recall(NULL, label, w->latest.cluster_name);
		known.named = atomic_load(&w->diskio->named);
	}
	rc = blkdev_find_label("", label, &known, path, other, BLKDEV_PATH_SIZE);
	if (rc == RC_BUSY)
		rc = worker_fail(w, rc, FAILURE_SAME_LABEL,
				 "two disks have this label, %s and %s, so neither is used", path,
				 other);
	else if (rc == RC_BADUUID && w->disk.open)
		rc = worker_fail(w, rc, FAILURE_REPLACED, WORKER_OTHER_DISK);
	else if (rc == RC_BADUUID)
		rc = worker_fail(
			w, rc, FAILURE_NOT_ACCEPTED,
			"%s has this label, but is not the disk that this node used before; "
			"to use it as the replacement, run 'qarbctl disk accept' on it",
			path);
	else if (rc != RC_OK && other[0] != 0)
		rc = worker_fail(w, rc, FAILURE_NOT_FOUND,
				 "the label was not found, and %s does not answer", other);
	else if (other[0] != 0 && !w->disk.open)
		log_warning("device=%s does not answer, and was left out of the search", other);
	if (rc != RC_OK)
		path[0] = 0;
	return rc;
}

/* Find, open and check the device. in and out: path, empty for a label. out: fd; h. */
static enum rc worker_open_device(struct worker *w, char *path, int *fd, struct disk_header *h)
{
	enum rc rc = path[0] == 0 ? worker_find_label(w, path) : RC_OK;

	if (rc == RC_OK)
		rc = blkdev_open(path, fd);
	if (rc == RC_REFUSED)
		return worker_fail(w, rc, FAILURE_READ_ONLY, "read-only, or not permitted");
	return rc == RC_OK ? worker_verify(w, *fd, h) : rc;
}

void worker_open(struct worker *w, const char *device)
{
	struct disk_header h = { 0 };
	char path[BLKDEV_PATH_SIZE];
	struct stat st;
	enum rc rc;
	int fd = -1;

	w->why[0] = 0;
	w->failure = FAILURE_NONE;
	if (!w->disk.open)
		atomic_store(&w->diskio->claim, 0);
	w->retry_ms = RULE(a_disk_is_reopened) ? clock_now_ms() + WORKER_RETRY_MS : UINT64_MAX;
	(void)snprintf(path, sizeof(path), "%s", device);
	if (w->remote != NULL)
		rc = worker_open_remote(w, &h);
	else if (w->cloud != NULL)
		rc = worker_open_bucket(w, &h);
	else
		rc = worker_open_device(w, path, &fd, &h);
	/* A disk that was open before is already claimed, and was found to be the same. */
	if (rc == RC_OK && !w->disk.open)
		rc = worker_claim(w, h.facts.uuid);
	if (rc == RC_OK)
		rc = worker_lock_disk(w, h.facts.uuid);
	if (rc != RC_OK) {
		worker_report(w, w->failure != FAILURE_NONE ? w->failure : failure_of_rc(rc),
			      w->why);
		worker_log_failure(w, path, rc);
		if (fd >= 0)
			(void)close(fd);
		if (w->remote != NULL)
			witness_close(&w->remote->w);
		if (!w->disk.open && w->disk.rc != rc) {
			w->disk.rc = rc;
			worker_publish(w);
		}
		return;
	}
	worker_report(w, FAILURE_NONE, "");
	if (w->fd >= 0)
		(void)close(w->fd);
	w->fd = fd;
	w->path_dev = fd >= 0 && fstat(fd, &st) == 0 && !blkdev_is_multipath("", st.st_rdev)
			      ? st.st_rdev
			      : 0;
	if (w->remote != NULL)
		w->remote->uuid = w->disk.facts.uuid;
	if (w->cloud != NULL)
		bucket_link_use(w->cloud, h.facts.uuid);
	if (w->logged[0] != 0)
		log_info("arbiter=%s device=%s: open", w->config->name, path);
	w->logged[0] = 0;
	if (w->disk.open && strcmp(w->disk.path, path) == 0)
		return;
	w->disk.open = true;
	w->disk.rc = RC_OK;
	w->disk.facts = h.facts;
	w->disk.slots_offset = h.slot_offset;
	(void)snprintf(w->disk.path, sizeof(w->disk.path), "%s", path);
	(void)snprintf(w->disk.label, sizeof(w->disk.label), "%s", h.label);
	worker_publish(w);
	/* The service then records the disk for the next start. */
	shm_wake(w->m, PROC_CLUSTER);
}

void worker_follow_multipath(struct worker *w)
{
	char path[BLKDEV_PATH_SIZE];

	if (w->path_dev == 0 || clock_now_ms() < w->multipath_ms)
		return;
	w->multipath_ms = clock_now_ms() + WORKER_MULTIPATH_MS;
	if (!blkdev_find_multipath("", w->path_dev, path))
		return;
	w->multipath_ms += WORKER_SWITCH_MS; /* if this fails, do not fill the log */
	worker_open(w, path);
	if (w->logged[0] == 0)
		log_notice("arbiter=%s device=%s: switched from one path to the multipath device",
			   w->config->name, path);
}
