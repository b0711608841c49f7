/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/worker/worker.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "arbiter/bucket/blkbucket.h"
#include "arbiter/disk/blkdev.h"
#include "base/mutant.h"
#include "qarbd/shared/log.h"
#include "qarbd/shared/proc.h"
#include "qarbd/worker/worker_open.h"
#include "sys/clock.h"

/* A reload cannot change the worker's arbiter, but it may change the priority, the lease and
 * the path of the key. */
static void worker_reload(struct worker *w)
{
	if (LATEST_TAKE(&w->m->config, w->config_count, &w->latest))
		proc_schedule(&w->latest, &w->m->warned);
	if (w->cloud != NULL)
		w->cloud->hold_ms = w->latest.policy.hold_ms;
	if (w->remote == NULL)
		return;
	/* Over a slow line the decider lengthens the lease, and a request may take longer too. */
	w->remote->hold_ms = latency_hold_ms(&w->diskio->write_latency, &w->latest.policy);
	w->remote->rest_ms = w->latest.policy.rest_ms;
}

/* Read or write the device.  out: why, if it fails.  returns: RC_OK | RC_IO. */
static enum rc worker_transfer(const struct worker *w, struct transfer t, bool writing,
			       const char **why)
{
	ssize_t n = writing ? pwrite(w->fd, t.data, t.size, (off_t)t.offset)
			    : pread(w->fd, t.data, t.size, (off_t)t.offset);

	if (n == (ssize_t)t.size)
		return RC_OK;
	*why = strerror(n < 0 ? errno : EIO);
	return RC_IO;
}

/* Hand the outcome to the decider. */
static void worker_end(struct worker *w, struct shm_io *io, bool good, const char *why)
{
	bool writing = io == &w->diskio->write;

	io->end_ms = clock_now_ms();
	io->rc = good ? RC_OK : RC_IO;
	if (!good) {
		if (writing && worker_is_local(w)) {
			atomic_store(&w->diskio->write_failed_ms, io->end_ms);
			late_write_record(w->m->late_write_fd, io->end_ms);
		}
		if (w->logged[0] == 0)
			log_err("arbiter=%s device=%s: %s failed: %s", w->config->name,
				w->disk.path, writing ? "write" : "read", why);
		(void)snprintf(w->logged, sizeof(w->logged), "%s", rc_text(RC_IO));
	}
	atomic_store(&io->ended, atomic_load(&io->submitted));
}

/* A local disk may open without an error and still fail each request, or only each write. If
 * opening it has failed too, that reason says more. */
static void worker_report_transfer(struct worker *w, int part, bool good, const char *why)
{
	w->failing[part] = !good;
	if (!good && w->trouble.code == FAILURE_NONE)
		worker_report(w, FAILURE_IO, why);
	else if (!w->failing[REQUEST_WRITE] && !w->failing[REQUEST_READ])
		worker_report(w, FAILURE_NONE, "");
}

/* Carry out a write, a read or, on a witness, both at once. The witness reads after it has written,
 * but this process cannot know when, so the read is dated at the start of the write.
 * in: write and read, or NULL. */
