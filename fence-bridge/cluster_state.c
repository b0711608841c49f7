/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/cibfacts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fence-bridge/cibnode.h"
#include "fence-bridge/cibvalue.h"
#include "fence-bridge/cibxml.h"

enum { CLUSTER_STATE_STONITH_TIMEOUT_MS = 60000 }; /* Pacemaker's default */

/* Read a cluster property that Pacemaker 3.0.2 has renamed. The old name counts if no set has the
 * new one. */
static const char *cluster_state_renamed(const xmlNode *sets, const char *name,
					 const char *old_name)
{
	const char *value = cibxml_property(sets, "cluster_property_set", name);

	return value != NULL ? value : cibxml_property(sets, "cluster_property_set", old_name);
}

/* For a cluster property that is on by default. Pacemaker ignores a value that is no boolean. */
static bool cluster_state_is_off(const xmlNode *sets, const char *name)
{
	return cibvalue_truth(cibxml_property(sets, "cluster_property_set", name)) == 0;
}

static struct cibnode *cluster_state_node(struct cluster_state *f, const char *uname)
{
	for (uint32_t i = 0; i < f->node_count; i++)
		if (strcmp(f->node[i].name, uname) == 0)
			return &f->node[i];
	return NULL;
}

static void cluster_state_read_nodes(const xmlNode *cib, struct cluster_state *f)
{
	struct cibusage_cluster cluster;

	cibusage_open(&cluster, cib);
	for (CIBXML_EACH(n, cibxml_child(cluster.configuration, "nodes"), "node")) {
		const char *uname = cibxml_attribute(n, "uname");
		const char *id = cibxml_id(n);
		const char *type = cibxml_attribute(n, "type");
		struct cibnode *fact;

		if (uname == NULL || strlen(uname) >= NAME_SIZE || f->node_count == NODES_MAX)
			continue;
		/* Skip remote and guest nodes: they are no members of corosync. */
		if (type != NULL && strcmp(type, "member") != 0 && strcmp(type, "normal") != 0)
			continue;
		fact = &f->node[f->node_count++];
		(void)snprintf(fact->name, sizeof(fact->name), "%s", uname);
		fact->node_id = id == NULL ? 0 : (uint32_t)strtoul(id, NULL, 10);
		fact->maintenance = f->maintenance ||
				    cibvalue_truth(cibxml_property(n, "instance_attributes",
								   "maintenance")) == 1;
		fact->serving = cibnode_serving(&cluster, n);
	}
	cibusage_close(&cluster);
}

static void cluster_state_read_state(const xmlNode *state, bool all_maintained,
				     struct cibnode *fact)
{
	const xmlNode *transient = cibxml_child(state, "transient_attributes");
	const char *expected = cibxml_attribute(state, "expected");
	const char *shutdown = cibxml_property(transient, "instance_attributes", "shutdown");
	const char *maintenance = cibxml_property(transient, "instance_attributes", "maintenance");

	/* An attribute that lasts until the next boot comes first for Pacemaker, whatever its
	 * value is. */
	if (maintenance != NULL)
		fact->maintenance = all_maintained || cibvalue_truth(maintenance) == 1;
	fact->shutting_down = shutdown != NULL && strtoll(shutdown, NULL, 10) > 0;
	/* If a controller has crashed, it is still expected, and Pacemaker fences the node
	 * itself. */
	fact->controller_left = !cibvalue_online(cibxml_attribute(state, "crmd")) &&
				(expected == NULL || strcmp(expected, "member") != 0);
}

void cluster_state_read(xmlNode *cib, struct cluster_state *f)
{
	const xmlNode *configuration;
	const xmlNode *status;
	const xmlNode *properties;
	long long timeout_ms;

	memset(f, 0, sizeof(*f));
	if (!cibxml_is(cib, "cib"))
		return;
	configuration = cibxml_child(cib, "configuration");
	if (configuration == NULL)
		return;
	properties = cibxml_child(configuration, "crm_config");
	/* Pacemaker before 3.0.2 reads only the old name, later ones prefer the new one, and
	 * during an upgrade either may decide. So each name can switch fencing off. */
	f->off_by_new_name = cluster_state_is_off(properties, "fencing-enabled");
	f->stonith_enabled = !f->off_by_new_name &&
			     !cluster_state_is_off(properties, "stonith-enabled");
	f->maintenance = cibvalue_truth(cibxml_property(properties, "cluster_property_set",
							"maintenance-mode")) == 1;
	timeout_ms = cibvalue_ms(
		cluster_state_renamed(properties, "fencing-timeout", "stonith-timeout"));
	f->stonith_timeout_ms = timeout_ms > 0 && timeout_ms < 86400000
					? (uint32_t)timeout_ms
					: CLUSTER_STATE_STONITH_TIMEOUT_MS;
	cluster_state_read_nodes(cib, f);
	status = cibxml_child(cib, "status");
	for (uint32_t i = 0; i < f->node_count; i++)
		f->node[i].controller_left = true; /* unless its state says something else */
	for (CIBXML_EACH(n, status, "node_state")) {
		const char *uname = cibxml_attribute(n, "uname");
		struct cibnode *fact = uname == NULL ? NULL : cluster_state_node(f, uname);

		if (fact != NULL)
			cluster_state_read_state(n, f->maintenance, fact);
	}
	f->known = true;
}
