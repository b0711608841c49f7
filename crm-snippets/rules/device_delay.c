/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A delay on a fence device keeps two nodes from fencing each other at the same time. With an
 * arbiter only one partition has quorum and fences, so the delay just slows down each failover. */
#include <string.h>

#include "base/util.h"
#include "crm-snippets/rules/rules.h"

/* in: value, a time in any of Pacemaker's forms, or a list of NODE:TIME. */
static bool is_delay(const char *value)
{
	while (value != NULL && *value != 0) {
		size_t word = strcspn(value, "; \t");
		size_t name = strcspn(value, ":");
		size_t time = name < word ? name : 0;

		if (time + strcspn(value + time, "123456789") < word)
			return true;
		value += word + (value[word] != 0);
	}
	return false;
}

void device_delay_check(struct cluster_config *cfg, struct findings *out)
{
	static const char *const names[] = { "pcmk_delay_max", "pcmk_delay_base", "delay" };

	if (cfg->model == NULL)
		return;
	for (DOM_EACH(device, cfg->resources, "primitive")) {
		for (size_t k = 0; k < ARRAY_SIZE(names); k++) {
			const char *id;
			const char *value = cluster_parameter(cfg, device, names[k], &id);

			if (!cluster_is_agent(cfg, device, "stonith:") || !is_delay(value))
				continue;
			finding_add(out, SEVERITY_WARNING, id,
				    "%s=%s of %s only makes failovers longer: with an "
				    "arbiter, two nodes never fence each other",
				    names[k], value, cibxml_id(device));
			finding_remedy(out, "remove %s from %s", names[k], cibxml_id(device));
		}
	}
}
