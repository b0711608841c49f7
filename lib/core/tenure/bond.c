/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Does a pledge or a mark bind this node? Silence ends neither. */
#include "core/tenure/tenure.h"

void bond_pledge(struct step *st, uint32_t heir_id)
{
	struct arb *a = st->a;
	struct pledge *p;

	if (heir_id == 0 && a->tenure.heir_id == 0)
		return;
	a->tenure.heir_id = heir_id;
	p = &step_action(st, NULL, ACTION_PLEDGE)->u.pledge;
	p->heir_id = heir_id;
	p->incarnation = a->incarnation;
	p->ring_seq = a->tenure.pledge_seq = a->view.ring.seq;
}

/* returns: 0 if there is no pledge, or if its heir has left the node list. */
static uint32_t find_heir(const struct arb *a)
{
	uint32_t heir_id = a->tenure.heir_id;

	if (heir_id == PLEDGE_UNREADABLE)
		return node_peer_id(a);
	return heir_id != a->node_id && node_listed(a, heir_id) ? heir_id : 0;
}

void bond_free(struct step *st, const struct tenure_note *n)
{
	struct tenure_memory *m = &st->a->tenure.memory;

	m->freed_by = n->node_id;
	m->freed_seq = n->ring.seq;
	m->freed_life = n->host_life;
	m->ended_life = n->read_life != n->host_life ? n->read_life : 0;
	m->declared_off = false;
	if (find_heir(st->a) == n->node_id)
		bond_pledge(st, 0);
}

void bond_override(struct step *st)
{
	if (st->a->leaving)
		return;
	st->a->tenure.memory.declared_off = true;
	bond_pledge(st, 0);
}

/* Does the node run an older release in this ring? It then has no tenure, but cannot say so. */
static bool is_downgraded(const struct arb *a, uint32_t node_id)
{
	uint8_t i = slot_map_find(&a->map, node_id);

	if (i == SLOT_NONE || !peer_live(a, i) || slot_reads(&a->peer[i].slot, READS_TENURE))
		return false;
	return ring_same(&a->peer[i].slot.view.ring, &a->view.ring);
}

/* Has the heir written a block without the mark since the ring of the pledge? That stands in for
 * the answer of a daemon that is stopped. While the nodes are apart, the pledge stays all the same,
 * because it may be the only sign that the heir has newer data. */
static bool is_spent(const struct arb *a, uint32_t heir_id)
{
	uint8_t i = slot_map_find(&a->map, heir_id);
	const struct slot *s;

	if (i == SLOT_NONE || a->tenure.pledge_seq == 0 ||
	    !members_contain(&a->view.members, heir_id))
		return false;
	s = &a->peer[i].slot;
	return s->node_id == heir_id && !slot_is_marked(s) &&
	       s->view.ring.seq > a->tenure.pledge_seq;
}

/* A holder finds a pledge only if that could not be deleted. */
static bool pledge_is_void(const struct arb *a)
{
	uint32_t heir_id = find_heir(a);

	if (a->leaving)
		return false;
	return heir_id == 0 || has_tenure(a) || is_downgraded(a, heir_id) || is_spent(a, heir_id);
}

/* Was the block written before its node's last NOTE_FREE? That node may have rebooted in between,
 * and may even have lost the number of its ring. */
static bool is_freed(const struct tenure_memory *m, const struct slot *s)
{
	if (s->node_id != m->freed_by)
		return false;
	if (s->host_life == m->ended_life && RULE(an_answer_ends_an_earlier_life))
		return true;
	if (ring_none(&s->view.ring))
		return false;
	return s->view.ring.seq <= m->freed_seq && RULE(an_answer_voids_the_mark);
}

/* No leader leaves out a node whose mark it has read. So the mark of a node that was left out came
 * too late to give tenure, or `qarbctl alone` has passed it. */
static bool has_valid_mark(const struct arb *a, uint8_t i)
{
	uint64_t named = a->reg.accepted_valid ? value_named(&a->reg.accepted) : 0;

	if (named != 0 && (named & slot_bit(i)) == 0 && RULE(a_passed_mark_stays_void))
		return false;
	return slot_is_marked(&a->peer[i].slot);
}

/* A node with enough votes of its own has quorum in any case. */
static bool may_pass_marks(const struct arb *a)
{
	if (has_tenure(a) || a->tenure.memory.declared_off || !RULE(a_mark_binds))
		return true;
	return a->view.members.count == 1 && node_ring_suffices(a);
}

static bool is_other_node(const struct arb *a, uint8_t i)
{
	return i != a->own_slot && a->peer[i].read && node_listed(a, a->peer[i].slot.node_id);
}

/* returns: the node whose mark binds this one, or 0. */
static uint32_t find_mark(const struct arb *a)
{
	FOR_EACH_SLOT (i, slot_map_used(&a->map)) {
		const struct slot *s = &a->peer[i].slot;

		if (has_valid_mark(a, i) && is_other_node(a, i) && !is_freed(&a->tenure.memory, s))
			return may_pass_marks(a) ? 0 : s->node_id;
	}
	return 0;
}

/* An answer or a declaration must not void a later mark, so keep them no longer than needed. */
static void forget_what_is_over(struct arb *a)
{
	struct tenure_memory *m = &a->tenure.memory;

	if (m->freed_by == 0 && !m->declared_off)
		return;
	FOR_EACH_SLOT (i, peers_that(a, is_other_node)) {
		const struct slot *s = &a->peer[i].slot;

		if (peer_live(a, i) || !has_valid_mark(a, i))
			m->declared_off = false;
		if (s->node_id == m->freed_by && !slot_is_marked(s) &&
		    s->view.ring.seq >= m->freed_seq)
			m->freed_by = 0;
	}
}

void bond_run(struct step *st)
{
	struct arb *a = st->a;
	struct tenure *t = &a->tenure;
	uint32_t before = t->bound_to;

	if (!t->known || a->nodes.count == 0 || a->host_life == 0)
		return;
	if (t->heir_id != 0 && pledge_is_void(a))
		bond_pledge(st, 0);
	forget_what_is_over(a);
	t->bound_to = t->heir_id != 0 ? find_heir(a) : find_mark(a);
	if (t->bound_to != 0)
		cast_stop(a);
	if (t->bound_to != 0 && before == 0)
		step_log(st, LOG_BOUND, t->bound_to);
	if (t->bound_to == 0 && before != 0)
		step_log(st, LOG_UNBOUND, before);
}
