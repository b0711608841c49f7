/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which nodes still write, but too slowly to hold the vote (protocol.md#slow-nodes). A lease
 * counts from the start of a round, so it must outlast two rounds.
 */
#include "core/paxos/paxos.h"

/* Fewer slow rounds in a row may be a pause, as when multipath fails over. */
enum { SLOW_ROUNDS_LEAST = 3 };

static bool rounds_fit(const struct slot *s, uint32_t lease_ms)
{
	return s->beat_ms_max <= lease_ms / 2;
}

/* beat_ms_max stays high long after one pause, so the rate of the blocks must confirm it. This node
 * sees that rate only at its own reads, so a little less than half a lease is enough. */
static bool round_was_slow(const struct peer *p, const struct slot *next, uint64_t read_ms)
{
	uint32_t lease_ms = timings_normal_ms(&next->timings);
	uint64_t each_ms = (read_ms - p->beat_read_ms) / (next->beats - p->slot.beats);

	if (p->calm || rounds_fit(next, lease_ms))
		return false;
	return 5 * each_ms > 2 * (uint64_t)lease_ms || !RULE(one_pause_is_not_slowness);
}

void speed_take_block(struct peer *p, const struct slot *next, uint64_t read_ms)
{
	bool same_daemon = p->read && next->incarnation == p->slot.incarnation;

	if (same_daemon && next->beats <= p->slot.beats)
		return;
	if (same_daemon && round_was_slow(p, next, read_ms))
		p->slow_rounds = min_u32(p->slow_rounds + 1, SLOW_ROUNDS_LEAST);
	else
		p->slow_rounds = 0;
	p->beat_read_ms = read_ms;
}

bool peer_too_slow(const struct arb *a, uint8_t i)
{
	const struct peer *p = &a->peer[i];

	/* The node can lengthen its times for such rounds, at the latest when it is alone. */
	if (p->slot.beat_ms_max <= a->given.slow_max_ms)
		return false;
	return p->slow_rounds == SLOW_ROUNDS_LEAST &&
	       !rounds_fit(&p->slot, p->slot.timings.hold_ms);
}

bool peer_quick(const struct arb *a, uint8_t i)
{
	const struct slot *s = &a->peer[i].slot;

	return rounds_fit(s, timings_normal_ms(&s->timings));
}

uint32_t speed_awaited_round_ms(const struct arb *a)
{
	if (!a->evictor.facts.fences_first)
		return 0;
	/* The release that brought rest also brought the long wait. */
	FOR_EACH_SLOT (i, peers_that(a, peer_live)) {
		if (!slot_reads(&a->peer[i].slot, READS_REST))
			return 0;
	}
	return a->given.wait_max_ms / DECISION_ROUNDS;
}
