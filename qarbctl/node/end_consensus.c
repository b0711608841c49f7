/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/node/end_consensus.h"

#include <inttypes.h>
#include <string.h>

#include "cib/fencing/fences_first.h"
#include "config/corosync_conf.h"
#include "model/config_key.h"
#include "qarbctl/node/totem.h"
#include "qarbctl/predict/times.h"
#include "qarbctl/shared/ctl.h"

static bool uses_knet(const struct config_items *items)
{
	const char *transport = config_find(items, "totem.transport");

	return transport == nullptr || strcmp(transport, "knet") == 0;
}

struct patient end_consensus_check_file(const struct config_items *items, const struct config *c,
					struct config_problems *problems)
{
	struct patient found = {};
	struct paths paths;

	if (!c->policy.end_consensus)
		return found;
	paths = paths_compare(items, c);
	found.paths = paths.kind;
	if (paths.kind == PATHS_ELSEWHERE)
		return found;
	found.cannot_end = totem_ask_force_gather() == RC_NOTFOUND;
	if (found.cannot_end)
		config_problem(problems,
			       "fast-patient (end_consensus) needs a corosync with the key "
			       "runtime.force_gather: with this one, each failover takes %" PRIu64
			       " ms",
			       timing_detection_ms(&c->policy));
	found.no_pair = c->nodes.count > 2;
	found.deaf = found.no_pair && !uses_knet(items);
	if (found.no_pair)
		config_problem(problems,
			       "fast-patient (end_consensus) is for two nodes: with %u, a cut of "
			       "more than %" PRIu64 " ms can split the cluster",
			       c->nodes.count, times_one_path_cut_ms(&c->policy, c->links));
	if (paths.kind == PATHS_SHARED)
		config_problem(problems,
			       "fast-patient (end_consensus) needs a second path to the arbiter: "
			       "%.150s and the cluster network both use %s, so a cut of more than "
			       "%" PRIu64 " ms can split the cluster",
			       c->arbiter[paths.arbiter].device, paths.interface,
			       times_one_path_cut_ms(&c->policy, c->links));
	if (paths.kind == PATHS_UNKNOWN)
		config_problem(problems,
			       "fast-patient (end_consensus) needs a second path to the arbiter: "
			       "this node cannot find the route to %.150s",
			       c->arbiter[paths.arbiter].device);
	return found;
}

/* A node whose qarbd does not run passes for dead, and learns of a cut only with its next ring. */
void end_consensus_warn_of_fencing(const struct policy *p, struct config_problems *warnings)
{
	struct fences_first fence;

	if (!p->end_consensus)
		return;
	fence = fences_first_decide(FENCES_FIRST_SAVED);
	if (!fence.fences_first)
		config_problem(warnings,
			       "fast-patient (end_consensus) needs Pacemaker to fence first, but "
			       "%s: after a cut, a service can run twice. Set up fencing, or "
			       "choose another profile",
			       fence.reason);
}

struct patient end_consensus_check_running(struct config_problems *problems)
{
	static struct config_problems ignored;
	static struct config_items items;
	static struct config c;
	char error[CONFIG_LINE_SIZE];

	if (corosync_conf_read(CTL_CONFIG, &items, error, sizeof(error)) != RC_OK ||
	    config_parse(&items, &c, &ignored) != RC_OK)
		return (struct patient){};
	return end_consensus_check_file(&items, &c, problems);
}
