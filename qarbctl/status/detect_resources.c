/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds, in the output of crm_mon, the services that Pacemaker would not move. The fence bridge
 * does not report them, because a node that runs one must not lose a split. */
#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <stdlib.h>
#include <string.h>

#include "qarbctl/shared/crmcheck.h"
#include "qarbctl/status/health.h"
#include "sys/clock.h"

#define NODES_ONLINE "/*/nodes/node[@online='true' and @shutdown='false']"
/* A fence device works without being managed, and an instance of a clone has nowhere to move. */
#define SERVICES                                                                                   \
	"/*/resources//resource[node][not(starts-with(@resource_agent, 'stonith:'))]"              \
	"[not(ancestor::clone or ancestor::bundle) or @role='Promoted' or @role='Master']"
#define PRIMARIES SERVICES "[@role='Promoted' or @role='Master']"
#define DRBD_PRIMARIES SERVICES "[contains(@resource_agent, ':linbit:drbd')]"
#define NODES_IN_MAINTENANCE "/*/nodes/node[@maintenance='true']"

/* The bans that are meant to end, by how their ids begin. */
static const struct ban {
	const char *id;
	enum problem_id problem;
} bans[] = {
	{ "drbd-fence-by-handler", PROBLEM_REPLICA_OUTDATED },
	{ "cli-ban-", PROBLEM_RESOURCE_BANNED },
};

/* returns: the value of an expression, as status_text(). */
static const char *text_of(xmlXPathContext *x, xmlNode *from, const char *path)
{
	xmlXPathObject *found = xmlXPathNodeEval(from, (const xmlChar *)path, x);
	xmlChar *value = xmlXPathCastToString(found);
	const char *text = status_text("%s", value != NULL ? (const char *)value : "");

	xmlFree(value);
	xmlXPathFreeObject(found);
	return text;
}

static bool holds(xmlXPathContext *x, xmlNode *from, const char *condition)
{
	return strcmp(text_of(x, from, status_text("boolean(%s)", condition)), "true") == 0;
}

static xmlNode *root_of(const xmlXPathContext *x)
{
	return xmlDocGetRootElement(x->doc);
}

/* returns: the members that are in maintenance. Pacemaker has the node IDs of corosync. */
static uint64_t check_nodes(struct health *h, xmlXPathContext *x)
{
	uint64_t found = 0;

	FOR_EACH_SLOT (i, h->members) {
		struct health_node *n = &h->node[i];

		if (!holds(x, root_of(x),
			   status_text(NODES_IN_MAINTENANCE "[@id='%u']", n->node_id)))
			continue;
		found |= slot_bit(i);
		/* Otherwise it runs no service, and detect_nodes() has named it. */
		if (n->peer->unable != UNABLE_NO)
			continue;
		n->note = "is in maintenance";
		PROBLEM_RAISE(h, NODE_UNMANAGED, .node = n);
	}
	return found;
}

static void check_controllers(struct health *h, xmlXPathContext *x)
{
	const char *names[NODES_MAX] = { 0 };

	FOR_EACH_SLOT (i, h->members)
		names[i] = text_of(x, root_of(x),
				   status_text(NODES_ONLINE "[@id='%u']/@name",
					       h->node[i].node_id));
	detect_controllers(h, names);
}

static void check_unmanaged(struct health *h, xmlXPathContext *x, xmlNode *service,
			    uint64_t in_maintenance)
{
	const char *name = text_of(x, service, "@id");

	FOR_EACH_SLOT (i, h->members) {
		const struct problem_facts facts = { .node = &h->node[i], .what = name };

		if (!holds(x, service, status_text("node[@id='%u']", h->node[i].node_id)))
			continue;
		health_depends_on(slot_bit(i));
		if ((in_maintenance & slot_bit(i)) != 0)
			continue;
		if (holds(x, service, "@failed='true' and @blocked='true'"))
			problem_raise(h, PROBLEM_RESOURCE_BLOCKED, &facts);
		else
			problem_raise(h, PROBLEM_RESOURCE_UNMANAGED, &facts);
	}
}

