/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tests the stores of the buckets in a new file, and fits the times to what it measures.
 *
 * sync_timeout rises to twelve measured rounds plus the margin, and dead_ms rises if the rounds
 * need that. If a round takes more than half of interval_ms, that becomes a sixth of dead_ms.
 */
#ifndef QARBCTL_CHANGE_EDIT_BUCKET_TIMES_H
#define QARBCTL_CHANGE_EDIT_BUCKET_TIMES_H

#include "qarbctl/node/options.h"

enum bucket_times_scope { STORE_NEW_BUCKETS, STORE_ALL_BUCKETS };

/* Call this after all other edits of arbiters and times. It only raises times, and adds notes. If
 * a store fails its trial, it ends the program.  in: f, from change_begin(). */
void bucket_times_fit(struct conf *f, const struct change_options *o,
		      enum bucket_times_scope scope);

#endif
