/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How weights are set, added up and expire. The caller passes the time. */
#ifndef QARB_RULES_WEIGHT_H
#define QARB_RULES_WEIGHT_H

#include "base/rc.h"
#include "model/weight.h"

/* Set or renew a weight. It expires after lease_ms, or never if that is 0. The last call counts,
 * even if it makes the weight expire earlier.
 * returns: RC_OK; RC_BADVALUE for a bad name or lease_ms; RC_TOOSMALL if the table is full. */
enum rc weight_table_set(struct weight_table *t, const char *name, uint32_t weight,
			 uint32_t lease_ms, uint64_t now_ms);
/* returns: whether the name was in the table. */
bool weight_table_clear(struct weight_table *t, const char *name);
/* Remove one expired weight and copy it to `gone`. returns: false if none has expired. */
bool weight_table_expire(struct weight_table *t, uint64_t now_ms, struct weight_entry *gone);
/* The sum of the weights in force; UINT32_MAX if it is more. */
uint32_t weight_table_sum(const struct weight_table *t, uint64_t now_ms);
/* When the next weight expires; UINT64_MAX if none will. */
uint64_t weight_table_deadline_ms(const struct weight_table *t);

#endif
