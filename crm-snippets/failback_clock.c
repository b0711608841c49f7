/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Compares the clocks of the nodes. A lease gets its date from our clock, but it expires by the
 * clock of the DC, and any node can become the DC.
 *
 * Pacemaker has no query for the time. But each node notes in its own copy of the CIB when it has
 * applied the last change. That is a local time without its zone.
 */
#include "crm-snippets/failback.h"

enum {
	CLOCK_TOLERATED_S = 2,
	CLOCK_ZONE_STEP_S = 900, /* all time zones differ by multiples of this */
};

/* returns: when the node has applied the last change, if it is in our time zone; -1 if unknown. */
static time_t read_last_change(const char *node)
{
	const char *const command[] = {
		"cibadmin", "--query", "--no-children", "--timeout=10", "--node", node, NULL
	};
	struct tm local = { .tm_isdst = -1 };
	int rc;
	xmlNode *cib = runner_read(NULL, command, RUNNER_QUICK | RUNNER_RETURNS, &rc);
	const char *text = cibxml_attribute(cib, "cib-last-written");
	bool known = text != NULL && strptime(text, "%a %b %d %T %Y", &local) != NULL;

	cibxml_free(cib);
	return known ? mktime(&local) : -1;
}

/* returns: by how much a time lies after now, or (negative) before `since`; 0 if that is little. */
static time_t offset_of(time_t when, time_t since)
{
	time_t now = time(NULL);
	time_t offset_s = when - CLAMP(when, since, now);

	return ABS(offset_s) > CLOCK_TOLERATED_S ? offset_s : 0;
}

static time_t nearest_zone_s(time_t offset_s)
{
	time_t half_s = offset_s < 0 ? -CLOCK_ZONE_STEP_S / 2 : CLOCK_ZONE_STEP_S / 2;

	return (offset_s + half_s) / CLOCK_ZONE_STEP_S * CLOCK_ZONE_STEP_S;
}

/* returns: by how much the node's clock is ahead of ours. */
static time_t compare_clock(const char *node, time_t changed)
{
	time_t when = read_last_change(node);
	time_t offset_s = offset_of(when, changed), zone_s = nearest_zone_s(offset_s);
	const char *side = offset_s > 0 ? "ahead of" : "behind";

	if (offset_s == 0 || runner_stopped())
		return 0;
	if (when == -1) {
		crm_message("the clock of %s cannot be read: assuming that it is right", node);
		return 0;
	}
	if (offset_of(when - zone_s, changed) == 0) {
		crm_message("the local time of %s is %lld min %s this node's: assuming another "
			    "time zone",
			    node, (long long)ABS(zone_s) / 60, side);
		return 0;
	}
	crm_message("the clock of %s is %lld s %s this node's", node, (long long)ABS(offset_s),
		    side);
	return offset_s;
}

struct failback_clocks failback_compare_clocks(const struct cluster_config *cfg, time_t changed)
{
	struct failback_clocks clocks = { 0 };

	for (ARRAY_EACH(n, cfg->node)) {
		time_t offset_s;

		if (n->xml == NULL ||
		    !cibvalue_online(cibxml_attribute(simulate_state(cfg->cib, n), "crmd")))
			continue;
		offset_s = compare_clock(n->name, changed);
		clocks.ahead_s = MAX(clocks.ahead_s, offset_s);
		clocks.behind_s = MAX(clocks.behind_s, -offset_s);
	}
	return clocks;
}
