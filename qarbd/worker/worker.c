/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/worker/worker.h"

#include <signal.h>
#include <stdio.h>
#include <unistd.h>

#include "qarbd/shared/log.h"
#include "qarbd/shared/proc.h"
#include "qarbd/worker/worker_ops.h"
#include "sys/clock.h"
#include "sys/parkmark.h"

#define WORKER_ROW(type, name, worker, ...) [type] = (worker),

typedef void worker_main(struct shm *m, uint32_t arbiter_index);
static worker_main *const worker_mains[] = { ARBITER_KINDS(WORKER_ROW, WORKER_ROW) };

/* The one worker of this process. */
static struct worker worker;

struct transfer worker_begin(const struct worker *w, struct shm_io *io, uint64_t start_ms)
{
	uint8_t *buffer = w->m->buffer[w->arbiter_index];
	uint8_t *data = io == &w->diskio->write ? buffer : buffer + SHM_WRITE_SIZE;

	io->start_ms = start_ms;
	return (struct transfer){ data, io->size, io->offset };
}

void worker_end(struct worker *w, struct shm_io *io, uint64_t start_us, bool good, const char *why)
{
	bool writing = io == &w->diskio->write;

	latency_add(writing ? &w->diskio->write_latency : &w->diskio->read_latency,
		    clock_now_us() - start_us);
	io->end_ms = clock_now_ms();
	io->rc = good ? RC_OK : RC_IO;
	if (!good) {
		if (writing && !kind_of(w->config->device)->is_remote) {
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

void worker_log_recovery(struct worker *w)
{
	if (w->logged[0] != 0)
		log_info("arbiter=%s device=%s: works again", w->config->name, w->disk.path);
	w->logged[0] = 0;
}

bool worker_wait(struct worker *w, bool ready, int socket_fd)
{
	struct pollfd p[3] = {
		{ .fd = w->m->wake_fd[PROC_DISK0 + w->arbiter_index], .events = POLLIN },
		{ .fd = w->m->life_fd, .events = POLLIN },
		{ .fd = socket_fd, .events = POLLRDHUP },
	};

	shm_wait(p, 3, ready ? UINT64_MAX : clock_now_ms() + WORKER_RETRY_MS);
	w->orphaned = p[1].revents != 0;
	return p[2].revents != 0;
}

bool worker_must_end(void *context)
{
	const struct worker *w = context;

	return shm_must_end(w->m);
}

static void worker_round(struct worker *w)
{
	/* A reload cannot change the worker's arbiter, but it may change the priority, the lease
	 * and the path of the key. */
	if (LATEST_TAKE(&w->m->config, w->config_count, &w->latest))
		proc_schedule(&w->latest, &w->m->warned);
	if (w->ops->configure != nullptr)
		w->ops->configure(w);
	if (!w->ops->is_open(w) && clock_now_ms() >= w->retry_ms)
		worker_open(w, w->config->device);
	w->ops->serve(w);
	/* The decider wakes this process when it has submitted both the write and the read.
	 * Looking any earlier could find the write alone. */
	if (w->ops->wait != nullptr)
		w->ops->wait(w);
	else
		(void)worker_wait(w, w->ops->is_open(w), -1);
}

void worker_loop(struct shm *m, uint32_t arbiter_index, const struct worker_ops *ops)
{
	struct worker *w = &worker;

	w->ops = ops;
	w->parked = access(PARKMARK, F_OK) == 0;
	w->m = m;
	w->diskio = &m->diskio[arbiter_index];
	w->arbiter_index = arbiter_index;
	w->config = &w->latest.arbiter[arbiter_index];
	(void)signal(SIGCHLD, SIG_IGN); /* the kernel reaps the readers of a search */
	shm_keep_buffers(m, 0, arbiter_index);
	proc_realtime(&w->latest, &m->warned);
	(void)LATEST_GET(&w->diskio->disk, &w->disk);
	(void)LATEST_GET(&w->diskio->trouble, &w->trouble);
	if (!ops->start(w))
		return;
	while (atomic_load(&m->ending) == 0 && !w->orphaned)
		worker_round(w);
}

void worker_run(struct shm *m, uint32_t arbiter_index)
{
	struct config *c = &worker.latest;

	worker.config_count = LATEST_GET(&m->config, c);
	if (worker.config_count != 0 && arbiter_index < c->policy.arbiter_count)
		worker_mains[kind_of(c->arbiter[arbiter_index].device)->type](m, arbiter_index);
}
