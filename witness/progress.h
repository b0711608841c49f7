/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Records the highest sequence of each slot in the file CLUSTER.seen. A disk with a lower sequence
 * was rolled back, for example from a backup, and no longer shows which node had the vote.
 */
#ifndef QARB_WITNESS_PROGRESS_H
#define QARB_WITNESS_PROGRESS_H

#include <stdint.h>

#include "model/limits.h"

/* Record only blocks that are durable, so that the record is never ahead of the disk. The record
 * itself need not be durable. If writing it fails, a later rollback may go unnoticed.
 * in: dir, the state directory; disk, HEADWIRE_DISK_SIZE bytes. */
void progress_save(int dir, const char *cluster, const uint8_t *disk);

/* Call this before reading the disk, or a running witness could move the record ahead of it.
 * out: sequence, of each slot; 0 if nothing was recorded. */
void progress_read(int dir, const char *cluster, uint64_t sequence[NODES_MAX]);

/* Delete the record, when the disk is replaced or removed. */
void progress_forget(int dir, const char *cluster);

#endif
