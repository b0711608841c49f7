/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The weight of the services that run on a node. */
#include "cib/cibusage.h"

#include "base/util.h"
#include "cib/cibscore.h"

enum {
	/* The lead of a promoted role. It is more than the number of resources in any cluster. */
	CIBUSAGE_PROMOTED_WEIGHT = 100000,
	/* A thousand priorities of INFINITY. With this limit, the weight of a role fits an int. */
	CIBUSAGE_PRIORITY_SUM_MAX = 1000000000,
	/* Added for a promoted role that another node could not take over. It is more than a
	 * thousand promoted roles, or a hundred priorities of INFINITY. */
	CIBUSAGE_IRREPLACEABLE_WEIGHT = 100000000,
};

/* A negative priority counts as none. */
static int cibusage_priority(const struct cibusage_cluster *c, const xmlNode *rsc)
{
	int priority = cibvalue_score(cibusage_meta(c, rsc, "priority"));

	return priority > 0 ? priority : 0;
}

/* How many instances of a service may run in the cluster? */
static uint64_t cibusage_copies(const struct cibusage_cluster *c, const xmlNode *rsc)
{
	const xmlNode *top = cibxml_is(rsc, "bundle") ? rsc : cibusage_clone_of(rsc);
	long long copies = 1;

	if (cibxml_is(top, "bundle"))
		copies = cibvalue_number(cibxml_attribute(cibusage_container(top), "replicas"), 1);
	if (cibxml_is(top, "clone"))
		copies = cibvalue_number(cibusage_meta(c, top, "clone-max"), c->node_count);
	return copies > 0 ? min_u64((uint64_t)copies, INT_MAX) : 0;
}

/* in: rsc, a service in this role. */
void cibusage_note_priority(struct cibusage_cluster *c, const xmlNode *rsc, enum role role)
{
	int priority = cibusage_priority(c, rsc);

	if (priority > 0)
		c->priorities = true;
	if (role == ROLE_STARTED) {
		uint64_t sum = (uint64_t)priority * cibusage_copies(c, rsc);

		sum += (uint64_t)c->started_priority_sum;
		c->started_priority_sum = (int)min_u64(sum, CIBUSAGE_PRIORITY_SUM_MAX);
	}
}

/*
 * A primary that loses a split loses commits, and other services only restart. So the promoted
 * roles with the highest priority outweigh all those services together.
 *
 * Everything else must weigh no more than in release 0.4.0, where a role had only its priority.
 * Otherwise an upgraded standby would beat a primary that is not upgraded yet.
 */
int cibusage_weight(const struct cibusage_cluster *c, const xmlNode *rsc)
{
	enum role role = cibusage_service_role(c, rsc);
	int priority;

	if (role == ROLE_UNKNOWN)
		return -1;
	priority = cibusage_priority(c, rsc);
	if (role == ROLE_PROMOTED && priority >= c->top_role_priority)
		return CIBUSAGE_PROMOTED_WEIGHT + c->started_priority_sum + priority;
	return c->priorities ? priority : 1;
}

/* A clone that is promoted nowhere must take the lead from no other. The history of a node that is
 * cut off counts, and Pacemaker erases that of a fenced one. */
void cibusage_note_roles(struct cibusage_cluster *c, const xmlNode *state)
{
	for (CIBXML_EACH(history, cibusage_histories(state), "lrm_resource")) {
		char guest[CIBUSAGE_ID_SIZE];
		const xmlNode *rsc = cibusage_resource(c, cibxml_id(history), guest);
		bool failed = false;
		enum role needed = rsc != NULL ? cibusage_service_role(c, rsc) : ROLE_UNKNOWN;
		int priority;

		if (needed != ROLE_PROMOTED || cibusage_role(c, rsc, history, &failed) != needed)
			continue;
		priority = cibusage_priority(c, rsc);
		if (priority > c->top_role_priority)
			c->top_role_priority = priority;
	}
}

/* Could a split leave the promoted role without a successor? An offline node counts too, because
 * the other side of a split is offline in this CIB.
 * in: host, the node_state of the cluster node that has the role. */
static bool cibusage_is_irreplaceable(const struct cibusage_cluster *c, const xmlNode *host,
				      const char *id)
{
	/* If even the promoted node has no score, then constraints decide, and nothing is known. */
	if (!cibusage_may_promote(c, host, id))
		return false;
	for (CIBXML_EACH(node, cibxml_child(c->configuration, "nodes"), "node")) {
		const xmlNode *state = cibusage_child_with(c->status, "node_state", "id",
							   cibxml_id(node));

		if (!cibxml_has(node, "type", "remote") && !cibusage_may_promote(c, state, id))
			return true;
	}
	return false;
}

static void cibusage_add_weight(struct cibusage *load, int weight)
{
	if (__builtin_add_overflow(load->weight, weight, &load->weight))
		load->weight = UINT32_MAX;
}

static uint32_t cibusage_gcd(uint32_t a, uint32_t b)
{
	while (b != 0) {
		uint32_t rest = a % b;

		a = b;
		b = rest;
	}
	return a;
}

/*
 * The services without a priority decide between sides of equal weight. Priorities cannot be scaled
 * to make room for them, because agents and older nodes use the same unit. So they count only where
 * they cannot outweigh a priority:
 * - No running service has a weight.
 * - Two nodes run all services, and weigh the same.
 * - More nodes run services, and any two sums differ by more than the number of these services.
 */
void cibusage_break_ties(struct cibusage_cluster *c)
{
	const xmlNode *pair[2] = { NULL, NULL };
	struct cibusage of[2] = { { .weight = 0 } };
	uint32_t busy = 0, weightless = 0, divisor = 0;

	for (CIBXML_EACH(node, cibxml_child(c->configuration, "nodes"), "node")) {
		const xmlNode *state = cibusage_child_with(c->status, "node_state", "id",
							   cibxml_id(node));
		struct cibusage load = cibusage_of(c, state);

		if (cibxml_has(node, "type", "remote") || load.running == 0)
			continue;
		if (busy < 2) {
			pair[busy] = state;
			of[busy] = load;
		}
		busy++;
		weightless += load.weightless;
		divisor = cibusage_gcd(divisor, cibusage_gcd(load.weight, load.divisor));
	}
	if (divisor == 0)
		c->all_count = true;
	else if (busy > 2)
		c->all_count = weightless < divisor;
	else if (of[0].weight == of[1].weight && of[0].weightless != of[1].weightless)
		c->tie_winner = of[0].weightless > of[1].weightless ? pair[0] : pair[1];
}

void cibusage_weigh(const struct cibusage_cluster *c, const xmlNode *host, const xmlNode *rsc,
		    enum role needed, struct cibusage *load)
{
	int weight = cibusage_weight(c, rsc);
	uint32_t priority = (uint32_t)cibusage_priority(c, rsc);

	if (weight == 0 && c->all_count)
		weight = 1;
	cibusage_add_weight(load, weight);
	load->weightless += weight == 0;
	/* On an older node a primary without a priority weighs nothing, which leaves no room. */
	if (weight != 0)
		load->divisor = cibusage_gcd(load->divisor, max_u32(priority, 1));
	if (needed == ROLE_PROMOTED && cibusage_is_irreplaceable(c, host, cibxml_id(rsc)))
		cibusage_add_weight(load, CIBUSAGE_IRREPLACEABLE_WEIGHT);
	if (needed == ROLE_PROMOTED && cibscore_data_source(c, host, rsc) != NULL)
		load->borrows_data = true;
}
