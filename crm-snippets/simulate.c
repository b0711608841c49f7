/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/simulate.h"

#include <stdlib.h>
#include <string.h>

#include <crm/common/results.h>

#include "crm-snippets/crm.h"
#include "crm-snippets/runner.h"
#include "crm-snippets/schema.h"
#include "crm-snippets/text.h"

/* What the agents of clones that can be promoted say of themselves while they are not. */
static const char simulate_promotion_score[] = "10";

xmlDoc *simulate(const char *from, char to[SCRATCH_SIZE])
{
	const char *command[8] = { "crm_simulate", "--output-as=xml", "--xml-file", from };
	xmlDoc *shown;
	int rc;

	if (to != NULL) {
		scratch_name(to);
		command[4] = "--simulate";
		command[5] = "--save-output";
		command[6] = to;
	} else {
		command[4] = "--show-scores";
	}
	/* Some transitions cannot be finished, as those of groups that are managed in part. */
	shown = runner_read(command, RUNNER_WORKS, &rc);
	if (rc == CRM_EX_CONFIG)
		crm_end(COMMAND_FAILED, "the CIB does not follow its schema, see crm_verify");
	if (rc > 128 && to != NULL)
		/* Its search for a resource or node ends so where the name has quotes. */
		crm_end(COMMAND_FAILED,
			"crm_simulate was ended by signal %d, as it is by names with quotes",
			rc - 128);
	if (facts_first(xmlDocGetRootElement(shown),
			to != NULL ? "revised_cluster_status" : "cluster_status") == NULL)
		runner_fail("crm_simulate", rc);
	return shown;
}

/* in: node, in the configuration. Some agents keep their scores there. */
static void add_promotion_scores(const struct facts *f, const xmlNode *node, xmlNode *state)
{
	const char *id = facts_xml_id(state);
	xmlNode *all = facts_add(state, "transient_attributes", "id", id, NULL);

	all = facts_add(all, "instance_attributes", "id", text_make("qarb-%s", id), NULL);
	for (size_t i = 0; i < f->primitive.count; i++) {
		const char *rsc = facts_xml_id(f->primitive.node[i]);
		const char *name, *kept;

		if (!facts_is_promotable(f, f->primitive.node[i]))
			continue;
		name = text_make("master-%s", rsc);
		kept = facts_nvpair(f, node, "instance_attributes", name, NULL);
		facts_add(all, "nvpair", "id", text_make("qarb-%s-%s", id, rsc), "name", name,
			  "value", kept != NULL ? kept : simulate_promotion_score, NULL);
	}
}

/* All nodes are up, and nothing has run. */
static void renew_status(const struct facts *f, xmlNode *cib)
{
	xmlNode *status = cib->children;

	while (status != NULL && !facts_is_named(status, "status"))
		status = status->next;
	if (status != NULL)
		facts_remove(status);
	status = facts_add(cib, "status", NULL);
	facts_set(cib, "have-quorum", "1");
	for (size_t i = 0; i < f->node_count; i++)
		if (f->node[i].in_cib)
			add_promotion_scores(f, f->node[i].xml,
					     facts_add(status, "node_state", "id",
						       f->node[i].xml_id, "uname", f->node[i].name,
						       "in_ccm", "true", "crmd", "online", "join",
						       "member", "expected", "member", NULL));
}

xmlNode *simulate_state(xmlNode *cib, const struct fact_node *n)
{
	xmlNode *x = facts_first(cib, "node_state");

	while (x != NULL && !facts_says(x, "id", n->xml_id) && !facts_says(x, "uname", n->name))
		x = x->next;
	return x;
}

xmlDoc *simulate_copy(const struct facts *f, bool fresh)
{
	xmlNode *cib = xmlDocGetRootElement(xmlCopyDoc(f->cib->doc, 1)), *x;

	/* Of an older schema Pacemaker means the newest one's.  It takes no CIB from a newer
	 * Pacemaker.  Without a version it would not know the names of fail counts, and compare the
	 * whole CIB after each action. */
	schema_upgrade(&cib);
	facts_set(cib, "crm_feature_set", "3.1.0");
	/* It need not look for each resource on each node first: it is known what runs, and the CIB
	 * is written anew for each look. */
	x = facts_first(cib, "crm_config");
	if (x != NULL) {
		x = facts_add(x, "cluster_property_set", "id", "qarb-simulation", NULL);
		facts_add(x, "nvpair", "id", "qarb-simulation-probes", "name",
			  "enable-startup-probes", "value", "false", NULL);
	}
	if (fresh)
		renew_status(f, cib);
	/* A node that is about to join may lack its id or name; crm_simulate needs both. */
	for (size_t i = 0; i < f->node_count && f->node[i].in_cib; i++) {
		x = simulate_state(cib, &f->node[i]);
		if (x == NULL)
			continue;
		facts_set(x, "id", f->node[i].xml_id);
		facts_set(x, "uname", f->node[i].name);
	}
	return cib->doc;
}

