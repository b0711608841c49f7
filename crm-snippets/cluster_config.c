/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/cluster_config.h"

#include <stdlib.h>
#include <string.h>

#include "base/number.h"
#include "cib/property.h"
#include "cib/services.h"

bool cluster_same_name(const char *a, const char *b)
{
	/* Pacemaker's node names are case-insensitive. */
	return cibvalue_is(a, b);
}

xmlNode *cluster_node_element(const xmlNode *parent, const char *key, const char *name)
{
	xmlNode *x = parent != nullptr ? parent->children : nullptr;

	while (x != nullptr && !cluster_same_name(cibxml_attribute(x, key), name))
		x = x->next;
	return x;
}

struct cluster_node *cluster_find_node(const struct cluster_config *cfg, const char *name)
{
	for (ARRAY_EACH(n, cfg->node))
		if (cluster_same_name(n->name, name))
			return n;
	return nullptr;
}

const char *cluster_score_text(int score)
{
	if (score >= SCORE_INFINITY)
		return "INFINITY";
	return score <= -SCORE_INFINITY ? "-INFINITY" : text_make("%d", score);
}

static uint32_t number_of(const char *text)
{
	uint64_t value;

	return text != nullptr && number_read(text, UINT32_MAX, &value) ? (uint32_t)value : 0;
}

static void take_cib_nodes(struct cluster_config *cfg)
{
	for (CIBXML_EACH(x, cibxml_child(cfg->configuration, "nodes"), "node")) {
		const char *name = cibxml_attribute(x, "uname");
		struct cluster_node n = { .name = name, .xml = x, .id = number_of(cibxml_id(x)) };

		if (name != nullptr && !cibxml_has(x, "type", "remote"))
			*ARRAY_APPEND(cfg->node) = n;
	}
}

static const char *corosync_key(const struct cluster_config *cfg, unsigned number, const char *key)
{
	return config_find(&cfg->corosync->items, text_make("nodelist.node.%u.%s", number, key));
}

/* Match corosync's nodes with those of the CIB by id, or by name if no id matches. The rule
 * node-names must also see those that qarbd refuses, so this reads the keys. */
static void read_corosync_nodes(struct cluster_config *cfg)
{
	for (unsigned i = 0;; i++) {
		const char *name = corosync_key(cfg, i, "name");
		uint32_t id = number_of(corosync_key(cfg, i, "nodeid"));
		struct cluster_node *n = nullptr;

		if (name == nullptr && id == 0 && corosync_key(cfg, i, "ring0_addr") == nullptr)
			return;
		if (name == nullptr)
			cfg->nameless_count++;
		for (size_t k = 0; k < array_count(cfg->node) && id != 0 && n == nullptr; k++)
			/* NOLINTNEXTLINE(*.NullDereference): without an array, the count is 0. */
			if (cfg->node[k].id == id)
				n = &cfg->node[k];
		if (n == nullptr && name != nullptr)
			n = cluster_find_node(cfg, name);
		if (n == nullptr && name == nullptr)
			continue;
		if (n == nullptr) {
			n = ARRAY_APPEND(cfg->node);
			n->name = name;
		}
		if (n->id == 0)
			n->id = id;
		n->corosync_name = name;
		n->corosync_id = id;
		n->in_corosync = true;
	}
}

/* With a qnetd, the file does not show which program is the device. Only a pair can have qarbd. */
static bool device_is_qarb(const struct corosync_conf *file)
{
	if (config_suits_qdevice(&file->items))
		return file->parsed.nodes.count <= QNETD_NODES_MAX;
	return config_model_is_supported(&file->items);
}

static void read_device(struct cluster_config *cfg)
{
	const struct config *c = &cfg->corosync->parsed;

	cfg->model = config_find(&cfg->corosync->items, "quorum.device.model");
	if (cfg->model == nullptr)
		return;
	cfg->tie_highest = c->policy.tie_breaker == TIE_HIGHEST;
	cfg->tie_node = c->policy.tie_node_id;
	cfg->qarb = device_is_qarb(cfg->corosync);
	if (!cfg->qarb)
		return;
	cfg->workload = c->policy.workload;
	cfg->workload_auto = c->policy.workload_auto;
	cfg->end_consensus = c->policy.end_consensus;
	cfg->watchdog_resets = c->watchdog[0] != 0 && c->policy.on_poison != SELF_STOP;
}

void cluster_load(struct cluster_config *cfg)
{
	xmlHashFree(cfg->by_id, nullptr);
	*cfg = (struct cluster_config){ .cib = cfg->cib, .corosync = cfg->corosync };
	cfg->configuration = dom_find(cfg->cib, "configuration");
	cfg->resources = cibxml_child(cfg->configuration, "resources");
	cfg->constraints = cibxml_child(cfg->configuration, "constraints");
	cfg->by_id = cibxml_index(cfg->configuration);
	if (cfg->by_id == nullptr)
		abort();
	for (xmlNode *x = cfg->resources; x != nullptr; x = cibxml_walk(cfg->resources, x)) {
		cfg->primitive_count += cibxml_is(x, "primitive");
		if (x->parent != cfg->resources || cluster_resource(cfg, cibxml_id(x)) != x ||
		    !cluster_has_service(cfg, x))
			continue;
		*ARRAY_APPEND(cfg->service) = x;
		cfg->has_promotable |= cluster_is_promotable(cfg, x);
	}
	take_cib_nodes(cfg);
	if (cfg->corosync != nullptr) {
		read_corosync_nodes(cfg);
		read_device(cfg);
	}
}

