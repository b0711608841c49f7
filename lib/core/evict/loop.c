/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A ring that keeps forming (protocol.md#a-ring-that-keeps-forming).
 *
 * If two nodes lose each other while a third hears both, totem forms the same two rings again after
 * each consensus timeout. The first message of the smaller ring breaks the larger one, usually
 * before votequorum has announced it. So no vote can help the larger ring, and Pacemaker never
 * fences. The nodes of the smaller ring do see their rings, and end the loop by leaving if they
 * are idle.
 */
#include "core/evict/evict.h"

/* A short fault can form the same ring twice. */
enum { LOOP_RINGS = 3 };

static bool has_ended(const struct arb *a, const struct ring_series *s)
{
	return a->now_ms >= s->last_ms + node_loop_gap_ms(a);
}

static void watch_rings(struct arb *a, uint8_t i)
{
	const struct slot *slot = &a->peer[i].slot;
	struct ring_series *s = &a->peer[i].series;
	uint64_t members = node_slots(a, &slot->view.members);

	if (s->host_life != slot->host_life || s->members != members)
		*s = (struct ring_series){ .host_life = slot->host_life, .members = members };
	if (i == a->own_slot && a->cast.active)
		s->had_vote = true;
	if (s->count != 0 && s->seq == slot->view.ring.seq)
		return;
	if (s->count == 0 || has_ended(a, s)) {
		s->count = 0;
		s->first_ms = a->now_ms;
		s->acted = false;
	}
	s->count++;
	s->seq = slot->view.ring.seq;
	s->last_ms = a->now_ms;
}

static bool is_looping(const struct arb *a, uint8_t i)
{
	const struct ring_series *s = &a->peer[i].series;

	return peer_live(a, i) && s->count >= LOOP_RINGS && !has_ended(a, s) &&
	       s->last_ms >= s->first_ms + timing_split_ms(&a->policy, a->nodes.count);
}

/* Does the ring of that node form again without this node? Two rings are enough, because the node
 * may leave before this one has read of the third. */
static bool is_left_out(const struct arb *a, uint8_t i)
{
	return a->nodes.count > 2 && a->now_ms < node_loops_until_ms(a, i) &&
	       !members_contain(&a->peer[i].slot.view.members, a->node_id);
}

/* Could the other nodes serve, and would they win a clean split against this node's ring? They may
 * still report the ring from before the loop. Only more votes count, so that two sides never leave
 * in favour of each other. */
static bool must_yield_to(const struct arb *a, const struct contender *own,
			  const struct contender *other)
{
	return other->votes > own->votes && other->serves &&
	       choice_outranks_unformed(a, other, own);
}

static bool must_yield(const struct arb *a)
{
	const struct contender *own;
	struct choice c;

	choice_collect(a, &a->reg.accepted, &c);
	own = choice_find(&c, &a->view.ring, &a->view.members);
	if (own == nullptr || !own->consistent)
		return false;
	for (uint32_t i = 0; i < c.count; i++) {
		if (must_yield_to(a, own, &c.contender[i]))
			return true;
	}
	return false;
}

static bool may_leave(const struct arb *a)
{
	const struct ring_series *s = &a->peer[a->own_slot].series;

	if (!a->policy.evict || a->leaving || a->evictor.poisoned || !a->reg.accepted_valid ||
	    !majority_is(a, ARBITER_SHARED))
		return false;
	/* A ring that has had the vote may be fencing the other nodes. */
	if (s->acted || s->had_vote)
		return false;
	/* A script may start corosync after each boot. That node must not reboot forever. */
	if (!a->cold.warm)
		return false;
	/* Leave only if Pacemaker would fence this node after a clean split. */
	return !node_serves(a) && gate_check_pacemaker(a, a->node_id) == EVICT_GATE_OPEN;
}

void loop_round(struct step *st)
{
	struct arb *a = st->a;
	struct ring_series *own;

	FOR_EACH_SLOT (i, peers_that(a, peer_live)) {
		watch_rings(a, i);
		a->peer[i].series.left_out = is_left_out(a, i);
	}
	if (a->own_slot == SLOT_NONE || !is_looping(a, a->own_slot) || !may_leave(a) ||
	    !must_yield(a) || !RULE(the_smaller_ring_ends_a_loop))
		return;
	own = &a->peer[a->own_slot].series;
	own->acted = true;
	step_log(st, LOG_RING_LOOP, own->count, (uint64_t)a->policy.on_poison);
	step_action(st, nullptr, ACTION_SELF)->u.self = SELF_LEAVE;
}

void loop_status(const struct arb *a, struct evict_status *s)
{
	FOR_EACH_SLOT (i, slot_map_used(&a->map)) {
		if (!is_looping(a, i) || a->peer[i].series.count <= s->loop_rings)
			continue;
		s->loop_node_id = a->map.node_id[i];
		s->loop_rings = a->peer[i].series.count;
	}
	FOR_EACH_SLOT (i, slot_map_used(&a->map) & ~peers_that(a, peer_live)) {
		if (s->loop_node_id == 0 && a->peer[i].series.left_out)
			s->loop_rings = a->peer[i].series.count;
	}
}
