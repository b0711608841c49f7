/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Sends one request to this node's daemon and waits for the answer. A package upgrade does not
 * restart the daemon. If the daemon is from an earlier release, the request is repeated in the
 * daemon's version.
 */
#ifndef QARB_CLIENT_IPC_REQUEST_H
#define QARB_CLIENT_IPC_REQUEST_H

#include "client/ipc_connect.h"
#include "wire/ipcwire.h"

struct ipc_result {
	enum ipc_connect_result connect; /* the request is sent only after IPC_CONNECT_DONE */
	int error;			 /* an errno if no answer came, otherwise 0 */
	/* RC_OK: the answer was decoded, though it may report an error | RC_BADVERSION: the daemon
	 * does not support this request or our versions | otherwise: the answer is invalid. */
	enum rc rc;
};

/* wait_ms limits the wait for the connection and for each answer. r is valid on RC_OK. */
struct ipc_result ipc_request_send(const struct ipc_request *q, int wait_ms,
				   struct ipc_response *r);

#endif
