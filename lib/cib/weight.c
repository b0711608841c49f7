/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/weight.h"

#include <stdckdint.h>

#include "base/util.h"
#include "cib/scheduler/score.h"
#include "model/weight.h"

enum {
	/* A thousand priorities of INFINITY. With this limit, the weight of a role fits an int. */
	CIBWEIGHT_PRIORITY_SUM_MAX = 1000000000,
	/* Added for a promoted role that another node could not take over. It is more than a
	 * thousand promoted roles, or a hundred priorities of INFINITY. */
	CIBWEIGHT_IRREPLACEABLE = 100000000,
};

/* A negative priority counts as none. */
static int cibweight_priority(const struct cibservices_cluster *c, const xmlNode *rsc)
{
	int priority = cibvalue_score(cibservices_meta(c, rsc, "priority"));

	return priority > 0 ? priority : 0;
}

/* How many instances of a service may run in the cluster? */
static uint64_t cibweight_copies(const struct cibservices_cluster *c, const xmlNode *rsc)
{
	const xmlNode *top = cibxml_is(rsc, "bundle") ? rsc : cibservices_clone_of(rsc);
	long long copies = 1;

	if (cibxml_is(top, "bundle"))
		copies = cibvalue_number(cibxml_attribute(cibservices_container(top), "replicas"),
					 1);
	if (cibxml_is(top, "clone"))
		copies = cibvalue_number(cibservices_meta(c, top, "clone-max"), c->node_count);
	return copies > 0 ? min_u64((uint64_t)copies, INT_MAX) : 0;
}

/* in: rsc, a service in this role. */
static void cibweight_note_priority(struct cibweight_scale *s, const xmlNode *rsc, enum role role)
{
	int priority = cibweight_priority(s->c, rsc);

	if (priority > 0)
		s->priorities = true;
	if (role == ROLE_STARTED) {
		uint64_t sum = (uint64_t)priority * cibweight_copies(s->c, rsc);

		sum += (uint64_t)s->started_priority_sum;
		s->started_priority_sum = (int)min_u64(sum, CIBWEIGHT_PRIORITY_SUM_MAX);
	}
}

/*
 * A primary that loses a split loses commits, and other services only restart. So the promoted
 * roles with the highest priority outweigh all those services together.
 *
 * Nodes compare their weights, also during an upgrade. So this scale must stay, or an upgraded
 * standby could beat a primary that is not upgraded yet.
 */
int cibweight_of_service(const struct cibweight_scale *s, const xmlNode *rsc)
{
	enum role role = cibservices_service_role(s->c, rsc);
	int priority;

	if (role == ROLE_UNKNOWN)
		return -1;
	priority = cibweight_priority(s->c, rsc);
	if (role == ROLE_PROMOTED && priority >= s->top_role_priority)
		return WEIGHT_PROMOTED + s->started_priority_sum + priority;
	return s->priorities ? priority : 1;
}

/* A clone that is promoted nowhere must take the lead from no other. The history of a node that is
 * cut off counts, and Pacemaker erases that of a fenced one. */
static void cibweight_note_roles(struct cibweight_scale *s, const xmlNode *state)
{
	for (CIBXML_EACH(history, cibservices_histories(state), "lrm_resource")) {
		char guest[CIBSERVICES_ID_SIZE];
		const xmlNode *rsc = cibservices_resource(s->c, cibxml_id(history), guest);
		bool failed = false;
		enum role needed = rsc != nullptr ? cibservices_service_role(s->c, rsc)
						  : ROLE_UNKNOWN;
		int priority;

		if (needed != ROLE_PROMOTED ||
		    cibservices_role(s->c, rsc, history, &failed) != needed)
			continue;
		priority = cibweight_priority(s->c, rsc);
		if (priority > s->top_role_priority)
			s->top_role_priority = priority;
	}
}

/* Could a split leave the promoted role without a successor? An offline node counts too, because
 * the other side of a split is offline in this CIB.
 * in: host, the node_state of the cluster node that has the role. */
static bool cibweight_is_irreplaceable(const struct cibservices_cluster *c, const xmlNode *host,
				       const char *id)
{
	/* If even the promoted node has no score, then constraints decide, and nothing is known. */
	if (!cibservices_may_promote(c, host, id))
		return false;
	for (CIBXML_EACH(node, cibxml_child(c->configuration, "nodes"), "node")) {
		const xmlNode *state = cibservices_child_with(c->status, "node_state", "id",
							      cibxml_id(node));

		if (!cibxml_has(node, "type", "remote") && !cibservices_may_promote(c, state, id))
			return true;
	}
	return false;
}

static void cibweight_add_weight(struct cibweight_load *load, int weight)
{
	if (ckd_add(&load->weight, load->weight, weight))
		load->weight = UINT32_MAX;
}

static uint32_t cibweight_gcd(uint32_t a, uint32_t b)
{
	while (b != 0) {
		uint32_t rest = a % b;

		a = b;
		b = rest;
	}
	return a;
}

