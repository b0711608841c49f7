/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a silent member will be evicted if nothing changes. This asks the gates ahead of time, for
 * the status. No rule reads the result. */
#include "core/evict/evict.h"

/* These gates only choose the moment or the evictor, or show that the fencing has begun. */
static bool leads_to_fencing(enum evict_gate gate)
{
	static const bool leads[EVICT_GATE_COUNT] = {
		[EVICT_GATE_OPEN] = true,    [EVICT_GATE_NOT_ELECTED] = true,
		[EVICT_GATE_FULL] = true,    [EVICT_GATE_SCHEDULER] = true,
		[EVICT_GATE_ANOTHER] = true, [EVICT_GATE_FENCING] = true,
		[EVICT_GATE_TWICE] = true,
	};

	return leads[gate];
}

static void countdown_of_peer(const struct arb *a, uint8_t i, struct peer_status *s)
{
	struct target t;
	uint64_t at_ms;

	gate_survey(a, a->map.node_id[i], &t);
	if (a->peer[i].alive && !t.greets)
		return;
	at_ms = t.dead_ms;
	if (t.late)
		at_ms = max_u64(at_ms, a->evictor.back_ms + EVICT_SHARED_OUTAGE_MS);
	/* By then that wait is over, and a lost disk no longer counts as a short stall. */
	t.late = false;
	if (t.greets)
		t.cut_off = gate_tolerates_loss(a, i);
	if (leads_to_fencing(gate_check(a, &t, EVICT_DEAD)))
		s->evict_at_ms = at_ms;
}

/* Do this node's hellos report a loss for which the others evict it? */
static bool own_loss_counts(const struct arb *a)
{
	const struct peer *self = &a->peer[a->own_slot];

	FOR_EACH_ARBITER (at, a) {
		if (arbiter_lost(a, at) &&
		    !gate_policy_tolerates(a, self, !arbiter_is_remote(a, at)))
			return true;
	}
	return false;
}

/* Another node decides. Without its arbiters, this one knows only the gates that all nodes share.
 */
static void countdown_of_self(const struct arb *a, uint64_t now_ms, struct peer_status *s)
{
	struct evict_case c = gate_case(a, a->node_id, EVICT_DEAD);

	c.last_able = false; /* the slots are old */
	if (!a->policy.evict || !own_loss_counts(a))
		return;
	if (s->silent_ms == UINT64_MAX || s->silent_ms < a->policy.hold_ms)
		return;
	if (!leads_to_fencing(evictgate_check(&c)))
		return;
	s->evict_at_ms = now_ms - s->silent_ms + gate_silence_ms(a, a->own_slot);
}

/* A slow node reports a lost arbiter in each round, but its next block ends the silence. */
static bool still_writes(const struct peer *p, uint64_t now_ms)
{
	return now_ms < p->first_end_ms + 2 * (uint64_t)p->slot.beat_ms_max;
}

void countdown_report(const struct arb *a, uint8_t i, uint64_t now_ms, struct peer_status *s)
{
	if (s->state != SLOT_RUNNING)
		return;
	if (i == a->own_slot)
		countdown_of_self(a, now_ms, s);
	else if (!still_writes(&a->peer[i], now_ms))
		countdown_of_peer(a, i, s);
}
