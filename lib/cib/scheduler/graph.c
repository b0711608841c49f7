/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/scheduler/graph.h"

#include <stdio.h>

#include "cib/scheduler/simulate.h"
#include "cib/services.h"

/* ---- reading the graph ---- */

static bool cibgraph_is_fencing(const xmlNode *action)
{
	return cibxml_is(action, "crm_event") && cibxml_has(action, "operation", "stonith");
}

static bool cibgraph_is_ready(const xmlNode *synapse, xmlHashTable *done)
{
	for (CIBXML_EACH(trigger, cibxml_child(synapse, "inputs"), "trigger"))
		if (cibxml_find(done, cibxml_id(cibxml_child(trigger, nullptr))) == nullptr)
			return false;
	return true;
}

const xmlNode **cibgraph_actions(const xmlNode *graph)
{
	xmlHashTable *done = xmlHashCreate(0);
	size_t synapses = 0, count = 0;
	const xmlNode **actions;
	int done_before;

	for (CIBXML_EACH(synapse, graph, "synapse"))
		synapses++;
	actions = calloc(synapses + 1, sizeof(xmlNode *));
	if (actions == nullptr || done == nullptr)
		abort();
	do {
		done_before = xmlHashSize(done);
		for (CIBXML_EACH(synapse, graph, "synapse")) {
			xmlNode *action = cibxml_child(cibxml_child(synapse, "action_set"),
						       nullptr);

			if (!cibgraph_is_ready(synapse, done) ||
			    xmlHashAddEntry(done, (const xmlChar *)cibxml_id(action), action) != 0)
				continue;
			/* The other actions only put these in order. */
			if (cibxml_is(action, "rsc_op") || cibgraph_is_fencing(action))
				actions[count++] = action;
		}
	} while (xmlHashSize(done) != done_before);
	xmlHashFree(done, nullptr);
	return actions;
}

const char *cibgraph_task(const xmlNode *action)
{
	if (!cibgraph_is_fencing(action))
		return cibxml_attribute(action, "operation");
	return cibxml_attribute(cibxml_child(action, "attributes"), "CRM_meta_stonith_action");
}

/* returns: ROLE_UNKNOWN if the resource keeps its role. */
static enum role cibgraph_role_after(const xmlNode *action)
{
	static const struct {
		const char *task;
		enum role role;
	} tasks[] = {
		{ "start", ROLE_STARTED },	  { "stop", ROLE_STOPPED },
		{ "promote", ROLE_PROMOTED },	  { "demote", ROLE_STARTED },
		{ "migrate_from", ROLE_STARTED }, { "migrate_to", ROLE_STOPPED },
	};

	for (size_t i = 0; i < ARRAY_SIZE(tasks); i++)
		if (cibxml_has(action, "operation", tasks[i].task))
			return tasks[i].role;
	return ROLE_UNKNOWN;
}

bool cibgraph_changes(const xmlNode *action)
{
	if (cibgraph_is_fencing(action))
		return !cibvalue_is(cibgraph_task(action), "on");
	return cibgraph_role_after(action) != ROLE_UNKNOWN;
}

/* ---- recording its outcome ---- */

/* This and the next two functions create an element that is missing. */
static xmlNode *cibgraph_section(xmlNode *parent, const char *name)
{
	xmlNode *section = cibxml_child(parent, name);

	return section != nullptr ? section : cibxml_add(parent, name, nullptr);
}

static xmlNode *cibgraph_node_state(xmlNode *cib, const xmlNode *action)
{
	const char *name = cibxml_attribute(action, "on_node");
	xmlNode *status = cibgraph_section(cib, "status"), *added;

	for (CIBXML_EACH(state, status, "node_state"))
		if (name != nullptr && cibvalue_is(cibxml_attribute(state, "uname"), name))
			return state;
	added = cibxml_add(status, "node_state", cibxml_attribute(action, "on_node_uuid"));
	cibxml_set(added, "uname", name);
	return added;
}

