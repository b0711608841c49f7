/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Keeps a lasting failure from flooding the log. The first line of each kind is logged at once.
 * Repeats within a minute are only counted, and one line per minute reports the counts.
 */
#ifndef QARBD_SERVICE_LOG_THROTTLE_H
#define QARBD_SERVICE_LOG_THROTTLE_H

#include <stddef.h>
#include <stdint.h>

#include "model/limits.h"

enum {
	THROTTLE_MS = 60000,
	/* Kinds of line per arbiter. Any further kinds share the last counter. */
	THROTTLE_KINDS_MAX = 16,
	THROTTLE_NAME_SIZE = 32,
	THROTTLE_OF_NONE = ARBITERS_MAX, /* an index for lines that belong to no arbiter */
};

struct log_throttle_kind {
	uint32_t key; /* 0: free */
	uint32_t held;
	uint64_t shown_ms;
	char name[THROTTLE_NAME_SIZE];
};

/* The initial state is all zero. */
struct log_throttle {
	struct {
		uint64_t due_ms; /* when the counts are logged; 0: nothing is counted */
		struct log_throttle_kind kind[THROTTLE_KINDS_MAX];
	} arbiter[THROTTLE_OF_NONE + 1];
};

/* in: key, identifies the kind of line, not 0; name, labels its count.
 * returns: whether to log the line; if not, the line is counted. */
bool log_throttle_take(struct log_throttle *t, uint32_t arbiter_index, uint32_t key,
		       const char *name, uint64_t now_ms);
/* Get and reset the counts of one arbiter. Counts are due a minute after the line was logged.
 * in: all, also return counts that are not due yet.
 * out: arbiter_index; text, such as "read-failed=59 ...".
 * returns: false if no counts are left. */
bool log_throttle_counts(struct log_throttle *t, uint64_t now_ms, bool all, uint32_t *arbiter_index,
			 char *text, size_t size);
/* returns: when to call log_throttle_counts(), or UINT64_MAX if no line was suppressed. */
uint64_t log_throttle_due_ms(const struct log_throttle *t);
/* returns: a key for a line of text. Lines that differ only in their digits get the same key. */
uint32_t log_throttle_key(const char *text);

#endif
