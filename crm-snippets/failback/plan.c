/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Simulates a failback: finds the constraints that move the resource, and judges their effect. */
#include "crm-snippets/failback/failback.h"

#include <stdio.h>

#include "cib/scheduler/score.h"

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

/* Simulate what Pacemaker does with this CIB, and free it. */
static struct trial_step simulate_until_idle(const struct failback *b, xmlNode *cib)
{
	struct trial_step step = { .event = TRIAL_START };

	(void)trial_step(b->cfg, cib, &step);
	return step;
}

/* Many agents give the higher score to whichever instance is promoted. DRBD's is about the data. */
static void swap_scores(struct failback *b, const struct cibservices_cluster *c,
			const struct operation *demote, const struct operation *promote)
{
	xmlNode *from = cluster_node_element(c->status, "uname", demote->node);
	xmlNode *to = cluster_node_element(c->status, "uname", promote->node);
	int old = cibservices_score(c, from, cibxml_id(demote->primitive));
	int new = cibservices_score(c, to, cibxml_id(demote->primitive));

	if (old <= new)
		return;
	if (cibscore_is_drbd(c, demote->primitive)) {
		finding_add(&b->objections, b->drains ? SEVERITY_ERROR : SEVERITY_WARNING, nullptr,
			    "DRBD's copy of %s on %s is not up to date, or not connected: its "
			    "promotion score is %d, against %d on %s",
			    cibxml_id(demote->primitive), promote->node, new, old, demote->node);
		return;
	}
	cibscore_set(from, demote->primitive, cluster_score_text(new));
	cibscore_set(to, demote->primitive, cluster_score_text(old));
}

/* returns: the CIB after the move, with the promotion scores that the agents may then have set. */
static xmlNode *cib_after(struct failback *b, const struct trial_step *move)
{
	xmlNode *cib = scratch_read(move->cib);
	struct cibservices_cluster c;

	if (!b->drains)
		failback_end_in(b, cib);
	cibservices_open(&c, cib);
	for (ARRAY_EACH(demote, move->operation)) {
		if (demote->primitive == nullptr || !text_is_one_of(demote->task, "demote"))
			continue;
		for (ARRAY_EACH(op, move->operation))
			if (op->primitive == demote->primitive &&
			    text_is_one_of(op->task, "promote"))
				swap_scores(b, &c, demote, op);
	}
	cibservices_close(&c);
	return cib;
}

static void add_to_plan(struct failback *b, const struct trial_step *step)
{
	b->replans = b->replans || step->transitions > 1;
	for (ARRAY_EACH(op, step->operation))
		*ARRAY_APPEND(b->operation) = *op;
}

/* Judge the cluster as it is when the command has finished with this move. */
static void judge_plan(struct failback *b, const struct trial_step *move)
{
	struct trial_step end = simulate_until_idle(b, cib_after(b, move));
	struct failback_place p = failback_place(b, end.at);
	const char *lost = failback_losses(b, end.at);

	add_to_plan(b, move);
	add_to_plan(b, &end);
	if (b->banned != nullptr &&
	    cibvalue_ms(cluster_property(b->cfg, "cluster-recheck-interval", nullptr)) == 0)
		failback_warn(b, "cluster-recheck-interval is 0: if this command dies, Pacemaker "
				 "does not notice that the ban has expired");
	if (lost[0] != 0)
		failback_warn(b, "%s would stay down", lost);
	if (p.node[0] != 0 && !cluster_same_name(p.node, b->to))
		failback_warn(b,
			      "%s would return to %s right after the move: its stickiness does not "
			      "outweigh its location scores",
			      b->rsc, p.node);
	trial_step_free(&end);
}

/* Simulate one kind of move. in, out: move, whose earlier result is freed.
 * returns: whether the resource arrives. */
static bool try_move(struct failback *b, const char *banned, bool role_only,
		     struct trial_step *move)
{
	xmlNode *cib = simulate_copy(b->cfg, false);

	if (move->cib != nullptr)
		trial_step_free(move);
	b->banned = banned;
	b->role_only = role_only;
	failback_begin_in(b, cib);
	*move = simulate_until_idle(b, cib);
	return cluster_same_name(failback_place(b, move->at).node, b->to);
}

/* The role alone cannot move if the target has no copy, or if it follows another service. */
static bool try_role_first(struct failback *b, const char *banned, struct trial_step *move)
{
	if (b->promotable && try_move(b, banned, true, move))
		return true;
	return try_move(b, banned, false, move);
}

void failback_plan(struct failback *b)
{
	struct trial_step move = {};
	bool arrives = try_role_first(b, nullptr, &move);
	struct failback_place p = failback_place(b, move.at);

	/* The preference ties with a stickiness of INFINITY, and then the resource stays. */
	if (!arrives && p.node[0] != 0)
		arrives = try_role_first(b, p.node, &move);
	if (arrives) {
		judge_plan(b, &move);
	} else {
		report_drbd_constraints(b, move.cib);
		failback_refuse(b,
				"Pacemaker would not run %s on the target: constraints, bans or "
				"failures prevent it",
				b->rsc);
	}
	trial_step_free(&move);
}

void failback_print_plan(const struct failback *b)
{
	if (b->operation == nullptr)
		return;
	(void)printf("steps to move %s to %s:\n", b->rsc, b->to);
	for (size_t i = 0; i < array_count(b->operation); i++)
		(void)printf("  %zu. %s\n", i + 1, transition_text(&b->operation[i]));
	if (b->banned != nullptr)
		(void)printf(
			"A temporary ban moves it off %s.\n"
			"It lasts %d s. If stopping takes longer, %s can start there again.\n"
			"If %s dies and this command too, %s stays down until the ban ends.\n"
			"A finite stickiness avoids both: see qarb-crm generate --policy=sticky.\n",
			b->banned, FAILBACK_BAN_S, b->rsc, b->to, b->rsc);
}

/* ---- what earlier moves have left ---- */

/* in: cib, a copy, which this frees. */
static bool is_busy_with(const struct failback *b, xmlNode *cib)
{
	struct trial_step step = simulate_until_idle(b, cib);

	trial_step_free(&step);
	/* The scheduler takes some pending operations for done. */
	for (ARRAY_EACH(p, b->before))
		if (p->pending != nullptr)
			return true;
	return step.operation != nullptr;
}

bool failback_is_busy(const struct failback *b)
{
	return is_busy_with(b, simulate_copy(b->cfg, false));
}

/* Some services are already down for the move, so only the scheduler knows what is to run. */
void failback_plan_rest(struct failback *b)
{
	struct trial_step rest = simulate_until_idle(b, simulate_copy(b->cfg, false));

	b->operation = rest.operation;
	b->expected = rest.at;
	trial_step_free(&rest);
}

bool failback_has_idle_leftovers(const struct failback *b)
{
	xmlNode *cib = simulate_copy(b->cfg, false);

	if (failback_remove_leftovers_in(b, cib))
		return !is_busy_with(b, cib);
	cibxml_free(cib);
	return false;
}
