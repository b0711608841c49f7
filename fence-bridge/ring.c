/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/ring.h"

#include <corosync/corotypes.h>
#include <corosync/votequorum.h>
#include <glib.h>
#include <stdio.h>

#include "client/peer.h"

/* All lost members count, because another one may have been expelled a moment ago. */
static bool ring_has_quorum_without_lost(const struct bridge *b)
{
	votequorum_handle_t handle;
	struct votequorum_info own, lost = { 0 };
	uint64_t lost_votes = 0;
	bool known;

	if (peer_name_check("votequorum") != RC_OK || votequorum_initialize(&handle, NULL) != CS_OK)
		return false;
	known = votequorum_getinfo(handle, b->answer.own_node_id, &own) == CS_OK;
	for (uint32_t i = 0; i < b->answer.node_count && known; i++) {
		if (!contact_is_lost(&b->contact[i]))
			continue;
		known = votequorum_getinfo(handle, b->contact[i].node_id, &lost) == CS_OK;
		lost_votes += lost.node_votes;
	}
	(void)votequorum_finalize(handle);
	return known && own.total_votes >= own.quorum + lost_votes;
}

const char *ring_expel(const struct bridge *b, uint32_t node_id)
{
	char program[] = "corosync-cfgtool", option[] = "-k", id[sizeof("4294967295")];
	char *argv[] = { program, option, id, NULL };
	int status = 0;

	if (!ring_has_quorum_without_lost(b))
		return "the other members might lose quorum";
	(void)snprintf(id, sizeof(id), "%u", node_id);
	if (!g_spawn_sync(NULL, argv, NULL, G_SPAWN_SEARCH_PATH | G_SPAWN_STDOUT_TO_DEV_NULL, NULL,
			  NULL, NULL, NULL, &status, NULL))
		return "corosync-cfgtool cannot be run";
	return status == 0 ? NULL : "corosync-cfgtool -k has failed";
}
