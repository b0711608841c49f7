/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writes and removes the constraints of a failback. Their ids are qarb-failback-RUN.PART.
 *
 * A dated set of meta attributes could lower the stickiness, and so avoid the ban. But crm and
 * crm_resource would write later edits into that set, where they have no effect.
 */
#include "crm-snippets/failback.h"

#include <string.h>

#include <crm/common/results.h>

#include "crm-snippets/rules/rules.h"

enum {
	SIMULATED_LEASE_S = 86400, /* longer than any simulation */
	/* A rule cannot see whether another node is left. So a guard tolerates some failures, and
	 * bans only what does not work on the target anyway. */
	TOLERATED_ATTEMPTS = 1, /* failed starts or promotions */
	TOLERATED_CRASHES = 4,	/* failed monitors */
	FIRST_ALARM_S = 2,
};

/* returns: the beginning of the ids of this part. */
static const char *id_of(const struct failback *b, enum failback_part part)
{
	static const char *const names[] = {
		[FAILBACK_PREFERENCE] = "lease-prefer",
		[FAILBACK_BAN] = "lease-ban",
		[FAILBACK_LEASE] = "lease-",
		[FAILBACK_ALL] = "",
	};

	return text_make("%s%08x.%s", FAILBACK_ID_PREFIX, b->run, names[part]);
}

static const char *date_text(time_t when)
{
	char text[sizeof("2000-01-01 00:00:00Z")] = "";
	struct tm utc;

	(void)strftime(text, sizeof(text), "%F %TZ", gmtime_r(&when, &utc));
	return text_make("%s", text);
}

/* ---- the lease and the guards ---- */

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
	xmlNode *x = dom_add(d->constraints, "rsc_location", "id", id, "rsc", cibxml_id(rsc), NULL);
	xmlNode *rule = dom_add(x, "rule", "id", text_make("%s-rule", id), "score",
				cluster_score_text(score), "boolean-op", "and", NULL);

	/* The scheduler heeds the role of the rule, not that of its constraint. */
	if (rsc == d->b->xml ? d->b->role_only : cluster_is_promotable(d->b->cfg, rsc))
		cibxml_set(rule, "role", schema_has_promoted(d->cib) ? "Promoted" : "Master");
	dom_add(rule, "expression", "id", text_make("%s-node", id), "attribute", "#uname",
		"operation", "eq", "value", node, NULL);
	dom_add(rule, "date_expression", "id", text_make("%s-end", id), "operation", "lt", "end",
		date_text(d->end), NULL);
	return rule;
}

static void draft_lease(struct draft *d, time_t ban_end)
{
	const struct failback *b = d->b;

	(void)add_location(d, id_of(b, FAILBACK_PREFERENCE), b->xml, b->to, SCORE_INFINITY);
	d->end = ban_end;
	if (b->banned != NULL)
		(void)add_location(d, id_of(b, FAILBACK_BAN), b->xml, b->banned, -SCORE_INFINITY);
}

/* Ban rsc from the target once a fail count there has grown by more than `tolerated`. */
static void add_guard(const struct draft *d, const xmlNode *rsc, const char *attribute,
		      int tolerated)
{
	const struct failback *b = d->b;
	xmlNode *state = cluster_node_element(cibxml_child(b->cfg->cib, "status"), "uname", b->to);
	const char *present = cibxml_attribute(dom_find_with(state, "name", attribute), "value");
	const char *id = text_make("%sguard-%lu", id_of(b, FAILBACK_ALL),
				   xmlChildElementCount(d->constraints) + 1);
	xmlNode *rule = add_location(d, id, rsc, b->to, -SCORE_INFINITY);

	dom_add(rule, "expression", "id", text_make("%s-failed", id), "attribute", attribute,
		"operation", "gt", "type", "number", "value",
		text_make("%lld", cibvalue_number(present, 0) + tolerated), NULL);
}

/* Pacemaker moves a resource for the sake of one that follows it, but not for a promoted role or a
 * follower without influence. A set does not simply tell which of its members follows. */
static bool may_be_stranded(const struct cluster_config *cfg, const xmlNode *rsc)
{
	for (CIBXML_EACH(x, cfg->constraints, "rsc_colocation")) {
		xmlNode *follower = cluster_resource(cfg, cibxml_attribute(x, "rsc"));

		if (cluster_outermost(follower) != rsc &&
		    dom_find_with(x, "id", cibxml_id(rsc)) == NULL)
			continue;
		if (cluster_is_promotable(cfg, rsc) ||
		    cibvalue_truth(cibxml_attribute(x, "influence")) == 0 ||
		    cibvalue_truth(cluster_meta(cfg, rsc, "critical", NULL)) == 0)
			return true;
	}
	return false;
}

/* Does a ban of this service alone take the others along? Its pull does not reliably reach a clone,
 * such as the primary below the group that it follows. */
