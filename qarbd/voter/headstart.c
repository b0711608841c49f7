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

static bool headstart_is_evicted(const struct shm *m, uint32_t node_id)
{
	struct evict_orders orders = {};
	struct hang_reports hangs = {};

	(void)LATEST_GET(&m->orders, &orders);
	for (uint32_t i = 0; i < orders.count; i++)
		if (orders.order[i].node_id == node_id)
			return true;
	(void)LATEST_GET(&m->hangs, &hangs);
	for (uint32_t i = 0; i < hangs.count; i++)
		if (hangs.item[i].node_id == node_id)
			return hangs.item[i].order.progress == EVICT_REQUESTED;
	return false;
}

uint32_t headstart_ms(const struct voter *v, const struct members *next)
{
	const struct members *now = &v->state.members;

	for (uint32_t i = 0; i < now->count && RULE(an_eviction_is_announced_first); i++)
		if (!members_contain(next, now->node_id[i]) &&
		    headstart_is_evicted(v->m, now->node_id[i]))
			return min_u32(HEADSTART_MS, v->sync_timeout_ms / 4);
	return 0;
}
