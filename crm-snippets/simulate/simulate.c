/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/simulate/simulate.h"

#include <string.h>

#include <crm/common/results.h>

#include "cib/scheduler/score.h"

/* The promotion score that we assume if no agent has set one. */
static const char simulate_promotion_score[] = "10";

xmlNode *simulate(const char *cib, const char *graph)
{
	const char *wanted = graph != nullptr ? "--save-graph" : "--show-scores";
	/* Otherwise crm_simulate writes its working copy beside Pacemaker's own CIB. */
	const char *copy = scratch_name();
	const struct cibprograms_call command = {
		PROGRAM_CRM_SIMULATE, .args = { "--output-as=xml", "--xml-file", cib,
						"--save-output", copy, "--run", wanted, graph }
	};
	int rc;
	xmlNode *shown = runner_read(command, RUNNER_SLOW, &rc);

	scratch_free(copy);
	if (rc == CRM_EX_CONFIG)
		crm_end(COMMAND_FAILED, "the CIB does not conform to its schema, see crm_verify");
	if (rc == CRM_EX_OK && shown == nullptr)
		crm_end(COMMAND_FAILED,
			"crm_simulate gave no XML: qarb-crm needs Pacemaker 2.1 or later");
	if (dom_find(shown, "cluster_status") == nullptr)
		runner_fail(cibprograms_name(command.program), rc);
	return shown;
}

/* Add the state of a node that is up, with its promotion scores. Some agents store those in the
 * configuration section. */
static void add_state(const struct cluster_config *cfg, const struct cluster_node *n,
		      xmlNode *status)
{
	xmlNode *state = dom_add(status, "node_state", "id", cibxml_id(n->xml), "uname", n->name,
				 nullptr);

	cibsimulate_set_state(state, true);
	for (DOM_EACH(x, cfg->resources, "primitive")) {
		const char *kept;

		if (!cluster_is_promotable(cfg, x))
			continue;
		kept = cluster_parameter(cfg, n->xml, text_make("master-%s", cibxml_id(x)),
					 nullptr);
		cibscore_set(state, x, kept != nullptr ? kept : simulate_promotion_score);
	}
}

/* Replace the status: all nodes are up, and nothing has run. */
static void reset_status(const struct cluster_config *cfg, xmlNode *cib)
{
	xmlNode *status = cibxml_child(cib, "status");

	if (status != nullptr)
		cibxml_remove(status);
	status = dom_add(cib, "status", nullptr);
	cibxml_set(cib, "have-quorum", "1");
	for (ARRAY_EACH(n, cfg->node))
		if (n->xml != nullptr)
			add_state(cfg, n, status);
}

xmlNode *simulate_state(xmlNode *cib, const struct cluster_node *n)
{
	xmlNode *x = dom_find(cib, "node_state");

	while (x != nullptr && !cibxml_has(x, "id", cibxml_id(n->xml)) &&
	       !cibxml_has(x, "uname", n->name))
		x = x->next;
	return x;
}

xmlNode *simulate_copy(const struct cluster_config *cfg, bool fresh)
{
	xmlNode *cib = cibxml_copy(cfg->cib), *x;

	/* Pacemaker rejects a CIB with a newer feature set than its own. Without a feature set it
	 * ignores fail counts and is much slower. So set an old one. */
	schema_upgrade(&cib);
	cibxml_set(cib, "crm_feature_set", "3.1.0");
	/* Skip the probes: the status already shows what runs. */
	x = dom_find(cib, "crm_config");
	if (x != nullptr) {
		x = dom_add(x, "cluster_property_set", "id", "qarb-simulation", nullptr);
		dom_add(x, "nvpair", "id", "qarb-simulation-probes", "name",
			"enable-startup-probes", "value", "false", nullptr);
	}
	if (fresh)
		reset_status(cfg, cib);
	/* A node that is about to join may lack its id or name; crm_simulate needs both. */
	for (size_t i = 0; i < array_count(cfg->node) && cfg->node[i].xml != nullptr; i++) {
		x = simulate_state(cib, &cfg->node[i]);
		if (x == nullptr)
			continue;
		cibxml_set(x, "id", cibxml_id(cfg->node[i].xml));
		cibxml_set(x, "uname", cfg->node[i].name);
	}
	return cib;
}

bool simulate_has_state(const struct cluster_config *cfg)
{
	for (CIBXML_EACH(x, dom_find(cfg->cib, "status"), "node_state"))
		if (x->children != nullptr)
			return true;
	return false;
}

void simulate_set_meta(xmlNode *to, const char *name, const char *value)
{
	static unsigned int count;
	const char *id = text_make("qarb-simulation-%u", count++);

	to = dom_add(to, "meta_attributes", "id", id, "score", "INFINITY", nullptr);
	dom_add(to, "nvpair", "id", text_make("%s-pair", id), "name", name, "value", value,
		nullptr);
}

