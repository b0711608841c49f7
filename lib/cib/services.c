/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/services.h"

#include <stdio.h>

#include "base/util.h"

/* ---- the configuration ---- */

const char *cibservices_meta(const struct cibservices_cluster *c, const xmlNode *rsc,
			     const char *name)
{
	return cibxml_meta(c->ids, c->configuration, rsc, name, nullptr);
}

bool cibservices_is_set(const struct cibservices_cluster *c, const xmlNode *rsc, const char *name)
{
	return cibvalue_truth(cibservices_meta(c, rsc, name)) == 1;
}

bool cibservices_unmanaged(const struct cibservices_cluster *c, const xmlNode *rsc)
{
	return cibvalue_truth(cibservices_meta(c, rsc, "is-managed")) == 0 ||
	       cibservices_is_set(c, rsc, "maintenance");
}

const xmlNode *cibservices_container(const xmlNode *bundle)
{
	const xmlNode *container = cibxml_child(bundle, "podman");

	if (container == nullptr)
		container = cibxml_child(bundle, "docker");
	return container != nullptr ? container : cibxml_child(bundle, "rkt");
}

/* The service of a bundle is its primitive, or its container if it has no primitive. */
static enum role bundle_role(const struct cibservices_cluster *c, const xmlNode *bundle)
{
	const xmlNode *container = cibservices_container(bundle);
	const char *promoted = cibxml_attribute(container, "promoted-max");

	if (cibvalue_number(promoted != nullptr ? promoted : cibxml_attribute(container, "masters"),
			    0) > 0)
		return ROLE_PROMOTED;
	if (cibvalue_number(cibxml_attribute(container, "replicas"), 1) < c->node_count ||
	    cibvalue_number(cibxml_attribute(container, "replicas-per-host"), 1) > 1)
		return ROLE_STARTED;
	return ROLE_UNKNOWN;
}

bool cibservices_is_service(xmlHashTable *ids, const xmlNode *rsc)
{
	const xmlNode *agent = cibxml_agent(ids, rsc);

	if (cibxml_is(rsc, "bundle"))
		return cibxml_child(rsc, "primitive") == nullptr;
	return cibxml_is(rsc, "primitive") && !cibxml_has(agent, "class", "stonith") &&
	       !cibxml_has(agent, "provider", "qarb");
}

enum role cibservices_service_role(const struct cibservices_cluster *c, const xmlNode *rsc)
{
	const xmlNode *top = rsc->parent;

	if (!cibservices_is_service(c->ids, rsc))
		return ROLE_UNKNOWN;
	if (cibxml_is(rsc, "bundle"))
		return bundle_role(c, rsc);
	if (cibxml_is(top, "group"))
		top = top->parent;
	if (cibxml_is(top, "resources"))
		return ROLE_STARTED;
	if (cibxml_is(top, "bundle"))
		return bundle_role(c, top);
	if (cibxml_is(top, "master") || cibservices_is_set(c, top, "promotable"))
		return ROLE_PROMOTED;
	if (cibservices_is_set(c, top, "globally-unique") ||
	    cibvalue_number(cibservices_meta(c, top, "clone-node-max"), 1) > 1 ||
	    cibvalue_number(cibservices_meta(c, top, "clone-max"), INT_MAX) < c->node_count)
		return ROLE_STARTED;
	return ROLE_UNKNOWN;
}

const xmlNode *cibservices_clone_of(const xmlNode *rsc)
{
	return cibxml_is(rsc->parent, "group") ? rsc->parent->parent : rsc->parent;
}

/* Is rsc the connection to a remote node? That node has the resource's id as its name. */
static bool is_connection(const struct cibservices_cluster *c, const xmlNode *rsc)
{
	const xmlNode *agent = cibxml_agent(c->ids, rsc);

	return cibxml_has(agent, "provider", "pacemaker") && cibxml_has(agent, "type", "remote");
}

/* in: id, from the history. A clone instance may end in ":N", and the containers of a bundle are
 * called "BUNDLE-podman-N". out: guest, the name of the resource's guest node, or empty.
 * returns: the primitive or the bundle; nullptr if it is not configured. */
const xmlNode *cibservices_resource(const struct cibservices_cluster *c, const char *id,
				    char guest[CIBSERVICES_ID_SIZE])
{
	const xmlNode *rsc;
	char name[CIBSERVICES_ID_SIZE];
	char *number, *kind;

	guest[0] = 0;
	if (id == nullptr)
		return nullptr;
	(void)snprintf(name, sizeof(name), "%.*s", (int)strcspn(id, ":"), id);
	rsc = cibxml_find(c->ids, name);
	if (cibxml_is(rsc, "primitive")) {
		const char *node = cibservices_meta(c, rsc, "remote-node");

		(void)snprintf(guest, CIBSERVICES_ID_SIZE, "%s", node != nullptr ? node : "");
		return rsc;
	}
	number = strrchr(name, '-');
	kind = number == nullptr ? nullptr : memrchr(name, '-', (size_t)(number - name));
	if (kind == nullptr)
		return nullptr;
	*kind++ = *number++ = 0;
	rsc = cibxml_find(c->ids, name);
	if (!cibxml_is(rsc, "bundle") || !cibxml_is(cibservices_container(rsc), kind))
		return nullptr;
	(void)snprintf(guest, CIBSERVICES_ID_SIZE, "%.200s-%.20s", name, number);
	return rsc;
}

