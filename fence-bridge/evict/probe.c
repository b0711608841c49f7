/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/evict/probe.h"

#include "base/mutant.h"
#include "cib/fencing/fencer.h"
#include "fence-bridge/evict/fencer.h"

/* With levels, the fencer begins as soon as it has found all their devices. */
static bool probe_has_levels(const struct cibfencer_question *q)
{
	for (CIBXML_EACH(level, cibxml_child(q->configuration, "fencing-topology"),
			 "fencing-level"))
		if (cibfencer_uses_level(q, level))
			return true;
	return false;
}

/* The fencer refuses at once if this node may not use a device. */
static uint32_t probe_each(const struct cibfencer_question *q, const struct bridge_action *a)
{
	const xmlNode *resources = cibxml_child(q->configuration, "resources");
	uint32_t count = 0;

	for (const xmlNode *n = resources; n != nullptr; n = cibxml_walk(resources, n)) {
		const struct cibdevice d = { q->ids, q->configuration, n };

		if (cibdevice_is(q->ids, n) && cibdevice_covers(&d, a->name) != CIBDEVICE_NO)
			count += fencer_probe(cibxml_id(n), a);
	}
	return count;
}

uint32_t probe_devices(const xmlNode *cib, const struct bridge_action *a)
{
	struct cibfencer_question q = { .configuration = cibxml_child(cib, "configuration") };
	uint32_t count = 0;

	q.target = cibservices_child_with(cibxml_child(q.configuration, "nodes"), "node", "uname",
					  a->name);
	q.ids = cibxml_index(q.configuration);
	if (q.target != nullptr && !probe_has_levels(&q) && RULE(the_fencer_needs_no_hung_node))
		count = probe_each(&q, a);
	xmlHashFree(q.ids, nullptr);
	return count;
}
