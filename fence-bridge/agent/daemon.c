/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/agent/daemon.h"

#include <stdio.h>

#include "client/ipc_request.h"

enum { DAEMON_WAIT_MS = 3000 };

static struct ipc_response daemon_response; /* too large for the stack */

static enum rc daemon_fail(enum rc rc, const char *text, char *error, size_t size)
{
	(void)snprintf(error, size, "%s", text);
	return rc;
}

static enum rc daemon_unconnected(enum ipc_connect_result why, char *error, size_t size)
{
	switch (why) {
	case IPC_CONNECT_FORBIDDEN:
		return daemon_fail(RC_REFUSED,
				   "permission denied: qarbd accepts this request only from root "
				   "and hacluster",
				   error, size);
	case IPC_CONNECT_UNTRUSTED:
		return daemon_fail(RC_REFUSED,
				   "the process that holds qarbd's IPC name is not trusted, "
				   "because it does not run as root",
				   error, size);
	case IPC_CONNECT_TIMEOUT:
		return daemon_fail(RC_TIMEOUT, "qarbd on this node does not answer", error, size);
	case IPC_CONNECT_DONE:
	case IPC_CONNECT_NO_DAEMON:
		break;
	}
	return daemon_fail(RC_GONE, "qarbd is not running on this node", error, size);
}

static enum rc daemon_ask(const struct ipc_request *q, char *error, size_t size)
{
	struct ipc_result a = ipc_request_send(q, DAEMON_WAIT_MS, &daemon_response);
	enum rc rc = daemon_response.rc;

	error[0] = 0;
	if (a.connect != IPC_CONNECT_DONE)
		return daemon_unconnected(a.connect, error, size);
	if (a.error != 0)
		return daemon_fail(RC_TIMEOUT, "qarbd on this node does not answer", error, size);
	if (a.rc != RC_OK)
		return daemon_fail(a.rc,
				   a.rc == RC_BADVERSION
					   ? "qarbd runs a different version: restart it"
					   : "invalid answer from qarbd",
				   error, size);
	if (rc != RC_OK)
		return daemon_fail(
			rc, daemon_response.text[0] != 0 ? daemon_response.text : rc_text(rc),
			error, size);
	return RC_OK;
}

enum rc daemon_status(struct ipc_status *s, char *error, size_t size)
{
	const struct ipc_request q = { .type = IPC_STATUS };
	enum rc rc = daemon_ask(&q, error, size);

	if (rc != RC_OK)
		return rc;
	/* A status that comes with a warning is stale, and proves nothing about the present. */
	if (daemon_response.text[0] != 0)
		return daemon_fail(RC_AGAIN, daemon_response.text, error, size);
	*s = daemon_response.status;
	return RC_OK;
}

enum rc daemon_poison(uint32_t node_id, char *error, size_t size)
{
	struct ipc_request q = { .type = IPC_POISON };

	q.u.evict.node_id = node_id;
	return daemon_ask(&q, error, size);
}