bool cluster_tie_prefers(const struct cluster_config *cfg, const struct cluster_node *a,
			 const struct cluster_node *b)
{
	if (a->id == 0 || b->id == 0 || cfg->model == nullptr)
		return false;
	if (cfg->tie_node != 0)
		return a->id == cfg->tie_node && b->id != cfg->tie_node;
	return cfg->tie_highest ? a->id > b->id : a->id < b->id;
}

bool cluster_tie_before(const struct cluster_config *cfg, const struct cluster_node *a,
			const struct cluster_node *b)
{
	return cluster_tie_prefers(cfg, a, b) || (!cluster_tie_prefers(cfg, b, a) && a->id < b->id);
}

/* ---- resources, their attributes and cluster properties ---- */

static bool is_resource(const xmlNode *xml)
{
	return cibxml_is(xml, "primitive") || cibxml_is(xml, "group") || cibxml_is(xml, "clone") ||
	       cibxml_is(xml, "master") || cibxml_is(xml, "bundle");
}

xmlNode *cluster_resource(const struct cluster_config *cfg, const char *id)
{
	xmlNode *found = cibxml_find(cfg->by_id, id);

	return is_resource(found) ? found : nullptr;
}

xmlNode *cluster_outermost(xmlNode *rsc)
{
	while (rsc != nullptr && is_resource(rsc->parent))
		rsc = rsc->parent;
	return rsc;
}

const char *cluster_property(const struct cluster_config *cfg, const char *name,
			     const char **xml_id)
{
	struct cibproperty p = cibproperty_get(cfg->by_id, cfg->configuration, name);

	if (xml_id != nullptr)
		*xml_id = p.xml_id;
	return p.value;
}

const char *cluster_property_name(const struct cluster_config *cfg, const char *name)
{
	return cibproperty_get(cfg->by_id, cfg->configuration, name).name;
}

const char *cluster_parameter(const struct cluster_config *cfg, const xmlNode *rsc,
			      const char *name, const char **xml_id)
{
	return cibxml_setting(cfg->by_id, rsc, "instance_attributes", name, xml_id);
}

const char *cluster_own_meta(const struct cluster_config *cfg, const xmlNode *rsc, const char *name,
			     const char **xml_id)
{
	return cibxml_setting(cfg->by_id, rsc, "meta_attributes", name, xml_id);
}

const char *cluster_meta(const struct cluster_config *cfg, const xmlNode *rsc, const char *name,
			 const char **xml_id)
{
	return cibxml_meta(cfg->by_id, cfg->configuration, rsc, name, xml_id);
}

int cluster_stickiness(const struct cluster_config *cfg, xmlNode *rsc)
{
	int total = 0;

	if (cibxml_is(rsc, "bundle"))
		return cibvalue_score(cluster_meta(cfg, rsc, "resource-stickiness", nullptr));
	for (DOM_EACH(x, rsc, "primitive"))
		total += cibvalue_score(cluster_meta(cfg, x, "resource-stickiness", nullptr));
	return total;
}

bool cluster_agent_has(const struct cluster_config *cfg, const xmlNode *rsc, const char *name,
		       const char *value)
{
	bool own = cibxml_attribute(rsc, "type") != nullptr;

	return cibxml_has(own ? rsc : cibxml_template(cfg->by_id, rsc), name, value);
}

bool cluster_is_workload(const struct cluster_config *cfg, const xmlNode *rsc)
{
	return cluster_agent_has(cfg, rsc, "provider", "qarb") &&
	       cluster_agent_has(cfg, rsc, "type", "workload");
}

bool cluster_has_service(const struct cluster_config *cfg, xmlNode *rsc)
{
	for (const xmlNode *x = rsc; x != nullptr; x = cibxml_walk(rsc, x))
		if (cibservices_is_service(cfg->by_id, x))
			return true;
	return false;
}

bool cluster_is_cloned(const xmlNode *rsc)
{
	for (const xmlNode *x = rsc; x != nullptr; x = x->parent)
		if (cibxml_is(x, "clone") || cibxml_is(x, "master") || cibxml_is(x, "bundle"))
			return true;
	return false;
}

bool cluster_is_promotable(const struct cluster_config *cfg, const xmlNode *rsc)
{
	while (is_resource(rsc) && !cibxml_is(rsc, "clone") && !cibxml_is(rsc, "master"))
		rsc = rsc->parent;
	return is_resource(rsc) &&
	       (cibxml_is(rsc, "master") ||
		cibvalue_truth(cluster_own_meta(cfg, rsc, "promotable", nullptr)) == 1);
}

bool cluster_is_promoted(const char *role)
{
	return cibvalue_is(role, "Promoted") || cibvalue_is(role, "Master");
}

bool cluster_is_only_in_cib(const struct cluster_config *cfg, const struct cluster_node *n)
{
	for (ARRAY_EACH(other, cfg->node))
		if (other->in_corosync)
			return !n->in_corosync;
	return false;
}

bool cluster_is_renamed(const struct cluster_node *n)
{
	return n->corosync_name != nullptr && !cluster_same_name(n->name, n->corosync_name);
}

bool cluster_is_renumbered(const struct cluster_node *n)
{
	return n->corosync_id != 0 && n->corosync_id != n->id;
}
