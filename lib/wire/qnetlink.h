/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What passes between the decider and the worker that is connected to a corosync-qnetd.
 *
 * The worker only carries messages. It opens a connection when it is told to, agrees on TLS, and
 * reports QNET_OPENED. Until then the server knows of no node. The login (QNET_INIT), the echoes
 * and all else are sent by the rules, which also decide when a connection has been silent for too
 * long. The worker never connects again by itself.
 *
 * While the server cannot be reached, an attempt to open goes on until the next order. A silent
 * connection that the rules end is reset just before the next QNET_OPENED, or after a second
 * without an attempt. Until then the server may still get what was sent on it.
 *
 * There is at most one connection. The decider gives each a number that it has not used before,
 * also after a restart. Orders and news for any other number are dropped.
 */
#ifndef QARB_WIRE_QNETLINK_H
#define QARB_WIRE_QNETLINK_H

#include <string.h>

#include "model/report/failure.h"
#include "wire/qnetwire.h"

/* in: reply, a QNET_INIT_REPLY or a QNET_SERVER_ERROR.
 * returns: why this node cannot use the server, or FAILURE_NONE if it is logged in. */
static inline enum arbiter_failure qnetlink_refusal(const struct qnet_reply *reply)
{
	if (reply->error == QNET_ERROR_OTHER_TIE_BREAKER ||
	    reply->error == QNET_ERROR_OTHER_ALGORITHM)
		return FAILURE_SETTINGS_DIFFER;
	if (reply->error == QNET_ERROR_SAME_NODE_ID)
		return FAILURE_SAME_NODE;
	if (reply->error != QNET_NO_ERROR || reply->type == QNET_SERVER_ERROR)
		return FAILURE_REFUSED;
	return reply->knows_keep_active_partition ? FAILURE_NONE : FAILURE_OLD_SERVER;
}

#endif
