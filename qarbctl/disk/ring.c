/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <corosync/cmap.h>
#include <stdlib.h>
#include <string.h>

#include "base/number.h"
#include "client/peer.h"
#include "qarbctl/disk/disk.h"
#include "rules/timing.h"

/* corosync has no key for a node that it has never seen. A missing key only means "not a member" if
 * this corosync has itself joined a membership. */
static enum rc ask_node(cmap_handle_t handle, uint32_t node_id, struct disk_ring *ring)
{
	const char *key = text_make("runtime.members.%u.status", node_id);
	char *status = nullptr;
	cs_error_t error;

	(void)cmap_get_uint32(handle, "runtime.votequorum.this_node_id", &ring->self);
	error = cmap_get_string(handle, key, &status);
	if (error == CS_OK) {
		ring->joined = strcmp(status, "left") != 0;
		free(status);
		return RC_OK;
	}
	if (error != CS_ERR_NOT_EXIST || ring->self == 0)
		return RC_GONE;
	ring->joined = ring->self == node_id;
	return RC_OK;
}

/* Read a time, and validate it as the daemon does. If in doubt, assume the maximum: after an
 * invalid value or a failed reload, the daemon still uses an old value that is unknown here. */
static uint32_t ask_time(cmap_handle_t handle, const char *key, uint32_t usual_ms, uint32_t most_ms)
{
	char *text = nullptr;
	int32_t reloaded = 0;
	uint64_t ms = usual_ms;

	if (cmap_get_int32(handle, "config.reload_status", &reloaded) != CS_OK)
		reloaded = CS_OK;
	if (cmap_get_string(handle, key, &text) != CS_OK)
		ms = reloaded == CS_OK ? usual_ms : most_ms;
	else if (!number_read(text, most_ms, &ms))
		ms = most_ms;
	free(text);
	return (uint32_t)ms;
}

enum rc disk_ring_ask(uint32_t node_id, struct disk_ring *ring)
{
	cmap_handle_t handle;
	char *name = nullptr;
	unsigned int error;
	enum rc rc;

	memset(ring, 0, sizeof(*ring));
	rc = cmap_connect(&handle, &error);
	/* Something listens but cannot be asked: corosync may be running. */
	ring->silent = rc != RC_OK && rc != RC_GONE;
	if (rc != RC_OK)
		return RC_GONE;
	error = cmap_get_string(handle, "totem.cluster_name", &name);
	ring->runs = error == CS_OK || error == CS_ERR_NOT_EXIST;
	/* A name that is too long is truncated, and then matches no disk. */
	(void)snprintf(ring->cluster_name, sizeof(ring->cluster_name), "%s", name ? name : "");
	free(name);
	ring->outage_ms = ask_time(handle, "quorum.device.qarb.outage_ms", OUTAGE_MS_DEFAULT,
				   OUTAGE_MS_MAX);
	ring->rest_ms = ask_time(handle, "quorum.device.qarb.rest_ms", 0, REST_MS_MAX);
	rc = ring->runs ? ask_node(handle, node_id, ring) : RC_GONE;
	(void)cmap_finalize(handle);
	return rc;
}
