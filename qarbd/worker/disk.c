/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The worker of a block device, or of a regular file in a test cluster. */
#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "arbiter/disk/blkdev.h"
#include "qarbd/shared/log.h"
#include "qarbd/worker/worker_ops.h"
#include "sys/clock.h"

enum {
	DISK_MULTIPATH_MS = 10000, /* between looks for a multipath device on top of this one */
	DISK_SWITCH_MS = 60000,	   /* between attempts to switch to a multipath device */
};

struct disk_state {
	int fd;		   /* -1: not open */
	int new_fd;	   /* while it is checked; otherwise -1 */
	uint64_t path_dev; /* the open device, if it could be one path of several; otherwise 0 */
	uint64_t multipath_ms;	      /* when to look for a multipath device again */
	bool write_fails, read_fails; /* the last one has failed */
};

static bool disk_worker_start(struct worker *w)
{
	static struct disk_state state = { .fd = -1, .new_fd = -1 };

	w->state = &state;
	if (w->m->late_write_fd >= 0)
		(void)close(w->m->lock_fd);
	return true;
}

static bool disk_worker_is_open(const struct worker *w)
{
	const struct disk_state *d = w->state;

	return d->fd >= 0;
}

/* Check what the device is built on. Warn about a device that works but is not recommended. */
static enum rc disk_check_stack(struct worker *w, uint64_t dev)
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

/* A failed write of the previous daemon may still reach the disk (T8 in protocol.md#timing).
 * Without the file for locks and failures, the worker
 * keeps the lock of the whole daemon instead, and assumes that a write has just failed. */
static enum rc disk_lock(struct worker *w, const uint8_t *uuid)
{
	uint64_t failed_ms = clock_now_ms();

	if (w->m->late_write_fd >= 0 &&
	    !late_write_lock(w->m->late_write_fd, blkdev_short_uuid(uuid), &failed_ms))
		return worker_fail(w, RC_BUSY, FAILURE_BUSY,
				   "a process of an earlier qarbd still uses this disk");
	if (!w->disk.open)
		atomic_store(&w->diskio->write_failed_ms, failed_ms);
	return RC_OK;
}

/* Read and check the header of an open device. out: h. */
static enum rc disk_verify(struct worker *w, int fd, struct disk_header *h)
{
	struct blkdev_facts facts;
	enum rc rc = blkdev_inspect(fd, &facts);

	if (rc == RC_OK && !facts.regular)
		rc = disk_check_stack(w, facts.dev);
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
	return RC_OK;
}

/* Find the disk by its label. Unlike a device path, a label may match several disks. */
static enum rc disk_find_label(struct worker *w, char *path)
{
	const char *label = w->config->label;
	struct blkdev_known known = { .used = w->disk.open };
	char other[BLKDEV_PATH_SIZE];
	enum rc rc;