/* in: agent, the <primitive> of an action. An instance may have a history under either name. */
static xmlNode *cibgraph_history(xmlNode *state, const xmlNode *agent)
{
	xmlNode *all = cibgraph_section(cibgraph_section(state, "lrm"), "lrm_resources");
	const char *id = cibxml_id(agent), *instance = cibxml_attribute(agent, "long-id");

	for (CIBXML_EACH(history, all, "lrm_resource"))
		if (cibxml_has(history, "id", id) || cibxml_has(history, "id", instance))
			return history;
	return cibxml_add(all, "lrm_resource", id);
}

/* Add a successful operation after all others. It ends pending operations and migrations. */
static void cibgraph_add_result(xmlNode *history, const char *node, const char *task, int rc)
{
	char text[2 * CIBSERVICES_ID_SIZE];
	long long last_call = 0;
	xmlNode *result, *next;

	for (xmlNode *op = cibxml_child(history, "lrm_rsc_op"); op != nullptr; op = next) {
		long long call = cibvalue_number(cibxml_attribute(op, "call-id"), 0);

		next = cibxml_next(op);
		if (call > last_call && call < INT_MAX)
			last_call = call;
		if (call == -1 || cibxml_has(op, "operation", "migrate_to"))
			cibxml_remove(op);
	}
	(void)snprintf(text, sizeof(text), CIBSERVICES_SIMULATED "%lld", last_call + 1);
	result = cibxml_add(history, "lrm_rsc_op", text);
	cibxml_set(result, "call-id", cibvalue_after(text, CIBSERVICES_SIMULATED));
	/* Pacemaker 3 compares the call ids only of results that name the same node. */
	cibxml_set(result, "on_node", node);
	cibxml_set(result, "operation", task);
	cibxml_set(result, "interval", "0");
	cibxml_set(result, "op-status", "0");
	(void)snprintf(text, sizeof(text), "%s_%s_0", cibxml_id(history), task);
	cibxml_set(result, "operation_key", text);
	(void)snprintf(text, sizeof(text), "%d", rc);
	cibxml_set(result, "rc-code", text);
	/* The third field is the expected result, and the last stands for the DC's UUID. */
	(void)snprintf(text, sizeof(text), "0:0:%d:%036d", rc, 0);
	cibxml_set(result, "transition-key", text);
}

/* The result of a start needs a digest of the parameters, or the scheduler restarts the resource.
 * That of an asynchronous monitor needs none, and also shows that the resource is active. */
static void cibgraph_record_role(xmlNode *state, const xmlNode *agent, enum role role)
{
	static const char *const names[] = { "class", "provider", "type" };
	xmlNode *history = cibgraph_history(state, agent);
	const char *node = cibxml_attribute(state, "uname");

	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		(void)xmlUnsetProp(history, (const xmlChar *)names[i]);
		if (cibxml_attribute(agent, names[i]) != nullptr)
			cibxml_set(history, names[i], cibxml_attribute(agent, names[i]));
	}
	cibgraph_add_result(history, node, "stop", OCF_OK);
	if (role == ROLE_PROMOTED)
		cibgraph_add_result(history, node, "asyncmon", OCF_PROMOTED);
	else if (role == ROLE_STARTED)
		cibgraph_add_result(history, node, "asyncmon", OCF_OK);
}

void cibgraph_record(xmlNode *cib, const xmlNode *action)
{
	xmlNode *state = cibgraph_node_state(cib, action);

	if (cibgraph_is_fencing(action))
		cibsimulate_set_state(state, false);
	else
		cibgraph_record_role(state, cibxml_child(action, "primitive"),
				     cibgraph_role_after(action));
}

bool cibgraph_record_all(xmlNode *cib, const xmlNode *graph)
{
	const xmlNode **actions = cibgraph_actions(graph);
	bool changed = false;

	for (size_t i = 0; actions[i] != nullptr; i++) {
		if (!cibgraph_changes(actions[i]))
			continue;
		cibgraph_record(cib, actions[i]);
		changed = true;
	}
	free(actions);
	return changed;
}
