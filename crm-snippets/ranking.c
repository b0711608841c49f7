/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Computes the votes, weight and priority of each node. */
#include "crm-snippets/rules/rules.h"
#include "cib/cluster_state.h"

enum { RANKING_WEIGHT = 1 }; /* the workload agent's default */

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

/* Find the nodes where a primitive runs (at[0]), or else where it would start (at[1]). */
static struct runs runs_of(const struct ranking *r, struct place *const at[2],
			   const xmlNode *primitive)
{
	struct runs on = { 0, 0 };

	for (size_t when = 0; when < 2 && on.active == 0; when++) {
		for (ARRAY_EACH(p, at[when])) {
			unsigned node = p->primitive == primitive ? node_bit(r, p->node) : 0;

			on.active |= node;
			on.promoted |= p->promoted ? node : 0;
		}
	}
	return on;
}

/* The node that the tie-breaker ranks last. This is the worst case for a service whose node is
 * unknown. */
static size_t place_last(const struct ranking *r)
{
	size_t last = 0;

	for (size_t i = 1; i < r->count; i++)
		if (cluster_tie_prefers(r->cfg, r->node[last], r->node[i]))
			last = i;
	return last;
}

static void add_resource(struct ranking *r, struct place *const at[2], const xmlNode *rsc)
{
	long priority = cibvalue_score(cluster_meta(r->cfg, rsc, "priority", NULL));
	const char *weight = cluster_parameter(r->cfg, rsc, "weight", NULL);
	struct runs on = runs_of(r, at, rsc);
	size_t place = on.active != 0 ? (size_t)__builtin_ctz(on.active) : place_last(r);

	if (!cluster_is_cloned(rsc)) {
		r->priority[place] += priority;
		if (cluster_is_workload(r->cfg, rsc))
			r->weight[place] += cibvalue_number(weight, RANKING_WEIGHT);
		return;
	}
	/* Pacemaker adds the priority of each instance to its node, plus 1 for a promoted instance.
	 * If the clone has not started, all nodes would get the same priority, so add only the 1.
	 */
	for (size_t i = 0; i < r->count && priority != 0; i++)
		if ((on.active & 1U << i) != 0)
			r->priority[i] += priority + ((on.promoted & 1U << i) != 0);
	if (priority != 0 && on.active == 0 && cluster_is_promotable(r->cfg, rsc))
		r->priority[place]++;
}

/* Add what the fence bridge of each node would report for this CIB. */
static void add_reports(struct ranking *r, const xmlNode *cib)
{
	struct cibusage_cluster cluster;
	struct cibweight_scale scale;

	cibusage_open(&cluster, cib);
	scale = cibweight_scale_of(&cluster);
	for (size_t i = 0; i < r->count; i++) {
		struct node_serving s = cibnode_serving(&scale, r->node[i]->xml);

		/* A node without Pacemaker cannot run resources, unless some were left running. */
		if (s.unable != UNABLE_NO || (s.phase == CIBNODE_UNJOINED && !s.detached))
			r->unable |= 1U << i;
		r->weight[i] += r->cfg->workload_auto ? s.weight : 0;
	}
	cibusage_close(&cluster);
}

/* Simulate the start of all resources. Those without a preference go to place_last(). */
static void simulate_placement(struct ranking *r)
{
	bool runs = simulate_has_state(r->cfg);
	struct trial_step step = { .event = TRIAL_START };
	xmlNode *cib = simulate_copy(r->cfg, !runs);
	xmlNode *constraints = dom_find(cib, "constraints");
	struct place *at[2];

	if (constraints != NULL)
		dom_add(constraints, "rsc_location", "id", "qarb-last", "rsc-pattern", ".*",
			"score", "1", "node", r->node[place_last(r)]->name, NULL);
	(void)trial_step(r->cfg, cib, &step);
	at[0] = step.before;
	at[1] = step.at;
	for (DOM_EACH(rsc, r->cfg->resources, "primitive"))
		add_resource(r, at, rsc);
	/* If nothing runs yet, take the CIB after the simulated start. */
	cib = !runs || at[0] == NULL ? scratch_read(step.cib) : NULL;
	if (r->cfg->qarb)
		add_reports(r, cib != NULL ? cib : r->cfg->cib);
	cibxml_free(cib);
	trial_step_free(&step);
}

bool ranking_compute(const struct cluster_config *cfg, struct ranking *r)
{
	*r = (struct ranking){ .cfg = cfg };
	for (ARRAY_EACH(n, cfg->node)) {
		if (!n->in_corosync || n->id == 0)
			continue;
		if (r->count == RANKING_NODES_MAX || trial_is_too_large(cfg))
			return false;
		/* With lms, a qnetd counts nodes. */
		r->votes[r->count] = config_suits_qdevice(cfg->corosync) && !cfg->halves ? 1
											 : n->votes;
		r->node[r->count++] = n;
	}
	if (r->count != 0)
		simulate_placement(r);
	return true;
}
