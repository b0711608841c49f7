/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/cluster_state.h"

#include <string.h>

#include "fence-bridge/cibnode.h"
#include "fence-bridge/cibvalue.h"
#include "fence-bridge/cibxml.h"

enum { CLUSTER_STATE_STONITH_TIMEOUT_MS = 60000 }; /* Pacemaker's default */

static const char *cluster_state_property(const xmlNode *crm_config, const char *name)
{
	return cibxml_property(crm_config, "cluster_property_set", name);
}

const struct cibnode *cluster_state_find(const struct cluster_state *f, const char *name)
{
	for (uint32_t i = 0; i < f->node_count; i++)
		if (strcmp(f->node[i].name, name) == 0)
			return &f->node[i];
	return NULL;
}

static void cluster_state_read_nodes(const xmlNode *cib, struct cluster_state *f)
{
	struct cibusage_cluster cluster;

	cibusage_open(&cluster, cib);
	for (CIBXML_EACH(n, cibxml_child(cluster.configuration, "nodes"), "node")) {
		const char *uname = cibxml_attribute(n, "uname");
		const char *type = cibxml_attribute(n, "type");

		if (uname == NULL || strlen(uname) >= NAME_SIZE || f->node_count == NODES_MAX)
			continue;
		/* Skip remote and guest nodes, which are not members of corosync. */
		if (type != NULL && strcmp(type, "member") != 0 && strcmp(type, "normal") != 0)
			continue;
		cibnode_read(&cluster, n, &f->node[f->node_count++]);
	}
	cibusage_close(&cluster);
}

void cluster_state_read(const xmlNode *cib, struct cluster_state *f)
{
	const xmlNode *configuration = cibxml_child(cib, "configuration");
	const xmlNode *sets = cibxml_child(configuration, "crm_config");
	const char *timeout = cluster_state_property(sets, "fencing-timeout");
	long long timeout_ms;

	memset(f, 0, sizeof(*f));
	if (!cibxml_is(cib, "cib") || configuration == NULL)
		return;
	/* Pacemaker before 3.0.2 reads only the old name, later versions prefer the new one, and
	 * during an upgrade either may decide. So each name can switch fencing off. */
	f->off_by_new_name = cibvalue_truth(cluster_state_property(sets, "fencing-enabled")) == 0;
	f->stonith_enabled = !f->off_by_new_name &&
			     cibvalue_truth(cluster_state_property(sets, "stonith-enabled")) != 0;
	f->maintenance = cibvalue_truth(cluster_state_property(sets, "maintenance-mode")) == 1;
	timeout_ms = cibvalue_ms(timeout != NULL ? timeout
						 : cluster_state_property(sets, "stonith-timeout"));
	f->stonith_timeout_ms = timeout_ms > 0 && timeout_ms < 86400000
					? (uint32_t)timeout_ms
					: CLUSTER_STATE_STONITH_TIMEOUT_MS;
	cluster_state_read_nodes(cib, f);
	f->known = true;
}
