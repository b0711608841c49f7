/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Watches the storage. Idle nodes cause no write, so a failure would otherwise show only in the
 * failover that needs the storage, and a disk would go to sleep before that failover.
 */
#ifndef WITNESS_STORAGE_WATCH_H
#define WITNESS_STORAGE_WATCH_H

#include <stddef.h>

#include "model/report/storage_state.h"
#include "witness/storage/journal.h"

enum {
	STORAGE_TEST_MS = 30000, /* the longest time without a write */
	STORAGE_RETRY_MS = 5000, /* the same after a write that has failed */
	STORAGE_HANG_MS = 5000,	 /* a write that takes this long hangs */
};

/* Start the threads, once the journal is open. returns: 0 or an errno. */
int storage_watch_start(void);

/* This never waits for the storage. */
enum storage_state storage_watch_state(void);

enum storage_state storage_watch_judge(const struct journal_stats *stats);
/* out: text, the cause and the remedy. It stays as it is if the storage works. */
void storage_watch_explain(const struct journal_stats *stats, char *text, size_t size);

#endif
