/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sends a request to the daemon over libqb's IPC, and turns failures into exit codes. */
#include <errno.h>
#include <string.h>

#include "client/ipc.h"
#include "qarbctl/shared/ctl.h"

enum { CLIENT_WAIT_MS = 5000 };

static int client_check_response(enum rc rc, const struct ipc_response *r)
{
	/* The released ocf:qarb:health looks for the words "of another version". */
	if (rc == RC_BADVERSION)
		return command_refuse(COMMAND_FAILED,
				      "the daemon is of another version: restart qarbd");
	if (rc != RC_OK)
		return command_refuse(COMMAND_FAILED, "cannot understand the daemon's answer: %s",
				      rc_text(rc));
	if (r->rc == RC_OK)
		return COMMAND_DONE;
	return command_refuse(r->rc == RC_UNSAFE    ? COMMAND_UNSAFE
			      : r->rc == RC_REFUSED ? COMMAND_NOT_PERMITTED
						    : COMMAND_FAILED,
			      "%s", r->text[0] != 0 ? r->text : rc_text(r->rc));
}

static int client_unconnected(enum ipc_connect_result why, bool reported)
{
	if (why == IPC_CONNECT_FORBIDDEN)
		return command_refuse(COMMAND_NOT_PERMITTED,
				      "not permitted: only root and group haclient may ask qarbd");
	if (why == IPC_CONNECT_UNTRUSTED)
		return command_refuse(
			COMMAND_FAILED,
			"another user's process is listening on qarbd's socket: it is not trusted");
	if (why == IPC_CONNECT_TIMEOUT)
		return command_refuse(
			COMMAND_FAILED,
			"qarbd does not answer: its service process is not responding");
	return reported ? command_refuse(COMMAND_NOT_RUNNING, "qarbd is not running on this node")
			: COMMAND_NOT_RUNNING;
}

static int client_ask(const struct ipc_request *q, struct ipc_response *r, bool reported)
{
	struct ipc_result a = ipc_request_send(q, CLIENT_WAIT_MS, r);

	if (a.connect != IPC_CONNECT_DONE)
		return client_unconnected(a.connect, reported);
	if (a.error != 0)
		return command_refuse(a.error == ENOTCONN || a.error == ECONNRESET
					      ? COMMAND_NOT_RUNNING
					      : COMMAND_FAILED,
				      "qarbd does not answer: %s", strerror(a.error));
	if (!reported && a.rc == RC_OK && r->rc == RC_AGAIN)
		return COMMAND_NOT_RUNNING;
	return client_check_response(a.rc, r);
}

int ctl_ask(const struct ipc_request *q, struct ipc_response *r)
{
	return client_ask(q, r, true);
}

int ctl_ask_running(const struct ipc_request *q, struct ipc_response *r)
{
	return client_ask(q, r, false);
}

const struct ipc_response *ctl_answer(const struct ipc_request *q)
{
	static struct ipc_response r;

	ctl_require(ctl_ask(q, &r));
	return &r;
}
