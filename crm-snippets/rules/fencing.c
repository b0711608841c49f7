/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Rules about fencing. The vote decides who may continue; only fencing proves that the others have
 * stopped. */
#include <regex.h>
#include <string.h>
#include <strings.h>

#include "crm-snippets/rules/rules.h"

/* How one node can be fenced. */
struct fencing {
	xmlNode **device;    /* the devices that may be able to fence it */
	xmlNode *stopped;    /* a device that could do so if it were not stopped, or NULL */
	xmlNode **level;     /* its topology levels; if there are any, only their devices count */
	size_t qarb_devices; /* how many of the devices use fence_qarb */
	bool refusing;	     /* a fence_qarb is left out, because it would refuse */
};

static bool is_name(const char *text, size_t length, const char *name)
{
	return length == strlen(name) && strncasecmp(text, name, length) == 0;
}

/* Parse a list as the fencer parses pcmk_host_list: "\n" also separates names, and a name ends at
 * the first character that is not valid in a host name. */
static bool list_has(const char *list, const char *name)
{
	while (*list != 0) {
		size_t length = strspn(list, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_-.");

		if (is_name(list, length, name))
			return true;
		while (*list != 0 && strchr(" \t\r\n,;", *list) == NULL &&
		       strncmp(list, "\\n", 2) != 0)
			list++;
		list += *list == '\\' ? 2 : *list != 0;
	}
	return false;
}

/* The entries of pcmk_host_map are NAME:PORT or NAME=PORT. A comma separates ports, not entries.
 * The fencer also accepts a port as the name of a node. */
static bool map_has(const char *map, const char *name)
{
	for (map += strspn(map, " \t\n"); *map != 0; map += strspn(map, "; \t")) {
		size_t entry = strcspn(map, "; \t");
		size_t key = strcspn(map, ":=");

		if (key != 0 && key + 1 < entry &&
		    (is_name(map, key, name) || is_name(map + key + 1, entry - key - 1, name)))
			return true;
		map += entry;
	}
	return false;
}

static bool device_may_fence(const struct cluster_config *cfg, const xmlNode *device,
			     const char *node)
{
	const char *list = cluster_parameter(cfg, device, "pcmk_host_list", NULL);
	const char *map = cluster_parameter(cfg, device, "pcmk_host_map", NULL);
	const char *check = cluster_parameter(cfg, device, "pcmk_host_check", NULL);

	/* Without a static list, assume that the device can fence every node. */
	if (check == NULL ? list == NULL && map == NULL : strcasecmp(check, "static-list") != 0)
		return check == NULL || cibvalue_is(check, "none") ||
		       cibvalue_is(check, "status") || cibvalue_is(check, "dynamic-list");
	/* The fencer treats a list with one of these words as an agent's error message. */
	if (list != NULL && (strstr(list, "invalid") != NULL || strstr(list, "variable") != NULL))
		list = NULL;
	return (list != NULL && list_has(list, node)) || (map != NULL && map_has(map, node));
}

static bool level_is_for(const xmlNode *level, const char *node)
{
	const char *target = cibxml_attribute(level, "target");
	const char *pattern = cibxml_attribute(level, "target-pattern");
	regex_t regex;
	bool matches;

	if (target != NULL)
		return cluster_same_name(target, node);
	/* Levels that select nodes by attribute are not evaluated here. */
	if (pattern == NULL || regcomp(&regex, pattern, REG_EXTENDED | REG_ICASE | REG_NOSUB) != 0)
		return false;
	matches = regexec(&regex, node, 0, NULL, 0) == 0;
	regfree(&regex);
	return matches;
}

/* Is a device in one of these levels? */
static bool levels_name(xmlNode *const *level, const char *device)
{
	for (size_t i = 0; i < array_count(level); i++) {
		const char *devices = cibxml_attribute(level[i], "devices");

		if (devices != NULL && list_has(devices, device))
			return true;
	}
	return false;
}

/* fence_qarb refuses a node whose silence would prove nothing. */
static bool would_refuse(const struct cluster_config *cfg, const xmlNode *device)
{
	return cluster_agent_has(cfg, device, "type", "fence_qarb") && cfg->corosync != NULL &&
	       !cfg->watchdog_resets &&
	       cibvalue_score(cluster_parameter(cfg, device, "unsafe_silence", NULL)) <= 0;
}

static struct fencing fencing_of(const struct cluster_config *cfg, const char *node)
{
	struct fencing x = { .qarb_devices = 0 };

	for (CIBXML_EACH(l, cibxml_child(cfg->configuration, "fencing-topology"), "fencing-level"))
		if (level_is_for(l, node))
			*ARRAY_APPEND(x.level) = l;
	for (DOM_EACH(device, cfg->resources, "primitive")) {
		/* fence_kdump only detects that a node is writing a crash dump. */
		if (!cluster_agent_has(cfg, device, "class", "stonith") ||
		    cluster_agent_has(cfg, device, "type", "fence_kdump") ||
		    !device_may_fence(cfg, device, node) ||
		    (x.level != NULL && !levels_name(x.level, cibxml_id(device))))
			continue;
		if (cibvalue_is(cluster_meta(cfg, device, "target-role", NULL), "Stopped")) {
			x.stopped = device;
			continue;
		}
		if (would_refuse(cfg, device)) {
			x.refusing = true;
			continue;
		}
		*ARRAY_APPEND(x.device) = device;
		x.qarb_devices += cluster_agent_has(cfg, device, "type", "fence_qarb");
	}
	return x;
}

static bool is_watchdog_off(const char *timeout)
{
	return timeout != NULL && timeout[0] != '-' && cibvalue_ms(timeout) <= 0;
}

/* Does sbd's watchdog replace a fence device? It does not if either timeout property is 0. */
static bool is_by_watchdog(const struct cluster_config *cfg)
{
	const char *timeout = cluster_property(cfg, "fencing-watchdog-timeout", NULL);
	const char *old = cluster_property(cfg, "stonith-watchdog-timeout", NULL);

	return cibvalue_truth(cluster_property(cfg, "have-watchdog", NULL)) == 1 &&
	       (timeout != NULL || old != NULL) && !is_watchdog_off(timeout) &&
	       !is_watchdog_off(old);
}

/* A node that is cut off and has no qarbd keeps its quorum until totem's consensus is over, so sbd
 * does not reset it. The others have the vote long before, and only wait for the timeout. */
void end_consensus_check(struct cluster_config *cfg, struct findings *out)
{
	const char *id, *name = watchdog_timeout_name(cfg);

	if (!cfg->end_consensus || !is_by_watchdog(cfg))
		return;
	(void)cluster_property(cfg, name, &id);
	finding_add(out, SEVERITY_ERROR, id,
		    "end_consensus is on, and %s is set: Pacemaker can take a node for fenced "
		    "while it still runs its services",
		    name);
	finding_remedy(out,
		       "fence with a device and remove %s, or run: qarbctl timing --apply "
		       "--profile=fast",
		       name);
}

/* returns: the property that disables fencing, or NULL. Pacemaker 3.0.2 renamed it, and either name
 * can disable fencing. */
static const char *disabled_by(const struct cluster_config *cfg)
{
	if (cibvalue_truth(cluster_property(cfg, "fencing-enabled", NULL)) == 0)
		return "fencing-enabled";
	if (cibvalue_truth(cluster_property(cfg, "stonith-enabled", NULL)) == 0)
		return "stonith-enabled";
	return NULL;
}

static void advise_start(struct findings *out, const char *device)
{
	finding_remedy(out,
		       "the device %s has the target-role Stopped: run 'pcs stonith enable %s' or "
		       "'crm resource start %s'",
		       device, text_word(device), text_word(device));
}

/* A node that nothing can fence blocks the recovery of everything that ran on it. */
void node_unfenced_check(struct cluster_config *cfg, struct findings *out)
{
	if (disabled_by(cfg) != NULL || is_by_watchdog(cfg))
		return;
	for (ARRAY_EACH(n, cfg->node)) {
		struct fencing x = fencing_of(cfg, n->name);

		if (n->xml == NULL || x.device != NULL)
			continue;
		finding_add(out, SEVERITY_ERROR, cibxml_id(n->xml),
			    "no fencing device %scan fence %s: when it fails, its services are "
			    "never recovered",
			    x.level != NULL ? "in its fencing levels " : "", n->name);
		finding_add_ids(out, x.level);
		if (x.stopped != NULL)
			advise_start(out, cibxml_id(x.stopped));
		else if (x.refusing)
			finding_remedy(out,
				       "fence_qarb needs a watchdog, and the default on_poison: "
				       "read fence_qarb(8), and run 'qarbctl set "
				       "watchdog=/dev/watchdog on_poison=reboot'");
		else
			finding_remedy(
				out, "add a device whose pcmk_host_list or pcmk_host_map names %s",
				n->name);
	}
}

/* fence_qarb asks a node to reset itself and waits for its watchdog. That is a good last level, but
 * it does not replace a device that cuts the power. */
void fence_qarb_alone_check(struct cluster_config *cfg, struct findings *out)
{
	if (disabled_by(cfg) != NULL)
		return;
	for (ARRAY_EACH(n, cfg->node)) {
		struct fencing x = fencing_of(cfg, n->name);

		if (n->xml == NULL || x.device == NULL || array_count(x.device) != x.qarb_devices)
			continue;
		finding_add(
			out, SEVERITY_WARNING, cibxml_id(n->xml),
			"only fence_qarb can fence %s, and it relies on that node's own watchdog",
			n->name);
		finding_add_ids(out, x.device);
		finding_add_ids(out, x.level);
		finding_remedy(out,
			       "fence %s with an external device (IPMI, PDU, hypervisor) at level "
			       "1, and use fence_qarb at level 2",
			       n->name);
	}
}

void stonith_disabled_check(struct cluster_config *cfg, struct findings *out)
{
	const char *name = disabled_by(cfg), *value, *id;

	if (name == NULL)
		return;
	value = cluster_property(cfg, name, &id);
	finding_add(out, SEVERITY_ERROR, id,
		    "%s=%s: after a split, the winner starts services before the loser is "
		    "known to have stopped them",
		    name, value);
	finding_remedy(out, "configure fencing devices and remove %s", name);
}