static void worker_do(struct worker *w, struct shm_io *write, struct shm_io *read)
{
	struct shm_io *io[REQUEST_PARTS] = { write, read };
	uint8_t *buffer = w->m->buffer[w->arbiter_index];
	uint8_t *data[REQUEST_PARTS] = { buffer, buffer + SHM_WRITE_SIZE };
	struct latency *latency[REQUEST_PARTS] = { &w->diskio->write_latency,
						   &w->diskio->read_latency };
	struct witness_request request = { .rc = { RC_IO, RC_IO } };
	int first = write != NULL ? REQUEST_WRITE : REQUEST_READ;
	const char *why = w->remote != NULL && worker_is_open(w) ? w->remote->w.why
								 : rc_text(RC_IO);
	uint64_t start_ms = clock_now_ms();
	uint64_t start_us = clock_now_us();
	bool good = true;

	for (int i = 0; i < REQUEST_PARTS; i++) {
		if (io[i] != NULL) {
			io[i]->start_ms = start_ms;
			request.part[i] = (struct transfer){ data[i], io[i]->size, io[i]->offset };
		}
	}
	if (worker_is_open(w) && w->remote == NULL)
		request.rc[first] = worker_transfer(w, request.part[first], write != NULL, &why);
	else if (worker_is_open(w) && witness_link_do(w->remote, &request) == RC_GONE)
		return; /* This process is exiting, and nobody waits for the result. */
	for (int i = 0; i < REQUEST_PARTS; i++) {
		if (io[i] != NULL) {
			latency_add(latency[i], clock_now_us() - start_us);
			worker_end(w, io[i], request.rc[i] == RC_OK, why);
			good = good && request.rc[i] == RC_OK;
		}
	}
	/* If a read follows this write, wake the decider only after the read: it needs both
	 * results. */
	if (read != NULL || !good || !shm_io_pending(&w->diskio->read))
		shm_wake(w->m, PROC_DECIDER);
	/* An error may come from a stale path: opening again may find the device. A witness that
	 * has replied with an error would give the same reply on a new connection. */
	if (!good && clock_now_ms() >= w->retry_ms &&
	    (w->remote == NULL || w->remote->w.nbd == NULL))
		worker_open(w, w->config->device);
	else if (good && w->logged[0] != 0) {
		log_info("arbiter=%s device=%s: works again", w->config->name, w->disk.path);
		w->logged[0] = 0;
	}
	if (w->remote == NULL && worker_is_open(w))
		worker_report_transfer(w, first, good, why);
}

/* B6: unlike a witness, a store keeps no order. So a read begins only when the write was answered.
 * Each counts from its first attempt. */
static void worker_do_bucket(struct worker *w, struct shm_io *io)
{
	bool writing = io == &w->diskio->write;
	uint8_t *data = w->m->buffer[w->arbiter_index] + (writing ? 0 : SHM_WRITE_SIZE);
	uint64_t start_us = clock_now_us();
	enum rc rc = RC_IO;

	io->start_ms = clock_now_ms();
	if (worker_is_open(w))
		rc = bucket_link_transfer(w->cloud, (struct transfer){ data, io->size, io->offset },
					  writing);
	if (rc == RC_GONE)
		return; /* This process is exiting, and nobody waits for the result. */
	io->reconnect_ms = bucket_link_reconnect_ms(w->cloud);
	start_us = min_u64(start_us + (uint64_t)io->reconnect_ms * 1000, clock_now_us());
	latency_add(writing ? &w->diskio->write_latency : &w->diskio->read_latency,
		    clock_now_us() - start_us);
	worker_end(w, io, rc == RC_OK, w->cloud->bucket.store.why);
	shm_wake(w->m, PROC_DECIDER);
	if (rc == RC_OK && w->logged[0] != 0) {
		log_info("arbiter=%s device=%s: works again", w->config->name, w->disk.path);
		w->logged[0] = 0;
	}
}

static void worker_serve_bucket(struct worker *w)
{
	struct shm_io *write = &w->diskio->write;
	struct shm_io *read = &w->diskio->read;

	if (shm_io_pending(read) && !RULE(reads_follow_the_write))
		worker_do_bucket(w, read);
	if (shm_io_pending(write))
		worker_do_bucket(w, write);
	if (shm_io_pending(read) && !shm_io_pending(write)) {
		worker_do_bucket(w, read);
		bucket_link_watch(w->cloud);
	}
}

/* A read that is paired with a write is submitted after the write, and must also run after it. */
static void worker_serve(struct worker *w)
{
	struct shm_io *write = &w->diskio->write;
	struct shm_io *read = &w->diskio->read;

	if (shm_io_pending(write))
		worker_do(w, write, w->remote != NULL && shm_io_pending(read) ? read : NULL);
	if (shm_io_pending(read) && !shm_io_pending(write))
		worker_do(w, NULL, read);
}

/* Replace a connection that has ended during a rest, so that the next heartbeat is not late.
 * returns: whether there is a connection. */
