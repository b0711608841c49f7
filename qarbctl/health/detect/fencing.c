/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/health/health.h"

/* Finds, in the report of the fence bridge, that Pacemaker ignores quorum or cannot fence. */

void detect_fencing(struct health *h)
{
	const struct evict_status *e = &h->s->arb.evict;

	if (!e->bridge || !e->known)
		return;
	if (!e->fencing_enabled)
		PROBLEM_RAISE(h, NO_FENCING, 0);
	if (e->maintenance)
		PROBLEM_RAISE(h, MAINTENANCE, 0);
}

/* Does Pacemaker wait for this fencing? A failure from before the node fell silent belongs to an
 * earlier loss of that node. If its qarbd still writes, the time of the loss is not known. */
static bool blocks_recovery(const struct health *h, uint32_t i, const struct failed_fencing *f)
{
	const struct peer_status *p = h->node[i].peer;

	if ((health_unfenced(h) & slot_bit(i)) == 0)
		return false;
	if (p->live || p->at_work)
		return true;
	return p->silent_ms >= h->s->arb.now_ms - min_u64(f->at_ms, h->s->arb.now_ms);
}

/* A cluster that switches fenced nodes off must not get one back by our advice. */
static struct problem_facts facts_of(const struct health *h, uint32_t i)
{
	bool off = h->s->arb.policy.evict_action == FENCE_OFF;

	return (struct problem_facts){ .node = &h->node[i], .value = off ? "--fence" : "--reboot" };
}

void health_note_unclean(struct health *h, uint32_t i)
{
	const struct problem_facts facts = facts_of(h, i);

	for (struct problem **p = h->problems; p < h->problems + h->problem_count; p++)
		if ((*p)->id == PROBLEM_FENCING_FAILED && (*p)->node == facts.node)
			problem_replace(h, *p, PROBLEM_FENCING_FAILS, &facts);
}

/* The next fencing may fail too, so nothing is promised that needs it. The history does not name
 * the device, which may be that of the other nodes as well. */
void health_raise_failed_fencing(struct health *h, uint32_t i, enum problem_id id)
{
	const struct problem_facts facts = facts_of(h, i);

	problem_raise(h, id, &facts);
	verdict_count_unchecked(h, h->members);
	if ((h->members & slot_bit(i)) != 0) {
		verdict_depends_on(h, slot_bit(i));
		verdict_count_exposed(h);
	}
}

static void check_fencing(struct health *h, const struct failed_fencing *f)
{
	for (uint32_t i = 0; i < h->s->node_count; i++)
		if (h->node[i].node_id == f->node_id)
			health_raise_failed_fencing(h, i,
						    blocks_recovery(h, i, f)
							    ? PROBLEM_FENCING_FAILS
							    : PROBLEM_FENCING_FAILED);
}

void detect_pacemaker(struct health *h)
{
	const struct pacemaker_report *p = &h->s->pacemaker;

	if (p->quorum_ignored)
		PROBLEM_RAISE(h, QUORUM_IGNORED, 0);
	for (uint32_t i = 0; i < p->failed_count; i++)
		check_fencing(h, &p->failed[i]);
}
