/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what is wrong on this node although qarbd works: a corosync.conf that qarbd would refuse,
 * and a Pacemaker without the fence bridge. */
#include <string.h>

#include "client/peer.h"
#include "config/confile.h"
#include "qarbctl/shared/ctl.h"
#include "qarbctl/status/health.h"

#define FENCER_IPC_NAME "stonith-ng"

static void check_file(struct health *h)
{
	static struct config_problems problems;
	static struct config_items items;
	static struct config config;
	char error[CONFIG_LINE_SIZE];
	enum rc rc = confile_read(CTL_CONFIG, &items, error, sizeof(error));
	const char *model = rc == RC_OK ? config_find(&items, "quorum.device.model") : NULL;

	problems.count = problems.votes = 0;
	if (rc == RC_SYNTAX)
		PROBLEM_RAISE(h, FILE_INVALID, .detail = error);
	if (model == NULL || strcmp(model, "qarb") != 0)
		return;
	if (config_parse(&items, &config, &problems) != RC_OK && !config_only_votes(&problems))
		PROBLEM_RAISE(h, FILE_INVALID, .detail = problems.line[0]);
}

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
	if (!health_has(h, PROBLEM_CONFIG_REFUSED))
		check_file(h);
	check_bridge(h);
}
