/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "client/ipc_connect.h"

#include <errno.h>
#include <poll.h>
#include <qb/qbipcc.h>
#include <sys/socket.h>
#include <unistd.h>

#include "client/peer.h"

/* libqb has no call that frees a half-open connection. But qb_ipcc_connect_continue() frees it on
 * failure, so call that function with an unconnected socket. */
static void ipc_connect_abandon(qb_ipcc_connection_t *c, int fd)
{
	int nothing = socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

	if (nothing >= 0 && dup2(nothing, fd) == fd)
		(void)qb_ipcc_connect_continue(c);
	if (nothing >= 0)
		(void)close(nothing);
}

static enum ipc_connect_result ipc_connect_why(int error)
{
	switch (error) {
	case EACCES:
	case EPERM:
		return IPC_CONNECT_FORBIDDEN;
	case ETIMEDOUT:
		return IPC_CONNECT_TIMEOUT;
	default:
		return IPC_CONNECT_NO_DAEMON;
	}
}

/* If the service process hangs, the kernel accepts the connection, and libqb would wait forever.
 * Also check the listener, because any user can bind the name. */
enum ipc_connect_result ipc_connect(size_t size, int wait_ms, struct qb_ipcc_connection **c)
{
	struct pollfd p = { .fd = -1, .events = POLLIN };
	enum ipc_connect_result stopped = IPC_CONNECT_DONE;
	int error;

	*c = qb_ipcc_connect_async("qarb", size, &p.fd);
	if (*c == NULL)
		return ipc_connect_why(errno);
	if (!peer_trusted(p.fd))
		stopped = IPC_CONNECT_UNTRUSTED;
	else if (poll(&p, 1, wait_ms) != 1)
		stopped = IPC_CONNECT_TIMEOUT;
	if (stopped != IPC_CONNECT_DONE) {
		ipc_connect_abandon(*c, p.fd);
		*c = NULL;
		return stopped;
	}
	error = -qb_ipcc_connect_continue(*c); /* frees *c on failure */
	if (error == 0)
		return IPC_CONNECT_DONE;
	*c = NULL;
	return ipc_connect_why(error);
}
