/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The vote says who may go on, not that the other has stopped: only fencing does. */
#include <regex.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "crm-snippets/rules/rules.h"

/* What is meant for one node. */
struct fencing {
	struct fact_list device; /* that may fence it */
	struct fact_list level;	 /* if it has any, nothing outside them is used */
	size_t qarb_devices;	 /* of the agent fence_qarb */
};

/* Is a name a whole word of a list?  A map's words are NAME:PORT. */
static bool list_has(const char *list, const char *name, bool map)
{
	static const char gaps[] = " \t\n,;";
	size_t length = strlen(name);

	while (*list != 0) {
		size_t word = strcspn(list, gaps);
		size_t key = map ? strcspn(list, ":") : word;

		if (key > word)
			key = word;
		if (key == length && strncasecmp(list, name, length) == 0)
			return true;
		list += word;
		list += strspn(list, gaps);
	}
	return false;
}

static const char *parameter(const struct facts *f, const xmlNode *device, const char *name)
{
	return facts_nvpair(f, device, "instance_attributes", name, NULL);
}

static bool device_may_fence(const struct facts *f, const xmlNode *device, const char *node)
{
	const char *list = parameter(f, device, "pcmk_host_list");
	const char *map = parameter(f, device, "pcmk_host_map");
	const char *check = parameter(f, device, "pcmk_host_check");
	const char *role = facts_meta(f, device, "target-role", NULL);

	if (role != NULL && strcasecmp(role, "Stopped") == 0)
		return false;
	if (check != NULL && strcmp(check, "none") == 0)
		return true;
	if (list == NULL && map == NULL)
		return check == NULL || strcmp(check, "static-list") != 0;
	if (check != NULL && strcmp(check, "static-list") != 0)
		return true; /* the device itself is asked */
	return (list != NULL && list_has(list, node, false)) ||
	       (map != NULL && list_has(map, node, true));
}

static bool level_is_for(const xmlNode *level, const char *node)
{
	const char *target = facts_attribute(level, "target");
	const char *pattern = facts_attribute(level, "target-pattern");
	regex_t regex;
	bool matches;

	if (target != NULL)
		return facts_name_is(target, node);
	/* Levels by node attribute are decided at run time. */
	if (pattern == NULL || regcomp(&regex, pattern, REG_EXTENDED | REG_ICASE | REG_NOSUB) != 0)
		return false;
	matches = regexec(&regex, node, 0, NULL, 0) == 0;
	regfree(&regex);
	return matches;
}

/* Is a device in one of these levels? */
static bool levels_name(const struct fact_list *level, const char *device)
{
	for (size_t i = 0; i < level->count; i++) {
		const char *devices = facts_attribute(level->node[i], "devices");

		if (devices != NULL && list_has(devices, device, false))
			return true;
	}
	return false;
}

/* What only a device itself knows (dynamic lists) counts as "may". */
static struct fencing fencing_of(const struct facts *f, const char *node)
{
	const xmlNode *levels = facts_section(f, "fencing-topology");
	struct fencing x = { .qarb_devices = 0 };

	for (xmlNode *l = levels != NULL ? levels->children : NULL; l != NULL; l = l->next)
		if (facts_is_named(l, "fencing-level") && level_is_for(l, node))
			facts_list_add(&x.level, l);
	for (size_t i = 0; i < f->primitive.count; i++) {
		xmlNode *device = f->primitive.node[i];

		/* fence_kdump only finds out that a node is writing its memory to a disk. */
		if (!facts_is_agent(f, device, "stonith:") ||
		    facts_is_agent(f, device, "stonith:fence_kdump") ||
		    !device_may_fence(f, device, node) ||
		    (x.level.count != 0 && !levels_name(&x.level, facts_xml_id(device))))
			continue;
		facts_list_add(&x.device, device);
		x.qarb_devices += facts_is_agent(f, device, "stonith:fence_qarb");
	}
	return x;
}

