/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The workers. Each arbiter has its own process, so that one that hangs delays only its own
 * worker. The worker carries out one request at a time, except that it sends a write and a read to
 * a witness together. No other process touches the shared buffers until the request has ended.
 */
#ifndef QARBD_WORKER_WORKER_H
#define QARBD_WORKER_WORKER_H

#include "model/kind.h"
#include "qarbd/shared/shm.h"

/* The main loop of the process. It returns when the process must exit. */
void worker_run(struct shm *m, uint32_t arbiter_index);

/* It calls the main function of the arbiter's kind. */
#define WORKER_DECLARE(type, name, worker, ...) void worker(struct shm *m, uint32_t arbiter_index);
ARBITER_KINDS(WORKER_DECLARE, WORKER_DECLARE)

/* A failed write may still reach the disk within late_ms (A2 in safety.md), so nothing is
 * written during that time. A restarted daemon must wait too, so the time of the last failure in
 * this boot is recorded in a file. Open that file. The time in it is then 1 (the boot) at the first
 * start after a boot, and now_ms if it is unknown.
 * returns: a descriptor for late_write_record(), or -1 with errno set. */
int late_write_open(const char *path, uint64_t now_ms);

/* A worker of an earlier daemon may hang in a write for any time. So each worker locks its disk, in
 * the same file, until it exits. The other arbiters can be used meanwhile.
 * in: disk, its blkdev_short_uuid().  out: since_ms, when the last write failed.
 * returns: false if it is locked. */
bool late_write_lock(int fd, uint64_t disk, uint64_t *since_ms);

/* Record a failed write. fd may be -1. */
void late_write_record(int fd, uint64_t now_ms);

#endif
