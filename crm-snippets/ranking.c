/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Computes the votes, weight and priority of each node. */
#include <string.h>

#include "crm-snippets/rules/rules.h"
#include "fence-bridge/cluster_state.h"

enum { RANKING_WEIGHT = 1 }; /* the workload agent's default */

struct context {
	const struct cluster_config *cfg;
	struct ranking *r;
	struct place *at[2]; /* where resources run now, and where Pacemaker would put them */
};

/* returns: 0 if the node is not in the ranking. */
static unsigned node_bit(const struct ranking *r, const char *name)
{
	for (size_t i = 0; i < r->count; i++)
		if (cluster_same_name(r->node[i]->name, name))
			return 1U << i;
	return 0;
}

/* Bit masks of the indexes in struct ranking. */
struct runs {
	unsigned active, promoted;
};

/* Find the nodes where a primitive runs. If there are none, use where Pacemaker would start it. */
static struct runs runs_of(const struct context *l, const xmlNode *primitive)
{
	struct runs on = { 0, 0 };

	for (size_t when = 0; when < 2 && on.active == 0; when++) {
		for (ARRAY_EACH(p, l->at[when])) {
			unsigned node = p->primitive == primitive ? node_bit(l->r, p->node) : 0;

			on.active |= node;
			on.promoted |= p->promoted ? node : 0;
		}
	}
	return on;
}

/* The node that the tie-breaker ranks last. This is the worst case for a service whose node is
 * unknown. */
static size_t place_last(const struct context *l)
{
	size_t last = 0;

	for (size_t i = 1; i < l->r->count; i++)
		if (cluster_tie_prefers(l->cfg, l->r->node[last], l->r->node[i]))
			last = i;
	return last;
}

static void add_resource(const struct context *l, const xmlNode *rsc)
{
	long priority = cibvalue_score(cluster_meta(l->cfg, rsc, "priority", NULL));
	const char *weight = cluster_parameter(l->cfg, rsc, "weight", NULL);
	struct runs on = runs_of(l, rsc);
	size_t place = on.active != 0 ? (size_t)__builtin_ctz(on.active) : place_last(l);

	if (!cluster_is_cloned(rsc)) {
		l->r->priority[place] += priority;
		if (cluster_is_agent(l->cfg, rsc, "ocf:qarb:workload"))
			l->r->weight[place] += (long)cibvalue_number(weight, RANKING_WEIGHT);
		return;
	}
	/* Pacemaker adds the priority of each instance to its node, plus 1 for a promoted instance.
	 * If the clone has not started, all nodes would get the same priority, so add only the 1.
	 */
	for (size_t i = 0; i < l->r->count && priority != 0; i++)
		if ((on.active & 1U << i) != 0)
			l->r->priority[i] += priority + ((on.promoted & 1U << i) != 0);
	if (priority != 0 && on.active == 0 && cluster_is_promotable(l->cfg, rsc))
		l->r->priority[place]++;
}

/* Add what the fence bridge of each node would report for this CIB. */
static void add_reports(struct ranking *r, const xmlNode *cib, bool weighs)
{
	struct cibusage_cluster cluster;

	cibusage_open(&cluster, cib);
	for (size_t i = 0; i < r->count; i++) {
		struct node_serving s = cibnode_serving(&cluster, r->node[i]->xml);

		/* A node without Pacemaker cannot run resources, unless some were left running. */
		if (s.unable != UNABLE_NO || (s.phase == CIBNODE_UNJOINED && !s.detached))
			r->unable |= 1U << i;
		r->weight[i] += weighs ? (long)s.weight : 0;
	}
	cibusage_close(&cluster);
}

/* Simulate the start of all resources. Those without a preference go to place_last(). */
static void simulate_placement(struct context *l)
{
	bool runs = simulate_has_state(l->cfg);
	struct trial_step step = { .event = TRIAL_START };
	xmlNode *cib = simulate_copy(l->cfg, !runs);
	xmlNode *constraints = dom_find(cib, "constraints");

	if (constraints != NULL)
		dom_add(constraints, "rsc_location", "id", "qarb-last", "rsc-pattern", ".*",
			"score", "1", "node", l->r->node[place_last(l)]->name, NULL);
	(void)trial_step(l->cfg, cib, runs ? 1 : TRIAL_ROUNDS, &step);
	l->at[0] = simulate_places(l->cfg, dom_find(step.shown, "cluster_status"));
	l->at[1] = step.at;
	for (DOM_EACH(rsc, l->cfg->resources, "primitive"))
		add_resource(l, rsc);
	/* If nothing runs yet, take the CIB after the simulated start. */
	cib = !runs || l->at[0] == NULL ? scratch_read(step.cib) : NULL;
	if (l->cfg->qarb)
		add_reports(l->r, cib != NULL ? cib : l->cfg->cib, l->cfg->workload_auto);
	cibxml_free(cib);
	trial_step_free(&step);
}

bool ranking_compute(const struct cluster_config *cfg, struct ranking *r)
{
	struct context l = { .cfg = cfg, .r = r };

	memset(r, 0, sizeof(*r));
	for (ARRAY_EACH(n, cfg->node)) {
		if (!n->in_corosync || n->id == 0)
			continue;
		if (r->count == RANKING_NODES_MAX || trial_is_too_large(cfg))
			return false;
		r->votes[r->count] = (long)n->votes;
		r->node[r->count++] = n;
	}
	if (r->count != 0)
		simulate_placement(&l);
	return true;
}