static bool pulls_others(const struct failback *b, const xmlNode *service)
{
	for (ARRAY_EACH(op, b->operation))
		if (op->primitive != NULL && cluster_is_cloned(op->primitive))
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

	if (dom_find_with(d->constraints, "attribute", count) != NULL)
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
	if (op->primitive == NULL || !cluster_same_name(op->node, b->to) ||
	    !text_is_one_of(op->task, "start", "promote", "migrate_from"))
		return false;
	return cluster_outermost(op->primitive) == b->xml ||
	       cluster_is_service(b->cfg, op->primitive);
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
	time_t now = time(NULL);

	for (time_t after_s = FIRST_ALARM_S; b->replans && now + after_s < d->end; after_s *= 2) {
		const char *id = text_make("%salarm-%lld", id_of(b, FAILBACK_ALL),
					   (long long)after_s);

		alarm.end = now + after_s;
		(void)add_location(&alarm, id, b->xml, b->to, 0);
	}
}

/* ---- what earlier moves have left ---- */

/* Has the failback that wrote this constraint also written one for our resource? */
static bool shares_resource(const struct failback *b, const xmlNode *constraint)
{
	const char *run = text_make("%s.", text_before(cibxml_id(constraint), "."));

	for (CIBXML_EACH(x, b->cfg->constraints, "rsc_location"))
		if (text_starts_with(cibxml_id(x), run) && cibxml_has(x, "rsc", b->rsc))
			return true;
	return false;
}

bool failback_replaces(const struct failback *b, xmlNode *constraint)
{
	const char *id = cibxml_id(constraint);
	bool over;

	/* The id becomes a string in an XPath. No schema allows a quote in it. */
	if (move_leftover_end(constraint, &over) == NULL || strchr(id, '\'') != NULL)
		return false;
	if (text_starts_with(id, FAILBACK_ID_PREFIX))
		return over || shares_resource(b, constraint);
	return text_starts_with(id, "cli-prefer-") && cibxml_has(constraint, "rsc", b->rsc);
}

/* ---- changes to a copy of the CIB ---- */

void failback_begin_in(const struct failback *b, xmlNode *cib)
{
	struct draft d = { b, cib, dom_find(cib, "constraints"), time(NULL) + SIMULATED_LEASE_S };
	xmlNode **replaced = NULL;

	for (CIBXML_EACH(x, d.constraints, "rsc_location"))
		if (failback_replaces(b, x))
			*ARRAY_APPEND(replaced) = x;
	dom_remove_all(replaced);
	draft_lease(&d, d.end);
}

void failback_end_in(const struct failback *b, xmlNode *cib)
{
	xmlNode **ours = NULL;

	for (DOM_EACH(x, cib, "rsc_location"))
		if (text_starts_with(cibxml_id(x), id_of(b, FAILBACK_ALL)))
			*ARRAY_APPEND(ours) = x;
	dom_remove_all(ours);
}

/* ---- changes to the live CIB ---- */

/* in: if_missing, the exit code if the element does not exist, which prints no error. */
static int change_cib(const char *const command[], int if_missing)
{
	const char *output;
	int rc = runner_run(NULL, command, RUNNER_ERRORS | RUNNER_CHANGES, &output);

	if (rc == CRM_EX_OK)
		return COMMAND_DONE;
	if (rc == CRM_EX_NOSUCH)
		return if_missing;
	if (rc > 0)
		runner_complain(output);
	crm_message("%s %s", command[0], runner_text(rc));
	return runner_exit(rc);
}

/* in: constraints, which this frees. */
static int add_live(xmlNode *constraints)
{
	const char *file = scratch_save(constraints);
	const char *const command[] = { "cibadmin",   "--modify", "--scope=constraints",
					"--xml-file", file,	  NULL };
	int code = change_cib(command, COMMAND_FAILED);

	scratch_free(file);
	cibxml_free(constraints);
	return code;
}

int failback_add_guards(const struct failback *b, time_t end)
{
	const struct draft d = { b, b->cfg->cib, cibxml_parse("<constraints/>"), end };

	draft_guards(&d);
	draft_alarms(&d);
	return add_live(d.constraints);
}

int failback_add_lease(const struct failback *b, time_t preference_end, time_t ban_end)
{
	struct draft d = { b, b->cfg->cib, cibxml_parse("<constraints/>"), preference_end };

	draft_lease(&d, ban_end);
	return add_live(d.constraints);
}

int failback_renew(const struct failback *b, enum failback_part part, time_t end)
{
	const char *xml = text_make("<date_expression id='%s-end' end='%s'/>", id_of(b, part),
				    date_text(end));
	const char *const command[] = { "cibadmin",   "--modify", "--scope=constraints",
					"--xml-text", xml,	  NULL };

	return change_cib(command, COMMAND_FAILED);
}

/* in: condition, a predicate of XPath. */
static int remove_live(const char *condition)
{
	const char *path = text_make("//rsc_location[%s]", condition);
	const char *const command[] = {
		"cibadmin", "--delete-all", "--force", "--xpath", path, NULL
	};

	return change_cib(command, COMMAND_DONE);
}

int failback_remove(const struct failback *b, enum failback_part part)
{
	return remove_live(text_make("starts-with(@id,'%s')", id_of(b, part)));
}

int failback_remove_replaced(const struct failback *b)
{
	const char *ids = "";

	for (CIBXML_EACH(x, b->cfg->constraints, "rsc_location"))
		if (failback_replaces(b, x))
			ids = text_join(ids, " or ", text_make("@id='%s'", cibxml_id(x)));
	return ids[0] != 0 ? remove_live(ids) : COMMAND_DONE;
}
