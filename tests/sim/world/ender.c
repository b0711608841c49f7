/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the service's part in end_consensus. It runs the production rules of rules/gather.c. */
#include "tests/sim/world/world.h"

void ender_start(struct world *w, struct node *n)
{
	n->ender = (struct ender){};
	if (w->policy.end_consensus)
		queue_push(w, w->now + 100 * MS, EV_ENDER_STEP, n->index, n->vq.epoch, 0);
}

static void read_links(const struct world *w, const struct node *n, struct gather_facts *f)
{
	const struct totem *t = &n->vq.totem;

	f->has_links = true;
	for (uint32_t i = 0; i < w->nodes; i++) {
		for (uint32_t k = 0; k < f->voter.members.count; k++) {
			if (f->voter.members.node_id[k] == w->node[i].id && i != n->index &&
			    (t->hears & slot_bit(i)) != 0)
				f->packets[k] = t->link[i].packets;
		}
	}
}

static void look(struct world *w, struct node *n)
{
	static struct config config;
	struct ender *e = &n->ender;
	struct gather_facts f = { .now_ms = clock_local_ms(w, n),
				  .voter = decider_voter_report(w, n),
				  .publication = n->voter.page };
	enum gather_end end;

	if (e->epoch != n->proc[PROC_SERVICE].epoch)
		*e = (struct ender){ .epoch = n->proc[PROC_SERVICE].epoch, .sight = e->sight };
	if (proc_runs(n, PROC_DECIDER))
		n->release->arb_sight(n->decider.arb, &e->sight);
	config.policy = config_policy(w, n);
	config.own_node_id = n->id;
	config.nodes.count = w->nodes;
	gather_count(w, n);
	if (gather_waits(&e->gather))
		read_links(w, n, &f);
	f.counts = n->vq.totem.counts;
	f.sight = e->sight;
	end = gather_step(&e->gather, &config, &f);
	w->cover[COVER_ENDED_FOR_DEATH] += end == GATHER_OTHERS_STOPPED;
	w->cover[COVER_ENDED_OVERDUE] += end == GATHER_OVERDUE;
	w->cover[COVER_ENDED_LEFT_BEHIND] += end == GATHER_LEFT_BEHIND;
	if (end != GATHER_WAIT)
		gather_force(w, n);
}

void ender_step(struct world *w, struct node *n, const struct ev *e)
{
	uint64_t at = w->now + 200 * MS;

	if (n->vq.epoch != e->epoch || !n->vq.up)
		return;
	if (proc_runs(n, PROC_SERVICE) && totem_reachable(w, n->index) && n->vq.ring >= 0 &&
	    w->now >= n->voter.ipc_hang_until) {
		look(w, n);
		at = clock_global_us(n, n->ender.gather.again_ms) + latency_ipc(w);
	}
	queue_push(w, at, EV_ENDER_STEP, n->index, e->epoch, 0);
}