	if (known.used) {
		memcpy(known.uuid, w->disk.facts.uuid, UUID_SIZE);
		memcpy(known.device, w->disk.path, sizeof(known.device));
	} else {
		known = blkdev_recall(nullptr, label, w->latest.cluster_name);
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

static enum rc disk_worker_open(struct worker *w, struct disk_header *h)
{
	struct disk_state *d = w->state;
	enum rc rc = w->path[0] == 0 ? disk_find_label(w, w->path) : RC_OK;

	if (rc == RC_OK)
		rc = blkdev_open(w->path, &d->new_fd);
	if (rc == RC_REFUSED)
		return worker_fail(w, rc, FAILURE_READ_ONLY, "read-only, or not permitted");
	return rc == RC_OK ? disk_verify(w, d->new_fd, h) : rc;
}

static enum rc disk_worker_use(struct worker *w, const struct disk_header *h)
{
	enum rc rc = disk_lock(w, h->facts.uuid);
	struct disk_state *d = w->state;
	struct stat st;

	if (rc != RC_OK)
		return rc;
	if (d->fd >= 0)
		(void)close(d->fd);
	d->fd = d->new_fd;
	d->new_fd = -1;
	d->path_dev = 0;
	if (fstat(d->fd, &st) == 0 && !blkdev_is_multipath("", st.st_rdev))
		d->path_dev = st.st_rdev;
	return RC_OK;
}

static void disk_worker_discard(struct worker *w)
{
	struct disk_state *d = w->state;

	if (d->new_fd >= 0)
		(void)close(d->new_fd);
	d->new_fd = -1;
}

/* At boot, multipathd may set up its device only after this process has opened one path. */
static void disk_follow_multipath(struct worker *w)
{
	struct disk_state *d = w->state;
	char path[BLKDEV_PATH_SIZE];

	if (d->path_dev == 0 || clock_now_ms() < d->multipath_ms)
		return;
	d->multipath_ms = clock_now_ms() + DISK_MULTIPATH_MS;
	if (!blkdev_find_multipath("", d->path_dev, path))
		return;
	d->multipath_ms += DISK_SWITCH_MS; /* if this fails, do not fill the log */
	worker_open(w, path);
	if (w->logged[0] == 0)
		log_notice("arbiter=%s device=%s: switched from one path to the multipath device",
			   w->config->name, path);
}

/* Read or write the device.  out: why, if it fails.  returns: RC_OK | RC_IO. */
static enum rc disk_transfer(int fd, struct transfer t, bool writing, const char **why)
{
	ssize_t n = writing ? pwrite(fd, t.data, t.size, (off_t)t.offset)
			    : pread(fd, t.data, t.size, (off_t)t.offset);

	if (n == (ssize_t)t.size)
		return RC_OK;
	*why = strerror(n < 0 ? errno : EIO);
	return RC_IO;
}

/* A disk may open without an error and still fail each request, or only each write. If opening it
 * has failed too, that reason is more useful. */
static void disk_report_transfer(struct worker *w, bool writing, bool good, const char *why)
{
	struct disk_state *d = w->state;

	if (writing)
		d->write_fails = !good;
	else
		d->read_fails = !good;
	if (!good && w->trouble.code == FAILURE_NONE)
		worker_report(w, FAILURE_IO, why);
	else if (!d->write_fails && !d->read_fails)
		worker_report(w, FAILURE_NONE, "");
}

static void disk_worker_do(struct worker *w, struct shm_io *io)
{
	const struct disk_state *d = w->state;
	bool writing = io == &w->diskio->write;
	struct transfer t = worker_begin(w, io, clock_now_ms());
	uint64_t start_us = clock_now_us();
	const char *why = rc_text(RC_IO);
	bool good = d->fd >= 0 && disk_transfer(d->fd, t, writing, &why) == RC_OK;

	worker_end(w, io, start_us, good, why);
	/* If a read follows this write, wake the decider only after the read: it needs both
	 * results. */
	if (!writing || !good || !shm_io_pending(&w->diskio->read))
		shm_wake(w->m, PROC_DECIDER);
	/* An error may come from a stale path: opening again may find the device. */
	if (good)
		worker_log_recovery(w);
	else if (clock_now_ms() >= w->retry_ms)
		worker_open(w, w->config->device);
	if (d->fd >= 0)
		disk_report_transfer(w, writing, good, why);
}

static void disk_worker_serve(struct worker *w)
{
	struct shm_diskio *io = w->diskio;

	if (shm_io_pending(&io->write))
		disk_worker_do(w, &io->write);
	if (shm_io_pending(&io->read) && !shm_io_pending(&io->write))
		disk_worker_do(w, &io->read);
	disk_follow_multipath(w);
}

void disk_worker_run(struct shm *m, uint32_t arbiter_index)
{
	static const struct worker_ops ops = {
		.start = disk_worker_start,
		.is_open = disk_worker_is_open,
		.open = disk_worker_open,
		.use = disk_worker_use,
		.serve = disk_worker_serve,
		.discard = disk_worker_discard,
	};

	worker_loop(m, arbiter_index, &ops);
}
