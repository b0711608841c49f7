/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writes that may land late. A failed write may still land within late_ms (A2), so nothing
 * is written in the meantime. A restarted daemon must know about the failed write of its
 * predecessor. So the last failure of this boot is recorded in a file.
 */
#ifndef QARBD_WORKER_LATE_WRITE_H
#define QARBD_WORKER_LATE_WRITE_H

#include <stdint.h>

/* Open the file and read the recorded time.
 * in: now_ms, by CLOCK_BOOTTIME.
 * out: since_ms, when the last write failed. At the first start since the boot that is the boot
 * itself (1), and now_ms if it cannot be known.
 * returns: a descriptor for late_write_record(), or -1 with errno set. */
int late_write_open(const char *path, uint64_t now_ms, uint64_t *since_ms);

/* A write has failed.  fd may be -1. */
void late_write_record(int fd, uint64_t now_ms);

#endif
