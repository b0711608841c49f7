/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The flight recorder writes the decider's trace to /var/lib/qarb, bounded in size, for
 * `qarbctl replay`.
 */
#ifndef QARBD_SERVICE_RECORDER_H
#define QARBD_SERVICE_RECORDER_H

#include "qarbd/shared/shm.h"

void recorder_open(struct shm *m);
/* Write the queued trace lines to the file. */
void recorder_take(void);
/* returns: when recorder_take() retries after a failure; UINT64_MAX: nothing has failed. */
uint64_t recorder_retry_ms(void);
/* Write all queued lines.  out: path, of the newest file, or the reason for a failure. */
enum rc recorder_flush(char *path, size_t size);
void recorder_close(void);

#endif
