/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * witness: records in the file CLUSTER.seen how far each slot of a disk has come. If a disk holds
 * less than that, it was set back to an older state, for example from a backup. Then it has lost
 * the information which node had the vote.
 */
#ifndef QARB_WITNESS_PROGRESS_H
#define QARB_WITNESS_PROGRESS_H

#include <stdint.h>

#include "model/limits.h"

/* Record only blocks that are durable, so that the record is never ahead of the disk. The record
 * itself need not be durable. If writing it fails, only a later warning is missing.
 * in: folder, of the state; disk, HEADWIRE_DISK_SIZE bytes. */
void progress_save(int dir, const char *cluster, const uint8_t *disk);

/* Call this before reading the disk, because another process may be writing it.
 * out: sequence, of each slot; 0 if nothing was recorded. */
void progress_read(int dir, const char *cluster, uint64_t sequence[NODES_MAX]);

/* Call this for a new disk. */
void progress_forget(int dir, const char *cluster);

#endif