/* returns: the elements that a path selects, for the caller to free.  out: count. */
static xmlXPathObject *select_all(xmlXPathContext *x, const char *path, int *count)
{
	xmlXPathObject *found = xmlXPathEval((const xmlChar *)path, x);

	*count = found != NULL ? xmlXPathNodeSetGetLength(found->nodesetval) : 0;
	return found;
}

/* Whether such a ban keeps the resource from this node. Ids are XML names, so they have no quotes.
 */
static bool is_banned(xmlXPathContext *x, const struct ban *ban, const char *resource,
		      const struct health_node *n)
{
	return holds(x, root_of(x),
		     status_text("/*/bans/ban[starts-with(@id, '%s')][@resource='%s']"
				 "[@weight <= -1000000][@node=/*/nodes/node[@id='%u']/@name]",
				 ban->id, resource, n->node_id));
}

/* in: allowed, the members on which a resource may serve. */
static void check_allowed(struct health *h, uint64_t allowed, enum problem_id problem,
			  const char *name)
{
	if (allowed == h->members || __builtin_popcountll(allowed) != 1)
		return;
	health_depends_on(allowed);
	h->exposed = true;
	problem_raise(h, problem,
		      &(struct problem_facts){ .node = &h->node[slot_first(allowed)],
					       .what = name });
}

/* in: resource, a running service, or its group or clone. */
static void check_ban(struct health *h, xmlXPathContext *x, const struct ban *ban,
		      xmlNode *resource)
{
	const char *name = text_of(x, resource, "@id");
	uint64_t allowed = h->members;

	FOR_EACH_SLOT (i, h->members)
		if (is_banned(x, ban, name, &h->node[i]))
			allowed &= ~slot_bit(i);
	check_allowed(h, allowed, ban->problem, name);
}

static void check_bans(struct health *h, xmlXPathContext *x)
{
	int count;
	xmlXPathObject *found = select_all(
		x, SERVICES "/ancestor-or-self::*[@id=/*/bans/ban/@resource]", &count);

	for (int i = 0; i < count; i++)
		for (const struct ban *ban = bans; ban < bans + ARRAY_SIZE(bans); ban++)
			check_ban(h, x, ban, found->nodesetval->nodeTab[i]);
	xmlXPathFreeObject(found);
}

/* returns: an expression for the promotion score of a resource on the node with this ID. */
static const char *score_of(const char *resource, const char *node_id)
{
	return status_text("sum(/*/node_attributes/node[@name=/*/nodes/node[@id='%s']/@name]"
			   "/attribute[@name='master-%s']/@value)",
			   node_id, resource);
}

/* DRBD adds no ban for a copy that was stopped cleanly. But its agent scores the primary with
 * 10000, a current copy with at least 1000, and any other with at most 10. Users may scale these
 * numbers. */
static void check_copies(struct health *h, xmlXPathContext *x, xmlNode *primary)
{
	const char *id = text_of(x, primary, "@id");
	const char *best = score_of(id, text_of(x, primary, "node/@id"));
	uint64_t current = 0;

	/* If no other copy runs, the cause is not replication. */
	if (!holds(x, primary, "count(../resource[node]) > 1"))
		return;
	FOR_EACH_SLOT (i, h->members)
		if (holds(x, primary,
			  status_text("10 * %s >= %s",
				      score_of(id, status_text("%u", h->node[i].node_id)), best)))
			current |= slot_bit(i);
	/* A ban has shown the same. */
	if (health_has(h, PROBLEM_REPLICA_OUTDATED) && (h->fatal_nodes & current) != 0)
		return;
	check_allowed(h, current, PROBLEM_REPLICA_OUTDATED, text_of(x, primary, "../@id"));
}

