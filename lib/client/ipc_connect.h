/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * client: connects to the daemon of this node (libqb's IPC, service "qarb") within a time limit.
 * The listener must be root's or this user's.
 */
#ifndef QARB_CLIENT_IPC_CONNECT_H
#define QARB_CLIENT_IPC_CONNECT_H

#include <stddef.h>

#include "base/rc.h"

struct qb_ipcc_connection;

enum ipc_connect_result {
	IPC_CONNECT_DONE,
	IPC_CONNECT_FORBIDDEN, /* the daemon does not permit it to this user */
	IPC_CONNECT_UNTRUSTED, /* another user has taken the name: not trusted, nothing was sent */
	IPC_CONNECT_TIMEOUT,   /* it accepts connections and does not answer */
	IPC_CONNECT_NO_DAEMON, /* it does not run, or its connection failed */
};

/* in: size, of the largest answer, libqb's header included; wait_ms, how long at most.
 * out: c, the caller's to disconnect on IPC_CONNECT_DONE; NULL else. */
RC_MUST_CHECK enum ipc_connect_result ipc_connect(size_t size, int wait_ms,
						  struct qb_ipcc_connection **c);

#endif
