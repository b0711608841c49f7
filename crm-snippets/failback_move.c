/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <crm/common/results.h>

#include "crm-snippets/failback.h"
#include "crm-snippets/rules/rules.h"
#include "crm-snippets/runner.h"
#include "crm-snippets/simulate.h"
#include "crm-snippets/text.h"

/* Run crm_resource. in: what, "--move" or "--clear"; more, an option for --move, or NULL. */
static int run_tool(const struct failback *b, const char *cib, const char *what, const char *more)
{
	const char *role = b->promotable ? "--promoted" : NULL, *output;
	/* Without --node, --clear would also remove the bans from all other nodes. */
	const char *const command[] = { "crm_resource", what, "--resource", b->rsc, "--node",
					b->to,		more, role,	    NULL };
	int rc = runner_run(cib, command, RUNNER_ERRORS | (cib != NULL ? 0 : RUNNER_CHANGES),
			    &output);

	if (rc == CRM_EX_MULTIPLE)
		crm_end(COMMAND_UNSAFE,
			"refused: %s runs on several nodes, but crm_resource can only move it from "
			"a single node",
			b->rsc);
	if (rc > 0)
		runner_complain(output);
	if (rc != 0 && cib != NULL)
		runner_fail("crm_resource", rc);
	/* The caller reports the state of the live CIB. */
	if (rc != 0 && rc != RUNNER_STOPPED)
		crm_message("crm_resource %s", runner_text(rc));
	return rc != 0 ? runner_exit(rc) : COMMAND_DONE;
}

int failback_constrain(const struct failback *b, const char *cib)
{
	return run_tool(b, cib, "--move", text_make("--lifetime=PT%" PRIu64 "S", b->timeout_s));
}

int failback_release(const struct failback *b, const char *cib)
{
	return run_tool(b, cib, "--clear", NULL);
}

const char *failback_clear_command(const char *rsc, const char *node)
{
	return text_make("crm_resource --clear --resource %s%s%s", text_word(rsc),
			 node != NULL ? " --node " : "", node != NULL ? text_word(node) : "");
}

static bool is_step(const char *op)
{
	return text_is_one_of(op, "start", "stop", "promote", "demote", "migrate_to",
			      "migrate_from");
}

/* A later step replaces an earlier one for the same primitive and node. */
static void add_step(struct failback_plan *plan, struct failback_step s)
{
	size_t i = 0;

	while (i < plan->count && (plan->step[i].primitive != s.primitive ||
				   !cluster_same_name(plan->step[i].node, s.node)))
		i++;
	if (i == plan->count)
		plan->step = array_grow(plan->step, ++plan->count, sizeof(*plan->step));
	plan->step[i] = s;
}

/* Print the steps of a transition, which may be NULL, and add them to the plan. */
static void read_steps(const struct failback *b, const xmlNode *transition,
		       struct failback_plan *plan)
{
	int n = 0;

	for (const xmlNode *x = transition != NULL ? transition->children : NULL; x != NULL;
	     x = x->next) {
		const char *op = cibxml_attribute(x, "op");
		const char *rsc = cibxml_attribute(x, "resource");
		const char *node = cibxml_attribute(x, "node");
		xmlNode *primitive;

		if (!cibxml_is(x, "fencing_action") &&
		    (rsc == NULL || node == NULL || !is_step(op)))
			continue;
		if (n++ == 0)
			(void)printf("moving %s to %s would:\n", b->rsc, b->to);
		if (rsc == NULL) {
			(void)printf("  %d. fence %s (%s)\n", n, cibxml_attribute(x, "target"), op);
			continue;
		}
		(void)printf("  %d. %s %s on %s\n", n, op, rsc, node);
		/* The CIB does not have the containers and addresses that a bundle creates. */
		primitive = simulate_resource(b->cfg, rsc);
		if (primitive != NULL)
			add_step(plan, (struct failback_step){ primitive, g_intern_string(op),
							       g_intern_string(node) });
	}
}

/* Simulate one transition from one CIB file to another. Unless plan is NULL, print the steps and
 * add them to it. returns: where the resource runs afterwards. */
static struct failback_place simulate_next(const struct failback *b, const char *from,
					   const char *to, struct failback_plan *plan)
{
	xmlNode *root = simulate(from, to);
	struct failback_place p = failback_place(b, dom_find(root, "revised_cluster_status"));

	if (plan != NULL)
		read_steps(b, dom_find(root, "transition"), plan);
	cibxml_free(root);
	return p;
}

/* Report DRBD constraints that keep the resource, or a resource that it needs, off the target. */
static void report_drbd_constraints(const struct failback *b, const char *cib, struct findings *all)
{
	struct colocations bound = simulate_colocations(b->cfg, cib, b->xml);

	for (CIBXML_EACH(constraint, b->cfg->constraints, "rsc_location")) {
		const xmlNode *rsc = cluster_resource(b->cfg, cibxml_attribute(constraint, "rsc"));
		bool needed = rsc == b->xml;

		for (ARRAY_EACH(c, bound.colocation, bound.count))
			needed = needed ||
				 (cluster_outermost(c->with) == rsc && c->score >= SCORE_INFINITY);
		if (needed && drbd_fence_is(constraint) && !drbd_fence_allows(constraint, b->to))
			finding_add(all, SEVERITY_ERROR, NULL,
				    "%s; DRBD removes it after the resync",
				    drbd_fence_text(constraint));
	}
	free(bound.colocation);
}

void failback_simulate(const struct failback *b, struct failback_plan *plan, struct findings *all)
{
	const char *start = scratch_save(b->cfg->cib), *cib = scratch_name();
	struct failback_place p;

	(void)failback_constrain(b, start);
	p = simulate_next(b, start, cib, plan);
	if (!cluster_same_name(p.node, b->to)) {
		report_drbd_constraints(b, cib, all);
		finding_add(all, SEVERITY_ERROR, NULL,
			    "Pacemaker would not run %s on the target: constraints, bans or "
			    "failures prevent it (%s)",
			    b->rsc, p.text);
	}
	if (finding_count(all, SEVERITY_ERROR) != 0)
		return;
	/* Does the resource stay on the target when the constraint is removed? */
	(void)failback_release(b, cib);
	p = simulate_next(b, cib, scratch_name(), NULL);
	if (p.node[0] != 0 && !cluster_same_name(p.node, b->to))
		finding_add(all, SEVERITY_WARNING, NULL,
			    "%s would return to %s right after the move: its stickiness does not "
			    "outweigh its location scores",
			    b->rsc, p.node);
}
