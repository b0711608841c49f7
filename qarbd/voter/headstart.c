/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Gives the result of an eviction a head start on Pacemaker's scheduler (protocol.md#eviction).
 *
 * The fencer learns the result when the ring without the target forms. corosync then refuses its
 * announcement, and the fencer tries again after 210 ms. If the DC asks for a fencing in between,
 * the target is fenced twice. So the ring waits until the DC's own messages have been refused too,
 * and come after the fencer's. To votequorum this is only a slow voter.
 */
#include "qarbd/voter/voter.h"

#include "base/mutant.h"

enum { HEADSTART_MS = 150 };

uint32_t headstart_ms(const struct voter *v, const struct members *next)
{
	struct evict_orders orders;

	if (LATEST_GET(&v->m->orders, &orders) == 0 || !RULE(an_eviction_is_announced_first))
		return 0;
	for (uint32_t i = 0; i < orders.count; i++) {
		uint32_t node_id = orders.order[i].node_id;

		if (members_contain(&v->state.members, node_id) && !members_contain(next, node_id))
			return min_u32(HEADSTART_MS, v->sync_timeout_ms / 4);
	}
	return 0;
}
