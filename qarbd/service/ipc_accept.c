/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/ipc_accept.h"

#include <qb/qbdefs.h>
#include <qb/qbipcs.h>
#include <qb/qbloop.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/socket.h>

#include "sys/clock.h"

enum {
	/* unidentified connections; beyond this, users without permission are refused */
	IPC_ACCEPT_STRANGERS_MAX = 16,
	/* with those of users with permission; any more have no time limit */
	IPC_ACCEPT_KNOCKS_MAX = 64,
	IPC_ACCEPT_KNOCK_MS = 3000, /* the time to identify itself */
};

static qb_loop_t *ipc_accept_loop;
static bool (*ipc_accept_may_enter)(uid_t uid, gid_t gid, int fd);
/* libqb's function that accepts, which is the first that it adds. */
static qb_ipcs_dispatch_fn_t ipc_accept_accept;
/* The socket of a client that has identified itself. libqb removes it from the loop just before it
 * calls connection_accept(). */
static int ipc_accept_entering_fd = -1;
static bool ipc_accept_accepting; /* ipc_accept_accept() runs: a socket added now has sent nothing
				     yet */
static struct ipc_accept_knock {
	int fd;
	uint64_t since_ms;
} ipc_accept_knock[IPC_ACCEPT_KNOCKS_MAX];
static uint32_t ipc_accept_knock_count;
static bool ipc_accept_timed;

/* Shut the socket down: libqb notices that and closes it. */
static void ipc_accept_send_away(int fd)
{
	(void)shutdown(fd, SHUT_RDWR);
}

static void ipc_accept_set_timer(void);

static void ipc_accept_on_timer(void *user)
{
	uint64_t now_ms = clock_now_ms();

	(void)user;
	for (uint32_t i = 0; i < ipc_accept_knock_count; i++)
		if (now_ms >= ipc_accept_knock[i].since_ms + IPC_ACCEPT_KNOCK_MS)
			ipc_accept_send_away(ipc_accept_knock[i].fd);
	ipc_accept_timed = false;
	ipc_accept_set_timer();
}

/* The timer runs while any connection has not identified itself. */
static void ipc_accept_set_timer(void)
{
	qb_loop_timer_handle timer;

	if (ipc_accept_timed || ipc_accept_knock_count == 0)
		return;
	ipc_accept_timed = qb_loop_timer_add(ipc_accept_loop, QB_LOOP_MED,
					     (uint64_t)IPC_ACCEPT_KNOCK_MS * QB_TIME_NS_IN_MSEC / 2,
					     NULL, ipc_accept_on_timer, &timer) == 0;
}

/* The kernel knows the user of a connection before any data is sent. */
static bool ipc_accept_is_stranger(int fd)
{
	struct ucred peer;
	socklen_t size = sizeof(peer);

	return getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0 ||
	       !ipc_accept_may_enter(peer.uid, peer.gid, fd);
}

static void ipc_accept_hear(int fd)
{
	if (ipc_accept_knock_count >= IPC_ACCEPT_STRANGERS_MAX && ipc_accept_is_stranger(fd)) {
		ipc_accept_send_away(fd);
		return;
	}
	if (ipc_accept_knock_count < IPC_ACCEPT_KNOCKS_MAX)
		ipc_accept_knock[ipc_accept_knock_count++] = (struct ipc_accept_knock){
			fd, clock_now_ms()
		};
	ipc_accept_set_timer();
}

static void ipc_accept_forget(int fd)
{
	for (uint32_t i = 0; i < ipc_accept_knock_count; i++) {
		if (ipc_accept_knock[i].fd != fd)
			continue;
		ipc_accept_knock[i] = ipc_accept_knock[--ipc_accept_knock_count];
		return;
	}
}

/* ---- what libqb asks of a loop ---- */

static int32_t ipc_accept_on_knock(int32_t fd, int32_t revents, void *data)
{
	int32_t result;

	ipc_accept_accepting = true;
	result = ipc_accept_accept(fd, revents, data);
	ipc_accept_accepting = false;
	return result;
}

static int32_t ipc_accept_job_add(enum qb_loop_priority p, void *data, qb_loop_job_dispatch_fn fn)
{
	return qb_loop_job_add(ipc_accept_loop, p, data, fn);
}

static int32_t ipc_accept_dispatch_add(enum qb_loop_priority p, int32_t fd, int32_t events,
				       void *data, qb_ipcs_dispatch_fn_t fn)
{
	int32_t result;

	if (ipc_accept_accept == NULL) {
		ipc_accept_accept = fn;
		fn = ipc_accept_on_knock;
	}
	result = qb_loop_poll_add(ipc_accept_loop, p, fd, events, data, fn);
	if (result == 0 && ipc_accept_accepting)
		ipc_accept_hear(fd);
	return result;
}

static int32_t ipc_accept_dispatch_mod(enum qb_loop_priority p, int32_t fd, int32_t events,
				       void *data, qb_ipcs_dispatch_fn_t fn)
{
	return qb_loop_poll_mod(ipc_accept_loop, p, fd, events, data, fn);
}

static int32_t ipc_accept_dispatch_del(int32_t fd)
{
	ipc_accept_forget(fd);
	ipc_accept_entering_fd = fd;
	return qb_loop_poll_del(ipc_accept_loop, fd);
}

int ipc_accept_entering(void)
{
	return ipc_accept_entering_fd;
}

void ipc_accept_open(void *loop, void *service, bool (*may_enter)(uid_t uid, gid_t gid, int fd))
{
	struct qb_ipcs_poll_handlers poll = {
		.job_add = ipc_accept_job_add,
		.dispatch_add = ipc_accept_dispatch_add,
		.dispatch_mod = ipc_accept_dispatch_mod,
		.dispatch_del = ipc_accept_dispatch_del,
	};

	ipc_accept_loop = loop;
	ipc_accept_may_enter = may_enter;
	ipc_accept_accept = NULL;
	qb_ipcs_poll_handlers_set(service, &poll);
}
