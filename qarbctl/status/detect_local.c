/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what is wrong on this node although qarbd works: a corosync.conf that qarbd would refuse,
 * and a Pacemaker without the fence bridge. */
#include "client/peer.h"
#include "qarbctl/status/health.h"
#include "qarbctl/status/healthfile.h"

#define FENCER_IPC_NAME "stonith-ng"

static void check_bridge(struct health *h)
{
	const struct policy *p = &h->s->arb.policy;
	int32_t pid;

	if (h->s->arb.evict.bridge || (!p->evict && !p->workload_auto))
		return;
	if (peer_find(FENCER_IPC_NAME, &pid) == RC_OK)
		PROBLEM_RAISE(h, NO_BRIDGE, .node = h->this_node);
}

void detect_local(struct health *h)
{
	if (!health_has(h, PROBLEM_CONFIG_REFUSED) && health_file()->error != NULL)
		PROBLEM_RAISE(h, FILE_INVALID, .detail = health_file()->error);
	check_bridge(h);
}
