/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Simulates a failback: finds the constraints that move the resource, and judges their effect. */
#include "crm-snippets/failback.h"

#include <stdio.h>

#include "cib/cibscore.h"
#include "crm-snippets/rules/rules.h"

/* Report DRBD constraints that keep the resource, or a resource that it needs, off the target. */
static void report_drbd_constraints(struct failback *b, const char *cib)
{
	struct colocation *bound = simulate_colocations(b->cfg, cib, b->xml);

	for (CIBXML_EACH(constraint, b->cfg->constraints, "rsc_location")) {
		const xmlNode *rsc = cluster_resource(b->cfg, cibxml_attribute(constraint, "rsc"));
		bool needed = rsc == b->xml;

		for (ARRAY_EACH(c, bound))
			needed = needed ||
				 (cluster_outermost(c->with) == rsc && c->score >= SCORE_INFINITY);
		if (needed && drbd_fence_is(constraint) && !drbd_fence_allows(constraint, b->to))
			failback_refuse(b, "%s; DRBD removes it after the resync",
					drbd_fence_text(constraint));
	}
}

/* Simulate what follows when the constraints are added or removed. in: cib, which this frees. */
static struct trial_step simulate_change(const struct failback *b, xmlNode *cib, bool add)
{
	struct trial_step step = { .event = TRIAL_START };
	const char *file = scratch_save(cib);

	cibxml_free(cib);
	(void)failback_constrain(b, file, add);
	(void)trial_step(b->cfg, scratch_read(file), &step);
	return step;
}

/* Many agents give the higher score to whichever instance is promoted. */
static void swap_scores(const struct cibusage_cluster *c, const struct operation *demote,
			const struct operation *promote)
{
	xmlNode *from = cluster_node_element(c->status, "uname", demote->node);
	xmlNode *to = cluster_node_element(c->status, "uname", promote->node);
	int old = cibusage_score(c, from, cibxml_id(demote->primitive));
	int new = cibusage_score(c, to, cibxml_id(demote->primitive));

	cibscore_set(from, demote->primitive, cluster_score_text(new));
	cibscore_set(to, demote->primitive, cluster_score_text(old));
}

/* returns: the CIB after the move, with the promotion scores that the agents may then have set. */
static xmlNode *cib_after(const struct trial_step *move)
{
	xmlNode *cib = scratch_read(move->cib);
	struct cibusage_cluster c;

	cibusage_open(&c, cib);
	for (ARRAY_EACH(demote, move->operation)) {
		if (demote->primitive == NULL || !text_is_one_of(demote->task, "demote"))
			continue;
		for (ARRAY_EACH(op, move->operation))
			if (op->primitive == demote->primitive &&
			    text_is_one_of(op->task, "promote"))
				swap_scores(&c, demote, op);
	}
	cibusage_close(&c);
	return cib;
}

/* Add the operations of a step to the plan, and print them. */
static void add_to_plan(struct failback *b, const struct trial_step *step)
{
	for (ARRAY_EACH(op, step->operation)) {
		if (b->operation == NULL)
			(void)printf("moving %s to %s would:\n", b->rsc, b->to);
		*ARRAY_APPEND(b->operation) = *op;
		if (text_is_one_of(op->task, "promote"))
			b->promotion_s = MAX(b->promotion_s, op->timeout_s);
		(void)printf("  %zu. %s\n", array_count(b->operation), transition_text(op));
	}
}

/* Show the plan, and judge the cluster as it is when the constraints have been removed. */
static void judge_plan(struct failback *b, const struct trial_step *move)
{
	struct trial_step end = simulate_change(b, cib_after(move), false);
	struct failback_place p = failback_place(b, end.at);
	const char *lost = failback_losses(b, end.at);

	add_to_plan(b, move);
	add_to_plan(b, &end);
	if (b->banned != NULL)
		(void)printf("A temporary ban moves it off %s.\n", b->banned);
	if (lost[0] != 0)
		failback_warn(b, "%s would stay down", lost);
	if (p.node[0] != 0 && !cluster_same_name(p.node, b->to))
		failback_warn(b,
			      "%s would return to %s right after the move: its stickiness does not "
			      "outweigh its location scores",
			      b->rsc, p.node);
	trial_step_free(&end);
}

static void simulate_again(const struct failback *b, struct trial_step *move)
{
	trial_step_free(move);
	*move = simulate_change(b, simulate_copy(b->cfg, false), true);
}

static bool arrives(const struct failback *b, const struct trial_step *move)
{
	return cluster_same_name(failback_place(b, move->at).node, b->to);
}

void failback_plan(struct failback *b)
{
	struct trial_step move = simulate_change(b, simulate_copy(b->cfg, false), true);
	struct failback_place p = failback_place(b, move.at);

	/* A move ties with a stickiness of INFINITY, and then the resource stays. */
	if (p.node[0] != 0 && !cluster_same_name(p.node, b->to)) {
		b->banned = p.node;
		b->bans_role = b->promotable;
		simulate_again(b, &move);
	}
	/* The role alone cannot move if the target has no copy, or if it follows another service.
	 */
	if (b->bans_role && !arrives(b, &move)) {
		b->bans_role = false;
		simulate_again(b, &move);
	}
	if (arrives(b, &move)) {
		judge_plan(b, &move);
	} else {
		report_drbd_constraints(b, move.cib);
		failback_refuse(b,
				"Pacemaker would not run %s on the target: constraints, bans or "
				"failures prevent it (%s)",
				b->rsc, p.text);
	}
	trial_step_free(&move);
}
