/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/fencing/fences_first.h"

#include <stdio.h>

#include "cib/fencing/fencer.h"
#include "cib/property.h"

struct reading {
	xmlHashTable *ids;
	const xmlNode *configuration;
	char *reason; /* of FENCES_FIRST_REASON_SIZE bytes; written by the check that fails */
};

typedef bool value_test(const char *value);

static bool value_is_false(const char *value)
{
	return cibvalue_truth(value) == 0;
}

/* A negative timeout means that Pacemaker derives it from that of sbd. */
static bool value_is_timeout(const char *value)
{
	return strpbrk(value, "123456789") != nullptr;
}

static bool value_needs_no_fencing(const char *value)
{
	return cibvalue_is(value, "nothing") || cibvalue_is(value, "quorum");
}

/* Does any set of the owner have such a value? A rule can become true without a change of the CIB,
 * so sets with rules count too.  in: kind, the element name of the sets. */
static bool may_be(const struct reading *r, const xmlNode *owner, const char *kind,
		   const char *name, value_test *test)
{
	for (CIBXML_EACH(set, owner, kind)) {
		const xmlNode *pair = cibxml_pair_in_set(r->ids, cibxml_resolve(r->ids, set), name);

		if (pair != nullptr && test(cibxml_attribute(pair, "value")))
			return true;
	}
	return false;
}

/* returns: the name under which the property may have such a value, or nullptr. */
static const char *property_may_be(const struct reading *r, const char *property, value_test *test)
{
	const xmlNode *all = cibxml_child(r->configuration, "crm_config");
	const char *name = cibproperty_get(r->ids, r->configuration, property).name;

	return may_be(r, all, "cluster_property_set", name, test) ? name : nullptr;
}

/* With this timeout, Pacemaker falls back on sbd's watchdog even if there are devices.
 * returns: the name under which it is set, or nullptr. */
static const char *watchdog_timeout(const struct reading *r)
{
	return property_may_be(r, "stonith-watchdog-timeout", value_is_timeout);
}

/* maintenance-mode is not among these properties: Pacemaker then starts nothing, and fences first
 * when the mode ends. no-quorum-policy does not change the order of fencing and starting either. */
static bool fences_first_is_enabled(const struct reading *r)
{
	static const char *const needed[] = { "stonith-enabled", "startup-fencing" };

	for (size_t i = 0; i < ARRAY_SIZE(needed); i++) {
		const char *name = property_may_be(r, needed[i], value_is_false);

		if (name == nullptr)
			continue;
		(void)snprintf(r->reason, FENCES_FIRST_REASON_SIZE, "%s is false", name);
		return false;
	}
	return true;
}

static bool properties_hold(const struct reading *r)
{
	const char *timeout = watchdog_timeout(r);

	if (!fences_first_is_enabled(r))
		return false;
	if (timeout != nullptr)
		(void)snprintf(r->reason, FENCES_FIRST_REASON_SIZE,
			       "%s is set, so fencing may rely on the loss of quorum", timeout);
	return timeout == nullptr;
}

static bool is_cluster_node(const xmlNode *node)
{
	return cibxml_attribute(node, "uname") != nullptr && !cibxml_has(node, "type", "remote");
}

static struct cibfencer_verdict fences_first_judge(const struct reading *r, const xmlNode *node)
{
	const struct cibfencer_question q = { .ids = r->ids,
					      .configuration = r->configuration,
					      .target = node };

	return cibfencer_judge(&q);
}

/* A device that may be unusable counts. If a rule bans it, or it does not know the node, it is like
 * a dead one: the fencing fails, and Pacemaker starts nothing. */
static bool node_holds(const struct reading *r, const xmlNode *node)
{
	const struct cibfencer_verdict v = fences_first_judge(r, node);
	const char *name = cibxml_attribute(node, "uname");

	if (v.may_leave_running)
		(void)snprintf(r->reason, FENCES_FIRST_REASON_SIZE,
			       "fencing may leave %.100s running", name);
	else if (v.forced_off == CIBDEVICE_NO)
		(void)snprintf(r->reason, FENCES_FIRST_REASON_SIZE,
			       "no fence device can force %.100s off", name);
	else
		return true;
	return false;
}

