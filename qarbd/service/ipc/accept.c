/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides who may connect to the IPC server.
 *
 * Besides root, these are Pacemaker's user hacluster and its group haclient. The user database may
 * be on a network that is down. So a separate thread looks up the two IDs, and the main loop never
 * waits for the result.
 *
 * libqb keeps a connection until the client has identified itself, and forever if the client sends
 * nothing. Any user can connect, and a few hundred such connections would use up the descriptors of
 * the service process. libqb would then loop in accept() and log each failure. So pending
 * connections time out, and unauthorised clients share a small number of them. An authorised client
 * is always accepted.
 */
#include <grp.h>
#include <pwd.h>
#include <sys/socket.h>

#include "client/peer.h"
#include "qarbd/service/ipc/server.h"
#include "qarbd/shared/log.h"
#include "sys/clock.h"
#include "sys/thread.h"

/* ---- users ---- */

enum {
	IPC_ACL_REFRESH_MS = 60000,
	IPC_ACL_REFUSED_MS = 60000,  /* between log lines about refused clients */
	IPC_ACL_STACK = 1024 * 1024, /* for the modules of the name service switch */
};

/* The ID plus one, or 0 while it is unknown. */
static _Atomic uint64_t ipc_acl_user;
static _Atomic uint64_t ipc_acl_group;
static _Atomic bool lookup_running;

static void *lookup_thread(void *)
{
	const struct group *g = getgrnam("haclient");
	const struct passwd *p;

	if (g != nullptr)
		atomic_store(&ipc_acl_group, (uint64_t)g->gr_gid + 1);
	p = getpwnam("hacluster");
	if (p != nullptr)
		atomic_store(&ipc_acl_user, (uint64_t)p->pw_uid + 1);
	atomic_store(&lookup_running, false);
	return nullptr;
}

/* Look up the two IDs in the background, at most once a minute. */
static void ipc_acl_refresh(void)
{
	static uint64_t last_ms;
	uint64_t now_ms = clock_now_ms();

	if ((last_ms != 0 && now_ms < last_ms + IPC_ACL_REFRESH_MS) ||
	    atomic_exchange(&lookup_running, true))
		return;
	last_ms = now_ms;
	if (!thread_start(lookup_thread, nullptr, IPC_ACL_STACK))
		atomic_store(&lookup_running, false);
}

bool ipc_acl_may_order(uid_t uid)
{
	return uid == 0 || (uint64_t)uid + 1 == atomic_load(&ipc_acl_user);
}

static bool ipc_acl_may_read(uid_t uid, gid_t gid, int fd)
{
	uint64_t wanted = atomic_load(&ipc_acl_group);

	return ipc_acl_may_order(uid) || (uint64_t)gid + 1 == wanted ||
	       (wanted != 0 && peer_has_group(fd, (gid_t)(wanted - 1)));
}

/* ---- pending connections ---- */

/* A connection is pending from accept() until the client has identified itself to libqb. */
enum {
	PENDING_UNAUTHORISED_MAX = 16, /* from this many on, refuse unauthorised clients */
	PENDING_MAX = 64, /* further connections are not tracked, and do not time out */
	PENDING_TIMEOUT_MS = 3000,
};

static qb_loop_t *ipc_accept_loop;
/* The first handler that libqb adds is that of the listening socket. The second one reads the
 * identification of a new connection. */
static qb_ipcs_dispatch_fn_t libqb_accept, libqb_identify;
/* The socket of a client that has identified itself. libqb removes it from the loop just before it
 * calls connection_accept(). */
static int identified_fd = -1;
static struct pending {
	int fd;
	qb_loop_timer_handle timer;
} pending[PENDING_MAX];
static uint32_t pending_count;

/* libqb then closes the socket. */
static void drop_connection(void *fd)
{
	(void)shutdown((int)(intptr_t)fd, SHUT_RDWR);
}

/* The kernel knows the user of a connection before any data is sent. */
static bool is_unauthorised(int fd)
{
	struct ucred peer;
	socklen_t size = sizeof(peer);

	return getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0 ||
	       !ipc_acl_may_read(peer.uid, peer.gid, fd);
}

static void track_pending(int fd)
{
	if (pending_count >= PENDING_UNAUTHORISED_MAX && is_unauthorised(fd)) {
		(void)shutdown(fd, SHUT_RDWR);
	} else if (pending_count < PENDING_MAX) {
		pending[pending_count] = (struct pending){ .fd = fd };
		(void)qb_loop_timer_add(ipc_accept_loop, QB_LOOP_MED,
					(uint64_t)PENDING_TIMEOUT_MS * QB_TIME_NS_IN_MSEC,
					(void *)(intptr_t)fd, drop_connection,
					&pending[pending_count++].timer);
	}
}

/* ---- libqb's poll handlers ---- */

static int32_t ipc_accept_dispatch_add(enum qb_loop_priority p, int32_t fd, int32_t events,
				       void *data, qb_ipcs_dispatch_fn_t fn)
{
	int32_t result = qb_loop_poll_add(ipc_accept_loop, p, fd, events, data, fn);

	if (libqb_accept == nullptr)
		libqb_accept = fn;
	else if (libqb_identify == nullptr && fn != libqb_accept)
		libqb_identify = fn;
	if (result == 0 && fn == libqb_identify)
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
	for (uint32_t i = 0; i < pending_count; i++) {
		if (pending[i].fd != fd)
			continue;
		(void)qb_loop_timer_del(ipc_accept_loop, pending[i].timer);
		pending[i] = pending[--pending_count];
	}
	identified_fd = fd;
	return qb_loop_poll_del(ipc_accept_loop, fd);
}

/* Log at most one refusal per minute, because any user could otherwise flood the log. libqb's own
 * line for each refusal is filtered out in log_sink.c. */
bool ipc_accept_client(uid_t uid, gid_t gid)
{
	static uint64_t logged_ms;
	uint64_t now_ms = clock_now_ms();

	if (ipc_acl_may_read(uid, gid, identified_fd))
		return true;
	/* The group may have been created after this process started. */
	ipc_acl_refresh();
	if (logged_ms != 0 && now_ms < logged_ms + IPC_ACL_REFUSED_MS)
		return false;
	logged_ms = now_ms;
	log_warning("client of uid=%u refused: only root and the group haclient have access", uid);
	return false;
}

void ipc_accept_open(qb_loop_t *loop, qb_ipcs_service_t *service)
{
	/* libqb needs job_add only if connection_closed() asks to be called again. */
	struct qb_ipcs_poll_handlers poll = {
		.dispatch_add = ipc_accept_dispatch_add,
		.dispatch_mod = ipc_accept_dispatch_mod,
		.dispatch_del = ipc_accept_dispatch_del,
	};

	ipc_accept_loop = loop;
	ipc_acl_refresh();
	qb_ipcs_poll_handlers_set(service, &poll);
}
