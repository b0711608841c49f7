/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/simulate/simulate.h"

#include <stdlib.h>

#include "cib/cluster_state.h"

/* A monitor for the role Stopped does not run where the resource runs. */
static bool is_recurring_monitor(const xmlNode *op)
{
	const char *interval = cibxml_attribute(op, "interval");

	return cibxml_has(op, "name", "monitor") && interval != nullptr &&
	       cibvalue_ms(interval) != 0 && cibvalue_truth(cibxml_attribute(op, "enabled")) != 0 &&
	       !cibvalue_is(cibxml_attribute(op, "role"), "Stopped");
}

/* Does the primitive, or its template, have a recurring monitor? */
static bool is_monitored(const struct cluster_config *cfg, const xmlNode *rsc)
{
	const xmlNode *template = cibxml_template(cfg->by_id, rsc);

	for (CIBXML_EACH(operations, rsc, "operations"))
		for (CIBXML_EACH(op, cibxml_resolve(cfg->by_id, operations), "op"))
			if (is_recurring_monitor(op))
				return true;
	return template != nullptr && is_monitored(cfg, template);
}

/* An agent must follow the promoted role of a promotable service. With promoted-max above 1, assume
 * that all instances are promoted. */
static bool is_followed(const struct cluster_config *cfg, const struct colocation *c)
{
	const char *most;

	if (!cluster_is_promotable(cfg, c->with) || cluster_is_promoted(c->role))
		return true;
	most = cluster_own_meta(cfg, cluster_outermost(c->with), "promoted-max", nullptr);
	return c->role == nullptr && most != nullptr && strtoul(most, nullptr, 10) > 1;
}

static struct resource_bond bond_of(const struct cluster_config *cfg, const char *cib,
				    xmlNode *agent)
{
	struct resource_bond b = { .agent = agent, .monitored = is_monitored(cfg, agent) };
	struct colocation *all;

	if (cibxml_is(agent->parent, "group") && cluster_has_service(cfg, agent->parent)) {
		b.service = cluster_outermost(agent);
		b.kind = BOND_FIRM;
		return b;
	}
	all = simulate_colocations(cfg, cib, agent);
	for (ARRAY_EACH(c, all)) {
		enum bond_kind kind = !is_followed(cfg, c)	  ? BOND_ROLE
				      : c->score < SCORE_INFINITY ? BOND_FINITE
								  : BOND_FIRM;

		if (c->score <= 0 || kind <= b.kind || !cluster_has_service(cfg, c->with))
			continue;
		b.service = c->with;
		b.kind = kind;
	}
	return b;
}

const struct resource_bond *workload_bonds(struct cluster_config *cfg)
{
	const char *cib = nullptr;

	if (cfg->bonds_known)
		return cfg->bonds;
	cfg->bonds_known = true;
	for (DOM_EACH(rsc, cfg->resources, "primitive")) {
		struct resource_bond *b;

		if (!cluster_is_workload(cfg, rsc))
			continue;
		if (cib == nullptr)
			cib = scratch_save(cfg->cib);
		b = ARRAY_APPEND(cfg->bonds);
		*b = bond_of(cfg, cib, rsc);
		if (b->kind == BOND_FIRM && !cluster_is_cloned(b->service))
			b->beyond = simulate_colocations(cfg, cib, cluster_outermost(b->service));
	}
	return cfg->bonds;
}

/* An agent follows its own service, and all services that must run together with that service. */
static bool bond_reaches(const struct cluster_config *cfg, const struct resource_bond *b,
			 const xmlNode *service)
{
	for (ARRAY_EACH(c, b->beyond)) {
		if (cluster_outermost(c->with) == service && c->score >= SCORE_INFINITY &&
		    is_followed(cfg, c))
			return true;
	}
	return cluster_outermost(b->service) == service;
}

bool workload_follows(struct cluster_config *cfg, xmlNode *service)
{
	const struct resource_bond *all = workload_bonds(cfg);

	for (ARRAY_EACH(b, all))
		if (b->kind == BOND_FIRM && b->monitored &&
		    bond_reaches(cfg, b, cluster_outermost(service)))
			return true;
	return false;
}

/* Weigh the service with the fence bridge's code. */
enum workload_auto workload_auto_of(const struct cluster_config *cfg, xmlNode *service)
{
	struct cibservices_cluster c;
	struct cibweight_scale scale;
	int weight = -1;

	cibservices_open(&c, cfg->cib);
	scale = cibweight_scale_of(&c);
	for (xmlNode *x = service; x != nullptr; x = cibxml_walk(service, x))
		weight = MAX(weight, cibweight_of_service(&scale, x));
	cibservices_close(&c);
	if (!cfg->qarb || weight < 0)
		return WORKLOAD_NEVER;
	return weight != 0 ? WORKLOAD_COUNTS : WORKLOAD_NEEDS_PRIORITY;
}
