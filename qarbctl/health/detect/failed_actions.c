/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the failed actions and pending fencings that crm_mon lists. A simulation knows of no
 * fencing that is under way, and lets every action succeed. So these facts outrank it. */
#include <string.h>
#include <time.h>

#include "qarbctl/health/services.h"

/* Unfencing has the action "on". */
#define PENDING_FENCINGS "//fence_event[@status='pending'][@action!='on'][@target=$node]"
#define FENCINGS CRM_MON_FENCINGS "[@target=$node]"
/* The fence bridge reports a failure only until the next success, also if that is by hand. */
#define FAILURE_CONFIRMED                                                                          \
	"(" FENCINGS ")[1][" CRM_MON_BY_HAND "] and "                                              \
	"(" FENCINGS "[not(" CRM_MON_BY_HAND ")])[1][@status='failed']"
#define IS_UNCLEAN "/*/nodes/node[@name=$node][@unclean='true']"
#define NODES_OFFLINE "/*/nodes/node[@online='false'][@unclean='false']"
/* detect_fence_devices() judges the fence devices. */
#define INSTANCES                                                                                  \
	"/*/resources//resource[@id=$resource][not(starts-with(@resource_agent, 'stonith:'))]"     \
	"[@failed='false']"

/* The actions that a failover needs on the node that takes over. */
static const struct takeover_action {
	const char *name;
	const char *done; /* selects the instances on which it has succeeded */
} actions[] = {
	{ "start", INSTANCES "[node]" },
	{ "promote", INSTANCES "[@role='Promoted' or @role='Master']" },
};

/* returns: the member with Pacemaker's name $node, as a set. It is empty for a remote node. */
static uint64_t member_named(const struct health *h, xmlXPathContext *x)
{
	FOR_EACH_SLOT (i, h->members)
		if (crm_mon_holds(x, crm_mon_root(x),
				  text_make("/*/nodes/node[@id='%u'][@name=$node]",
					    h->node[i].node_id)))
			return slot_bit(i);
	return 0;
}

/* The instances of a unique clone end in ":N". */
static bool is_down(const struct health *h, const char *resource)
{
	const char *primitive = text_make("%.*s", (int)strcspn(resource, ":"), resource);

	for (uint32_t i = 0; i < h->down_count; i++)
		if (strcmp(h->down[i], primitive) == 0)
			return true;
	return false;
}

static void check_failure(struct health *h, xmlXPathContext *x, xmlNode *failure,
			  const struct takeover_action *a)
{
	const char *resource = crm_mon_text(
		x, failure, text_make("substring-before(@op_key, '_%s_0')", a->name));
	const char *node = crm_mon_text(x, failure, "@node");
	struct problem_facts facts = { .what = resource,
				       .value = text_make("%s on %s", a->name, node) };
	uint64_t member;

	crm_mon_set(x, "resource", resource);
	crm_mon_set(x, "node", node);
	/* No failover goes to a node that is away, and a later attempt may have succeeded. */
	if (!crm_mon_holds(x, failure, "/*/nodes/node[@name=$node][@online='true']") ||
	    crm_mon_holds(x, failure, text_make("%s[node/@name=$node]", a->done)))
		return;
	member = member_named(h, x);
	if (is_down(h, resource))
		verdict_count_exposed(h); /* Pacemaker may be repeating the action in vain. */
	else if (!crm_mon_holds(x, failure, a->done))
		return; /* The owner has switched it off. */
	verdict_count_unchecked(h, is_down(h, resource) ? h->members : h->members & ~member);
	facts.node = member != 0 ? &h->node[slot_first(member)] : nullptr;
	problem_raise(h, PROBLEM_ACTION_FAILED, &facts);
}

static void check_failures(struct health *h, xmlXPathContext *x, const struct takeover_action *a)
{
	int count;
	xmlXPathObject *found = crm_mon_select(
		x, text_make("/*/failures/failure[@task='%s']", a->name), &count);

	for (int i = 0; i < count; i++)
		check_failure(h, x, found->nodesetval->nodeTab[i], a);
	xmlXPathFreeObject(found);
}

/* The end of a fencing is rounded down to a second. */
static void check_fenced(struct health *h, xmlXPathContext *x, struct health_node *n)
{
	long long end_s = crm_mon_end_s(x, crm_mon_root(x), FENCINGS "[@status='success']");
	long long ago_s = time(nullptr) - end_s - 1;

	if (end_s != 0)
		health_note_fenced(h, n, ago_s > 0 ? (uint64_t)ago_s * 1000 : 0);
}

/* A node that has rejoined is fenced all the same. next_event_describe() names the missing ones. */
static void check_fencings(struct health *h, xmlXPathContext *x)
{
	FOR_EACH_SLOT (i, h->members | h->missing) {
		const char *path = text_make("/*/nodes/node[@id='%u']/@name", h->node[i].node_id);

		crm_mon_set(x, "node", crm_mon_text(x, crm_mon_root(x), path));
		if (crm_mon_holds(x, crm_mon_root(x), FAILURE_CONFIRMED))
			health_raise_failed_fencing(h, i, PROBLEM_FENCING_FAILED);
		if ((h->missing & slot_bit(i)) != 0) {
			check_fenced(h, x, &h->node[i]);
		} else if (crm_mon_holds(x, crm_mon_root(x), PENDING_FENCINGS)) {
			h->node[i].note = "is being fenced";
			PROBLEM_RAISE(h, FENCING_PENDING, .node = &h->node[i]);
			verdict_count_leaving(h, slot_bit(i));
		} else if (crm_mon_holds(x, crm_mon_root(x), IS_UNCLEAN)) {
			health_note_unclean(h, i);
		}
	}
}

/* A node that has left with services running is not fenced while they are unmanaged. */
static void check_missing(struct health *h, xmlXPathContext *x)
{
	FOR_EACH_SLOT (i, h->missing)
		if (crm_mon_holds(x, crm_mon_root(x),
				  text_make(NODES_OFFLINE "[@id='%u']", h->node[i].node_id)))
			verdict_count_offline(h, slot_bit(i));
}

/* A node that was removed can return to the CIB. It is unclean after the next start of all nodes.
 */
static void check_unlisted(struct health *h, xmlXPathContext *x)
{
	const char *path = "/*/nodes/node[@type='member'][@unclean='true']", *name;

	for (uint32_t i = 0; i < h->s->node_count; i++)
		path = text_make("%s[@id!='%u']", path, h->node[i].node_id);
	name = crm_mon_text(x, crm_mon_root(x), text_make("%s/@name", path));
	if (name[0] != 0)
		PROBLEM_RAISE(h, UNLISTED_UNCLEAN, .what = name,
			      .value = text_make("make sure that %s runs no service, and run "
						 "'qarb-crm forget %s'",
						 name, name));
}

void detect_failed_actions(struct health *h)
{
	xmlXPathContext *x = health_sees_pacemaker(h) ? crm_mon_open(h) : nullptr;

	if (x == nullptr)
		return;
	services_list(h, x);
	check_fencings(h, x);
	check_missing(h, x);
	check_unlisted(h, x);
	for (size_t i = 0; i < ARRAY_SIZE(actions); i++)
		check_failures(h, x, &actions[i]);
	xmlXPathFreeContext(x);
}