/* in: op, from the history. returns: its configured on-fail, or "". */
static const char *cibservices_on_fail(const struct cibservices_cluster *c, const xmlNode *rsc,
				       const xmlNode *op)
{
	const xmlNode *owners[] = { rsc, cibxml_template(c->ids, rsc) };
	long long interval_ms = cibvalue_number(cibxml_attribute(op, "interval"), 0);
	const char *value = nullptr;

	for (size_t i = 0; i < 2; i++) {
		for (CIBXML_EACH(n, cibxml_resolve(c->ids, cibxml_child(owners[i], "operations")),
				 "op")) {
			if (value != nullptr ||
			    !cibxml_has(n, "name", cibxml_attribute(op, "operation")) ||
			    cibvalue_ms(cibxml_attribute(n, "interval")) != interval_ms)
				continue;
			value = cibxml_attribute(n, "on-fail");
			if (value == nullptr)
				value = cibxml_setting(c->ids, n, "meta_attributes", "on-fail",
						       nullptr);
		}
	}
	if (value == nullptr)
		value = cibxml_setting(c->ids, cibxml_child(c->configuration, "op_defaults"),
				       "meta_attributes", "on-fail", nullptr);
	return value != nullptr ? value : "";
}

/* ---- the history ---- */

bool cibservices_pending(const xmlNode *op)
{
	return cibxml_has(op, "op-status", "-1");
}

static enum role cibservices_monitored(const xmlNode *op, long long rc)
{
	const char *key = cibxml_attribute(op, "transition-key"); /* ACTION:GRAPH:EXPECTED:UUID */
	enum role role = rc == OCF_OK	      ? ROLE_STARTED
			 : rc == OCF_PROMOTED ? ROLE_PROMOTED
					      : ROLE_STOPPED;

	/* A probe has no expected result. */
	if (cibxml_has(op, "interval", "0"))
		return role;
	for (int i = 0; i < 2 && key != nullptr; i++) {
		key = strchr(key, ':');
		key = key == nullptr ? nullptr : key + 1;
	}
	return rc == cibvalue_number(key, rc) ? role : ROLE_FAILED;
}

/* The role after one operation. A pending one counts as if it had succeeded, but a resource that
 * migrates stays on its source until it has left. */
static enum role role_after(const xmlNode *op)
{
	long long rc = cibvalue_number(cibxml_attribute(op, "rc-code"), -1);
	bool pending = cibservices_pending(op);

	if (rc == OCF_DEGRADED || rc == OCF_DEGRADED_PROMOTED)
		rc = rc == OCF_DEGRADED ? OCF_OK : OCF_PROMOTED;
	if (cibxml_has(op, "op-status", "1") || cibxml_has(op, "operation", "notify"))
		return ROLE_UNKNOWN; /* cancelled, or without effect */
	if (cibxml_has(op, "operation", "monitor"))
		return pending ? ROLE_UNKNOWN : cibservices_monitored(op, rc);
	/* graph.c records a simulated promotion as an asynchronous monitor. */
	if (cibvalue_after(cibxml_id(op), CIBSERVICES_SIMULATED) != nullptr && rc == OCF_PROMOTED)
		return ROLE_PROMOTED;
	if (!pending && rc != OCF_OK)
		return ROLE_FAILED;
	if (cibxml_has(op, "operation", "stop") ||
	    (cibxml_has(op, "operation", "migrate_to") && !pending))
		return ROLE_STOPPED;
	return cibxml_has(op, "operation", "promote") ? ROLE_PROMOTED : ROLE_STARTED;
}

/* The role after the newest operation. out: failed, set if an operation with on-fail=standby
 * failed. */
enum role cibservices_role(const struct cibservices_cluster *c, const xmlNode *rsc,
			   const xmlNode *history, bool *failed)
{
	long long newest_call = -1, newest_s = 0;
	enum role role = ROLE_STOPPED;

	for (CIBXML_EACH(op, history, "lrm_rsc_op")) {
		long long call = cibservices_pending(op)
					 ? LLONG_MAX
					 : cibvalue_number(cibxml_attribute(op, "call-id"), 0);
		long long at_s = cibvalue_number(cibxml_attribute(op, "last-rc-change"), 0);
		enum role after = role_after(op);
		const char *on_fail = after == ROLE_FAILED ? cibservices_on_fail(c, rsc, op) : "";

		if (strcasecmp(on_fail, "standby") == 0 && !cibservices_unmanaged(c, rsc))
			*failed = true;
		/* All results of a recurring monitor have the same call-id. */
		if (after == ROLE_UNKNOWN || strcasecmp(on_fail, "ignore") == 0 ||
		    call < newest_call ||
		    (call == newest_call &&
		     (at_s < newest_s || (at_s == newest_s && after < role))))
			continue;
		role = after;
		newest_call = call;
		newest_s = at_s;
	}
	return role;
}

