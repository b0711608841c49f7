/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/fencing/device.h"

#include "cib/location.h"

/* Any other agent is assumed to reset the node or to switch it off. */
static const struct {
	const char *type;
	enum cibdevice_effect effect;
} cibdevice_agents[] = {
	/* These only cut the node off from its storage or from a network. */
	{ "fence_aws_vpc_net", CIBDEVICE_LEAVES_RUNNING },
	{ "fence_brocade", CIBDEVICE_LEAVES_RUNNING },
	{ "fence_cisco_mds", CIBDEVICE_LEAVES_RUNNING },
	{ "fence_ifmib", CIBDEVICE_LEAVES_RUNNING },
	{ "fence_mpath", CIBDEVICE_LEAVES_RUNNING },
	{ "fence_sanbox2", CIBDEVICE_LEAVES_RUNNING },
	{ "fence_scsi", CIBDEVICE_LEAVES_RUNNING },
	/* A node that has lost the disk of sbd runs for as long as it is clean and has quorum. */
	{ "external/sbd", CIBDEVICE_LEAVES_RUNNING },
	{ "fence_sbd", CIBDEVICE_LEAVES_RUNNING },
	/* These do nothing to the node. */
	{ "fence_dummy", CIBDEVICE_LEAVES_RUNNING },
	{ "fence_heuristics_ping", CIBDEVICE_LEAVES_RUNNING },
	{ "fence_watchdog", CIBDEVICE_LEAVES_RUNNING },
	{ "null", CIBDEVICE_LEAVES_RUNNING },
	/* These need the node's help. */
	{ "external/kdumpcheck", CIBDEVICE_CONFIRMS },
	{ "fence_kdump", CIBDEVICE_CONFIRMS },
	{ "fence_qarb", CIBDEVICE_CONFIRMS },
	{ "suicide", CIBDEVICE_CONFIRMS },
};

bool cibdevice_is(xmlHashTable *ids, const xmlNode *rsc)
{
	return cibxml_is(rsc, "primitive") &&
	       cibxml_has(cibxml_agent(ids, rsc), "class", "stonith");
}

static const char *cibdevice_parameter(const struct cibdevice *d, const char *name)
{
	return cibxml_setting(d->ids, d->rsc, "instance_attributes", name, nullptr);
}

static const char *cibdevice_meta(const struct cibdevice *d, const char *name)
{
	return cibxml_meta(d->ids, d->configuration, d->rsc, name, nullptr);
}

bool cibdevice_has_agent(const struct cibdevice *d, const char *type)
{
	return cibxml_has(cibxml_agent(d->ids, d->rsc), "type", type);
}

bool cibdevice_is_disabled(const struct cibdevice *d)
{
	return cibvalue_is(cibdevice_meta(d, "target-role"), "Stopped");
}

bool cibdevice_needs_crash(const struct cibdevice *d)
{
	return cibdevice_has_agent(d, "fence_kdump") ||
	       cibdevice_has_agent(d, "external/kdumpcheck");
}

enum cibdevice_effect cibdevice_effect_of(const struct cibdevice *d)
{
	/* With this parameter, fence_qarb takes a silent node for dead. */
	const char *unsafe = cibdevice_parameter(d, "unsafe_silence");

	if (unsafe != nullptr && cibvalue_truth(unsafe) != 0)
		return CIBDEVICE_LEAVES_RUNNING;
	if (cibvalue_is(cibdevice_meta(d, "provides"), "unfencing"))
		return CIBDEVICE_LEAVES_RUNNING;
	for (size_t i = 0; i < ARRAY_SIZE(cibdevice_agents); i++)
		if (cibdevice_has_agent(d, cibdevice_agents[i].type))
			return cibdevice_agents[i].effect;
	return CIBDEVICE_STOPS;
}

/* in: kind, the element name of the sets. */
static bool cibdevice_has_rule_for(const struct cibdevice *d, const char *kind, const char *name)
{
	const xmlNode *owners[] = { d->rsc, cibxml_template(d->ids, d->rsc), d->rsc->parent };

	for (size_t i = 0; i < ARRAY_SIZE(owners); i++) {
		for (CIBXML_EACH(n, owners[i], kind)) {
			const xmlNode *set = cibxml_resolve(d->ids, n);

			if (cibxml_child(set, "rule") != nullptr &&
			    cibxml_pair_in_set(d->ids, set, name) != nullptr)
				return true;
		}
	}
	return false;
}

