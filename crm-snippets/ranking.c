/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Computes the votes, weight and priority of each node. */
#include <stdlib.h>
#include <string.h>

#include "crm-snippets/split.h"
#include "crm-snippets/trial.h"
#include "fence-bridge/cibnode.h"

enum { RANKING_WEIGHT = 1 }; /* the workload agent's default */

struct context {
	const struct cluster_config *cfg;
	struct ranking *r;
	struct places at[2]; /* where resources run now, and where Pacemaker would put them */
};

/* returns: the node's index, or r->count if it is not in the ranking. */
static size_t index_of(const struct ranking *r, const char *name)
{
	size_t i = 0;

	while (i < r->count && !cluster_same_name(r->node[i]->name, name))
		i++;
	return i;
}

enum run { RUN_NOT = 0, RUN_STARTED, RUN_PROMOTED };

/* Find the role of a primitive on each node. If it runs nowhere, use where Pacemaker would start
 * it. */
static void runs_of(const struct context *l, const xmlNode *primitive, enum run *runs)
{
	bool some = false;

	memset(runs, 0, RANKING_NODES_MAX * sizeof(*runs));
	for (size_t when = 0; when < 2 && !some; when++) {
		for (ARRAY_EACH(p, l->at[when].place, l->at[when].count)) {
			size_t node = index_of(l->r, p->node);

			if (p->primitive != primitive || node == l->r->count)
				continue;
			some = true;
			if (p->promoted || runs[node] == RUN_NOT)
				runs[node] = p->promoted ? RUN_PROMOTED : RUN_STARTED;
		}
	}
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

static size_t place_of(const struct context *l, const xmlNode *rsc)
{
	enum run runs[RANKING_NODES_MAX];
	size_t place = 0;

	runs_of(l, rsc, runs);
	while (place < l->r->count && runs[place] == RUN_NOT)
		place++;
	return place == l->r->count ? place_last(l) : place;
}

/* Pacemaker adds the priority of each instance to its node, plus 1 for a promoted instance. If the
 * clone has not started, all nodes would get the same priority, so add only the 1 for promotion. */
static void add_clone(const struct context *l, const xmlNode *rsc, long priority)
{
	enum run runs[RANKING_NODES_MAX];
	bool started = false;

	runs_of(l, rsc, runs);
	for (size_t i = 0; i < l->r->count; i++) {
		if (runs[i] == RUN_NOT)
			continue;
		started = true;
		l->r->priority[i] += priority + (runs[i] == RUN_PROMOTED ? 1 : 0);
	}
	if (!started && cluster_is_promotable(l->cfg, rsc))
		l->r->priority[place_of(l, rsc)]++;
}

static void add_resource(const struct context *l, const xmlNode *rsc)
{
	long priority = cibvalue_score(cluster_meta(l->cfg, rsc, "priority", NULL));
	const char *weight = cluster_nvpair(l->cfg, rsc, "instance_attributes", "weight", NULL);

	if (cluster_is_cloned(rsc)) {
		if (priority != 0)
			add_clone(l, rsc, priority);
		return;
	}
	if (priority != 0)
		l->r->priority[place_of(l, rsc)] += priority;
	if (cluster_is_agent(l->cfg, rsc, "ocf:qarb:workload"))
		l->r->weight[place_of(l, rsc)] += weight ? strtol(weight, NULL, 10)
							 : RANKING_WEIGHT;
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
		r->weight[i] += weighs ? s.weight : 0;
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
	cib = !runs || l->at[0].count == 0 ? scratch_read(step.cib) : NULL;
	if (l->cfg->qarb)
		add_reports(l->r, cib != NULL ? cib : l->cfg->cib, l->cfg->workload_auto);
	cibxml_free(cib);
	free(l->at[0].place);
	trial_step_free(&step);
}

bool ranking_compute(const struct cluster_config *cfg, struct ranking *r)
{
	struct context l = { .cfg = cfg, .r = r };

	memset(r, 0, sizeof(*r));
	for (ARRAY_EACH(n, cfg->node, cfg->node_count)) {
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