void simulate_set_location(const struct cluster_config *cfg, xmlNode *cib, const char *rsc,
			   const char *node, int score)
{
	/* A node's name may have characters that an id must not have. */
	const char *id = text_make("qarb-simulation-%s-%u", rsc, g_quark_from_string(node));
	xmlNode *constraints = dom_find(cib, "constraints");
	xmlNode *x = dom_find_with(constraints, "id", id);

	if (x == nullptr)
		x = dom_add(constraints, "rsc_location", "id", id, "rsc", rsc, "node", node,
			    nullptr);
	cibxml_set(x, "score", cluster_score_text(score));
	if (cluster_is_promotable(cfg, cluster_resource(cfg, rsc)))
		cibxml_set(x, "role", schema_has_promoted(cib) ? "Promoted" : "Master");
}

xmlNode *simulate_resource(const struct cluster_config *cfg, const char *shown)
{
	return cluster_resource(cfg, text_before(shown, ":"));
}

/* Does the history in crm_mon's output have an operation without a result on this node? */
static bool is_pending_on(const struct cluster_config *cfg, const xmlNode *shown, const char *node)
{
	const xmlNode *primitive = simulate_resource(cfg, cibxml_id(shown));
	xmlNode *all = dom_find(xmlDocGetRootElement(shown->doc), "node_history");
	xmlNode *history = cluster_node_element(all, "name", node);

	for (DOM_EACH(x, history, "operation_history"))
		if (cibxml_has(x, "call", "-1") &&
		    simulate_resource(cfg, cibxml_id(x->parent)) == primitive)
			return true;
	return false;
}

/* crm_mon shows a pending monitor as an attribute, and other pending operations as a role such as
 * "Starting". A first monitor that has failed stays pending on its node after the resource has
 * left, and the attribute names no node. returns: nullptr if nothing is pending on this node. */
static const char *pending_of(const struct cluster_config *cfg, const xmlNode *shown,
			      const char *node)
{
	const char *role = cibxml_attribute(shown, "role");
	const char *monitor = cibxml_attribute(shown, "pending");

	if (role != nullptr && strstr(role, "ing") != nullptr)
		return role;
	return monitor != nullptr && is_pending_on(cfg, shown, node) ? monitor : nullptr;
}

struct place *simulate_places(const struct cluster_config *cfg, xmlNode *root)
{
	struct place *all = nullptr;

	for (DOM_EACH(x, root, "node")) {
		const xmlNode *shown = x->parent;
		const char *node = cibxml_attribute(x, "name");
		xmlNode *primitive, *top;

		if (!cibxml_is(shown, "resource") || !cibxml_has(shown, "active", "true"))
			continue;
		primitive = simulate_resource(cfg, cibxml_id(shown));
		if (primitive == nullptr)
			continue;
		top = cluster_outermost(primitive);
		*ARRAY_APPEND(all) = (struct place){
			.primitive = primitive,
			.service = cluster_has_service(cfg, top) ? cibxml_id(top) : "",
			.node = text_copy(node),
			.pending = text_copy(pending_of(cfg, shown, node)),
			.promoted = cluster_is_promoted(cibxml_attribute(shown, "role")),
			.failed = cibxml_has(shown, "failed", "true"),
		};
	}
	return all;
}

xmlNode *simulate_constraints(const char *cib, const char *rsc)
{
	const struct cibprograms_call command = {
		PROGRAM_CRM_RESOURCE,
		.args = { "--constraints", "--resource", rsc, "--output-as=xml" }, .cib_file = cib
	};
	int code;

	return runner_read(command, 0, &code);
}

/* Does each colocation name two resources directly, without sets, tags or templates? */
static bool has_plain_colocations(const struct cluster_config *cfg)
{
	for (CIBXML_EACH(x, cfg->constraints, "rsc_colocation"))
		if (cluster_resource(cfg, cibxml_attribute(x, "rsc")) == nullptr ||
		    cluster_resource(cfg, cibxml_attribute(x, "with-rsc")) == nullptr)
			return false;
	return true;
}

struct colocation *simulate_colocations(const struct cluster_config *cfg, const char *cib,
					xmlNode *rsc)
{
	static const char *const ends[][2] = { { "rsc", "rsc-role" },
					       { "with-rsc", "with-rsc-role" } };
	struct colocation *all = nullptr;
	/* One call of crm_resource for each service would take long in a large cluster. */
	xmlNode *shown = has_plain_colocations(cfg) ? nullptr
						    : simulate_constraints(cib, cibxml_id(rsc));
	xmlNode *root = shown != nullptr ? shown : cfg->constraints, *top = cluster_outermost(rsc);

	for (DOM_EACH(x, root, "rsc_colocation")) {
		for (size_t i = 0; i < 2; i++) {
			xmlNode *with = cluster_resource(cfg, cibxml_attribute(x, ends[i][0]));
			xmlNode *own = cluster_resource(cfg, cibxml_attribute(x, ends[1 - i][0]));
			const char *role = cibxml_attribute(x, ends[i][1]);

			if (with == nullptr || cluster_outermost(with) == top ||
			    cluster_outermost(own) != top)
				continue;
			*ARRAY_APPEND(all) = (struct colocation){
				.with = with,
				.leads = i == 1,
				.role = text_copy(role),
				.id = text_copy(cibxml_id(x)),
				.promoted = cluster_is_promoted(
					cibxml_attribute(x, ends[1 - i][1])),
				.score = cibvalue_score(cibxml_attribute(x, "score")),
			};
		}
	}
	cibxml_free(shown);
	return all;
}
