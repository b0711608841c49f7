/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds, in the output of crm_mon, the services that Pacemaker does not manage. The fence bridge
 * does not report them, because a node that runs one must not lose a split. */
#include "qarbctl/health/crm_mon.h"

/* A member of the ring whose Pacemaker is not started is online too, but pending. */
#define NODES_JOINED "/*/nodes/node[@online='true' and @shutdown='false' and not(@pending='true')]"
/* A fence device works without being managed, and an instance of a clone has nowhere to move. */
#define SERVICES                                                                                   \
	"/*/resources//resource[node][not(starts-with(@resource_agent, 'stonith:'))]"              \
	"[not(ancestor::clone or ancestor::bundle) or @role='Promoted' or @role='Master']"
#define PRIMARIES SERVICES "[@role='Promoted' or @role='Master']"
#define NODES_IN_MAINTENANCE "/*/nodes/node[@maintenance='true']"

/* returns: the members that are in maintenance. Pacemaker has the node IDs of corosync. */
static uint64_t check_nodes(struct health *h, xmlXPathContext *x)
{
	uint64_t found = 0;

	FOR_EACH_SLOT (i, h->members) {
		struct health_node *n = &h->node[i];

		if (!crm_mon_holds(x, crm_mon_root(x),
				   text_make(NODES_IN_MAINTENANCE "[@id='%u']", n->node_id)))
			continue;
		found |= slot_bit(i);
		/* Otherwise it runs no service, and detect_nodes() has named it. */
		if ((h->able & slot_bit(i)) == 0)
			continue;
		n->note = "is in maintenance";
		PROBLEM_RAISE(h, NODE_UNMANAGED, .node = n);
	}
	return found;
}

/* A peer reports these states itself, but some seconds late after a boot, and never if it runs
 * corosync-qdevice. */
static void check_peer(struct health *h, xmlXPathContext *x)
{
	static const struct {
		const char *condition;
		enum unable unable;
	} states[] = {
		{ "@online='false' or @pending='true'", UNABLE_STOPPED },
		{ "@shutdown='true'", UNABLE_SHUTDOWN },
		{ "@standby='true'", UNABLE_STANDBY },
	};

	FOR_EACH_SLOT (i, h->able & ~h->self) {
		for (size_t k = 0; k < ARRAY_SIZE(states); k++) {
			const char *path = text_make("/*/nodes/node[@id='%u'][%s]",
						     h->node[i].node_id, states[k].condition);

			if (crm_mon_holds(x, crm_mon_root(x), path)) {
				health_raise_unable(h, i, states[k].unable);
				break;
			}
		}
	}
}

static void check_controllers(struct health *h, xmlXPathContext *x)
{
	const char *names[NODES_MAX] = {};

	FOR_EACH_SLOT (i, h->members)
		names[i] = crm_mon_text(x, crm_mon_root(x),
					text_make(NODES_JOINED "[@id='%u']/@name",
						  h->node[i].node_id));
	detect_hung_controllers(h, names);
}

static void check_unmanaged(struct health *h, xmlXPathContext *x, xmlNode *service,
			    uint64_t in_maintenance)
{
	const char *name = crm_mon_text(x, service, "@id");

	FOR_EACH_SLOT (i, h->members) {
		const struct problem_facts facts = { .node = &h->node[i], .what = name };

		if (!crm_mon_holds(x, service, text_make("node[@id='%u']", h->node[i].node_id)))
			continue;
		verdict_depends_on(h, slot_bit(i));
		if ((in_maintenance & slot_bit(i)) != 0)
			continue;
		if (crm_mon_holds(x, service, "@failed='true' and @blocked='true'"))
			problem_raise(h, PROBLEM_RESOURCE_BLOCKED, &facts);
		else
			problem_raise(h, PROBLEM_RESOURCE_UNMANAGED, &facts);
	}
}

static bool runs_any(xmlXPathContext *x, const struct health_node *n, const char *services)
{
	return crm_mon_holds(x, crm_mon_root(x),
			     text_make("%s[node/@id='%u']", services, n->node_id));
}

/* Beside corosync-qdevice no weight counts, and that of the peer is not even known. */
static void check_mixed_pair(struct health *h, xmlXPathContext *x)
{
	const struct health_node *winner = health_winner(h);

	if (winner == nullptr || runs_any(x, winner, SERVICES))
		return;
	FOR_EACH_SLOT (i, h->members)
		if (runs_any(x, &h->node[i], SERVICES))
			PROBLEM_RAISE(h, MIXED_IDLE_WINS, .node = winner, .what = h->node[i].name);
}

static void check_winner(struct health *h, xmlXPathContext *x)
{
	uint64_t primaries = 0;

	FOR_EACH_SLOT (i, h->members)
		if (runs_any(x, &h->node[i], PRIMARIES))
			primaries |= slot_bit(i);
	if (primaries != 0)
		detect_primary(h, primaries);
	else if (h->s->arb.peer_client == CLIENT_STOCK && h->s->arb.policy.workload_auto)
		check_mixed_pair(h, x);
}

static void check_state(struct health *h, xmlXPathContext *x)
{
	uint64_t in_maintenance = check_nodes(h, x);
	int count;
	xmlXPathObject *found = crm_mon_select(x, SERVICES "[@managed='false']", &count);

	/* In a larger cluster, a node may be meant to run only corosync. */
	if (h->s->node_count == 2)
		check_peer(h, x);
	check_controllers(h, x);
	if ((h->able & in_maintenance) != 0)
		verdict_count_without(h, in_maintenance);
	for (int i = 0; i < count; i++)
		check_unmanaged(h, x, found->nodesetval->nodeTab[i], in_maintenance);
	/* Some services are left unmanaged on purpose. That is no emergency while others fail
	 * over. */
	if (count != 0 && !crm_mon_holds(x, crm_mon_root(x), SERVICES "[@managed='true']"))
		verdict_count_exposed(h);
	xmlXPathFreeObject(found);
	check_winner(h, x);
}

void detect_unmanaged(struct health *h)
{
	xmlXPathContext *x = health_may_ask_pacemaker(h) ? crm_mon_open(h) : nullptr;

	if (x != nullptr)
		check_state(h, x);
	xmlXPathFreeContext(x);
}
