/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/former_primary.h"

#include "cib/running.h"

#define PAF_AGENT "pgsqlms"
#define PAF_PRIMARY_SCORE "1001"

/* A fencing erases the node's resource history. After a clean stop that history stays. */
static bool is_fenced(const xmlNode *state)
{
	return !cibrunning_is_member(state) && cibxml_has(state, "expected", "down") &&
	       cibxml_child(cibservices_histories(state), "lrm_resource") == nullptr;
}

/* A promotion that has not ended can still fail. Then the former primary has the best data. */
static bool has_been_promoted(const struct cibservices_cluster *c, const xmlNode *state,
			      const xmlNode *rsc)
{
	const xmlNode *history = cibservices_child_with(cibservices_histories(state),
							"lrm_resource", "id", cibxml_id(rsc));
	bool failed = false;

	for (CIBXML_EACH(op, history, "lrm_rsc_op"))
		if (cibservices_pending(op))
			return false;
	return cibservices_role(c, rsc, history, &failed) == ROLE_PROMOTED;
}

static bool paf_has_a_primary(const xmlNode *cib, const char *id)
{
	struct cibservices_cluster c;
	const xmlNode *rsc;
	bool found = false;

	cibservices_open(&c, cib);
	rsc = cibxml_find(c.ids, id);
	if (cibxml_has(cibxml_agent(c.ids, rsc), "type", PAF_AGENT))
		for (CIBXML_EACH(state, c.status, "node_state"))
			if (cibrunning_is_member(state) && has_been_promoted(&c, state, rsc))
				found = true;
	cibservices_close(&c);
	return found;
}

/* in: node, from the section "nodes". returns: the name of the attribute, or nullptr. */
static const char *outdated_score(const xmlNode *cib, const xmlNode *node)
{
	for (xmlNode *n = cibxml_walk(node, node); n != nullptr; n = cibxml_walk(node, n)) {
		const char *name = cibxml_attribute(n, "name");
		const char *id = cibvalue_after(name, "master-");

		if (id != nullptr && cibxml_has(n, "value", PAF_PRIMARY_SCORE) &&
		    paf_has_a_primary(cib, id))
			return name;
	}
	return nullptr;
}

struct former_primary former_primary_find(const xmlNode *cib)
{
	const xmlNode *nodes = cibxml_child(cibxml_child(cib, "configuration"), "nodes");

	/* A change without quorum could later replace the CIB of the other side. */
	if (cibvalue_truth(cibxml_attribute(cib, "have-quorum")) != 1)
		return (struct former_primary){};
	for (CIBXML_EACH(state, cibxml_child(cib, "status"), "node_state")) {
		const xmlNode *node = cibservices_child_with(nodes, "node", "id", cibxml_id(state));
		const char *attribute = is_fenced(state) ? outdated_score(cib, node) : nullptr;

		if (attribute != nullptr)
			return (struct former_primary){ cibxml_attribute(node, "uname"),
							attribute };
	}
	return (struct former_primary){};
}
