/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writes and removes the constraints of a failback. Their ids are qarb-failback-RUN.PART, except
 * that of the preference. In all of them, the id of the first expression has that form.
 */
#include "crm-snippets/failback/failback.h"

#include <stdio.h>

#include <crm/common/results.h>

enum {
	SIMULATED_S = 86400, /* longer than any simulation */
	/* A rule cannot see whether another node is left. So a guard tolerates some failures, and
	 * bans only what does not work on the target anyway. */
	TOLERATED_ATTEMPTS = 1, /* failed starts or promotions */
	TOLERATED_CRASHES = 4,	/* failed monitors */
	FIRST_ALARM_S = 2,
};

static const char *preference_id(const struct failback *b)
{
	return text_make("cli-prefer-%s", b->rsc);
}

static const char *date_text(time_t when)
{
	char text[sizeof("2000-01-01 00:00:00Z")] = "";
	struct tm utc;

	(void)strftime(text, sizeof(text), "%F %TZ", gmtime_r(&when, &utc));
	return text_make("%s", text);
}

/* ---- the preference and the guards ---- */

/* Constraints that are being put together. */
struct draft {
	const struct failback *b;
	const xmlNode *cib; /* the one that they are for */
	xmlNode *constraints;
	time_t end; /* of those that are added next */
};

/* in: rsc, the moved resource, or one that moves with it. returns: the rule. */
static xmlNode *add_location(const struct draft *d, const char *id, const xmlNode *rsc,
			     const char *node, int score)
{
	xmlNode *x = dom_add(d->constraints, "rsc_location", "id", id, "rsc", cibxml_id(rsc),
			     nullptr);
	xmlNode *rule = dom_add(x, "rule", "id", text_make("%s-rule", id), "score",
				cluster_score_text(score), "boolean-op", "and", nullptr);

	/* The scheduler heeds the role of the rule, not that of its constraint. */
	if (rsc == d->b->xml ? d->b->role_only : cluster_is_promotable(d->b->cfg, rsc))
		cibxml_set(rule, "role", schema_has_promoted(d->cib) ? "Promoted" : "Master");
	dom_add(rule, "expression", "id", text_make("%s-node", id), "attribute", "#uname",
		"operation", "eq", "value", node, nullptr);
	dom_add(rule, "date_expression", "id", text_make("%s-end", id), "operation", "lt", "end",
		date_text(d->end), nullptr);
	return rule;
}

static void draft_preference(struct draft *d, time_t ban_end)
{
	const struct failback *b = d->b;
	xmlNode *rule = add_location(d, preference_id(b), b->xml, b->to, SCORE_INFINITY);

	/* crm_resource --clear looks for two of these ids. The third tells us from a later move. */
	cibxml_set(rule, "id", text_make("cli-prefer-rule-%s", b->rsc));
	cibxml_set(dom_find(rule, "date_expression"), "id",
		   text_make("cli-prefer-lifetime-end-%s", b->rsc));
	cibxml_set(dom_find(rule, "expression"), "id", text_make("%smove", b->run));
	/* Not cli-ban-*: crm_resource --ban would merge a later ban with this expired one. */
	d->end = ban_end;
	if (b->banned != nullptr)
		(void)add_location(d, text_make("%smove-ban", b->run), b->xml, b->banned,
				   -SCORE_INFINITY);
}

/* Ban rsc from the target once a fail count there has grown by more than `tolerated`. */
static void add_guard(const struct draft *d, const xmlNode *rsc, const char *attribute,
		      int tolerated)
{
	const struct failback *b = d->b;
	xmlNode *state = cluster_node_element(cibxml_child(b->cfg->cib, "status"), "uname", b->to);
	const char *present = cibxml_attribute(dom_find_with(state, "name", attribute), "value");
	const char *id = text_make("%sguard-%lu", b->run, xmlChildElementCount(d->constraints) + 1);
	xmlNode *rule = add_location(d, id, rsc, b->to, -SCORE_INFINITY);

	dom_add(rule, "expression", "id", text_make("%s-failed", id), "attribute", attribute,
		"operation", "gt", "type", "number", "value",
		text_make("%lld", cibvalue_number(present, 0) + tolerated), nullptr);
}