/* This node counts like the others, because it relies on being fenced when it is cut off. */
static bool nodes_hold(const struct reading *r)
{
	unsigned int count = 0;

	for (CIBXML_EACH(node, cibxml_child(r->configuration, "nodes"), "node")) {
		if (!is_cluster_node(node))
			continue;
		if (!node_holds(r, node))
			return false;
		count++;
	}
	if (count == 0)
		(void)snprintf(r->reason, FENCES_FIRST_REASON_SIZE, "the CIB has no nodes");
	return count != 0;
}

static bool waives_fencing(const struct reading *r, const xmlNode *owner)
{
	return may_be(r, owner, "meta_attributes", "requires", value_needs_no_fencing);
}

/* A resource inherits `requires` from its group, clone or bundle, and then from rsc_defaults. */
static bool starts_unfenced(const struct reading *r, const xmlNode *rsc)
{
	for (; !cibxml_is(rsc, "resources"); rsc = rsc->parent) {
		if (waives_fencing(r, rsc) || waives_fencing(r, cibxml_template(r->ids, rsc)))
			return true;
		if (cibxml_setting(r->ids, rsc, "meta_attributes", "requires", nullptr) != nullptr)
			return false;
	}
	return waives_fencing(r, cibxml_child(r->configuration, "rsc_defaults"));
}

static bool resources_hold(const struct reading *r)
{
	const xmlNode *resources = cibxml_child(r->configuration, "resources");

	for (const xmlNode *n = resources; n != nullptr; n = cibxml_walk(resources, n)) {
		const char *id = cibxml_id(n);

		if (id == nullptr || (!cibxml_is(n, "primitive") && !cibxml_is(n, "bundle")))
			continue;
		if (cibdevice_is(r->ids, n) || !starts_unfenced(r, n))
			continue;
		(void)snprintf(r->reason, FENCES_FIRST_REASON_SIZE,
			       "resource %.100s does not require fencing", id);
		return false;
	}
	return true;
}

bool fences_first_leaves_running(xmlHashTable *ids, const xmlNode *configuration)
{
	const struct reading r = { .ids = ids, .configuration = configuration };

	for (CIBXML_EACH(node, cibxml_child(configuration, "nodes"), "node"))
		if (is_cluster_node(node) && fences_first_judge(&r, node).may_leave_running)
			return true;
	return watchdog_timeout(&r) != nullptr;
}

static bool is_sbd_device(const xmlNode *n)
{
	return cibxml_has(n, "type", "fence_sbd") || cibxml_has(n, "type", "external/sbd");
}

bool fences_first_has_diskless_sbd(xmlHashTable *ids, const xmlNode *configuration)
{
	const xmlNode *resources = cibxml_child(configuration, "resources");

	for (const xmlNode *n = resources; n != nullptr; n = cibxml_walk(resources, n))
		if (is_sbd_device(n))
			return false;
	return cibvalue_truth(cibproperty_get(ids, configuration, "have-watchdog").value) == 1;
}

/* The fencer is content with the first device that succeeds. So no device may be quicker than sbd
 * and leave the node running. */
static bool fences_first_waits_for_sbd(const struct reading *r)
{
	const xmlNode *resources = cibxml_child(r->configuration, "resources");

	for (const xmlNode *n = resources; n != nullptr; n = cibxml_walk(resources, n)) {
		const struct cibdevice d = { r->ids, r->configuration, n };

		if (!cibdevice_is(r->ids, n) || is_sbd_device(n) ||
		    cibxml_has(n, "type", "fence_watchdog"))
			continue;
		if (cibdevice_effect_of(&d) == CIBDEVICE_LEAVES_RUNNING)
			return false;
	}
	return fences_first_is_enabled(r) && resources_hold(r);
}

