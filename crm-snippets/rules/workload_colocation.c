/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A workload agent must run on the same node as its service, and needs a monitor to renew its
 * weight. */
#include "crm-snippets/rules/rules.h"

/* Simulate the start of the cluster with an agent disabled. in: agent, nullptr for all of them. */
static struct trial_step start_without(const struct cluster_config *cfg, const char *agent)
{
	struct trial_step step = { .event = TRIAL_START };
	xmlNode *cib = simulate_copy(cfg, true);

	for (DOM_EACH(x, cib, "primitive"))
		if (cluster_is_workload(cfg, x) && (agent == nullptr || cibxml_has(x, "id", agent)))
			simulate_set_meta(x, "target-role", "Stopped");
	(void)trial_step(cfg, cib, &step);
	trial_step_free(&step);
	return step;
}

static bool runs_without(const struct cluster_config *cfg, const char *service, const char *agent)
{
	struct trial_step step = start_without(cfg, agent);

	return trial_runs(&step, service, nullptr);
}

/* Two simulations that clear most services, however many agents there are. */
struct starts {
	struct trial_step with_all, with_none;
};

/* A service must not depend on its agent, or a failure of the agent stops the service.
 * returns: whether it depends on the agent. */
static bool check_dependent(const struct cluster_config *cfg, const struct starts *starts,
			    const struct resource_bond *b, struct findings *out)
{
	const char *id = cibxml_id(b->agent), *name = cibxml_id(b->service);
	const char *top = cibxml_id(cluster_outermost(b->service));

	/* Ignore a service that would not start anyway, for example in maintenance mode. */
	if (!trial_runs(&starts->with_all, top, nullptr) ||
	    trial_runs(&starts->with_none, top, nullptr) || runs_without(cfg, top, id))
		return false;
	finding_add(
		out, SEVERITY_WARNING, cibxml_id(b->agent),
		"%s needs the workload agent %s: the service cannot run where the agent does not",
		name, id);
	finding_add_id(out, cibxml_id(b->service));
	finding_remedy(out, "let the agent depend on the service instead: put it after the "
			    "service in a group, or add colocation and ordering constraints");
	return true;
}

/* By default, a failure of the agent also moves the service that it is colocated with. */
static void check_critical(const struct cluster_config *cfg, const struct resource_bond *b,
			   struct findings *out)
{
	const char *critical = cluster_meta(cfg, b->agent, "critical", nullptr);
	const char *missing = cluster_parameter(cfg, b->agent, "on_missing", nullptr);

	/* on_missing=error shows that the service is meant to follow the agent. */
	if ((critical != nullptr && cibvalue_truth(critical) != 1) || cibvalue_is(missing, "error"))
		return;
	finding_add(out, SEVERITY_WARNING, cibxml_id(b->agent),
		    "the workload agent %s is critical: if it fails, Pacemaker moves or stops "
		    "%s as well",
		    cibxml_id(b->agent), cibxml_id(b->service));
	finding_add_id(out, cibxml_id(b->service));
	finding_remedy(out, "give it \"meta critical=false\", or set on_missing=error if the "
			    "service must not run where its weight cannot be reported");
}

static void check_bond(const struct resource_bond *b, struct findings *out)
{
	const char *id = cibxml_id(b->agent), *name = cibxml_id(b->service);

	if (b->kind == BOND_FIRM)
		return;
	if (b->kind == BOND_NONE) {
		finding_add(out, SEVERITY_ERROR, id,
			    "the workload agent %s is not bound to a service: the agent's node "
			    "wins a tie, wherever the service runs",
			    id);
		finding_remedy(out, "put it into the service's group after the service, or "
				    "colocate it with the service with a score of INFINITY");
	} else if (b->kind == BOND_ROLE) {
		finding_add(out, SEVERITY_WARNING, id,
			    "the workload agent %s is not colocated with the promoted role of "
			    "%s: it may add its weight to a node with an unpromoted instance",
			    id, name);
		finding_remedy(out,
			       "colocate it with the role Promoted of %s with a score of INFINITY",
			       name);
	} else {
		finding_add(out, SEVERITY_WARNING, id,
			    "the workload agent %s is colocated with %s by only a finite "
			    "score: it may add its weight to another node",
			    id, name);
		finding_remedy(
			out, "give the colocation the score INFINITY, or put both into one group");
	}
	finding_add_id(out, name);
}

/* The agent must be enabled and have a recurring monitor. */
static void check_agent(const struct cluster_config *cfg, const struct resource_bond *b,
			struct findings *out)
{
	const char *id = cibxml_id(b->agent);
	const char *role = cluster_own_meta(cfg, b->agent, "target-role", nullptr);

	if (!b->monitored) {
		finding_add(out, SEVERITY_WARNING, id,
			    "the workload agent %s has no recurring monitor to renew its "
			    "weight: the weight expires start_lease seconds after the start",
			    id);
		finding_remedy(out, "give it \"op monitor interval=10s\"");
	}
	if (cibvalue_is(role, "Stopped")) {
		finding_add(out, SEVERITY_WARNING, id,
			    "the workload agent %s is stopped by its target-role: no weight is "
			    "reported",
			    id);
		finding_remedy(out, "start it, or remove it");
	}
}

void workload_colocation_check(struct cluster_config *cfg, struct findings *out)
{
	const struct resource_bond *all = workload_bonds(cfg);
	struct starts starts = {};

	if (array_count(all) != 0 && !trial_is_too_large(cfg)) {
		starts.with_all = start_without(cfg, "");
		starts.with_none = start_without(cfg, nullptr);
	}
	for (ARRAY_EACH(b, all)) {
		check_bond(b, out);
		if (b->kind != BOND_NONE && !check_dependent(cfg, &starts, b, out) &&
		    b->kind == BOND_FIRM)
			check_critical(cfg, b, out);
		check_agent(cfg, b, out);
	}
}