/* Pacemaker moves a resource for the sake of one that follows it, but not for a promoted role or a
 * follower without influence. A set does not simply tell which of its members follows. */
static bool may_be_stranded(const struct cluster_config *cfg, const xmlNode *rsc)
{
	for (CIBXML_EACH(x, cfg->constraints, "rsc_colocation")) {
		xmlNode *follower = cluster_resource(cfg, cibxml_attribute(x, "rsc"));

		if (cluster_outermost(follower) != rsc &&
		    dom_find_with(x, "id", cibxml_id(rsc)) == nullptr)
			continue;
		if (cluster_is_promotable(cfg, rsc) ||
		    cibvalue_truth(cibxml_attribute(x, "influence")) == 0 ||
		    cibvalue_truth(cluster_meta(cfg, rsc, "critical", nullptr)) == 0)
			return true;
	}
	return false;
}

/* Does a ban of this service alone take the others along? Its pull does not reliably reach a clone,
 * such as the primary below the group that it follows. */
static bool pulls_others(const struct failback *b, const xmlNode *service)
{
	for (ARRAY_EACH(op, b->operation))
		if (op->primitive != nullptr && cluster_is_cloned(op->primitive))
			return false;
	return !may_be_stranded(b->cfg, service);
}

/* Where that is enough, ban only the service that fails, as migration-threshold does. It pulls the
 * others along, but does not stop them on the last node. in: action, such as "start_0". */
static void guard_against(const struct draft *d, const struct operation *op, const char *action,
			  int tolerated)
{
	const struct failback *b = d->b;
	const xmlNode *owner = cluster_outermost(op->primitive);
	const char *count = text_make("fail-count-%s#%s", op->resource, action);

	if (dom_find_with(d->constraints, "attribute", count) != nullptr)
		return;
	add_guard(d, pulls_others(b, owner) ? owner : b->xml, count, tolerated);
	if (owner != b->xml && cluster_is_promotable(b->cfg, owner))
		add_guard(d, owner, count, tolerated);
}

/* The history has the intervals as Pacemaker has resolved them. */
static void guard_monitors(const struct draft *d, const struct operation *op)
{
	for (DOM_EACH(x, cibxml_child(d->b->cfg->cib, "status"), "lrm_rsc_op")) {
		long long ms = cibvalue_number(cibxml_attribute(x, "interval"), 0);

		if (ms > 0 && cibxml_has(x->parent, "id", op->resource))
			guard_against(d, op, text_make("monitor_%lld", ms), TOLERATED_CRASHES);
	}
}

static bool brings_service(const struct failback *b, const struct operation *op)
{
	if (op->primitive == nullptr || !cluster_same_name(op->node, b->to) ||
	    !text_is_one_of(op->task, "start", "promote", "migrate_from"))
		return false;
	return cluster_outermost(op->primitive) == b->xml ||
	       cluster_has_service(b->cfg, op->primitive);
}

/* A failed migration is not counted, and Pacemaker goes on with an ordinary start. */
static void draft_guards(const struct draft *d)
{
	for (ARRAY_EACH(op, d->b->operation)) {
		const char *action = text_is_one_of(op->task, "promote") ? "promote_0" : "start_0";
		int tolerated = TOLERATED_ATTEMPTS;

		if (!brings_service(d->b, op))
			continue;
		/* If Pacemaker made no second attempt, nothing else would bring it back. */
		if (may_be_stranded(d->b->cfg, cluster_outermost(op->primitive)))
			tolerated = 0;
		guard_against(d, op, action, tolerated);
		guard_monitors(d, op);
	}
}

/* Pacemaker does not plan again when a transition ends, even if that has left a service down. It
 * does when a rule expires, and that aborts nothing. */
