/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The last node of a pair that runs release 0.5.0 may vote without a lease
 * (protocol.md#marks-and-pledges). It relies on a mark in its slot, or on a pledge that its
 * peer stored before the upgrade. Either binds this node, and silence ends neither.
 *
 * This node's blocks lack the bit by which 0.5.0 recognises itself. So that release begins no such
 * vote beside this one, and ends it at the first hello or block.
 */
#include "core/core.h"

static void drop_pledge(struct step *st)
{
	if (st->a->bond.heir_id == 0)
		return;
	st->a->bond.heir_id = 0;
	(void)step_action(st, NULL, ACTION_DROP_PLEDGE);
}

/* returns: 0 if there is no pledge, or if its heir has left the node list. */
static uint32_t find_heir(const struct arb *a)
{
	uint32_t heir_id = a->bond.heir_id;

	if (heir_id == PLEDGE_UNREADABLE)
		return node_peer_id(a);
	return heir_id != a->node_id && node_listed(a, heir_id) ? heir_id : 0;
}

/* Does the heir write blocks without the mark in this ring? While the nodes are apart, the pledge
 * stays all the same, because it may be the only sign that the heir has newer data. */
static bool has_rejoined(const struct arb *a, uint32_t heir_id)
{
	uint8_t i = slot_map_find(&a->map, heir_id);

	if (i == SLOT_NONE || !peer_live(a, i) || slot_is_marked(&a->peer[i].slot))
		return false;
	return members_contain(&a->view.members, heir_id) &&
	       ring_same(&a->peer[i].slot.view.ring, &a->view.ring);
}

/* No leader leaves out a node whose mark it has read. So the mark of a node that was left out came
 * too late to count, or `qarbctl alone` has passed it. */
static bool has_valid_mark(const struct arb *a, uint8_t i)
{
	const struct peer *p = &a->peer[i];
	uint64_t named = a->reg.accepted_valid ? value_named(&a->reg.accepted) : 0;

	if (i == a->own_slot || !p->read || !slot_is_marked(&p->slot))
		return false;
	if (named != 0 && (named & slot_bit(i)) == 0 && RULE(a_passed_mark_stays_void))
		return false;
	return node_listed(a, p->slot.node_id) && RULE(a_mark_binds);
}

/* A node with enough votes of its own has quorum in any case. */
static bool may_pass_marks(const struct arb *a)
{
	return a->bond.declared_off || (a->view.members.count == 1 && node_ring_suffices(a));
}

void bond_override(struct step *st)
{
	st->a->bond.declared_off = true;
	drop_pledge(st);
}

void bond_run(struct step *st)
{
	struct arb *a = st->a;
	struct bond *b = &a->bond;
	uint32_t before = b->bound_to;
	uint64_t marked = peers_that(a, has_valid_mark);

	if (a->nodes.count == 0 || a->host_life == 0)
		return;
	if (find_heir(a) == 0 || has_rejoined(a, find_heir(a)))
		drop_pledge(st);
	/* A holder that writes is not off. */
	if (marked != 0 && peer_live(a, slot_first(marked)))
		b->declared_off = false;

	if (b->heir_id != 0 && RULE(a_pledge_outlasts_a_reboot))
		b->bound_to = find_heir(a);
	else if (marked != 0 && !may_pass_marks(a))
		b->bound_to = a->peer[slot_first(marked)].slot.node_id;
	else
		b->bound_to = 0;

	if (b->bound_to != 0)
		cast_stop(a);
	if (b->bound_to != 0 && before == 0)
		step_log(st, LOG_BOUND, b->bound_to);
	if (b->bound_to == 0 && before != 0)
		step_log(st, LOG_UNBOUND, before);
}
