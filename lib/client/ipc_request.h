/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * client: one request to the daemon of this node, and its answer. A package does not restart the
 * daemon, so the daemon may be of an earlier release. Then the request is repeated in its version
 * of the messages.
 */
#ifndef QARB_CLIENT_IPC_REQUEST_H
#define QARB_CLIENT_IPC_REQUEST_H

#include "client/ipc_connect.h"
#include "wire/ipcwire.h"

struct asked {
	enum ipc_connect_result dial; /* not IPC_CONNECT_DONE: nobody was asked */
	int error;		      /* errno, not 0: no answer came */
	/* RC_OK: the answer was understood, whatever it says | RC_BADVERSION: the daemon has no
	 * such request, or none of our versions | any other: the answer is not valid. */
	enum rc rc;
};

/* in: wait_ms, how long at most for the connection, and for each answer.  out: r, on RC_OK. */
struct asked ipc_request_send(const struct ipc_request *q, int wait_ms, struct ipc_response *r);

#endif
