/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks whether the cluster and the target allow a failback. */
#include <string.h>

#include "crm-snippets/failback/failback.h"

const char *failback_cluster_obstacle(xmlNode *shown)
{
	if (!cibxml_has(dom_find(shown, "current_dc"), "with_quorum", "true"))
		return "this partition has no quorum";
	if (cibxml_has(dom_find(shown, "cluster_options"), "maintenance-mode", "true"))
		return "the cluster is in maintenance";
	return nullptr;
}

const char *failback_obstacle(const struct failback *b, xmlNode *shown)
{
	const xmlNode *x = cluster_node_element(dom_find(shown, "nodes"), "name", b->to);
	const char *obstacle = failback_cluster_obstacle(shown);

	if (obstacle != nullptr)
		return obstacle;
	if (!cibxml_has(x, "online", "true") || cibxml_has(x, "unclean", "true") ||
	    cibxml_has(x, "pending", "true"))
		return text_make("%s is not online", b->to);
	if (cibxml_has(x, "shutdown", "true"))
		return text_make("%s is shutting down", b->to);
	if (cibxml_has(x, "standby", "true") || cibxml_has(x, "standby_onfail", "true"))
		return text_make("%s is in standby", b->to);
	if (cibxml_has(x, "maintenance", "true"))
		return text_make("%s is in maintenance", b->to);
	return nullptr;
}

/* Add the target's attributes from one section of the CIB. Skip names that are already listed. */
static void add_attributes(const struct failback *b, xmlNode *section, xmlNode ***list)
{
	xmlNode *owner = cluster_node_element(section, "uname", b->to);

	for (DOM_EACH(x, owner, "nvpair")) {
		const char *name = cibxml_attribute(x, "name");
		bool known = name == nullptr || dom_find(x->parent, "rule") != nullptr;

		for (ARRAY_EACH(pair, *list))
			known = known || cibxml_has(*pair, "name", name);
		if (!known)
			*ARRAY_APPEND(*list) = x;
	}
}

/* Does the local qarbd see the target as available on all arbiters?
 * returns: 1 for yes, 0 for no, -1 if qarbd does not report it. */
static int ask_qarbd(const struct cluster_node *target)
{
	static const char *const command[] = { "qarbctl", "status", "--output-as=xml", nullptr };
	/* qarbd takes its names from the nodelist, which need not have any. */
	const char *id = text_make("%u", target->id);
	int answer = -1;
	xmlNode *root = runner_read_other(command);

	for (DOM_EACH(x, root, "node"))
		if (cibxml_is(x->parent->parent, "arbiter") && cibxml_has(x, "node_id", id))
			answer = answer != 0 &&
				 cibvalue_truth(cibxml_attribute(x, "available")) == 1;
	cibxml_free(root);
	return answer;
}

static void check_vote(struct failback *b, const char *vote)
{
	const struct cluster_node *target = cluster_find_node(b->cfg, b->to);
	int available;

	/* A remote or guest node has neither a vote nor a slot on the arbiters. */
	if (target == nullptr)
		return;
	if (vote != nullptr && strcmp(vote, "0") == 0)
		failback_refuse(b, "%s does not have the arbiters' vote", b->to);
	if (vote != nullptr || b->cib != nullptr || !b->cfg->qarb)
		return;
	available = ask_qarbd(target);
	if (available == 0)
		failback_refuse(b, "%s is not available on the arbiters, see qarbctl status",
				b->to);
	else if (available < 0)
		failback_warn(b, "the local qarbd does not report whether %s reaches the arbiters",
			      b->to);
}

