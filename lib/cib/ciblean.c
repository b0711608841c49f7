/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/ciblean.h"

#include <stdio.h>

/* crm_simulate would validate the CIB after each action. But it needs an older schema to upgrade
 * the CIB. Pacemaker 2 has the schemas 3.x, and Pacemaker 3 has 4.x. */
static void ciblean_skip_validation(struct cibactive *a)
{
	const char *schema = cibvalue_after(cibxml_attribute(a->cib, "validate-with"),
					    "pacemaker-");
	const char *release = cibxml_property(a->c.properties, "cluster_property_set",
					      "dc-version");

	if (cibvalue_number(schema, 0) > cibvalue_number(release, 2))
		cibxml_set(a->cib, "validate-with", "none");
}

static xmlNode *ciblean_history(const xmlNode *state, const xmlNode *rsc)
{
	return cibusage_child_with(cibusage_histories(state), "lrm_resource", "id", cibxml_id(rsc));
}

static bool ciblean_has_only_successes(const xmlNode *history)
{
	for (CIBXML_EACH(op, history, "lrm_rsc_op")) {
		bool probe = cibxml_has(op, "operation", "monitor") &&
			     cibxml_has(op, "interval", "0");
		bool expected = cibxml_has(op, "rc-code", "0") ||
				(probe && cibxml_has(op, "rc-code", "7"));

		if (!expected || !cibxml_has(op, "op-status", "0"))
			return false;
	}
	return true;
}

/* Monitors matter after a failure, for a role, and for the connection to a remote node. */
static bool ciblean_needs_monitors(const struct cibactive *a, const xmlNode *rsc)
{
	const xmlNode *top = cibxml_is(rsc->parent, "group") ? rsc->parent : rsc;

	if (!cibxml_is(top->parent, "resources") || cibxml_has(rsc, "type", "remote"))
		return true;
	/* Other resources can share operations that have an id. */
	if (cibxml_id(cibxml_child(rsc, "operations")) != NULL)
		return true;
	for (CIBXML_EACH(state, a->c.status, "node_state"))
		if (!ciblean_has_only_successes(ciblean_history(state, rsc)))
			return true;
	return false;
}

static void ciblean_drop_monitor(struct cibactive *a, const xmlNode *rsc, xmlNode *op)
{
	long long interval_ms = cibvalue_ms(cibxml_attribute(op, "interval"));
	char text[sizeof("9223372036854775807")];

	if (interval_ms <= 0 || cibxml_attribute(op, "role") != NULL)
		return;
	(void)snprintf(text, sizeof(text), "%lld", interval_ms);
	cibxml_set(op, "enabled", "false");
	for (CIBXML_EACH(state, a->c.status, "node_state"))
		cibxml_remove(cibusage_child_with(ciblean_history(state, rsc), "lrm_rsc_op",
						  "interval", text));
}

static void ciblean_shorten(xmlNode *op)
{
	static const char *const notes[] = { "crm-debug-origin", "exit-reason", "exec-time",
					     "queue-time", "transition-magic" };
	/* These show whether a resource that runs needs a restart. */
	static const char *const digests[] = { "op-digest", "op-force-restart", "op-restart-digest",
					       "op-secure-params", "op-secure-digest" };
	bool stopped = cibxml_has(op, "rc-code", "7") && xmlChildElementCount(op->parent) == 1;

	for (size_t i = 0; i < ARRAY_SIZE(notes); i++)
		(void)xmlUnsetProp(op, (const xmlChar *)notes[i]);
	for (size_t i = 0; i < ARRAY_SIZE(digests) && stopped; i++)
		(void)xmlUnsetProp(op, (const xmlChar *)digests[i]);
}

void ciblean_prepare(struct cibactive *a)
{
	ciblean_skip_validation(a);
	for (CIBACTIVE_EACH(i, a)) {
		if (ciblean_needs_monitors(a, i->rsc))
			continue;
		for (CIBXML_EACH(op, cibxml_child(i->rsc, "operations"), "op"))
			ciblean_drop_monitor(a, i->rsc, op);
		for (CIBXML_EACH(state, a->c.status, "node_state"))
			for (CIBXML_EACH(op, ciblean_history(state, i->rsc), "lrm_rsc_op"))
				ciblean_shorten(op);
	}
}