static void check_replication(struct health *h, xmlXPathContext *x)
{
	int count;
	xmlXPathObject *found = select_all(x, DRBD_PRIMARIES, &count);

	for (int i = 0; i < count; i++)
		check_copies(h, x, found->nodesetval->nodeTab[i]);
	xmlXPathFreeObject(found);
}

static bool runs_any(xmlXPathContext *x, const struct health_node *n, const char *services)
{
	return holds(x, root_of(x), status_text("%s[node/@id='%u']", services, n->node_id));
}

/* Beside corosync-qdevice no weight counts, and that of the peer is not even known. */
static void check_mixed_pair(struct health *h, xmlXPathContext *x)
{
	const char *deciding = holds(x, root_of(x), PRIMARIES) ? PRIMARIES : SERVICES;
	const struct health_node *winner = health_winner(h);

	if (winner == NULL || runs_any(x, winner, deciding))
		return;
	FOR_EACH_SLOT (i, h->members)
		if (runs_any(x, &h->node[i], deciding))
			PROBLEM_RAISE(h, MIXED_IDLE_WINS, .node = winner, .what = h->node[i].name);
}

static void check_state(struct health *h, xmlXPathContext *x)
{
	uint64_t in_maintenance = check_nodes(h, x);
	int count;
	xmlXPathObject *found = select_all(x, SERVICES "[@managed='false']", &count);

	check_controllers(h, x);
	if ((h->able & in_maintenance) != 0)
		health_count_without(in_maintenance);
	for (int i = 0; i < count; i++)
		check_unmanaged(h, x, found->nodesetval->nodeTab[i], in_maintenance);
	/* Some services are left unmanaged on purpose. That is no emergency while others fail
	 * over. */
	if (count != 0 && !holds(x, root_of(x), SERVICES "[@managed='true']"))
		h->exposed = true;
	xmlXPathFreeObject(found);
	check_bans(h, x);
	check_replication(h, x);
	if (h->s->arb.peer_client == CLIENT_STOCK && h->s->arb.policy.workload_auto)
		check_mixed_pair(h, x);
}

/* returns: the state of the cluster, or NULL. It is kept for the next calls. */
static xmlDoc *read_state(void)
{
	static xmlDoc *state;
	static uint64_t keep_until_ms;
	char *text;

	if (clock_now_ms() < keep_until_ms)
		return state;
	xmlFreeDoc(state);
	state = NULL;
	text = crmcheck_state(HEALTH_CIB_WAIT_MS);
	if (text != NULL)
		state = xmlReadMemory(text, (int)strlen(text), NULL, NULL,
				      XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
	free(text);
	keep_until_ms = clock_now_ms() + HEALTH_KEEP_MS;
	return state;
}

void detect_resources(struct health *h)
{
	xmlXPathContext *x;
	xmlDoc *state;

	if (!health_may_ask_pacemaker(h) || health_has(h, PROBLEM_CIB_UNCHECKED))
		return;
	state = read_state();
	x = state != NULL ? xmlXPathNewContext(state) : NULL;
	if (x != NULL)
		check_state(h, x);
	else
		PROBLEM_RAISE(h, CIB_UNCHECKED, .detail = "crm_mon has failed");
	xmlXPathFreeContext(x);
}

/* The fence bridge knows this even if crm_mon is slow, or was not asked. But it names no resource,
 * so a finding of detect_resources() comes first. */
void detect_successors(struct health *h)
{
	FOR_EACH_SLOT (i, h->members) {
		/* Without another able member, the cause is not replication. */
		if (!h->node[i].peer->no_successor || (h->able & ~slot_bit(i)) == 0)
			continue;
		health_depends_on(slot_bit(i));
		h->exposed = true;
		if (!health_has(h, PROBLEM_REPLICA_OUTDATED))
			PROBLEM_RAISE(h, NO_SUCCESSOR, .node = &h->node[i]);
	}
}
