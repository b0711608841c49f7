/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * model: weights of what runs on this node. Each agent reports the weight of its own instance. A
 * weight expires automatically unless the agent reports it again. This is a plain copy without
 * pointers, and the caller passes the time.
 */
#ifndef QARB_MODEL_WEIGHT_H
#define QARB_MODEL_WEIGHT_H

#include <stdbool.h>
#include <stdint.h>

#include "base/rc.h"
#include "model/limits.h"

enum {
	WEIGHTS_MAX = 64,
	WEIGHT_TTL_MS_MIN = 100,
	WEIGHT_TTL_MS_MAX = 86400000, /* a day */
};

struct weight_entry {
	char name[NAME_SIZE]; /* of the agent's instance */
	uint32_t weight;
	uint64_t until_ms; /* UINT64_MAX: until it is cleared */
};

struct weight_table {
	uint32_t count;
	struct weight_entry lease[WEIGHTS_MAX];
};

/* May an instance be called so?  1 to NAME_SIZE - 1 bytes, no blanks or control characters. */
bool weight_name_valid(const char *name);
/* Set or renew a weight. The last call counts, even if the new lease ends earlier.
 * in: lease_ms, 0: without end.
 * returns: RC_OK | RC_BADVALUE: name or lease_ms | RC_TOOSMALL: WEIGHTS_MAX instances are held. */
RC_MUST_CHECK enum rc weight_table_set(struct weight_table *t, const char *name, uint32_t weight,
				       uint32_t lease_ms, uint64_t now_ms);
/* returns: whether it was there. */
bool weight_table_clear(struct weight_table *t, const char *name);
/* Remove one lease that has expired. out: gone, its last content. returns: false if none has. */
bool weight_table_expire(struct weight_table *t, uint64_t now_ms, struct weight_entry *gone);
/* The sum of the weights in force; UINT32_MAX if it is more. */
uint32_t weight_table_sum(const struct weight_table *t, uint64_t now_ms);
/* When the next lease expires; UINT64_MAX: none will. */
uint64_t weight_table_deadline_ms(const struct weight_table *t);

#endif
