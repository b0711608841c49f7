/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The flight recorder writes the decider's trace to two files of limited size in /var/lib/qarb.
 * `qarbctl replay` reads them.
 */
#ifndef QARBD_SERVICE_RECORDER_H
#define QARBD_SERVICE_RECORDER_H

#include "qarbd/shared/shm.h"

void recorder_open(struct shm *m);
/* Write the queued trace lines to the file. */
void recorder_take(void);
/* returns: the time of the next attempt to open the file, or UINT64_MAX if none is pending. */
uint64_t recorder_retry_ms(void);
/* Write all queued lines.  out: path, the name of the current file, or an error message. */
enum rc recorder_flush(char *path, size_t size);
void recorder_close(void);

#endif
