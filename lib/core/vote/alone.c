/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the slots mean for the decree of `qarbctl alone` (rules/decree.h). */
#include "core/vote/vote.h"

/* A lease that was read is awaited even if the arbiters have failed since. */
static bool may_have_lease(const struct arb *a, uint8_t i, uint64_t members)
{
	const struct peer *p = &a->peer[i];

	if (!p->read)
		return round_in_touch(a);
	return !peer_stopped(&p->slot) && a->now_ms < peer_replaceable_ms(a, i, members);
}

/* A node that died during an outage of the arbiters still counts as live after it, and the first
 * round may find its last block. Only a later block shows that it runs. */
static bool has_won(const struct arb *a, uint8_t i)
{
	const struct peer *p = &a->peer[i];

	if (!round_in_touch(a) || !peer_live(a, i) || p->first_end_ms <= a->outage.back_ms)
		return false;
	if (members_contain(&p->slot.view.members, a->node_id))
		return false;
	return a->reg.accepted_valid && (a->reg.accepted.grant.set & slot_bit(i)) != 0;
}

/* A daemon that has read no slot assumes that a missing node got the longest lease at its start. */
static bool may_have_missed_a_lease(const struct arb *a)
{
	const struct policy *p = &a->wanted;
	uint64_t lease_ms = (uint64_t)timing_long_lease_ms(p) + timing_grace_ms(p->outage_ms);

	return round_touch_ms(a) == 0 &&
	       a->now_ms < a->start_ms + timing_clocks_ms(lease_ms) + timing_own_takeover_ms(p);
}

static struct decree_facts collect_facts(const struct arb *a)
{
	uint64_t members = node_slots(a, &a->view.members);
	struct decree_facts f = {
		.now_ms = a->now_ms,
		.host_life = a->host_life,
		.view = &a->view,
		.nodes = &a->nodes,
		.granted = vote_granted(a) && round_in_touch(a),
		.rival_lease = may_have_missed_a_lease(a),
	};

	FOR_EACH_SLOT (i, slot_map_used(&a->map) & ~members) {
		f.rival_lease = f.rival_lease || may_have_lease(a, i, members);
		f.rival_won = f.rival_won || has_won(a, i);
	}
	return f;
}

void alone_run(struct step *st)
{
	struct arb *a = st->a;
	struct decree_facts facts;
	enum log_event_id news;

	if (decree_is_idle(&a->decree, a->now_ms))
		return;
	facts = collect_facts(a);
	if (decree_run(&a->decree, &facts, &news))
		step_log(st, news, 0);
}
