/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/plan/unseen_uplink.h"

#include "cib/addresses.h"
#include "cib/fencing/fences_first.h"
#include "qarbctl/node/local.h"

bool unseen_uplink_cables_count(const struct config *c)
{
	return c->policy.workload && c->heuristics.count == 0 && c->nodes.count == 2;
}

const char *unseen_uplink_reason(void)
{
	static struct service_addresses addresses;

	service_addresses_read(FENCES_FIRST_SAVED, &addresses);
	if (addresses.count == 0)
		return "qarb knows no IP address of the services";
	if (LOCAL_ASK("systemd-detect-virt", "--quiet"))
		return "a virtual machine keeps its carrier";
	return nullptr;
}