const xmlNode *cibservices_histories(const xmlNode *state)
{
	return cibxml_child(cibxml_child(state, "lrm"), "lrm_resources");
}

/* ---- remote and guest nodes ---- */

/* The first child of parent with this element name and this value of an attribute, or nullptr. */
xmlNode *cibservices_child_with(const xmlNode *parent, const char *element, const char *attribute,
				const char *value)
{
	for (CIBXML_EACH(n, parent, element))
		if (cibxml_has(n, attribute, value))
			return n;
	return nullptr;
}

/* The history of a guest stays as it was when its connection failed. The connection has the
 * guest's name, and does not always run on the guest's host. */
static bool guest_is_connected(const struct cibservices_cluster *c, const char *guest)
{
	for (CIBXML_EACH(state, c->status, "node_state")) {
		const xmlNode *history = cibservices_child_with(cibservices_histories(state),
								"lrm_resource", "id", guest);
		bool failed = false;

		if (cibservices_role(c, nullptr, history, &failed) == ROLE_STARTED)
			return true;
	}
	return false;
}

/* in: history, of one resource on one node.
 * returns: the node_state of the remote or guest node that this resource keeps online, or
 * nullptr. */
const xmlNode *cibservices_attached(const struct cibservices_cluster *c, const xmlNode *history)
{
	char guest[CIBSERVICES_ID_SIZE];
	const xmlNode *rsc = cibservices_resource(c, cibxml_id(history), guest);
	bool remote = is_connection(c, rsc), failed = false;

	if (!remote && guest[0] == 0)
		return nullptr;
	if (cibservices_role(c, rsc, history, &failed) != ROLE_STARTED)
		return nullptr;
	if (!remote && !guest_is_connected(c, guest))
		return nullptr;
	return cibservices_child_with(c->status, "node_state", "uname",
				      remote ? cibxml_id(rsc) : guest);
}

/* ---- promotion scores ---- */

/* The nvpair of the node attribute "master-ID", or "master-ID:N" for a numbered instance.
 * in: owner, the parent of the sets of attributes. */
xmlNode *cibservices_score_in(const xmlNode *owner, const char *id)
{
	for (xmlNode *n = cibxml_walk(owner, owner); n != nullptr; n = cibxml_walk(owner, n)) {
		const char *rsc = cibvalue_after(cibxml_attribute(n, "name"), "master-");
		const char *rest = cibvalue_after(rsc, id);

		if (rest != nullptr && (rest[0] == 0 || rest[0] == ':'))
			return n;
	}
	return nullptr;
}

/* returns: the promotion score of a node, or -1 if it has none. A transient attribute overrides a
 * permanent one. */
int cibservices_score(const struct cibservices_cluster *c, const xmlNode *state, const char *id)
{
	const xmlNode *node = cibservices_child_with(cibxml_child(c->configuration, "nodes"),
						     "node", "id", cibxml_id(state));
	const xmlNode *transient = cibxml_child(state, "transient_attributes");
	const char *score = cibxml_attribute(cibservices_score_in(transient, id), "value");

	if (score == nullptr)
		score = cibxml_attribute(cibservices_score_in(node, id), "value");
	return score != nullptr ? cibvalue_score(score) : -1;
}

/* May the primitive be promoted on this cluster node, or on one of its remote or guest nodes? */
bool cibservices_may_promote(const struct cibservices_cluster *c, const xmlNode *state,
			     const char *id)
{
	if (cibservices_score(c, state, id) >= 0)
		return true;
	for (CIBXML_EACH(history, cibservices_histories(state), "lrm_resource"))
		if (cibservices_score(c, cibservices_attached(c, history), id) >= 0)
			return true;
	return false;
}

/* ---- the cluster ---- */

void cibservices_open(struct cibservices_cluster *c, const xmlNode *cib)
{
	memset(c, 0, sizeof(*c));
	c->configuration = cibxml_child(cib, "configuration");
	c->properties = cibxml_child(c->configuration, "crm_config");
	c->status = cibxml_child(cib, "status");
	c->ids = cibxml_index(c->configuration);
	for (CIBXML_EACH(node, cibxml_child(c->configuration, "nodes"), "node"))
		c->node_count += !cibxml_has(node, "type", "remote");
}

void cibservices_close(struct cibservices_cluster *c)
{
	xmlHashFree(c->ids, nullptr);
}
