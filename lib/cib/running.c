/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/running.h"

uint32_t cibactive_node_id(const xmlNode *state)
{
	if (cibvalue_truth(cibxml_attribute(state, "remote_node")) == 1)
		return 0;
	return (uint32_t)cibvalue_number(cibxml_id(state), 0);
}

/* Since Pacemaker 2.1.7, in_ccm is the time when the node joined, or 0. */
bool cibactive_is_member(const xmlNode *state)
{
	const char *since = cibxml_attribute(state, "in_ccm");

	return cibactive_node_id(state) != 0 &&
	       (cibvalue_truth(since) == 1 || cibvalue_number(since, 0) > 0);
}

bool cibactive_is_listed(const struct cibactive *a, const xmlNode *rsc)
{
	const xmlNode *agent = cibxml_agent(a->c.ids, rsc);

	if (cibxml_is(rsc, "bundle"))
		return cibxml_child(rsc, "primitive") == NULL;
	return cibxml_is(rsc, "primitive") && !cibxml_has(agent, "class", "stonith") &&
	       !cibxml_has(agent, "provider", "qarb");
}

static bool cibactive_is_pending(const xmlNode *history, enum role role)
{
	const char *operation = role == ROLE_PROMOTED ? "promote" : "start";

	for (CIBXML_EACH(op, history, "lrm_rsc_op"))
		if (cibusage_pending(op) && cibxml_has(op, "operation", operation))
			return true;
	return false;
}

/* in: state, or NULL. */
static void cibactive_add_node(struct cibactive *a, uint32_t host_id, const xmlNode *state)
{
	for (CIBXML_EACH(history, cibusage_histories(state), "lrm_resource")) {
		struct cibinstance i = { .state = state, .host_id = host_id }, *longer;
		char guest[CIBUSAGE_ID_SIZE];
		bool failed = false;

		i.rsc = cibusage_resource(&a->c, cibxml_id(history), guest);
		if (!cibactive_is_listed(a, i.rsc))
			continue;
		i.role = cibusage_role(&a->c, i.rsc, history, &failed);
		if (i.role != ROLE_STARTED && i.role != ROLE_PROMOTED)
			continue;
		i.pending = cibactive_is_pending(history, i.role);
		longer = reallocarray(a->instance, a->count + 1, sizeof(i));
		if (longer == NULL)
			abort();
		a->instance = longer;
		a->instance[a->count++] = i;
	}
}

/* A remote node can have guests of its own. */
static void cibactive_add_host(struct cibactive *a, const xmlNode *host)
{
	uint32_t id = cibactive_node_id(host);

	cibactive_add_node(a, id, host);
	for (CIBXML_EACH(history, cibusage_histories(host), "lrm_resource")) {
		const xmlNode *attached = cibusage_attached(&a->c, history);

		cibactive_add_node(a, id, attached);
		for (CIBXML_EACH(inner, cibusage_histories(attached), "lrm_resource"))
			cibactive_add_node(a, id, cibusage_attached(&a->c, inner));
	}
}

void cibactive_open(struct cibactive *a, xmlNode *cib)
{
	*a = (struct cibactive){ .cib = cib };
	cibusage_open(&a->c, cib);
	for (CIBXML_EACH(state, a->c.status, "node_state"))
		if (cibactive_is_member(state))
			cibactive_add_host(a, state);
}

void cibactive_reread(struct cibactive *a)
{
	free(a->instance);
	cibusage_close(&a->c);
	cibactive_open(a, a->cib);
}

void cibactive_close(struct cibactive *a)
{
	free(a->instance);
	cibusage_close(&a->c);
	cibxml_free(a->cib);
	memset(a, 0, sizeof(*a));
}

uint32_t cibactive_count(const struct cibactive *a, const xmlNode *rsc, enum role role)
{
	const xmlNode *own = cibxml_find(a->c.ids, cibxml_id(rsc));
	uint32_t count = 0;

	for (CIBACTIVE_EACH(i, a))
		count += i->rsc == own && i->role >= role;
	return count;
}

bool cibactive_start_failed(const struct cibusage_cluster *c, const xmlNode *state,
			    const xmlNode *rsc)
{
	const xmlNode *history = cibusage_child_with(cibusage_histories(state), "lrm_resource",
						     "id", cibxml_id(rsc));
	bool standby = false;
	enum role role = cibusage_role(c, rsc, history, &standby);

	if (role == ROLE_STARTED || role == ROLE_PROMOTED)
		return false;
	for (CIBXML_EACH(op, history, "lrm_rsc_op"))
		if (cibxml_has(op, "operation", "start") && !cibxml_has(op, "rc-code", "0"))
			return true;
	return false;
}
