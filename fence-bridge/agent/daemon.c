/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/agent/agent.h"

#include <corosync/cmap.h>
#include <stdio.h>

#include "client/ipc.h"
#include "client/peer.h"

enum { DAEMON_WAIT_MS = 3000 };

static struct ipc_response daemon_response; /* too large for the stack */

/* returns: nullptr, or the reason for the failure. */
static const char *daemon_ask(const struct ipc_request *q)
{
	struct ipc_result a = ipc_request_send(q, DAEMON_WAIT_MS, &daemon_response);

	if (a.connect == IPC_CONNECT_FORBIDDEN)
		return "permission denied: qarbd accepts this request only from root and hacluster";
	if (a.connect == IPC_CONNECT_UNTRUSTED)
		return "the process that holds qarbd's IPC name is not trusted, because it does "
		       "not run as root";
	if (a.connect == IPC_CONNECT_NO_DAEMON)
		return "qarbd is not running on this node";
	if (a.connect != IPC_CONNECT_DONE || a.error != 0)
		return "qarbd on this node does not answer";
	if (a.rc == RC_BADVERSION)
		return "qarbd runs a different version: restart it";
	if (a.rc != RC_OK)
		return "invalid answer from qarbd";
	if (daemon_response.rc == RC_OK)
		return nullptr;
	return daemon_response.text[0] != 0 ? daemon_response.text : rc_text(daemon_response.rc);
}

const char *daemon_status(struct ipc_status *s)
{
	const char *error = daemon_ask(&(struct ipc_request){ .type = IPC_STATUS });

	if (error != nullptr)
		return error;
	/* A status that comes with a warning is stale, and proves nothing about the present. */
	if (daemon_response.text[0] != 0)
		return daemon_response.text;
	*s = daemon_response.status;
	return nullptr;
}

const char *daemon_poison(uint32_t node_id)
{
	return daemon_ask(&(struct ipc_request){ .type = IPC_POISON, .u.evict.node_id = node_id });
}

/* corosync adds the keys of a node when it first joins, and never removes them. */
bool daemon_never_joined(uint32_t node_id)
{
	char key[CMAP_KEYNAME_MAXLEN];
	uint32_t count, error;
	uint64_t cmap;

	if (cmap_connect(&cmap, &error) != RC_OK)
		return false;
	(void)snprintf(key, sizeof(key), "runtime.members.%u.join_count", node_id);
	error = cmap_get_uint32(cmap, key, &count);
	(void)cmap_finalize(cmap);
	return error == CS_ERR_NOT_EXIST;
}
