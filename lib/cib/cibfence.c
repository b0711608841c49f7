/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/cibfence.h"

#include <stdio.h>

#include "cib/cibdevice.h"

struct reading {
	xmlHashTable *ids;
	const xmlNode *configuration;
	char *reason; /* of CIBFENCE_REASON_SIZE bytes; written by the check that fails */
};

typedef bool value_test(const char *value);

static bool value_is_false(const char *value)
{
	return cibvalue_truth(value) == 0;
}

/* A negative timeout means that Pacemaker derives it from that of sbd. */
static bool value_is_timeout(const char *value)
{
	return strpbrk(value, "123456789") != NULL;
}

static bool value_needs_no_fencing(const char *value)
{
	return cibvalue_is(value, "nothing") || cibvalue_is(value, "quorum");
}

/* Does any set of the owner have such a value? A rule can become true without a change of the CIB,
 * so sets with rules count too.  in: kind, the element name of the sets. */
static bool cibfence_may_be(const struct reading *r, const xmlNode *owner, const char *kind,
			    const char *name, value_test *test)
{
	for (CIBXML_EACH(set, owner, kind)) {
		const xmlNode *pair = cibxml_pair_in_set(r->ids, cibxml_resolve(r->ids, set), name);

		if (pair != NULL && test(cibxml_attribute(pair, "value")))
			return true;
	}
	return false;
}

/* maintenance-mode is not among these properties: Pacemaker then starts nothing, and fences first
 * when the mode ends. no-quorum-policy does not change the order of fencing and starting either. */
static bool cibfence_properties_hold(const struct reading *r)
{
	/* With this timeout, Pacemaker falls back on the watchdog even if there are devices. */
	static const char watchdog[] = "is set, so fencing may rely on the loss of quorum";
	static const struct {
		const char *name;
		value_test *forbids;
		const char *text;
	} properties[] = {
		{ "fencing-enabled", value_is_false, "is false" },
		{ "stonith-enabled", value_is_false, "is false" },
		{ "startup-fencing", value_is_false, "is false" },
		/* Pacemaker would ignore the mark of fence-bridge/joinwatch.c. */
		{ "stop-removed-resources", value_is_false, "is false" },
		{ "stop-orphan-resources", value_is_false, "is false" },
		{ "fencing-watchdog-timeout", value_is_timeout, watchdog },
		{ "stonith-watchdog-timeout", value_is_timeout, watchdog },
	};
	const xmlNode *owner = cibxml_child(r->configuration, "crm_config");

	for (size_t i = 0; i < ARRAY_SIZE(properties); i++) {
		if (!cibfence_may_be(r, owner, "cluster_property_set", properties[i].name,
				     properties[i].forbids))
			continue;
		(void)snprintf(r->reason, CIBFENCE_REASON_SIZE, "%s %s", properties[i].name,
			       properties[i].text);
		return false;
	}
	return true;
}

/* This node counts like the others, because it relies on being fenced when it is cut off. */
static bool cibfence_nodes_hold(const struct reading *r)
{
	unsigned int count = 0;

	for (CIBXML_EACH(node, cibxml_child(r->configuration, "nodes"), "node")) {
		const char *name = cibxml_attribute(node, "uname");

		if (name == NULL || cibxml_has(node, "type", "remote"))
			continue;
		switch (cibdevice_effect_on(r->ids, r->configuration, node)) {
		case CIBDEVICE_STOPS:
			count++;
			break;
		case CIBDEVICE_LEAVES_RUNNING:
			(void)snprintf(r->reason, CIBFENCE_REASON_SIZE,
				       "fencing may leave %.100s running", name);
			return false;
		case CIBDEVICE_FAILS:
		case CIBDEVICE_CONFIRMS:
			(void)snprintf(r->reason, CIBFENCE_REASON_SIZE,
				       "no fence device can force %.100s off", name);
			return false;
		}
	}
	if (count == 0)
		(void)snprintf(r->reason, CIBFENCE_REASON_SIZE, "the CIB has no nodes");
	return count != 0;
}

static bool cibfence_waives_fencing(const struct reading *r, const xmlNode *owner)
{
	return cibfence_may_be(r, owner, "meta_attributes", "requires", value_needs_no_fencing);
}

/* A resource inherits `requires` from its group, clone or bundle, and then from rsc_defaults. */
static bool cibfence_starts_unfenced(const struct reading *r, const xmlNode *rsc)
{
	for (; !cibxml_is(rsc, "resources"); rsc = rsc->parent) {
		if (cibfence_waives_fencing(r, rsc) ||
		    cibfence_waives_fencing(r, cibxml_template(r->ids, rsc)))
			return true;
		if (cibxml_setting(r->ids, rsc, "meta_attributes", "requires", NULL) != NULL)
			return false;
	}
	return cibfence_waives_fencing(r, cibxml_child(r->configuration, "rsc_defaults"));
}

static bool cibfence_resources_hold(const struct reading *r)
{
	const xmlNode *resources = cibxml_child(r->configuration, "resources");

	for (const xmlNode *n = resources; n != NULL; n = cibxml_walk(resources, n)) {
		const char *id = cibxml_id(n);

		if (id == NULL || (!cibxml_is(n, "primitive") && !cibxml_is(n, "bundle")))
			continue;
		if (cibdevice_is(r->ids, n) || !cibfence_starts_unfenced(r, n))
			continue;
		(void)snprintf(r->reason, CIBFENCE_REASON_SIZE,
			       "resource %.100s does not require fencing", id);
		return false;
	}
	return true;
}

struct cibfence cibfence_decide(const char *path)
{
	struct cibfence result = { 0 };
	xmlNode *cib = cibxml_read(path);
	struct reading r = { .configuration = cibxml_child(cib, "configuration"),
			     .reason = result.reason };

	r.ids = cibxml_index(r.configuration);
	result.known = cibxml_is(cib, "cib") && r.configuration != NULL && r.ids != NULL;
	if (result.known)
		result.fences_first = cibfence_properties_hold(&r) && cibfence_nodes_hold(&r) &&
				      cibfence_resources_hold(&r);
	else
		(void)snprintf(r.reason, CIBFENCE_REASON_SIZE, "no CIB can be read from %.100s",
			       path);
	xmlHashFree(r.ids, NULL);
	cibxml_free(cib);
	return result;
}