static bool is_watchdog_off(const char *timeout)
{
	return timeout != NULL && timeout[0] != '-' && cibvalue_ms(timeout) <= 0;
}

/* Watchdog self-fencing (sbd) stands in for a device, unless either name switches it off. */
static bool is_by_watchdog(const struct facts *f)
{
	const char *timeout = facts_property(f, "fencing-watchdog-timeout", NULL);
	const char *old = facts_property(f, "stonith-watchdog-timeout", NULL);

	return cibvalue_truth(facts_property(f, "have-watchdog", NULL)) == 1 &&
	       (timeout != NULL || old != NULL) && !is_watchdog_off(timeout) &&
	       !is_watchdog_off(old);
}

/* Look at the fencing of each node of the CIB, unless it is switched off.  judge: returns what is
 * wrong with it, a new finding, or NULL. */
static void judge_nodes(const struct facts *f,
			struct finding *(*judge)(const struct fact_node *n, const struct fencing *x,
						 struct findings *out),
			struct findings *out)
{
	const char *name, *value;

	for (size_t i = 0; i < f->node_count && facts_is_fenced(f, &name, &value, NULL); i++) {
		struct fencing x = fencing_of(f, f->node[i].name);
		struct finding *found = f->node[i].in_cib ? judge(&f->node[i], &x, out) : NULL;

		for (size_t k = 0; k < x.device.count && found != NULL; k++)
			finding_add_id(found, facts_xml_id(x.device.node[k]));
		for (size_t k = 0; k < x.level.count && found != NULL; k++)
			finding_add_id(found, facts_xml_id(x.level.node[k]));
		free(x.device.node);
		free(x.level.node);
	}
}

/* A node that nothing can fence blocks the recovery of everything that ran on it. */
static struct finding *judge_none(const struct fact_node *n, const struct fencing *x,
				  struct findings *out)
{
	struct finding *found;

	if (x->device.count != 0)
		return NULL;
	found = finding_new(out, SEVERITY_ERROR, n->xml_id);
	finding_set_reason(found,
			   "no fencing device %s %s: when it fails, its services are never "
			   "recovered",
			   x->level.count != 0 ? "of its levels can fence" : "can fence", n->name);
	finding_set_remedy(found, "add a device whose pcmk_host_list or pcmk_host_map names %s",
			   n->name);
	return found;
}

/* fence_qarb asks the victim to reset itself and waits for its watchdog: good as a last level, no
 * replacement for a device that cuts the power from outside. */
static struct finding *judge_qarb(const struct fact_node *n, const struct fencing *x,
				  struct findings *out)
{
	struct finding *found;

	if (x->device.count == 0 || x->device.count != x->qarb_devices)
		return NULL;
	found = finding_new(out, SEVERITY_WARNING, n->xml_id);
	finding_set_reason(found,
			   "fence_qarb is all that fences %s; the old rule holds: \"a watchdog is "
			   "not fencing\"",
			   n->name);
	finding_set_remedy(found,
			   "fence %s at level 1 by a device outside of it (IPMI, PDU, hypervisor) "
			   "and keep fence_qarb for level 2",
			   n->name);
	return found;
}

void node_unfenced_judge(struct facts *f, struct findings *out)
{
	if (!is_by_watchdog(f))
		judge_nodes(f, judge_none, out);
}

void fence_qarb_alone_judge(struct facts *f, struct findings *out)
{
	judge_nodes(f, judge_qarb, out);
}

void stonith_disabled_judge(struct facts *f, struct findings *out)
{
	const char *name, *value, *id;
	struct finding *x;

	if (facts_is_fenced(f, &name, &value, &id))
		return;
	x = finding_new(out, SEVERITY_ERROR, id);
	finding_set_reason(x,
			   "%s=%s: services are started on the winner's side before the "
			   "loser is known to have stopped",
			   name, value);
	finding_set_remedy(x, "configure fencing devices and remove %s", name);
}
