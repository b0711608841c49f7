/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The fence agent's requests to the local qarbd. */
#ifndef QARB_FENCE_BRIDGE_AGENT_DAEMON_H
#define QARB_FENCE_BRIDGE_AGENT_DAEMON_H

#include <stddef.h>

#include "wire/ipcwire.h"

/* Get a fresh status. out: s, on RC_OK; otherwise error, one line.
 * returns: RC_OK | RC_GONE: qarbd is not running | RC_AGAIN: its status is stale | RC_REFUSED: not
 * permitted | RC_BADVERSION | RC_TIMEOUT. */
RC_MUST_CHECK enum rc daemon_status(struct ipc_status *s, char *error, size_t size);

/* Have qarbd write a poison order for the node's current incarnation to its own slot. */
RC_MUST_CHECK enum rc daemon_poison(uint32_t node_id, char *error, size_t size);

#endif
