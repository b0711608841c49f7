/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/evict/bridge.h"

static uint64_t end_of(const struct pending_fencing *p, uint64_t longest_ms)
{
	uint64_t late_ms = p->since_ms + longest_ms;
	uint64_t gone_ms = p->gone_ms + PENDING_AGENT_MS;

	if (p->since_ms == 0 || p->ours)
		return UINT64_MAX;
	return p->gone_ms != 0 && gone_ms < late_ms ? gone_ms : late_ms;
}

static struct pending_fencing *item_of(struct pending_fencings *u, uint32_t node_id)
{
	for (uint32_t i = 0; i < NODES_MAX && node_id != 0; i++) {
		if (u->item[i].node_id == 0)
			u->item[i].node_id = node_id;
		if (u->item[i].node_id == node_id)
			return &u->item[i];
	}
	return nullptr;
}

/* A node that has been fenced no longer coordinates any fencing. */
static void origin_fenced(struct pending_fencings *u, uint32_t node_id, uint64_t at_ms)
{
	for (struct pending_fencing *p = u->item; p < u->item + NODES_MAX; p++) {
		if (p->origin_id != node_id || p->since_ms == 0 || at_ms < p->since_ms)
			continue;
		if (p->gone_ms == 0 || at_ms < p->gone_ms)
			p->gone_ms = at_ms;
		p->fenced = true;
	}
}

void pending_set_origin_gone(struct pending_fencings *u, uint64_t now_ms, uint32_t node_id,
			     bool gone)
{
	for (struct pending_fencing *p = u->item; p < u->item + NODES_MAX; p++) {
		if (p->origin_id != node_id || p->since_ms == 0 || p->fenced)
			continue;
		if (!gone)
			p->gone_ms = 0;
		else if (p->gone_ms == 0)
			p->gone_ms = now_ms;
	}
}

bool pending_update(struct pending_fencings *u, uint64_t now_ms, uint32_t node_id,
		    uint32_t origin_id, const struct fencing_seen *f, uint64_t longest_ms)
{
	struct pending_fencing *p = item_of(u, node_id);

	if (p == nullptr)
		return false;
	if (f->action != FENCE_ON && f->result != FENCING_STARTED) {
		/* The history also lists older fencings of the node, which do not end this one. */
		if (f->at_ms >= p->since_ms)
			p->since_ms = 0;
		if (f->result == FENCING_DONE)
			origin_fenced(u, node_id, f->at_ms);
	} else if (f->action != FENCE_ON && (p->since_ms == 0 || p->origin_id != origin_id)) {
		*p = (struct pending_fencing){ .node_id = node_id,
					       .origin_id = origin_id,
					       .since_ms = now_ms,
					       .ours = origin_id != 0 && origin_id == u->own_id };
	}
	return f->result == FENCING_STARTED && now_ms >= end_of(p, longest_ms);
}

void pending_lose_fencer(struct pending_fencings *u)
{
	for (uint32_t i = 0; i < NODES_MAX && u->item[i].node_id != 0; i++)
		u->item[i].ours = false;
}

uint32_t pending_expire(struct pending_fencings *u, uint64_t now_ms, uint64_t longest_ms)
{
	for (uint32_t i = 0; i < NODES_MAX && u->item[i].node_id != 0; i++) {
		if (u->item[i].expired || now_ms < end_of(&u->item[i], longest_ms))
			continue;
		u->item[i].expired = true;
		return u->item[i].node_id;
	}
	return 0;
}

uint64_t pending_deadline_ms(const struct pending_fencings *u, uint64_t longest_ms)
{
	uint64_t least = UINT64_MAX;

	for (uint32_t i = 0; i < NODES_MAX && u->item[i].node_id != 0; i++)
		if (!u->item[i].expired)
			least = min_u64(least, end_of(&u->item[i], longest_ms));
	return least;
}
