/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When the whole cluster is stopped, the slowest node gets the last grant. That does not make its
 * data newer. So an idle node names in its last block the node that it saw serving, and
 * grant/cold.c lets that node start (protocol.md#a-stop-of-all-nodes).
 */
#include "core/core.h"

/* The nodes of a cluster begin to stop within this time, and a daemon follows its bridge. */
enum { IDLE_DOUBT_MS = 10000 };

/* Pacemaker starts nothing on a node that is shutting down. */
static bool pacemaker_ends(const struct arb *a)
{
	return unable_ends_pacemaker(a->standing.unable);
}

/* The old block of a node whose service has moved here must not count. */
static bool serves_later(const struct arb *a, uint8_t i)
{
	const struct peer *p = &a->peer[i];

	if (i == a->own_slot || !slot_reads(&p->slot, READS_SERVING) || !peer_live(a, i))
		return false;
	return ring_same(&p->slot.view.ring, &a->view.ring) &&
	       p->first_end_ms > a->idle.busy_ms + p->unseen_ms + a->policy.dead_ms;
}

void idle_round(struct arb *a)
{
	FOR_EACH_SLOT (i, peers_that(a, serves_later))
		a->idle.server_id = a->peer[i].slot.node_id;
}

/* Without the bridge's report, this node may run services. They also come here if the serving node
 * cannot keep them. */
static bool is_in_doubt(const struct arb *a)
{
	uint8_t i;

	if (!standing_is_reported(a))
		return true;
	if (a->idle.server_id == 0 || pacemaker_ends(a))
		return false;
	i = slot_map_find(&a->map, a->idle.server_id);
	return i == SLOT_NONE || slot_unable(&a->peer[i].slot) != UNABLE_NO;
}

static bool may_be_serving(const struct arb *a)
{
	const struct idle *d = &a->idle;

	if (bridge_facts_serving(&a->evictor.facts) || standing_weight(a) != 0)
		return RULE(a_service_ends_idleness);
	if (d->doubt_ms != 0 && a->now_ms >= d->doubt_ms + IDLE_DOUBT_MS)
		return RULE(doubt_ends_idleness);
	if (d->server_id == 0)
		return !standing_is_reported(a);
	return !members_contain(&a->view.members, d->server_id) && !pacemaker_ends(a) &&
	       RULE(a_survivor_is_not_idle);
}

void idle_run(struct arb *a)
{
	track_since(&a->idle.doubt_ms, is_in_doubt(a), a->now_ms);
	if (may_be_serving(a)) {
		a->idle.server_id = 0;
		a->idle.busy_ms = a->now_ms;
	}
}

/* Must this node write another block before it can serve alone? With a long lease,
 * Pacemaker could start again while the arbiters are away. A daemon that exits with the vote first
 * sets outage_ms to 0. */
static bool block_is_final(const struct arb *a)
{
	if (!RULE(only_a_last_block_is_idle))
		return true;
	return a->leaving || a->wanted.outage_ms == 0;
}

uint32_t idle_reads(const struct arb *a)
{
	uint8_t i;

	if (a->policy.cold_start != COLD_START_LAST)
		return 0;
	if (node_keeps_services(a))
		return READS_SERVING;
	if (a->idle.server_id == 0 || !pacemaker_ends(a) || !block_is_final(a))
		return 0;
	i = slot_map_find(&a->map, a->idle.server_id);
	return i != SLOT_NONE ? (i + 1U) << READS_IDLE_SHIFT : 0;
}