static void draft_alarms(const struct draft *d)
{
	const struct failback *b = d->b;
	struct draft alarm = *d;
	time_t now = time(nullptr);

	for (time_t after_s = FIRST_ALARM_S; b->replans && now + after_s < d->end; after_s *= 2) {
		const char *id = text_make("%salarm-%lld", b->run, (long long)after_s);

		alarm.end = now + after_s;
		(void)add_location(&alarm, id, b->xml, b->to, 0);
	}
}

/* ---- changes to a copy of the CIB ---- */

/* returns: an array with the constraints of earlier failbacks that this one would replace. */
static xmlNode **find_leftovers(const struct failback *b, xmlNode *constraints)
{
	xmlNode **found = nullptr;

	for (CIBXML_EACH(x, constraints, "rsc_location"))
		if (failback_run_of(x) != nullptr && failback_replaces(b, x))
			*ARRAY_APPEND(found) = x;
	return found;
}

bool failback_remove_leftovers_in(const struct failback *b, xmlNode *cib)
{
	xmlNode **leftovers = find_leftovers(b, dom_find(cib, "constraints"));

	dom_remove_all(leftovers);
	return leftovers != nullptr;
}

void failback_begin_in(const struct failback *b, xmlNode *cib)
{
	struct draft d = { b, cib, dom_find(cib, "constraints"), time(nullptr) + SIMULATED_S };
	xmlNode **replaced = nullptr;

	/* A preference without a lifetime has its own refusal, but ours needs its id. */
	for (CIBXML_EACH(x, d.constraints, "rsc_location"))
		if (failback_replaces(b, x) || cibxml_has(x, "id", preference_id(b)))
			*ARRAY_APPEND(replaced) = x;
	dom_remove_all(replaced);
	draft_preference(&d, d.end);
}

void failback_end_in(const struct failback *b, xmlNode *cib)
{
	xmlNode **ours = nullptr;

	for (DOM_EACH(x, cib, "rsc_location"))
		if (text_is_one_of(failback_run_of(x), b->run))
			*ARRAY_APPEND(ours) = x;
	dom_remove_all(ours);
}

/* ---- changes to the live CIB ---- */

#define CONSTRAINTS_PATH "/cib/configuration/constraints"

/* A CIB that is changed without quorum can replace the cluster's when the node returns. Ask the
 * controller, because the CIB can show the loss of a peer before that of quorum.
 * returns: an exit code. */
static int require_quorum(void)
{
	const struct cibprograms_call command = { PROGRAM_CRM_NODE, .args = { "--quorum" } };
	const char *output;
	int rc = runner_run(command, RUNNER_QUICK | RUNNER_CHANGES, &output);

	if (text_starts_with(output, "1"))
		return COMMAND_DONE;
	if (text_starts_with(output, "0"))
		return command_refuse(COMMAND_UNSAFE,
				      "refused to change the CIB: this partition has no quorum");
	crm_message("the CIB is not changed, because the quorum is unknown: crm_node %s",
		    runner_text(rc));
	return runner_exit(rc);
}

/* All changes pass through here. What is already gone counts as removed. */
int failback_change_cib(struct cibprograms_call command, int if_invalid)
{
	const char *output;
	int rc, code = require_quorum();

	if (code != COMMAND_DONE)
		return code;
	rc = runner_run(command, RUNNER_ERRORS | RUNNER_CHANGES, &output);
	if (rc == CRM_EX_OK || rc == CRM_EX_NOSUCH) {
		runner_note_change();
		return COMMAND_DONE;
	}
	if (rc > 0)
		runner_complain(output);
	crm_message("%s %s", cibprograms_name(command.program), runner_text(rc));
	return rc == CRM_EX_CONFIG ? if_invalid : runner_exit(rc);
}

