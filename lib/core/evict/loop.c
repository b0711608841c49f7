/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A ring that keeps forming (doc/protocol.md#a-ring-that-keeps-forming).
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
	/* A node that boots into a loop learns of only some rings, so its gaps can be longer. */
	bool newcomer = i == a->own_slot && !a->warm;

	if (s->host_life != slot->host_life || s->members != members)
		*s = (struct ring_series){ .host_life = slot->host_life, .members = members };
	if (i == a->own_slot && a->cast.active)
		s->had_vote = true;
	if (s->count != 0 && s->seq == slot->view.ring.seq)
		return;
	if (s->count == 0 || (has_ended(a, s) && !newcomer)) {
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
	if (own == NULL || !own->consistent)
		return false;
	for (uint32_t i = 0; i < c.count; i++) {
		if (must_yield_to(a, own, &c.contender[i]))
			return true;
	}
	return false;
}

/* Would Pacemaker fence this node after a clean split? After a boot it has not joined here, or does
 * not run at all, so the saved CIB counts. */
static bool would_be_fenced(const struct arb *a)
{
	enum evict_gate gate = gate_check_pacemaker(a, a->node_id);

	if (a->warm)
		return gate == EVICT_GATE_OPEN;
	return a->evictor.facts.fences_first && gate != EVICT_GATE_MAINTENANCE;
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
	return !node_serves(a) && would_be_fenced(a);
}

void loop_round(struct step *st)
{
	struct arb *a = st->a;
	/* A node that boots while the cut lasts must not reboot forever. */
	enum self_act act = a->warm ? a->policy.on_poison : SELF_LEAVE;
	struct ring_series *own;

	FOR_EACH_SLOT (i, peers_that(a, peer_live))
		watch_rings(a, i);
	if (a->own_slot == SLOT_NONE || !is_looping(a, a->own_slot) || !may_leave(a) ||
	    !must_yield(a) || !RULE(the_smaller_ring_ends_a_loop))
		return;
	own = &a->peer[a->own_slot].series;
	own->acted = true;
	step_log(st, LOG_RING_LOOP, own->count, (uint64_t)act);
	step_action(st, NULL, ACTION_SELF)->u.self = act;
}

void loop_status(const struct arb *a, struct evict_status *s)
{
	FOR_EACH_SLOT (i, slot_map_used(&a->map)) {
		if (!is_looping(a, i) || a->peer[i].series.count <= s->loop_rings)
			continue;
		s->loop_node_id = a->map.node_id[i];
		s->loop_rings = a->peer[i].series.count;
	}
}
