/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Connects to the daemon of this node (libqb's IPC, service "qarb") within a time limit.
 * The listener must run as root or as this user. With an old libqb, the time limit takes SIGALRM.
 */
#ifndef QARB_CLIENT_IPC_CONNECT_H
#define QARB_CLIENT_IPC_CONNECT_H

#include <stddef.h>

#include "base/rc.h"

struct qb_ipcc_connection;

enum ipc_connect_result {
	IPC_CONNECT_DONE,
	IPC_CONNECT_FORBIDDEN, /* the daemon refuses this user */
	IPC_CONNECT_UNTRUSTED, /* another user has bound the name; nothing was sent */
	IPC_CONNECT_TIMEOUT,   /* the daemon accepted the connection but does not answer */
	IPC_CONNECT_NO_DAEMON, /* the daemon is not running, or the connection failed */
};

/* size is that of the largest answer, including libqb's header. On IPC_CONNECT_DONE the caller
 * must disconnect *c. Otherwise *c is NULL. */
RC_MUST_CHECK enum ipc_connect_result ipc_connect(size_t size, int wait_ms,
						  struct qb_ipcc_connection **c);

#endif
