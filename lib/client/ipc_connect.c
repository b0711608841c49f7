/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "client/ipc.h"

#include <errno.h>
#include <poll.h>
#include <qb/qbconfig.h>
#include <qb/qbipcc.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include "client/peer.h"

/* EAGAIN: the daemon has hung for so long that its queue of connections is full. Or, with an old
 * libqb, the timer has ended the wait. */
static enum ipc_connect_result ipc_connect_why(int error)
{
	if (error == EACCES || error == EPERM)
		return IPC_CONNECT_FORBIDDEN;
	if (error == ETIMEDOUT || error == EAGAIN)
		return IPC_CONNECT_TIMEOUT;
	return IPC_CONNECT_NO_DAEMON;
}

#if QB_VER_MAJOR * 10000 + QB_VER_MINOR * 100 + QB_VER_MICRO >= 20005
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

/* If the service process hangs, the kernel accepts the connection, and libqb would wait forever.
 * Also check the listener, because any user can bind the name. */
enum ipc_connect_result ipc_connect(size_t size, int wait_ms, struct qb_ipcc_connection **c)
{
	struct pollfd p = { .fd = -1, .events = POLLIN };
	enum ipc_connect_result stopped = IPC_CONNECT_DONE;
	int error;

	*c = qb_ipcc_connect_async("qarb", size, &p.fd);
	if (*c == nullptr)
		return ipc_connect_why(errno);
	if (!peer_trusted(p.fd))
		stopped = IPC_CONNECT_UNTRUSTED;
	else if (poll(&p, 1, wait_ms) != 1)
		stopped = IPC_CONNECT_TIMEOUT;
	if (stopped != IPC_CONNECT_DONE) {
		ipc_connect_abandon(*c, p.fd);
		*c = nullptr;
		return stopped;
	}
	error = -qb_ipcc_connect_continue(*c); /* frees *c on failure */
	if (error == 0)
		return IPC_CONNECT_DONE;
	*c = nullptr;
	return ipc_connect_why(error);
}
#else
static void ipc_connect_interrupt(int)
{
}

/* libqb before 2.0.5 can only connect and wait in one call. So check the listener before and after
 * it, and end the wait with a signal. The timer repeats in case it expires before the wait. */
enum ipc_connect_result ipc_connect(size_t size, int wait_ms, struct qb_ipcc_connection **c)
{
	const struct itimerval limit = { { 0, 50000 },
					 { wait_ms / 1000, wait_ms % 1000 * 1000 + 1 } };
	sigset_t alarm;
	int32_t pid;
	enum rc rc = peer_find("qarb", &pid);
	int fd = -1;
	int error;

	*c = nullptr;
	if (rc == RC_AGAIN)
		return IPC_CONNECT_TIMEOUT;
	if (rc != RC_OK)
		return rc == RC_REFUSED ? IPC_CONNECT_UNTRUSTED : IPC_CONNECT_NO_DAEMON;
	(void)sigaction(SIGALRM, &(struct sigaction){ .sa_handler = ipc_connect_interrupt },
			nullptr);
	(void)sigemptyset(&alarm);
	(void)sigaddset(&alarm, SIGALRM);
	(void)sigprocmask(SIG_UNBLOCK, &alarm, nullptr);
	(void)setitimer(ITIMER_REAL, &limit, nullptr);
	*c = qb_ipcc_connect("qarb", size);
	error = errno;
	(void)setitimer(ITIMER_REAL, &(struct itimerval){}, nullptr);
	if (*c == nullptr)
		return ipc_connect_why(error);
	if (qb_ipcc_fd_get(*c, &fd) == 0 && peer_check(fd, "qarb") == RC_OK)
		return IPC_CONNECT_DONE;
	qb_ipcc_disconnect(*c);
	*c = nullptr;
	return IPC_CONNECT_UNTRUSTED;
}
#endif