/* The patch has no version, because each result of a monitor changes the version of the CIB. */
xmlNode *failback_new_patch(xmlNode *const *removed)
{
	xmlNode *patch = cibxml_parse("<diff format='2'/>");

	for (size_t i = 0; i < array_count(removed); i++)
		dom_add(patch, "change", "operation", "delete", "path",
			text_make(CONSTRAINTS_PATH "/rsc_location[@id='%s']",
				  cibxml_id(removed[i])),
			nullptr);
	return patch;
}

int failback_apply_patch(xmlNode *patch, int if_invalid)
{
	const char *file = scratch_save(patch);
	const struct cibprograms_call command = { PROGRAM_CIBADMIN,
						  .args = { "--patch", "--xml-file", file } };
	int code = failback_change_cib(command, if_invalid);

	scratch_free(file);
	cibxml_free(patch);
	return code;
}

/* Make one atomic change. in: removed, an array; added, their parent, or nullptr.
 * returns: an exit code, or FAILBACK_REJECTED if the added constraints were rejected. */
static int patch_live(const struct failback *b, xmlNode *const *removed, xmlNode *added)
{
	xmlNode *patch = failback_new_patch(removed);
	unsigned long position = xmlChildElementCount(b->cfg->constraints) - array_count(removed);

	for (CIBXML_EACH(x, added, "rsc_location")) {
		xmlNode *change = dom_add(patch, "change", "operation", "create", "path",
					  CONSTRAINTS_PATH, nullptr);

		cibxml_set(change, "position", text_make("%lu", position++));
		(void)xmlAddChild(change, xmlDocCopyNode(x, patch->doc, 1));
	}
	return failback_apply_patch(patch, added != nullptr ? FAILBACK_REJECTED : COMMAND_FAILED);
}

int failback_begin(const struct failback *b)
{
	/* A short wait must not cut the move short. But a target that dies and returns gets the
	 * resource back while the preference lasts. */
	time_t now = time(nullptr), end = now + (time_t)MAX(b->timeout_s, FAILBACK_TIMEOUT_S);
	struct draft d = { b, b->cfg->cib, cibxml_parse("<constraints/>"), end };
	xmlNode **replaced = nullptr;
	int code;

	/* The guards must outlast operations that begin at the very end. */
	for (ARRAY_EACH(op, b->operation))
		d.end += (time_t)op->timeout_s;
	draft_guards(&d);
	draft_alarms(&d);
	d.end = end;
	draft_preference(&d, now + FAILBACK_BAN_S);
	/* The mere removal of an earlier preference can start a move, which a second change would
	 * abort. So it is part of the same patch. */
	for (CIBXML_EACH(x, b->cfg->constraints, "rsc_location"))
		if (failback_replaces(b, x))
			*ARRAY_APPEND(replaced) = x;
	code = patch_live(b, replaced, d.constraints);
	cibxml_free(d.constraints);
	return code;
}

/* returns: an XPath for the constraints whose first expression has an id with this beginning. */
static const char *path_of(const char *prefix)
{
	return text_make("//rsc_location[starts-with(rule/expression/@id,\"%s\")]", prefix);
}

int failback_remove(const struct failback *b, enum failback_part part)
{
	const char *path = path_of(part == FAILBACK_ALL ? b->run : text_make("%smove", b->run));
	const struct cibprograms_call command = {
		PROGRAM_CIBADMIN, .args = { "--delete-all", "--force", "--xpath", path }
	};

	return failback_change_cib(command, COMMAND_FAILED);
}

int failback_remove_leftovers(const struct failback *b)
{
	return patch_live(b, find_leftovers(b, b->cfg->constraints), nullptr);
}

bool failback_has_leftovers(const struct failback *b)
{
	return find_leftovers(b, b->cfg->constraints) != nullptr;
}

/* `crm_resource --wait` would not do. It asks only the scheduler, and returns during a slow stop
 * when the ban has expired. */
void failback_name_leftovers(const struct failback *b)
{
	crm_message("the constraints expire by themselves; this line waits until Pacemaker has "
		    "finished, and removes them:");
	(void)fprintf(stderr, "  qarb-crm failback %s --clear\n", text_word(b->rsc));
}
