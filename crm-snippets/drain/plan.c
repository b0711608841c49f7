/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the cluster for one round of a drain, and finds what that round must do or refuse. */
#include "cib/copy.h"
#include "cib/scheduler/drbd.h"
#include "cib/scheduler/loss.h"
#include "crm-snippets/drain/drain.h"
#include "sys/clock.h"

#define drain_refuse(r, ...) finding_add(&(r)->objections, SEVERITY_ERROR, nullptr, __VA_ARGS__)
#define drain_warn(r, ...) finding_add(&(r)->objections, SEVERITY_WARNING, nullptr, __VA_ARGS__)

static const struct cluster_node *find_node(const struct cluster_config *cfg, const char *name)
{
	const struct cluster_node *node = cluster_find_node(cfg, name);
	const char *known = "";

	if (node != nullptr && node->xml != nullptr)
		return node;
	for (ARRAY_EACH(n, cfg->node))
		if (n->xml != nullptr)
			known = text_join(known, ", ", n->name);
	crm_end(COMMAND_FAILED, "%s: no such cluster node; the nodes are %s", name, known);
}

struct drain_round *drain_read(const struct drain *d)
{
	struct drain_round *r = memory_keep(sizeof(*r));

	r->d = d;
	r->read_ms = clock_now_ms();
	r->cfg = crm_open(d->cib, d->config, false);
	r->node = find_node(r->cfg, d->node);
	r->whole = (struct failback){ .cib = d->cib, .timeout_s = d->timeout_s, .cfg = r->cfg };
	r->shown = failback_read_before(&r->whole);
	cibrunning_open(&r->live, cibxml_copy(r->cfg->cib));
	return r;
}

const char *drain_obstacle(const struct drain_round *r)
{
	const xmlNode *nodes = dom_find(r->shown, "nodes");
	const xmlNode *x = cluster_node_element(nodes, "name", r->node->name);
	const char *obstacle = failback_cluster_obstacle(r->shown);

	if (obstacle != nullptr)
		return obstacle;
	for (CIBXML_EACH(other, nodes, "node"))
		if (cibxml_has(other, "unclean", "true"))
			return text_make("%s is lost, and has not been fenced yet",
					 cibxml_attribute(other, "name"));
	if (cibxml_has(x, "maintenance", "true"))
		return text_make("%s is in maintenance", r->node->name);
	if (cibxml_has(x, "shutdown", "true"))
		return text_make("%s is shutting down", r->node->name);
	for (DOM_EACH(service, dom_find(r->shown, "resources"), "resource"))
		if (cibxml_has(service, "blocked", "true") &&
		    cibxml_has(service, "failed", "true") &&
		    cluster_node_element(service, "name", r->node->name) != nullptr)
			return text_make("%s has failed on %s, and Pacemaker may not stop it",
					 cibxml_id(service), r->node->name);
	return nullptr;
}

/* ---- quorum ---- */

/* qarbd takes its names from the nodelist, so they can differ from Pacemaker's. */
static const char *name_in_qarbd(xmlNode *status, const char *id)
{
	for (DOM_EACH(x, status, "node"))
		if (cibxml_has(x, "node_id", id) && cibxml_attribute(x, "name") != nullptr &&
		    !cibxml_has(x, "name", "-"))
			return cibxml_attribute(x, "name");
	return text_make("node %s", id);
}

static bool loss_is_fatal(xmlNode *status, uint32_t node_id)
{
	const char *id = text_make("%u", node_id), *name = name_in_qarbd(status, id);

	if (dom_find_with(cibxml_child(status, "members"), "node_id", id) == nullptr)
		return false;
	return dom_find_with(cibxml_child(status, "survives"), "name", name) == nullptr &&
	       dom_find_with(cibxml_child(status, "not_checked"), "name", name) == nullptr;
}

void drain_check_quorum(struct drain_round *r)
{
	static const char *const command[] = { "qarbctl", "status", "--quick", "--output-as=xml",
					       nullptr };
	xmlNode *root, *status;

	if (r->d->cib != nullptr || !r->cfg->qarb)
		return;
	root = runner_read_other(command);
	status = dom_find(root, "survives") != nullptr ? dom_find(root, "survives")->parent
						       : nullptr;
	if (status == nullptr)
		drain_warn(r,
			   "the local qarbd does not report whether the cluster can do without %s",
			   r->node->name);
	else if (loss_is_fatal(status, r->node->id))
		drain_warn(r, "the cluster does not survive the loss of %s: %s", r->node->name,
			   cibxml_attribute(status, "problem"));
	cibxml_free(root);
}

/* ---- the copies ---- */

/* The CIB shows a broken link of DRBD only after some seconds. */
static void ask_drbd(struct drain_round *r)
{
	const struct cibprograms_call command = { PROGRAM_CRM_NODE, .args = { "--cluster-id" } };
	const char *output;

	if (r->d->cib == nullptr && r->cfg->has_promotable &&
	    runner_run(command, RUNNER_QUICK, &output) == 0)
		(void)cibdrbd_mark_stale(&r->live, (uint32_t)cibvalue_number(output, 0));
}

/* Refuse unless the copy is ready. in: excused, a state that is no reason.
 * returns: whether it has refused. */
