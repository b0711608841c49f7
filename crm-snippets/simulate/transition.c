/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/simulate/simulate.h"

#include "cib/scheduler/graph.h"

static uint64_t timeout_s(const xmlNode *action)
{
	const char *ms = cibxml_attribute(cibxml_child(action, "attributes"), "CRM_meta_timeout");

	return ms != nullptr ? (strtoull(ms, nullptr, 10) + 999) / 1000 : 0;
}

struct operation *transition_read(const struct cluster_config *cfg, const xmlNode *graph)
{
	const xmlNode **actions = cibgraph_actions(graph);
	struct operation *all = nullptr;

	for (size_t i = 0; actions[i] != nullptr; i++) {
		const xmlNode *action = actions[i];
		struct operation op = { .task = text_copy(cibgraph_task(action)),
					.node = text_copy(cibxml_attribute(action, "on_node")),
					.xml = action };

		if (cibxml_is(action, "rsc_op")) {
			op.resource = text_copy(cibxml_id(cibxml_child(action, "primitive")));
			op.primitive = simulate_resource(cfg, op.resource);
			op.timeout_s = timeout_s(action);
		}
		*ARRAY_APPEND(all) = op;
	}
	free(actions);
	return all;
}

bool transition_interrupts(const struct operation *op)
{
	return text_is_one_of(op->task, "stop", "demote", "migrate_to");
}

const char *transition_text(const struct operation *op)
{
	if (op->resource == nullptr)
		return text_make("fence %s (%s)", op->node, op->task);
	return text_make("%s %s on %s", op->task, op->resource, op->node);
}
