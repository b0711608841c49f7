/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what is wrong on this node although qarbd works: a corosync.conf that qarbd would refuse,
 * a Pacemaker without the fence bridge, and a qarbd that would not start at the next boot. */
#include <stdlib.h>
#include <string.h>

#include "client/peer.h"
#include "qarbctl/status/health.h"
#include "qarbctl/status/healthfile.h"
#include "sys/child.h"
#include "sys/clock.h"

#define FENCER_IPC_NAME "stonith-ng"

enum { SYSTEMD_WAIT_MS = 1000 };

static void check_bridge(struct health *h)
{
	const struct policy *p = &h->s->arb.policy;
	int32_t pid;

	if (h->s->arb.evict.bridge || (!p->evict && !p->workload_auto))
		return;
	if (peer_find(FENCER_IPC_NAME, &pid) == RC_OK)
		PROBLEM_RAISE(h, NO_BRIDGE, .node = h->this_node);
}

/* A disabled qarbd is still started by the stand-in for corosync-qdevice, so `systemctl is-enabled`
 * would be the wrong question. */
static bool nothing_starts_qarbd(void)
{
	static const char *const argv[] = { "systemctl", "show",
					    "--property=LoadState,WantedBy,RequiredBy", "qarbd",
					    NULL };
	const struct child_options options = { .drop_stderr = true, .timeout_ms = SYSTEMD_WAIT_MS };
	char *unit = NULL;
	bool unwanted = child_run(argv, &options, &unit) == 0 &&
			strstr(unit, "LoadState=loaded\n") != NULL &&
			strstr(unit, "WantedBy=\n") != NULL &&
			strstr(unit, "RequiredBy=\n") != NULL;

	free(unit);
	return unwanted;
}

static void check_unit(struct health *h)
{
	static uint64_t keep_until_ms;
	static bool unwanted;

	if (clock_now_ms() >= keep_until_ms) {
		unwanted = nothing_starts_qarbd();
		keep_until_ms = clock_now_ms() + HEALTH_KEEP_MS;
	}
	if (unwanted)
		PROBLEM_RAISE(h, NOT_ENABLED, .node = h->this_node);
}

void detect_local(struct health *h)
{
	if (!health_has(h, PROBLEM_CONFIG_REFUSED) && health_file()->error != NULL)
		PROBLEM_RAISE(h, FILE_INVALID, .detail = health_file()->error);
	check_bridge(h);
	if (h->verdict == HEALTH_HEALTHY)
		check_unit(h);
}