static bool refuse_copy(struct drain_round *r, const struct cibinstance *primary, const char *node,
			enum cibcopy_state excused)
{
	struct cibcopy copy = cibcopy_judge(&r->live, primary, node, r->read_ms);

	if (copy.state == CIBCOPY_READY || copy.state == excused)
		return false;
	/* Without the fence bridge, no wait would end this. A file's CIB is of another time. */
	if (copy.state == CIBCOPY_UNSEEN) {
		if (r->d->cib == nullptr)
			drain_warn(r, "%s on %s may not be ready: %s", cibxml_id(primary->rsc),
				   node, copy.reason);
		return false;
	}
	drain_refuse(r, "%s on %s cannot take over: %s", cibxml_id(primary->rsc), node,
		     copy.reason);
	return true;
}

/* The scheduler would promote no copy. Say what is wrong with those that exist. */
static void explain_lost_roles(struct drain_round *r, const struct cibrunning *after)
{
	for (CIBRUNNING_EACH(i, &r->live)) {
		if (i->role != ROLE_PROMOTED ||
		    cibrunning_count(after, i->rsc, ROLE_PROMOTED) != 0 ||
		    cibobstacle_is_pinned(&r->live.c, i->rsc))
			continue;
		for (CIBXML_EACH(state, r->live.c.status, "node_state"))
			if (state != i->state && cibrunning_is_member(state))
				(void)refuse_copy(r, i, cibxml_attribute(state, "uname"),
						  CIBCOPY_STOPPED);
	}
}

/* A primary of DRBD whose disk has failed works with the data of a peer. */
static void check_data_sources(struct drain_round *r)
{
	for (CIBRUNNING_EACH(i, &r->live))
		if (i->role == ROLE_PROMOTED &&
		    cibxml_has(cibscore_data_source(&r->live.c, i->state, i->rsc), "id",
			       cibxml_id(r->node->xml)))
			drain_refuse(r, "only %s has current data of %s, and the primary uses it",
				     r->node->name, cibxml_id(i->rsc));
}

/* ---- the moves ---- */

static bool is_planned(const struct drain_round *r, const xmlNode *clone)
{
	for (ARRAY_EACH(b, r->move))
		if (b->xml == clone)
			return true;
	return false;
}

static void plan_move(struct drain_round *r, xmlNode *clone, const char *to)
{
	struct failback b = r->whole;

	b.rsc = cibxml_id(clone);
	b.xml = clone;
	b.to = text_copy(to);
	b.run = failback_new_run();
	b.promotable = b.drains = true;
	b.operation = nullptr;
	if (failback_place(&b, b.before).scattered) {
		drain_refuse(r, "%s is promoted on several nodes, so its move cannot be checked",
			     b.rsc);
		return;
	}
	failback_check(&b, r->shown);
	failback_plan(&b);
	for (ARRAY_EACH(f, b.objections.finding))
		*ARRAY_APPEND(r->objections.finding) = *f;
	*ARRAY_APPEND(r->move) = b;
}

static void plan_moves(struct drain_round *r, const struct cibrunning *after)
{
	struct cibloss_successors all = {};

	cibloss_list_successors(&r->live, after, &all);
	for (size_t k = 0; k < all.count; k++) {
		const struct cibloss_successor *s = &all.item[k];
		const struct cibinstance *primary = cibcopy_primary(&r->live, s->rsc);
		xmlNode *top = cluster_outermost(cluster_resource(r->cfg, s->rsc));

		if (primary == nullptr || refuse_copy(r, primary, s->node, CIBCOPY_READY))
			continue;
		if (cibxml_is(top, "bundle"))
			drain_refuse(r, "%s is in a bundle, so its move cannot be checked", s->rsc);
		else if (!is_planned(r, top))
			plan_move(r, top, s->node);
	}
	free(all.item);
}

void drain_plan(struct drain_round *r)
{
	struct trial_step step = { .event = TRIAL_START };
	xmlNode *cib = simulate_copy(r->cfg, false);
	struct cibrunning after;
	struct drain_outcome o;

	ask_drbd(r);
	drain_set_standby_in(r, cib);
	if (!trial_step(r->cfg, cib, &step))
		drain_warn(r, "the services would keep moving with %s in standby", r->node->name);
	r->whole.operation = step.operation;
	cibrunning_open(&after, scratch_read(step.cib));
	trial_step_free(&step);
	o = drain_compare(&r->live, &after, r->node->id);
	r->planned = o;
	explain_lost_roles(r, &after);
	check_data_sources(r);
	if (o.staying.name != nullptr)
		drain_refuse(r,
			     "Pacemaker would leave %s on %s, even in standby: see 'crm_mon -1A'",
			     drain_names_text(&o.staying), r->node->name);
	if (o.down.name != nullptr && finding_count(&r->objections, SEVERITY_ERROR) == 0)
		finding_add(&r->objections, o.lost_role ? SEVERITY_ERROR : SEVERITY_WARNING,
			    nullptr, "%s would stay down; 'qarbctl health' names the cause",
			    drain_names_text(&o.down));
	plan_moves(r, &after);
	cibrunning_close(&after);
}
