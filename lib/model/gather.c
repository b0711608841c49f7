/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "model/gather.h"

#include "base/mutant.h"
#include "base/util.h"
#include "model/timing.h"

enum {
	GATHER_LOOK_MS = 250,
	GATHER_ANSWER_MS = 250, /* by default, a node repeats its answer to totem every 50 ms */
	GATHER_TURN_MS = 100,
};

/* Totem leaves GATHER only through COMMIT. The counts fall if an administrator clears them. */
static void gather_follow_totem(struct gather *g, const struct gather_facts *f)
{
	if (f->counts.commits != g->counts.commits || f->counts.gathers < g->counts.gathers) {
		g->since_ms = 0;
		g->ended = false;
	} else if (f->counts.gathers > g->counts.gathers) {
		g->since_ms = f->now_ms;
	}
	g->counts = f->counts;
}

static bool gather_is_decided(const struct gather_facts *f)
{
	const struct publication *p = &f->publication;

	return p->answer == ANSWER_YES && p->next.count != 0 && f->now_ms < p->until_ms &&
	       p->host_life == f->voter.host_life && ring_same(&p->ring, &f->voter.ring);
}

/* When to end the wait for nodes that have stopped. The other survivors read the decision with
 * their next heartbeat, and then confirm it. */
static uint64_t gather_decided_due_ms(const struct gather *g, const struct config *c,
				      const struct members *next)
{
	if (g->decided_ms == 0 ||
	    (next->node_id[0] != c->own_node_id && RULE(one_survivor_ends_the_wait)))
		return UINT64_MAX;
	return g->decided_ms + (next->count > 1 ? c->policy.interval_ms * 3 / 2 : 0);
}

/* When to end the wait without arbiters. They may have failed for all nodes, so these take turns.
 */
static uint64_t gather_cut_off_due_ms(const struct gather *g, const struct config *c,
				      const struct members *members)
{
	uint64_t due_ms = max_u64(g->since_ms, g->in_touch_ms) + timing_of(&c->policy).counted_ms;

	for (uint32_t i = 0; i < members->count; i++)
		due_ms += members->node_id[i] < c->own_node_id ? GATHER_TURN_MS : 0;
	return RULE(a_cut_off_node_ends_its_wait) ? due_ms : UINT64_MAX;
}

enum gather_end gather_step(struct gather *g, const struct config *c, const struct gather_facts *f)
{
	uint64_t due_ms;

	gather_follow_totem(g, f);
	if (!gather_is_decided(f))
		g->decided_ms = 0;
	else if (g->decided_ms == 0)
		g->decided_ms = f->now_ms;
	if (f->alive_until_ms != 0)
		g->in_touch_ms = f->alive_until_ms;
	g->again_ms = f->now_ms + GATHER_LOOK_MS;
	if (g->since_ms == 0 && RULE(a_working_ring_is_left_alone))
		return GATHER_WAIT;
	due_ms = min_u64(gather_decided_due_ms(g, c, &f->publication.next),
			 gather_cut_off_due_ms(g, c, &f->voter.members));
	/* Totem drops every node that has not answered since it last began to gather, and ending
	 * the wait makes it begin again. */
	if (RULE(live_nodes_have_time_to_answer))
		due_ms = g->ended ? UINT64_MAX : max_u64(due_ms, g->since_ms + GATHER_ANSWER_MS);
	if (f->now_ms < due_ms) {
		g->again_ms = min_u64(g->again_ms, due_ms);
		return GATHER_WAIT;
	}
	g->ended = true;
	return g->decided_ms != 0 ? GATHER_OTHERS_STOPPED : GATHER_CUT_OFF;
}
