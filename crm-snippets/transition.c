/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm_simulate can play a transition itself, but it copies the whole CIB for each operation. That
 * takes a hundred times as long for ten times as many resources. */
#include "crm-snippets/simulate.h"

#include <crm/common/results.h>

/* ---- reading the graph ---- */

static bool is_ready(xmlNode *synapse, GHashTable *done)
{
	for (CIBXML_EACH(trigger, cibxml_child(synapse, "inputs"), "trigger"))
		if (!g_hash_table_contains(done, cibxml_id(xmlFirstElementChild(trigger))))
			return false;
	return true;
}

static const char *kept_attribute(const xmlNode *x, const char *name)
{
	return g_intern_string(cibxml_attribute(x, name));
}

/* Other actions than those of resources and fence devices only put these in order. */
static void add_operation(const struct cluster_config *cfg, const xmlNode *action,
			  struct operation **all)
{
	const xmlNode *agent = cibxml_child(action, "primitive");
	struct operation op = { .task = kept_attribute(action, "operation"),
				.node = kept_attribute(action, "on_node"),
				.xml = action };

	if (cibxml_is(action, "rsc_op")) {
		op.resource = kept_attribute(agent, "id");
		op.primitive = simulate_resource(cfg, op.resource);
	} else if (cibxml_is(action, "crm_event") && cibxml_has(action, "operation", "stonith")) {
		op.task = kept_attribute(cibxml_child(action, "attributes"),
					 "CRM_meta_stonith_action");
	} else {
		return;
	}
	*ARRAY_APPEND(*all) = op;
}

struct operation *transition_read(const struct cluster_config *cfg, const xmlNode *graph)
{
	GHashTable *done = g_hash_table_new(g_str_hash, g_str_equal);
	struct operation *all = NULL;
	guint count;

	do {
		count = g_hash_table_size(done);
		for (CIBXML_EACH(synapse, graph, "synapse")) {
			xmlNode *action = xmlFirstElementChild(cibxml_child(synapse, "action_set"));

			if (is_ready(synapse, done) &&
			    g_hash_table_add(done, (gpointer)cibxml_id(action)))
				add_operation(cfg, action, &all);
		}
	} while (g_hash_table_size(done) != count);
	g_hash_table_destroy(done);
	return all;
}

bool transition_interrupts(const struct operation *op)
{
	return text_is_one_of(op->task, "stop", "demote", "migrate_to");
}

bool transition_changes(const struct operation *op)
{
	if (op->resource == NULL)
		return !text_is_one_of(op->task, "on");
	return transition_interrupts(op) ||
	       text_is_one_of(op->task, "start", "promote", "migrate_from");
}

const char *transition_text(const struct operation *op)
{
	if (op->resource == NULL)
		return text_make("fence %s (%s)", op->node, op->task);
	return text_make("%s %s on %s", op->task, op->resource, op->node);
}

/* ---- recording its results ---- */

/* returns: the child with this name, which is created if necessary. */
static xmlNode *section_of(xmlNode *parent, const char *name)
{
	xmlNode *x = cibxml_child(parent, name);

	return x != NULL ? x : dom_add(parent, name, NULL);
}

/* in: agent, the <primitive> of an action. An instance may have a history under either name. */
static xmlNode *history_of(xmlNode *state, const xmlNode *agent)
{
	xmlNode *all = section_of(section_of(state, "lrm"), "lrm_resources");
	const char *id = cibxml_id(agent), *instance = cibxml_attribute(agent, "long-id");

	for (CIBXML_EACH(x, all, "lrm_resource"))
		if (cibxml_has(x, "id", id) || (instance != NULL && cibxml_has(x, "id", instance)))
			return x;
	return dom_add(all, "lrm_resource", "id", id, NULL);
}

/* Add a successful operation after all others. It ends pending operations and migrations. */
static void add_result(xmlNode *history, const char *task, int rc)
{
	xmlNode **pending = NULL, *result;
	long long call = 1;

	for (CIBXML_EACH(x, history, "lrm_rsc_op")) {
		call = MAX(call, cibvalue_number(cibxml_attribute(x, "call-id"), 0) + 1);
		if (cibxml_has(x, "call-id", "-1") || cibxml_has(x, "operation", "migrate_to"))
			*ARRAY_APPEND(pending) = x;
	}
	dom_remove_all(pending);
	result = dom_add(history, "lrm_rsc_op", "operation", task, "interval", "0", NULL);
	cibxml_set(result, "id", text_make("qarb-simulation-call-%lld", call));
	cibxml_set(result, "operation_key", text_make("%s_%s_0", cibxml_id(history), task));
	cibxml_set(result, "call-id", text_make("%lld", call));
	cibxml_set(result, "op-status", "0");
	cibxml_set(result, "rc-code", text_make("%d", rc));
	/* The third field is the expected result, and the last stands for the DC's UUID. */
	cibxml_set(result, "transition-key", text_make("0:0:%d:%036d", rc, 0));
}

/* The result of a start needs a digest of the parameters, or the scheduler restarts the resource.
 * The result of a reload needs none, and also shows that the resource is active. */
static void record_role(xmlNode *state, const struct operation *op)
{
	static const char *const names[] = { "class", "provider", "type" };
	const xmlNode *agent = cibxml_child(op->xml, "primitive");
	xmlNode *history = history_of(state, agent);

	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		xmlUnsetProp(history, dom_text(names[i]));
		if (cibxml_attribute(agent, names[i]) != NULL)
			cibxml_set(history, names[i], cibxml_attribute(agent, names[i]));
	}
	add_result(history, "stop", PCMK_OCF_OK);
	if (text_is_one_of(op->task, "promote"))
		add_result(history, "reload", PCMK_OCF_RUNNING_PROMOTED);
	else if (text_is_one_of(op->task, "start", "demote", "migrate_from"))
		add_result(history, "reload", PCMK_OCF_OK);
}

void transition_record(xmlNode *cib, const struct operation *op)
{
	xmlNode *status = section_of(cib, "status");
	xmlNode *state = cluster_node_element(status, "uname", op->node);

	if (state == NULL)
		state = dom_add(status, "node_state", "id",
				cibxml_attribute(op->xml, "on_node_uuid"), "uname", op->node, NULL);
	if (op->resource == NULL)
		cibsim_set_state(state, false);
	else
		record_role(state, op);
}
