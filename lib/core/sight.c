/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the arbiters show of the members of this node's ring (model/sight.h). It decides nothing. */
#include "core/arb.h"
#include "core/core.h"

/* A corosync that has just started forms a ring of its own without having dropped any node. Its
 * node has no vote then. An old block may name a ring from before the ring ids were lost. */
static bool has_moved_on(const struct arb *a, uint8_t i)
{
	const struct peer *p = &a->peer[i];

	if (!peer_live(a, i) || p->first_end_ms <= a->view_ms + p->unseen_ms)
		return false;
	return p->slot.view.ring.seq > a->view.ring.seq && p->slot.cast != CAST_NONE;
}

/* Did this node see the peer's last sign of life arrive, which is a block or a hello? After its own
 * start or outage, a block that it reads for the first time may be of any age. One slow round is no
 * outage. */
static bool saw_last_sign(const struct arb *a, const struct peer *p)
{
	return peer_last_sign_ms(a, p) > p->first_end_ms ||
	       (p->unseen_ms < a->policy.hold_ms && p->first_end_ms > p->back_ms);
}

static enum sighting sighting_of(const struct arb *a, uint8_t i)
{
	const struct peer *p = &a->peer[i];
	const struct slot *s = &p->slot;
	bool has_ring = !ring_none(&s->view.ring);

	if (has_ring && !members_contain(&s->view.members, a->node_id))
		return has_moved_on(a, i) ? SIGHTED_MOVED_ON : SIGHTED_ABSENT;
	if (s->state != SLOT_RUNNING)
		return SIGHTED_ABSENT;
	if (a->scan.start_ms >= peer_last_sign_ms(a, p) + timing_own_takeover_ms(&a->policy))
		return saw_last_sign(a, p) ? SIGHTED_SILENT : SIGHTED_ABSENT;
	return has_ring ? SIGHTED_WRITING : SIGHTED_NO_COROSYNC;
}

void arb_sight(const struct arb *a, struct sight *s)
{
	*s = (struct sight){ .host_life = a->host_life,
			     .ring = a->view.ring,
			     .read_ms = a->scan.start_ms };
	for (uint32_t i = 0; i < a->view.members.count; i++) {
		uint32_t node_id = a->view.members.node_id[i];
		uint8_t slot = slot_map_find(&a->map, node_id);

		if (slot == SLOT_NONE || !a->peer[slot].read ||
		    a->peer[slot].slot.node_id != node_id)
			continue;
		s->member[i].seen = sighting_of(a, slot);
		s->member[i].written_ms = peer_last_sign_ms(a, &a->peer[slot]);
		s->member[i].unable = slot_unable(&a->peer[slot].slot) != UNABLE_NO;
	}
}
