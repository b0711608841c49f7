/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The fence agent's requests to the local qarbd. Each returns NULL, or one line with the reason
 * for its failure, which is valid until the next request. */
#ifndef QARB_FENCE_BRIDGE_AGENT_DAEMON_H
#define QARB_FENCE_BRIDGE_AGENT_DAEMON_H

#include "wire/ipcwire.h"

/* Get a fresh status. A stale one is a failure. out: s, on success. */
RC_MUST_CHECK const char *daemon_status(struct ipc_status *s);

/* Have qarbd write a poison order for the node's current incarnation to its own slot. */
RC_MUST_CHECK const char *daemon_poison(uint32_t node_id);

#endif