static bool worker_mend(struct worker *w)
{
	struct disk_header h;
	enum rc rc;

	if (w->remote->w.nbd != NULL || clock_now_ms() < w->retry_ms)
		return w->remote->w.nbd != NULL;
	w->retry_ms = clock_now_ms() + WORKER_RETRY_MS;
	rc = witness_link_open(w->remote, &h);
	if (rc != RC_OK && rc != RC_PARTIAL)
		witness_close(&w->remote->w);
	return w->remote->w.nbd != NULL;
}

/* returns: false when the supervisor is gone. */
static bool worker_wait(struct worker *w)
{
	bool may_rest = w->remote != NULL && w->remote->rest_ms != 0 && worker_is_open(w);
	bool ready = may_rest ? worker_mend(w) : worker_is_open(w);
	struct pollfd p[3] = {
		{ .fd = w->m->wake_fd[PROC_DISK0 + w->arbiter_index], .events = POLLIN },
		{ .fd = w->m->life_fd, .events = POLLIN },
		{ .fd = may_rest ? witness_fd(&w->remote->w) : -1, .events = POLLRDHUP },
	};

	shm_wait(p, 3, ready ? UINT64_MAX : clock_now_ms() + WORKER_RETRY_MS);
	if (may_rest && p[2].revents != 0)
		witness_close(&w->remote->w);
	return p[1].revents == 0;
}

static bool worker_must_end(void *context)
{
	const struct worker *w = context;

	return shm_must_end(w->m);
}

static void worker_use_bucket(struct worker *w)
{
	static struct bucket_link cloud;

	w->cloud = &cloud;
	cloud.device = w->config->device;
	cloud.dir = blkbucket_dir;
	cloud.hold_ms = w->latest.policy.hold_ms;
	cloud.must_end = worker_must_end;
	cloud.report = worker_report;
	cloud.context = w;
	cloud.bucket.node_id = w->latest.own_node_id;
	/* The previous worker process may have checked the disk already. */
	if (w->disk.open)
		bucket_link_use(&cloud, w->disk.facts.uuid);
}

void worker_run(struct shm *m, uint32_t arbiter_index)
{
	static struct witness_link remote;
	static struct worker worker;
	struct worker *w = &worker;

	w->config_count = LATEST_GET(&m->config, &w->latest);
	if (w->config_count == 0 || arbiter_index >= w->latest.policy.arbiter_count)
		return;
	if (w->latest.policy.qnetd) {
		qnetd_worker_run(m);
		return;
	}
	w->m = m;
	w->diskio = &m->diskio[arbiter_index];
	w->arbiter_index = arbiter_index;
	w->config = &w->latest.arbiter[arbiter_index];
	w->fd = -1;
	(void)signal(SIGCHLD, SIG_IGN); /* the kernel reaps the readers of a search */
	shm_keep_buffers(m, 0, arbiter_index);
	proc_realtime(&w->latest, &m->warned);
	(void)LATEST_GET(&w->diskio->disk, &w->disk);
	(void)LATEST_GET(&w->diskio->trouble, &w->trouble);
	if (witnessaddr_is(w->config->device)) {
		proc_lock_mappings(true);
		w->remote = &remote;
		remote = (struct witness_link){
			.name = { .node_id = w->latest.own_node_id, .start = m->start },
			.hold_ms = w->latest.policy.hold_ms,
			.must_end = worker_must_end,
			.report = worker_report,
			.context = w,
			/* The previous worker process may have checked the disk already. */
			.uuid = w->disk.open ? w->disk.facts.uuid : NULL,
			.rekey.dir = CREDENTIALS_DIR,
			.rekey.key_file = w->config->key,
		};
		if (!witness_link_start(&remote, w->config->device))
			return;
	} else if (bucketaddr_is(w->config->device)) {
		worker_use_bucket(w);
	} else if (m->late_write_fd >= 0) {
		(void)close(m->lock_fd);
	}
	while (atomic_load(&m->ending) == 0) {
		worker_reload(w);
		if (!worker_is_open(w) && clock_now_ms() >= w->retry_ms)
			worker_open(w, w->config->device);
		(w->cloud != NULL ? worker_serve_bucket : worker_serve)(w);
		worker_follow_multipath(w);
		/* The decider wakes this process when it has submitted both the write and the read.
		 * Looking any earlier could find the write alone. */
		if (!worker_wait(w))
			break;
	}
}