/* A rule may choose any set, so the least value counts.  in: name, of the property. */
static uint32_t fences_first_watchdog_wait_s(const struct reading *r, const char *name)
{
	const xmlNode *all = cibxml_child(r->configuration, "crm_config");
	long long least_s = UINT32_MAX;

	for (CIBXML_EACH(set, all, "cluster_property_set")) {
		const xmlNode *pair = cibxml_pair_in_set(r->ids, cibxml_resolve(r->ids, set), name);
		/* A value that is negative or no duration gives 0. */
		long long value_s = cibvalue_ms(cibxml_attribute(pair, "value")) / 1000;

		if (pair != nullptr && value_s < least_s)
			least_s = value_s;
	}
	return (uint32_t)least_s;
}

/* in: r, a copy, so that the result keeps the reason against fences_first. */
static void read_sbd(struct reading r, struct fences_first *result)
{
	const char *name = watchdog_timeout(&r);
	char unused[FENCES_FIRST_REASON_SIZE];

	r.reason = unused;
	result->waits_for_sbd = fences_first_waits_for_sbd(&r);
	result->has_watchdog_wait = name != nullptr;
	if (name != nullptr)
		result->watchdog_wait_s = fences_first_watchdog_wait_s(&r, name);
}

/* These are the conditions of the fence bridge that depend only on the configuration. */
static const char *fences_first_hang_obstacle(const struct reading *r, bool leaves_running)
{
	if (value_is_false(cibproperty_get(r->ids, r->configuration, "stonith-enabled").value))
		return "fencing is disabled in Pacemaker";
	if (fences_first_has_diskless_sbd(r->ids, r->configuration))
		return "sbd without a disk watches Pacemaker";
	if (leaves_running)
		return "fencing may leave the node running";
	return "";
}

static bool has_roles(xmlHashTable *ids, const xmlNode *configuration)
{
	const xmlNode *resources = cibxml_child(configuration, "resources");

	if (cibvalue_is(cibproperty_get(ids, configuration, "no-quorum-policy").value, "ignore"))
		return false;
	for (const xmlNode *n = resources; n != nullptr; n = cibxml_walk(resources, n)) {
		bool promotable = cibxml_is(n, "master") ||
				  cibvalue_number(cibxml_attribute(n, "promoted-max"), 0) > 0;

		if (cibxml_is(n, "clone"))
			promotable = cibvalue_truth(cibxml_meta(ids, configuration, n, "promotable",
								nullptr)) == 1;
		if (promotable &&
		    !cibvalue_is(cibxml_meta(ids, configuration, n, "target-role", nullptr),
				 "Stopped"))
			return true;
	}
	return false;
}

struct fences_first fences_first_decide(const char *path)
{
	struct fences_first result = {};
	xmlNode *cib = cibxml_read(path);
	struct reading r = { .configuration = cibxml_child(cib, "configuration"),
			     .reason = result.reason };

	r.ids = cibxml_index(r.configuration);
	result.known = cibxml_is(cib, "cib") && r.configuration != nullptr && r.ids != nullptr;
	if (result.known)
		result.fences_first = properties_hold(&r) && nodes_hold(&r) && resources_hold(&r);
	else
		(void)snprintf(r.reason, FENCES_FIRST_REASON_SIZE, "no CIB can be read from %.100s",
			       path);
	result.has_roles = result.known && has_roles(r.ids, r.configuration);
	result.leaves_running = result.known && fences_first_leaves_running(r.ids, r.configuration);
	if (result.leaves_running)
		read_sbd(r, &result);
	if (result.known)
		(void)snprintf(result.hang_obstacle, FENCES_FIRST_REASON_SIZE, "%s",
			       fences_first_hang_obstacle(&r, result.leaves_running));
	xmlHashFree(r.ids, nullptr);
	cibxml_free(cib);
	return result;
}