/* ---- the nodes that it fences ---- */

static bool cibdevice_is_name(const char *text, size_t length, const char *name)
{
	return length == strlen(name) && strncasecmp(text, name, length) == 0;
}

/* In pcmk_host_list, the two characters "\n" also separate names. A name ends at the first
 * character that is not valid in a host name. */
static bool cibdevice_list_has(const char *list, const char *name)
{
	/* The fencer takes a list with one of these words for an agent's error message. */
	if (list == nullptr || strstr(list, "invalid") != nullptr ||
	    strstr(list, "variable") != nullptr)
		return false;
	for (const char *at = list; *at != 0; at++) {
		bool after_separator = at == list || strchr(" \t\r\n,;", at[-1]) != nullptr;
		bool after_escape = at - list >= 2 && strncmp(at - 2, "\\n", 2) == 0;

		if ((after_separator || after_escape) &&
		    cibdevice_is_name(at, strspn(at, LETTERS_AND_DIGITS "_-."), name))
			return true;
	}
	return false;
}

/* The entries of pcmk_host_map are NAME:PORT or NAME=PORT. A comma separates ports, not entries.
 * The fencer also accepts a port as the name of a node. */
static bool cibdevice_map_has(const char *map, const char *name)
{
	while (map != nullptr && *map != 0) {
		size_t entry = strcspn(map, "; \t"), key = strcspn(map, ":=");
		bool valid = key != 0 && key + 1 < entry;

		if (valid && cibdevice_is_name(map, key, name))
			return true;
		if (valid && cibdevice_is_name(map + key + 1, entry - key - 1, name))
			return true;
		map += entry;
		map += strspn(map, "; \t");
	}
	return false;
}

enum cibdevice_answer cibdevice_covers(const struct cibdevice *d, const char *node)
{
	static const char *const names[] = { "pcmk_host_check", "pcmk_host_list", "pcmk_host_map" };
	const char *check = cibdevice_parameter(d, "pcmk_host_check");
	const char *list = cibdevice_parameter(d, "pcmk_host_list");
	const char *map = cibdevice_parameter(d, "pcmk_host_map");

	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		if (cibdevice_has_rule_for(d, "instance_attributes", names[i]))
			return CIBDEVICE_UNCHECKED;
	if (check == nullptr)
		check = list != nullptr || map != nullptr ? "static-list" : "dynamic-list";
	if (cibvalue_is(check, "none"))
		return CIBDEVICE_YES;
	if (cibvalue_is(check, "dynamic-list") || cibvalue_is(check, "status"))
		return CIBDEVICE_IF_LISTED;
	if (!cibvalue_is(check, "static-list"))
		return CIBDEVICE_NO;
	if (cibdevice_list_has(list, node) || cibdevice_map_has(map, node))
		return CIBDEVICE_YES;
	return CIBDEVICE_NO;
}

/* ---- the nodes that may use it ---- */

/* The fencer drops a device for which its node has a negative score, or none in an opt-in cluster.
 */
enum cibdevice_answer cibdevice_is_allowed(const struct cibdevice *d, const char *node)
{
	const char *symmetric = cibxml_property(cibxml_child(d->configuration, "crm_config"),
						"cluster_property_set", "symmetric-cluster");
	bool has_score = cibvalue_truth(symmetric) != 0, may_have_score = has_score;
	bool doubtful = cibdevice_has_rule_for(d, "meta_attributes", "target-role");

	if (cibdevice_is_disabled(d) && !doubtful)
		return CIBDEVICE_NO;
	for (CIBXML_EACH(n, cibxml_child(d->configuration, "constraints"), "rsc_location")) {
		bool certain;
		int score;

		if (!ciblocation_may_concern(d->ids, n, d->rsc))
			continue;
		if (!ciblocation_applies(n, node, true)) {
			doubtful = doubtful || cibxml_has(n, "resource-discovery", "exclusive");
			continue;
		}
		certain = ciblocation_concerns(n, d->rsc) && ciblocation_applies(n, node, false);
		score = ciblocation_lowest_score(n);
		if (certain && score == -CIBVALUE_INFINITY)
			return CIBDEVICE_NO;
		doubtful = doubtful || score < 0;
		has_score = has_score || certain;
		may_have_score = true;
	}
	if (!may_have_score)
		return CIBDEVICE_NO;
	return has_score && !doubtful ? CIBDEVICE_YES : CIBDEVICE_UNCHECKED;
}
