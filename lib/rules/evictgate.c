/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "rules/evictgate.h"

#include "base/mutant.h"

enum evict_gate evictgate_pacemaker(const struct evict_case *c)
{
	const struct bridge_facts *f = c->facts;
	const struct node_facts *n = bridge_facts_node(f, c->node_id);
	bool maintenance = f->maintenance || n->maintenance;

	if (!f->connected)
		return EVICT_GATE_NO_BRIDGE;
	if (!f->known)
		return EVICT_GATE_FACTS_UNKNOWN;
	if (!f->fencing_enabled)
		return EVICT_GATE_NO_FENCING;
	if (maintenance && !c->in_maintenance && RULE(maintenance_forbids_eviction))
		return EVICT_GATE_MAINTENANCE;
	if (n->shutting_down && RULE(a_shutdown_forbids_eviction))
		return EVICT_GATE_SHUTTING_DOWN;
	return EVICT_GATE_OPEN;
}

enum evict_gate evictgate_services(const struct evict_case *c)
{
	const struct node_facts *n = bridge_facts_node(c->facts, c->node_id);
	/* A disobedient node may give a second partition quorum, which is worse than an outage. */
	bool must_go = c->why == EVICT_ADMIN || c->why == EVICT_DISOBEDIENT;

	/* An eviction bypasses the scheduler, so its target stays clean and quorate. sbd lets such
	 * a node run if it has no disk to read, and fabric fencing never stops a node. */
	if (c->facts->leaves_running && c->member)
		return EVICT_GATE_LEFT_RUNNING;
	if (c->needed && !must_go && RULE(a_needed_member_stays))
		return EVICT_GATE_NEEDED;
	if (c->last_able)
		return EVICT_GATE_LAST_ABLE;
	if (must_go)
		return EVICT_GATE_OPEN;
	if (n->no_successor)
		return EVICT_GATE_LAST_ABLE;
	return n->successor_unknown ? EVICT_GATE_SCHEDULER : EVICT_GATE_OPEN;
}

enum evict_gate evictgate_check(const struct evict_case *c)
{
	enum evict_gate gate = evictgate_pacemaker(c);

	return gate != EVICT_GATE_OPEN ? gate : evictgate_services(c);
}
