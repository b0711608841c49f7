/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/running.h"

uint32_t cibrunning_node_id(const xmlNode *state)
{
	if (cibvalue_truth(cibxml_attribute(state, "remote_node")) == 1)
		return 0;
	return (uint32_t)cibvalue_number(cibxml_id(state), 0);
}

/* Since Pacemaker 2.1.7, in_ccm is the time when the node joined, or 0. */
bool cibrunning_is_member(const xmlNode *state)
{
	const char *since = cibxml_attribute(state, "in_ccm");

	return cibrunning_node_id(state) != 0 &&
	       (cibvalue_truth(since) == 1 || cibvalue_number(since, 0) > 0);
}

static bool is_pending(const xmlNode *history, enum role role)
{
	const char *operation = role == ROLE_PROMOTED ? "promote" : "start";

	for (CIBXML_EACH(op, history, "lrm_rsc_op"))
		if (cibservices_pending(op) && cibxml_has(op, "operation", operation))
			return true;
	return false;
}

/* in: state, or nullptr. */
static void cibrunning_add_node(struct cibrunning *a, uint32_t host_id, const xmlNode *state)
{
	for (CIBXML_EACH(history, cibservices_histories(state), "lrm_resource")) {
		struct cibinstance i = { .state = state, .host_id = host_id }, *longer;
		char guest[CIBSERVICES_ID_SIZE];
		bool failed = false;

		i.rsc = cibservices_resource(&a->c, cibxml_id(history), guest);
		if (!cibservices_is_service(a->c.ids, i.rsc))
			continue;
		i.role = cibservices_role(&a->c, i.rsc, history, &failed);
		if (i.role != ROLE_STARTED && i.role != ROLE_PROMOTED)
			continue;
		i.pending = is_pending(history, i.role);
		longer = reallocarray(a->instance, a->count + 1, sizeof(i));
		if (longer == nullptr)
			abort();
		a->instance = longer;
		a->instance[a->count++] = i;
	}
}

/* A remote node can have guests of its own. */
static void cibrunning_add_host(struct cibrunning *a, const xmlNode *host)
{
	uint32_t id = cibrunning_node_id(host);

	cibrunning_add_node(a, id, host);
	for (CIBXML_EACH(history, cibservices_histories(host), "lrm_resource")) {
		const xmlNode *attached = cibservices_attached(&a->c, history);

		cibrunning_add_node(a, id, attached);
		for (CIBXML_EACH(inner, cibservices_histories(attached), "lrm_resource"))
			cibrunning_add_node(a, id, cibservices_attached(&a->c, inner));
	}
}

void cibrunning_open(struct cibrunning *a, xmlNode *cib)
{
	*a = (struct cibrunning){ .cib = cib };
	cibservices_open(&a->c, cib);
	for (CIBXML_EACH(state, a->c.status, "node_state"))
		if (cibrunning_is_member(state))
			cibrunning_add_host(a, state);
}

void cibrunning_reread(struct cibrunning *a)
{
	free(a->instance);
	cibservices_close(&a->c);
	cibrunning_open(a, a->cib);
}

void cibrunning_close(struct cibrunning *a)
{
	free(a->instance);
	cibservices_close(&a->c);
	cibxml_free(a->cib);
	memset(a, 0, sizeof(*a));
}

uint32_t cibrunning_count(const struct cibrunning *a, const xmlNode *rsc, enum role role)
{
	const xmlNode *own = cibxml_find(a->c.ids, cibxml_id(rsc));
	uint32_t count = 0;

	for (CIBRUNNING_EACH(i, a))
		count += i->rsc == own && i->role >= role;
	return count;
}

bool cibrunning_start_failed(const struct cibservices_cluster *c, const xmlNode *state,
			     const xmlNode *rsc)
{
	const xmlNode *history = cibservices_child_with(cibservices_histories(state),
							"lrm_resource", "id", cibxml_id(rsc));
	bool standby = false;
	enum role role = cibservices_role(c, rsc, history, &standby);

	if (role == ROLE_STARTED || role == ROLE_PROMOTED)
		return false;
	for (CIBXML_EACH(op, history, "lrm_rsc_op"))
		if (cibxml_has(op, "operation", "start") && !cibxml_has(op, "rc-code", "0"))
			return true;
	return false;
}
