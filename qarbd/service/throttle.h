/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Limits how much an arbiter that keeps failing writes to the log. The first line of each
 * kind is written at once. If the same kind comes again within a minute it is counted, and one line
 * a minute has the counts. Pure: the caller passes the time.
 */
#ifndef QARBD_SERVICE_THROTTLE_H
#define QARBD_SERVICE_THROTTLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/limits.h"

enum {
	THROTTLE_MS = 60000,
	/* kinds of one arbiter; any more are counted together with the last one */
	THROTTLE_KINDS_MAX = 16,
	THROTTLE_NAME_SIZE = 32,
	THROTTLE_OF_NONE = ARBITERS_MAX, /* an index for lines that belong to no arbiter */
};

struct throttle_kind {
	uint32_t key; /* 0: free */
	uint32_t held;
	uint64_t shown_ms;
	char name[THROTTLE_NAME_SIZE];
};

/* All zero: nothing was written yet. */
struct throttle {
	struct {
		uint64_t due_ms; /* of the next line of counts; 0: nothing is held */
		struct throttle_kind kind[THROTTLE_KINDS_MAX];
	} arbiter[THROTTLE_OF_NONE + 1];
};

/* Ask to write a line of this kind.
 * in: key, not 0; name, for the line of counts.
 * returns: whether to write the line; if not, it is counted. */
bool throttle_take(struct throttle *t, uint32_t arbiter_index, uint32_t key, const char *name,
		   uint64_t now_ms);
/* Take out the counts of one arbiter whose minute is over.
 * in: all, also counts whose minute is not over.
 * out: arbiter_index; text, "read-failed=59 ...".
 * returns: false if there is none (any more). */
bool throttle_counts(struct throttle *t, uint64_t now_ms, bool all, uint32_t *arbiter_index,
		     char *text, size_t size);
/* returns: when throttle_counts() has something; UINT64_MAX: nothing is counted. */
uint64_t throttle_due_ms(const struct throttle *t);
/* returns: a key for a line of text; numbers in the text make no difference. */
uint32_t throttle_key(const char *text);

#endif
