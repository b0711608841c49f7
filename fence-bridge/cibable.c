/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/cibable.h"

#include "fence-bridge/cibvalue.h"

struct cibable {
	const struct cibload_cluster *c;
	const struct _xmlNode *properties;
	const struct _xmlNode *node, *transient; /* parents of its sets of attributes */
};

static const char *cibable_property(const struct cibable *a, const char *name)
{
	return cibxml_setting(a->c->ids, a->properties, "cluster_property_set", name);
}

/* An attribute that lasts until the next boot comes first, whatever its value is. */
static const char *cibable_attribute(const struct cibable *a, const char *name)
{
	const char *value = cibxml_setting(a->c->ids, a->transient, "instance_attributes", name);

	return value != NULL ? value
			     : cibxml_setting(a->c->ids, a->node, "instance_attributes", name);
}

static int cibable_health_score(const struct cibable *a, const char *strategy, const char *value)
{
	bool only_green = strcasecmp(strategy, "only-green") == 0;
	bool fixed = only_green || strcasecmp(strategy, "migrate-on-red") == 0;

	if (strcasecmp(value, "red") == 0) {
		value = fixed ? NULL : cibable_property(a, "node-health-red");
		return value == NULL ? -CIBVALUE_INFINITY : cibvalue_score(value);
	}
	if (strcasecmp(value, "yellow") == 0 && only_green)
		return -CIBVALUE_INFINITY;
	if (strcasecmp(value, "yellow") == 0)
		value = fixed ? NULL : cibable_property(a, "node-health-yellow");
	else if (strcasecmp(value, "green") == 0)
		value = fixed ? NULL : cibable_property(a, "node-health-green");
	return cibvalue_score(value);
}

/* Only -INFINITY bans for certain. Preferences and stickiness can outweigh a finite score. */
static bool cibable_unhealthy(const struct cibable *a)
{
	const struct _xmlNode *owners[] = { a->transient, a->node };
	const char *strategy = cibable_property(a, "node-health-strategy");
	long long sum = 0;

	if (strategy == NULL || strcasecmp(strategy, "none") == 0)
		return false;
	if (strcasecmp(strategy, "progressive") == 0)
		sum = cibvalue_score(cibable_property(a, "node-health-base"));
	for (size_t i = 0; i < 2; i++) {
		for (const struct _xmlNode *n = owners[i]; n != NULL;
		     n = cibxml_walk(owners[i], n)) {
			const char *name = cibxml_attribute(n, "name");
			const char *value = cibxml_attribute(n, "value");
			int score;

			/* Of several nvpairs with one name, only one is in force. */
			if (name == NULL || value == NULL || strncmp(name, "#health", 7) != 0 ||
			    value != cibable_attribute(a, name))
				continue;
			score = cibable_health_score(a, strategy, value);
			if (score == -CIBVALUE_INFINITY)
				return true;
			sum += score;
		}
	}
	return sum <= -CIBVALUE_INFINITY;
}

static enum unable cibable_reason(const struct cibable *a, const struct cibload *load)
{
	if (cibvalue_score(cibable_attribute(a, "shutdown")) != 0)
		return UNABLE_SHUTDOWN;
	if (cibvalue_truth(cibable_attribute(a, "standby")) == 1 || load->failed)
		return UNABLE_STANDBY;
	if (cibvalue_truth(cibable_attribute(a, "maintenance")) == 1)
		return UNABLE_MAINTENANCE;
	return load->tolerant == 0 && cibable_unhealthy(a) ? UNABLE_UNHEALTHY : UNABLE_NO;
}

struct facts_serving cibable_read(const struct cibload_cluster *c, const struct _xmlNode *node)
{
	struct cibable a = { c, cibxml_child(c->configuration, "crm_config"), node, NULL };
	const struct _xmlNode *state = cibxml_child(c->status, "node_state");
	struct facts_serving s = { .sight = FACTS_UNJOINED };
	struct cibload load;
	bool maintenance;

	while (state != NULL && !cibxml_has(state, "id", cibxml_attribute(node, "id")))
		state = cibxml_next(state);
	a.transient = cibxml_child(state, "transient_attributes");
	load = cibload_of(c, state);
	maintenance = cibvalue_truth(cibable_attribute(&a, "maintenance")) == 1 ||
		      cibvalue_truth(cibxml_property(a.properties, "cluster_property_set",
						     "maintenance-mode")) == 1;
	if (cibxml_has(state, "join", "member") && cibvalue_there(cibxml_attribute(state, "crmd")))
		s.sight = load.probed ? FACTS_CLEAR : FACTS_UNPROBED;
	s.unmanaged = maintenance || c->unmanaged;
	s.running = load.running != 0;
	s.detached = s.running && (maintenance || load.unmanaged != 0);
	/* A node serves as long as Pacemaker leaves a service on it. */
	s.unable = s.detached ? UNABLE_NO : cibable_reason(&a, &load);
	s.weight = load.weight;
	return s;
}
