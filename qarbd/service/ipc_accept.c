/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/ipc_accept.h"

#include <qb/qbdefs.h>
#include <qb/qbipcs.h>
#include <qb/qbloop.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/socket.h>

#include "sys/clock.h"

/* A connection is pending from accept() until the client has identified itself to libqb. */
enum {
	PENDING_UNAUTHORISED_MAX =
		16,	  /* at this many pending connections, refuse unauthorised clients */
	PENDING_MAX = 64, /* further connections are not tracked, and do not time out */
	PENDING_TIMEOUT_MS = 3000,
};

static qb_loop_t *ipc_accept_loop;
static bool (*is_authorised)(uid_t uid, gid_t gid, int fd);
/* libqb's handler for the listening socket. It is the first handler that libqb adds. */
static qb_ipcs_dispatch_fn_t libqb_accept;
/* The socket of a client that has identified itself. libqb removes it from the loop just before it
 * calls connection_accept(). */
static int identified_fd = -1;
static bool in_accept; /* a socket added now is a new connection */
static struct pending {
	int fd;
	uint64_t since_ms;
} pending[PENDING_MAX];
static uint32_t pending_count;
static bool timer_running;

static void ipc_accept_set_timer(void);

static void ipc_accept_on_timer(void *user)
{
	uint64_t now_ms = clock_now_ms();

	(void)user;
	for (uint32_t i = 0; i < pending_count; i++)
		if (now_ms >= pending[i].since_ms + PENDING_TIMEOUT_MS)
			(void)shutdown(pending[i].fd, SHUT_RDWR); /* libqb then closes it */
	timer_running = false;
	ipc_accept_set_timer();
}

/* The timer runs while any connection is pending. */
static void ipc_accept_set_timer(void)
{
	qb_loop_timer_handle timer;

	if (timer_running || pending_count == 0)
		return;
	timer_running = qb_loop_timer_add(ipc_accept_loop, QB_LOOP_MED,
					  (uint64_t)PENDING_TIMEOUT_MS * QB_TIME_NS_IN_MSEC / 2,
					  NULL, ipc_accept_on_timer, &timer) == 0;
}

/* The kernel knows the user of a connection before any data is sent. */
static bool is_unauthorised(int fd)
{
	struct ucred peer;
	socklen_t size = sizeof(peer);

	return getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0 ||
	       !is_authorised(peer.uid, peer.gid, fd);
}

static void track_pending(int fd)
{
	if (pending_count >= PENDING_UNAUTHORISED_MAX && is_unauthorised(fd))
		(void)shutdown(fd, SHUT_RDWR);
	else if (pending_count < PENDING_MAX)
		pending[pending_count++] = (struct pending){ fd, clock_now_ms() };
	ipc_accept_set_timer();
}

static void untrack_pending(int fd)
{
	for (uint32_t i = 0; i < pending_count; i++) {
		if (pending[i].fd != fd)
			continue;
		pending[i] = pending[--pending_count];
		return;
	}
}

/* ---- libqb's poll handlers ---- */

static int32_t on_listen_socket(int32_t fd, int32_t revents, void *data)
{
	int32_t result;

	in_accept = true;
	result = libqb_accept(fd, revents, data);
	in_accept = false;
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

	if (libqb_accept == NULL) {
		libqb_accept = fn;
		fn = on_listen_socket;
	}
	result = qb_loop_poll_add(ipc_accept_loop, p, fd, events, data, fn);
	if (result == 0 && in_accept)
		track_pending(fd);
	return result;
}

static int32_t ipc_accept_dispatch_mod(enum qb_loop_priority p, int32_t fd, int32_t events,
				       void *data, qb_ipcs_dispatch_fn_t fn)
{
	return qb_loop_poll_mod(ipc_accept_loop, p, fd, events, data, fn);
}

static int32_t ipc_accept_dispatch_del(int32_t fd)
{
	untrack_pending(fd);
	identified_fd = fd;
	return qb_loop_poll_del(ipc_accept_loop, fd);
}

int ipc_accept_current_fd(void)
{
	return identified_fd;
}

void ipc_accept_open(void *loop, void *service, bool (*authorised)(uid_t uid, gid_t gid, int fd))
{
	struct qb_ipcs_poll_handlers poll = {
		.job_add = ipc_accept_job_add,
		.dispatch_add = ipc_accept_dispatch_add,
		.dispatch_mod = ipc_accept_dispatch_mod,
		.dispatch_del = ipc_accept_dispatch_del,
	};

	ipc_accept_loop = loop;
	is_authorised = authorised;
	libqb_accept = NULL;
	qb_ipcs_poll_handlers_set(service, &poll);
}
