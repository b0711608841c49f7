/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Connects to the daemon of this node (libqb's IPC, service "qarb") within a time limit.
 * The listener must run as root or as this user. With an old libqb, the time limit takes SIGALRM.
 */
#ifndef QARB_CLIENT_IPC_H
#define QARB_CLIENT_IPC_H

#include "wire/ipcwire.h"

struct qb_ipcc_connection;

enum ipc_connect_result {
	IPC_CONNECT_DONE,
	IPC_CONNECT_FORBIDDEN, /* the daemon refuses this user */
	IPC_CONNECT_UNTRUSTED, /* another user has bound the name; nothing was sent */
	IPC_CONNECT_TIMEOUT,   /* the daemon listens but does not answer */
	IPC_CONNECT_NO_DAEMON, /* the daemon is not running, or the connection failed */
};

/* size is that of the largest answer, including libqb's header. On IPC_CONNECT_DONE the caller
 * must disconnect *c. Otherwise *c is nullptr. */
[[nodiscard]] enum ipc_connect_result ipc_connect(size_t size, int wait_ms,
						  struct qb_ipcc_connection **c);

struct ipc_result {
	enum ipc_connect_result connect; /* the request is sent only after IPC_CONNECT_DONE */
	int error;			 /* an errno if no answer came, otherwise 0 */
	/* RC_OK: the answer was decoded, though it may report an error | RC_BADVERSION: the daemon
	 * does not support this request or our versions | otherwise: the answer is invalid. */
	enum rc rc;
};

/* Send one request and wait for the answer. A package upgrade does not restart the daemon. If the
 * daemon is from an earlier release, the request is repeated in the daemon's version.
 * wait_ms limits the wait for the connection and for each answer. r is valid on RC_OK. */
struct ipc_result ipc_request_send(const struct ipc_request *q, int wait_ms,
				   struct ipc_response *r);

enum ipc_wake_result {
	IPC_WAKE_NEEDLESS, /* the daemon does not rest, or is older; nothing was requested */
	IPC_WAKE_FRESH,	   /* a new round is complete, and the other holders have written since */
	IPC_WAKE_HOLDER_SILENT, /* a new round is complete, but another holder has not written */
	IPC_WAKE_NO_ROUND,	/* no new round was completed in time */
	IPC_WAKE_FORBIDDEN,	/* only root and hacluster may wake: rounds can cost money */
	IPC_WAKE_NO_ANSWER,	/* a request for the status will show why */
};

enum { IPC_WAKE_WAIT_MS = 5000 }; /* enough for four rounds over a slow line */

/* End a rest, and wait at most wait_ms until the status rests on fresh reads. Afterwards the
 * holders stay awake for dead_ms. */
enum ipc_wake_result ipc_wake(uint32_t wait_ms);

#endif
