/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds an option that corosync.conf no longer has, but that votequorum keeps until it restarts. */
#include <string.h>

#include "qarbctl/health/health.h"
#include "qarbctl/health/healthfile.h"
#include "qarbctl/shared/quorumstate.h"

static bool file_lacks_wait_for_all(void)
{
	const struct config_items *items = health_file()->items;
	const char *value;

	if (items == NULL)
		return false;
	value = config_find(items, "quorum.wait_for_all");
	return value == NULL || strcmp(value, "0") == 0;
}

/* qarbd's hint from cmap also stays when two_node has gone, and has taken the option with it. The
 * question can take seconds while the membership changes, so it needs a healthy cluster. */
void detect_votequorum(struct health *h)
{
	struct quorumstate state;

	if (h->s->wait_for_all != IPC_WFA_ON || h->verdict != HEALTH_HEALTHY)
		return;
	state = quorumstate_ask();
	if (state.wait_for_all && !state.two_node && file_lacks_wait_for_all())
		PROBLEM_RAISE(h, KEPT_WAIT_FOR_ALL, 0);
}