static void cibweight_weigh(const struct cibweight_scale *s, const xmlNode *host,
			    const xmlNode *rsc, enum role needed, struct cibweight_load *load)
{
	int weight = cibweight_of_service(s, rsc);
	uint32_t priority = (uint32_t)cibweight_priority(s->c, rsc);

	if (weight == 0 && s->all_count)
		weight = 1;
	cibweight_add_weight(load, weight);
	load->weightless += weight == 0;
	/* A primary has a weight even without a priority. It makes the divisor 1, so that services
	 * without a priority then break no tie among more than two nodes
	 * (cibweight_break_ties()). */
	if (weight != 0)
		load->divisor = cibweight_gcd(load->divisor, max_u32(priority, 1));
	if (needed == ROLE_PROMOTED && cibweight_is_irreplaceable(s->c, host, cibxml_id(rsc)))
		cibweight_add_weight(load, CIBWEIGHT_IRREPLACEABLE);
	if (needed == ROLE_PROMOTED && cibscore_data_source(s->c, host, rsc) != nullptr)
		load->borrows_data = true;
}

/* ---- the sum for a node ---- */

/* Count one resource of a history. in: host, the node_state of the node that it counts for. */
static void cibweight_add(const struct cibweight_scale *s, const xmlNode *host,
			  const xmlNode *history, struct cibweight_load *load)
{
	char guest[CIBSERVICES_ID_SIZE];
	const xmlNode *rsc = cibservices_resource(s->c, cibxml_id(history), guest);
	enum role role = rsc == nullptr ? ROLE_STOPPED
					: cibservices_role(s->c, rsc, history, &load->failed);
	enum role needed;

	if (role != ROLE_STARTED && role != ROLE_PROMOTED)
		return;
	load->active = true;
	needed = cibservices_service_role(s->c, rsc);
	if (needed == ROLE_UNKNOWN || role < needed)
		return;
	load->running++;
	load->unmanaged += cibservices_unmanaged(s->c, rsc);
	load->tolerant += cibservices_is_set(s->c, rsc, "allow-unhealthy-nodes");
	cibweight_weigh(s, host, rsc, needed, load);
}

/* Count the resources of a remote or guest node. A remote node can have guests of its own. */
static void cibweight_add_attached(const struct cibweight_scale *s, const xmlNode *host,
				   const xmlNode *attached, struct cibweight_load *load)
{
	struct cibweight_load before = *load;

	for (CIBXML_EACH(history, cibservices_histories(attached), "lrm_resource")) {
		const xmlNode *guest = cibservices_attached(s->c, history);

		cibweight_add(s, host, history, load);
		for (CIBXML_EACH(inner, cibservices_histories(guest), "lrm_resource"))
			cibweight_add(s, host, inner, load);
	}
	/* A failure there puts that node in standby, not its host. Likewise,
	 * allow-unhealthy-nodes is about the health of that node. */
	load->failed = before.failed;
	load->tolerant = before.tolerant;
}

struct cibweight_load cibweight_of_node(const struct cibweight_scale *s, const xmlNode *state)
{
	struct cibweight_load load = {};

	if (state != nullptr && state == s->tie_winner)
		load.weight = 1;
	for (CIBXML_EACH(history, cibservices_histories(state), "lrm_resource")) {
		load.probed = true;
		cibweight_add(s, state, history, &load);
		cibweight_add_attached(s, state, cibservices_attached(s->c, history), &load);
	}
	return load;
}

/* ---- the scale ---- */

/*
 * The services without a priority decide between sides of equal weight. Priorities cannot be scaled
 * to make room for them, because agents and the other nodes use the same unit. So they count only
 * where they cannot outweigh a priority:
 * - No running service has a weight.
 * - Two nodes run all services, and weigh the same.
 * - More nodes run services, and any two sums differ by more than the number of these services.
 */
static void cibweight_break_ties(struct cibweight_scale *s)
{
	const xmlNode *pair[2] = { nullptr, nullptr };
	struct cibweight_load of[2] = { { .weight = 0 } };
	uint32_t busy = 0, weightless = 0, divisor = 0;

	for (CIBXML_EACH(node, cibxml_child(s->c->configuration, "nodes"), "node")) {
		const xmlNode *state = cibservices_child_with(s->c->status, "node_state", "id",
							      cibxml_id(node));
		struct cibweight_load load = cibweight_of_node(s, state);

		if (cibxml_has(node, "type", "remote") || load.running == 0)
			continue;
		if (busy < 2) {
			pair[busy] = state;
			of[busy] = load;
		}
		busy++;
		weightless += load.weightless;
		divisor = cibweight_gcd(divisor, cibweight_gcd(load.weight, load.divisor));
	}
	if (divisor == 0)
		s->all_count = true;
	else if (busy > 2)
		s->all_count = weightless < divisor;
	else if (of[0].weight == of[1].weight && of[0].weightless != of[1].weightless)
		s->tie_winner = of[0].weightless > of[1].weightless ? pair[0] : pair[1];
}

struct cibweight_scale cibweight_scale_of(const struct cibservices_cluster *c)
{
	const xmlNode *resources = cibxml_child(c->configuration, "resources");
	struct cibweight_scale s = { .c = c };

	for (const xmlNode *n = resources; n != nullptr; n = cibxml_walk(resources, n)) {
		enum role role = cibservices_service_role(c, n);

		if (role == ROLE_UNKNOWN)
			continue;
		cibweight_note_priority(&s, n, role);
		s.unmanaged = s.unmanaged || cibservices_unmanaged(c, n);
	}
	if (!s.priorities)
		return s;
	for (CIBXML_EACH(state, c->status, "node_state"))
		cibweight_note_roles(&s, state);
	cibweight_break_ties(&s);
	return s;
}
