/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The nodes that the fence bridge must ask Pacemaker about (protocol.md#eviction). They are
 * named at the first sign of trouble, so that the answers are there when an eviction is due. This
 * file keeps no state.
 */
#include "core/evict/evict.h"

static bool is_silent(const struct arb *a, uint8_t i)
{
	return !a->peer[i].alive && a->peer[i].slot.state == SLOT_RUNNING &&
	       !gate_tolerates_loss(a, i);
}

/* May on_loss become due? */
static bool is_losing(const struct arb *a)
{
	return a->policy.on_loss != SELF_NOTHING &&
	       (a->evictor.lost_ms != 0 || a->less_fit_ms != 0);
}

void suspects_name(const struct arb *a, struct suspects *s)
{
	if (is_losing(a))
		(void)members_add(&s->candidates, a->node_id);
	if (!a->policy.evict)
		return;
	FOR_EACH_SLOT (i, node_slots(a, &a->view.members)) {
		bool silent = i != a->own_slot && is_silent(a, i);

		if (silent)
			(void)members_add(&s->silent, a->map.node_id[i]);
		if (silent || a->peer[i].unfit_since_ms != 0)
			(void)members_add(&s->candidates, a->map.node_id[i]);
	}
}