/* Check the target's health, fail counts, promotion score and vote. */
static void check_attributes(struct failback *b)
{
	xmlNode **list = nullptr;
	const char *vote = nullptr;
	bool scored = !b->promotable;

	/* Transient attributes override permanent ones, so add them first. */
	add_attributes(b, dom_find(b->cfg->cib, "status"), &list);
	add_attributes(b, cibxml_child(b->cfg->configuration, "nodes"), &list);
	for (ARRAY_EACH(pair, list)) {
		const char *name = cibxml_attribute(*pair, "name");
		const char *value = cibxml_attribute(*pair, "value");
		int score = cibvalue_score(value);
		bool red = score < 0 || cibvalue_is(value, "red");

		if (value == nullptr)
			continue;
		if (strcmp(name, "qarb-vote") == 0)
			vote = value;
		if (text_starts_with(name, "#health") && (red || cibvalue_is(value, "yellow")))
			finding_add(&b->objections, red ? SEVERITY_ERROR : SEVERITY_WARNING,
				    nullptr, "the health of %s is %s (%s)", b->to, value, name);
		if (text_starts_with(name, "fail-count-") && score != 0 &&
		    failback_is_own(b, name + 11))
			failback_warn(b,
				      "%.*s has failed on %s before (fail count %s); crm_resource "
				      "--cleanup resets the count",
				      (int)strcspn(name + 11, ":#"), name + 11, b->to, value);
		if (!b->promotable || !text_starts_with(name, "master-") ||
		    !failback_is_own(b, name + 7))
			continue;
		scored = true;
		if (score < 0)
			failback_refuse(b, "the promotion score of %s on %s is %s", b->rsc, b->to,
					value);
	}
	if (!scored)
		failback_refuse(b, "%s has no promotion score on %s", b->rsc, b->to);
	check_vote(b, vote);
}

/* The shell command that clears a move or ban. in: node, or nullptr for all nodes. */
static const char *clear_command(const char *rsc, const char *node)
{
	return text_make("crm_resource --clear --resource %s%s%s", text_word(rsc),
			 node != nullptr ? " --node " : "", node != nullptr ? text_word(node) : "");
}

/* Check a constraint from a move or ban by another tool. If it has no lifetime, it would conflict
 * with ours. If it has one, our move may remove it, and the user must be told. */
static void check_leftover(struct failback *b, xmlNode *constraint)
{
	const char *id = cibxml_id(constraint), *node = failback_node_of(constraint);
	bool over, target = cluster_same_name(node, b->to);
	const char *end = move_leftover_end(constraint, &over);

	if (end == nullptr)
		failback_refuse(b,
				"an earlier move or ban has left the constraint %s; %s removes it",
				id, clear_command(b->rsc, nullptr));
	else if (!over && text_starts_with(id, "cli-ban-") && target)
		failback_refuse(b, "%s is banned from %s by %s until %s; %s removes it", b->rsc,
				b->to, id, end, clear_command(b->rsc, b->to));
	else if (!over && failback_prefers(constraint) && node != nullptr && !target)
		failback_warn(b,
			      "an earlier move keeps %s on %s until %s; this move would cancel it",
			      b->rsc, node, end);
}

static void check_managed(struct failback *b)
{
	const char *managed = cluster_meta(b->cfg, b->xml, "is-managed", nullptr);
	const char *maintenance = cluster_meta(b->cfg, b->xml, "maintenance", nullptr);
	const xmlNode *first = dom_find(b->xml, "primitive");

	if (failback_is_off(b, first))
		failback_refuse(b, "%s is disabled (target-role is %s)", b->rsc,
				cluster_meta(b->cfg, first, "target-role", nullptr));
	if (cibvalue_truth(managed) == 0 || cibvalue_truth(maintenance) == 1)
		failback_refuse(b, "%s is not managed", b->rsc);
}

void failback_check(struct failback *b, xmlNode *shown)
{
	const char *obstacle = failback_obstacle(b, shown);

	if (obstacle != nullptr)
		failback_refuse(b, "%s", obstacle);
	check_managed(b);
	for (CIBXML_EACH(constraint, b->cfg->constraints, "rsc_location"))
		if (move_leftover_is(constraint) && cibxml_has(constraint, "rsc", b->rsc) &&
		    failback_run_of(constraint) == nullptr)
			check_leftover(b, constraint);
	if (b->earlier != nullptr)
		failback_warn(
			b,
			"an earlier move to %s is under way, and this one would interrupt it; "
			"'qarb-crm failback %s --clear' waits for its end",
			failback_node_of(b->earlier), b->rsc);
	check_attributes(b);
}

int failback_report_objections(const struct findings *all, bool force)
{
	for (ARRAY_EACH(f, all->finding))
		crm_message("%s: %s", f->severity == SEVERITY_ERROR ? "refused" : "warning",
			    f->reason);
	if (finding_count(all, SEVERITY_ERROR) != 0)
		return COMMAND_UNSAFE;
	if (all->finding == nullptr || force)
		return COMMAND_DONE;
	crm_message("refused because of the warnings; use --force to move anyway");
	return COMMAND_UNSAFE;
}

int failback_refuse_size(void)
{
	crm_message("refused: the cluster is so large that the simulation can take minutes: the "
		    "limit is %s; use --force to go on",
		    trial_limit_text());
	return COMMAND_UNSAFE;
}
