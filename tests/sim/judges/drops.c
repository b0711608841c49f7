/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: G1. By ending totem's wait, a node drops no member that corosync's default times would keep,
 * unless that member could not be told from a dead one. Pacemaker fences a node that is dropped.
 */
#include "rules/timing.h"
#include "tests/sim/judges/margins.h"
#include "tests/sim/world/world.h"

/* The token was last seen before the cut, so totem can miss it after 0.8 of its timeout. */
enum { TOKEN_MISSED_TENTHS = 8 };

/* Has the ring already lost a member that still runs? */
static bool ring_has_split(const struct world *w, const struct node *n)
{
	const struct ring *old = &w->net.ring[n->vq.ring];

	for (uint32_t r = (uint32_t)n->vq.ring + 1; r < w->net.ring_count; r++) {
		const struct ring *next = &w->net.ring[r];

		if ((next->installed & old->members) != 0 &&
		    (next->members & slot_bit(n->index)) == 0)
			return true;
	}
	return false;
}

/* With the default times, totem misses the token, and then waits for consensus. A wait that began
 * before any token could be missed begins as early there. */
static bool default_drops(const struct world *w, const struct node *n, const struct node *k)
{
	uint64_t more_nodes = w->nodes - 2;
	uint64_t token_us = (TOTEM_TOKEN_MS + TOTEM_TOKEN_COEFFICIENT_MS * more_nodes) * MS;
	uint64_t consensus_us = token_us * TOTEM_CONSENSUS_TENTHS / 10;
	const struct totem *t = &n->vq.totem;
	uint64_t begins_at = t->broken_at + token_us * TOKEN_MISSED_TENTHS / 10;

	if (t->began_at < t->broken_at + w->policy.token_ms * MS * TOKEN_MISSED_TENTHS / 10)
		begins_at = t->began_at;
	return w->now >= begins_at + consensus_us &&
	       w->now >= t->link[k->index].down_at + consensus_us;
}

/* A node that rests shows by its messages through corosync that it could write. */
static uint64_t last_sign_at(const struct node *n, uint64_t landed_at)
{
	return n->history.calm_at > landed_at ? n->history.calm_at : landed_at;
}

/* Did k fall silent on its link and on the arbiters within moments, and stay so? */
static bool passes_for_dead(const struct world *w, const struct node *n, const struct node *k)
{
	uint64_t moments_us = (w->policy.token_ms + (uint64_t)w->policy.dead_ms) * MS;
	uint64_t down_at = n->vq.totem.link[k->index].down_at;
	uint64_t last_at = last_sign_at(k, k->history.landed_at);
	struct silence s = k->silence;

	/* A silence that has just ended counts until the others have had time to read that. */
	if (w->now >= last_at + timing_own_takeover_ms(&w->policy) * NEAR_TAKEOVER_US_PER_MS)
		s = (struct silence){ last_at, w->now };
	return s.until_at + moments_us >= w->now && s.from_at + moments_us >= down_at &&
	       s.from_at <= down_at + moments_us;
}

/* Has the voter missed the ring that is now broken, or learnt of it only since? With two more
 * faults, a member can then be dropped early. That is safe, and no rule prevents it. */
static bool voter_has_missed_ring(const struct world *w, const struct node *n, uint64_t broken_at)
{
	struct voter_report report = decider_voter_report(w, n);

	return !ring_same(&report.ring, &w->net.ring[n->vq.ring].id) || n->voter.on_at > broken_at;
}

static bool may_drop(const struct world *w, const struct node *n, const struct node *k)
{
	uint64_t broken_at = n->vq.totem.broken_at;

	if (default_drops(w, n, k) || passes_for_dead(w, n, k))
		return true;
	if (w->nodes == 2)
		return false;
	return voter_has_missed_ring(w, n, broken_at) || voter_has_missed_ring(w, k, broken_at);
}

void note_silence(const struct world *w, struct node *n, uint64_t landed_at)
{
	uint64_t last_at = last_sign_at(n, landed_at);

	if (w->now >= last_at + timing_own_takeover_ms(&w->policy) * NEAR_TAKEOVER_US_PER_MS)
		n->silence = (struct silence){ last_at, w->now };
}

void note_calm(struct world *w, struct node *n)
{
	w->cover[COVER_CALM_HELLO]++;
	n->history.calm_at = w->now;
}

void check_dropped(struct world *w, const struct node *n, uint64_t dropped)
{
	if (!n->vq.totem.gathers)
		fail(w, "G1: node %u breaks up a ring that does not wait", n->id);
	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *k = &w->node[i];
		bool same_corosync = k->vq.up && k->vq.ring >= 0 &&
				     k->vq.life_at < n->vq.totem.link[i].down_at;

		if ((dropped & slot_bit(i)) == 0 || ring_has_split(w, n))
			continue;
		w->cover[COVER_JUDGED_G1]++;
		if ((n->vq.totem.hears & slot_bit(i)) != 0 && n->vq.totem.link[i].down_at == 0)
			fail(w, "G1: node %u drops node %u, which it hears", n->id, k->id);
		else if (same_corosync && !may_drop(w, n, k))
			fail(w, "G1: node %u drops node %u, which the default times keep", n->id,
			     k->id);
	}
}
