/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds a member whose Pacemaker hangs. */
#include "cib/fencing/fences_first.h"
#include "cib/xml.h"
#include "qarbctl/health/crm_mon.h"
#include "qarbctl/health/health.h"
#include "qarbctl/shared/crmcheck.h"
#include "sys/clock.h"

/* A controller that works can sleep for two seconds. */
enum { CONTROLLER_WAIT_MS = 4000 };

/* returns: the first of these nodes whose controller does not answer, as a set. */
static uint64_t first_hung(const char *const names[NODES_MAX], uint64_t nodes)
{
	FOR_EACH_SLOT (i, nodes)
		if (names[i][0] != 0 && crmcheck_controller_hangs(names[i], CONTROLLER_WAIT_MS))
			return slot_bit(i);
	return 0;
}

static bool may_ask(const struct health *h)
{
	const xmlNode *cib = health_cib(h) != nullptr ? health_cib_root() : nullptr;
	const xmlNode *configuration = cibxml_child(cib, "configuration");
	xmlHashTable *ids = cibxml_index(configuration);
	bool may = cib != nullptr && !fences_first_has_diskless_sbd(ids, configuration);

	xmlHashFree(ids, nullptr);
	return may;
}

/* The fence bridge watches only some members, and only while evictions are on. */
void detect_hangs(struct health *h)
{
	const struct evict_status *e = &h->s->arb.evict;

	for (const struct evict_item *t = e->item; t < e->item + e->count; t++) {
		bool may_be_busy = !t->ordered && t->since_ms < CONTROLLER_WAIT_MS;

		FOR_EACH_SLOT (i, h->members)
			if (h->node[i].node_id == t->node_id && t->hangs && !may_be_busy)
				PROBLEM_RAISE(h, CONTROLLER_HANGS, .node = &h->node[i]);
	}
}

void detect_hung_controllers(struct health *h, const char *const names[NODES_MAX])
{
	static uint64_t hung, keep_until_ms;

	if (health_has(h, PROBLEM_CONTROLLER_HANGS))
		return;
	/* corosync may be about to form a ring, and then delivers no ping. */
	if (h->voters != h->members)
		return;
	if (h->asked_ms >= keep_until_ms) {
		uint64_t asked = may_ask(h) ? h->members : 0;

		/* This node's controller passes the other pings on. */
		hung = first_hung(names, asked & h->self);
		if (hung == 0)
			hung = first_hung(names, asked & ~h->self);
		keep_until_ms = clock_now_ms() + HEALTH_KEEP_MS;
	}
	FOR_EACH_SLOT (i, hung & h->members)
		PROBLEM_RAISE(h, CONTROLLER_HANGS, .node = &h->node[i]);
}
