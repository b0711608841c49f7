/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which nodes may get the first vote after the whole cluster was down
 * (doc/protocol.md#cold-start). A node is cold until it has had quorum since its corosync started.
 * cold_start limits only a partition whose nodes are all cold, so it never delays a running
 * cluster.
 */
#include "core/grant/grant.h"

uint32_t cold_hint(const struct arb *a)
{
	uint32_t hints = 0;

	if (a->policy.cold_start != COLD_START_ANY && !a->warm)
		hints |= HINT_COLD;
	if (a->idle_among != 0)
		hints |= HINT_IDLE;
	return hints;
}

/* returns: the slots of all listed nodes, or 0 if one of them has none. */
static uint64_t slots_of_all(const struct arb *a)
{
	uint64_t set = 0;

	for (uint32_t i = 0; i < a->nodes.count; i++) {
		uint8_t slot = slot_map_find(&a->map, a->nodes.node_id[i]);

		if (slot == SLOT_NONE)
			return 0;
		set |= slot_bit(slot);
	}
	return set;
}

/* Has Pacemaker ended here, or is it about to with nothing left to stop? */
static bool runs_nothing(const struct arb *a)
{
	enum unable unable = a->standing.unable;

	if (a->weight != 0 || a->evictor.facts.weight != 0)
		return false;
	return unable == UNABLE_SHUTDOWN || unable == UNABLE_STOPPED || unable == UNABLE_HALTED;
}

void cold_run(struct arb *a)
{
	uint64_t all;

	if (a->policy.cold_start != COLD_START_LAST || !runs_nothing(a)) {
		a->idle_among = 0;
		return;
	}
	all = slots_of_all(a);
	if ((a->cast.active && a->reg.accepted.grant.set == all) ||
	    !RULE(idleness_begins_among_all))
		a->idle_among = all;
	else if (a->idle_among != all)
		a->idle_among = 0;
}

/* When all nodes are stopped, the slowest one gets a last grant. That does not make its data newer.
 */
static bool others_were_idle(const struct arb *a, uint64_t set)
{
	uint64_t all = slots_of_all(a);

	FOR_EACH_SLOT (i, all & ~set) {
		if (!a->peer[i].read || (a->peer[i].slot.hints & HINT_IDLE) == 0)
			return false;
	}
	return all != 0 && RULE(idle_nodes_are_not_awaited);
}

void cold_adopt(struct arb *a, const struct slot *block)
{
	if (block->node_id == a->node_id && block->host_life == a->host_life &&
	    (block->hints & HINT_COLD) == 0 && RULE(a_restart_is_no_cold_start))
		a->warm = true;
}

static bool has_all_nodes(const struct arb *a, const struct members *m)
{
	for (uint32_t i = 0; i < a->nodes.count; i++) {
		if (!members_contain(m, a->nodes.node_id[i]))
			return false;
	}
	return true;
}

bool cold_bars(const struct arb *a, const struct agreed_state *last, uint64_t set,
	       const struct members *members)
{
	if (a->policy.cold_start == COLD_START_ANY || !RULE(cold_starts_are_limited))
		return false;
	FOR_EACH_SLOT (i, set) {
		if ((a->peer[i].slot.hints & HINT_COLD) == 0)
			return false;
	}
	if (a->policy.cold_start == COLD_START_LAST &&
	    ((set & value_named(last)) != 0 || others_were_idle(a, set)))
		return false;
	/* A node that was just granted the vote stays cold until it has quorum. It must not lose
	 * the vote in that time. */
	return peer_not_restarted(a, &last->grant, set & value_named(last)) == 0 &&
	       !has_all_nodes(a, members);
}

void cold_round(struct step *st)
{
	struct arb *a = st->a;
	uint64_t set = 0;
	bool before = a->cold_barred;

	a->cold_barred = false;
	if ((cold_hint(a) & HINT_COLD) == 0 || !a->reg.accepted_valid)
		return;
	FOR_EACH_SLOT (i, peers_that(a, peer_available)) {
		if (ring_same(&a->peer[i].slot.view.ring, &a->view.ring))
			set |= slot_bit(i);
	}
	a->cold_barred = set != 0 && cold_bars(a, &a->reg.accepted, set, &a->view.members);
	if (a->cold_barred && !before)
		step_log(st, LOG_COLD_START, a->view.ring.seq);
}
