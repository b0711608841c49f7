/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A failed write may still reach the disk within late_ms (A2 in doc/safety.md), so nothing is
 * written during that time. A restarted daemon must wait too, so the time of the last failure in
 * this boot is recorded in a file.
 */
#ifndef QARBD_WORKER_LATE_WRITE_H
#define QARBD_WORKER_LATE_WRITE_H

#include <stdint.h>

/* Open the file and read the recorded time.
 * in: now_ms, by CLOCK_BOOTTIME.
 * out: since_ms, when the last write failed. This is 1 (the boot) at the first start after a boot,
 * and now_ms if the time is unknown.
 * returns: a descriptor for late_write_record(), or -1 with errno set. */
int late_write_open(const char *path, uint64_t now_ms, uint64_t *since_ms);

/* Record a failed write. fd may be -1. */
void late_write_record(int fd, uint64_t now_ms);

#endif
