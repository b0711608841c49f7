/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Records the highest sequence of each slot in the file CLUSTER.seen. A disk with a lower sequence
 * was rolled back, for example from a backup, and no longer shows which node had the vote.
 */
#ifndef QARB_WITNESS_PROGRESS_H
#define QARB_WITNESS_PROGRESS_H

#include <stdint.h>

#include "model/limits.h"

/* Instead of a sequence: the slot's newest block is only in the journal. Release 0.2.0 does not
 * read the journal, and takes this for a rollback. */
#define PROGRESS_IN_JOURNAL UINT64_MAX

/* Record only sequences that are durable. The record itself need not be durable. If writing it
 * fails, a later rollback may go unnoticed. in: dir, the state directory. */
void progress_save(int dir, const char *cluster, const uint64_t sequence[NODES_MAX]);

/* Call this before reading the disk, or a running witness could move the record ahead of it.
 * out: sequence, of each slot; 0 if nothing was recorded. */
void progress_read(int dir, const char *cluster, uint64_t sequence[NODES_MAX]);

/* Delete the record, when the disk is replaced or removed. */
void progress_forget(int dir, const char *cluster);

#endif