bool simulate_has_state(const struct facts *f)
{
	xmlNode *status = facts_first(f->cib, "status");

	for (const xmlNode *x = status != NULL ? status->children : NULL; x != NULL; x = x->next)
		if (facts_is_named(x, "node_state") && x->children != NULL)
			return true;
	return false;
}

void simulate_set_meta(xmlNode *to, const char *name, const char *value)
{
	static unsigned int count;
	const char *id = text_make("qarb-simulation-%u", count++);

	to = facts_add(to, "meta_attributes", "id", id, "score", "INFINITY", NULL);
	facts_add(to, "nvpair", "id", text_make("%s-pair", id), "name", name, "value", value, NULL);
}

xmlNode *simulate_resource(const struct facts *f, const char *shown)
{
	return facts_resource(f, text_make("%.*s", (int)strcspn(shown, ":"), shown));
}

/* crm_mon shows a pending monitor in an attribute of its own, and other operations as a role, such
 * as "Starting".  returns: NULL if nothing is under way. */
static const char *pending_of(const xmlNode *shown)
{
	const char *role = facts_attribute(shown, "role");

	return role != NULL && strstr(role, "ing") != NULL ? role
							   : facts_attribute(shown, "pending");
}

struct places simulate_places(const struct facts *f, xmlNode *root)
{
	struct places all = { NULL, 0 };

	for (xmlNode *x = root; x != NULL; x = facts_next(root, x)) {
		const xmlNode *shown = x->parent;
		xmlNode *primitive, *top;

		if (!facts_is_named(x, "node") || !facts_is_named(shown, "resource") ||
		    !facts_says(shown, "active", "true"))
			continue;
		primitive = simulate_resource(f, facts_xml_id(shown));
		if (primitive == NULL)
			continue;
		top = facts_outermost(primitive);
		all.place = facts_grow(all.place, all.count + 1, sizeof(*all.place));
		all.place[all.count++] = (struct place){
			.primitive = primitive,
			.service = facts_is_service(f, top) ? facts_xml_id(top) : "",
			.node = facts_attribute(x, "name"),
			.pending = pending_of(shown),
			.promoted = facts_is_promoted(facts_attribute(shown, "role")),
			.failed = facts_says(shown, "failed", "true"),
		};
	}
	return all;
}

xmlDoc *simulate_constraints(const char *cib, const char *rsc)
{
	const char *const command[] = { "env",
					text_make("CIB_file=%s", cib),
					"crm_resource",
					"--constraints",
					"--resource",
					rsc,
					"--output-as=xml",
					NULL };
	int code;

	return runner_read(command, 0, &code);
}

struct colocations simulate_colocations(const struct facts *f, const char *cib, xmlNode *rsc)
{
	static const char *const ends[][2] = { { "rsc", "rsc-role" },
					       { "with-rsc", "with-rsc-role" } };
	struct colocations all = { NULL, 0 };
	xmlDoc *doc = simulate_constraints(cib, facts_xml_id(rsc));
	xmlNode *root = xmlDocGetRootElement(doc);

	for (xmlNode *x = root; x != NULL; x = facts_next(root, x)) {
		for (size_t i = 0; i < 2 && facts_is_named(x, "rsc_colocation"); i++) {
			xmlNode *with = facts_resource(f, facts_attribute(x, ends[i][0]));
			const char *role = facts_attribute(x, ends[i][1]);

			if (with == NULL || facts_outermost(with) == facts_outermost(rsc))
				continue;
			all.colocation = facts_grow(all.colocation, all.count + 1,
						    sizeof(*all.colocation));
			all.colocation[all.count++] = (struct colocation){
				.with = with,
				.role = role != NULL ? text_make("%s", role) : NULL,
				.id = text_make("%s", facts_xml_id(x)),
				.promoted = facts_is_promoted(facts_attribute(x, ends[1 - i][1])),
				.score = cibvalue_score(facts_attribute(x, "score")),
			};
		}
	}
	xmlFreeDoc(doc);
	return all;
}
