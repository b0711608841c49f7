/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "disk/handshake.h"

#include <fcntl.h>
#include <libnbd.h>
#include <stdio.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

enum {
	HANDSHAKE_WAIT_US = 50000, /* how long one read may block before libnbd retries it */
	HANDSHAKE_STACK_SIZE = 512 * 1024,
};

/* Make reads from the socket blocking (with a timeout) or non-blocking. */
static bool set_waiting(int fd, bool waiting)
{
	struct timeval limit = { 0, waiting ? HANDSHAKE_WAIT_US : 0 };
	int flags = fcntl(fd, F_GETFL);

	return flags >= 0 &&
	       fcntl(fd, F_SETFL, waiting ? flags & ~O_NONBLOCK : flags | O_NONBLOCK) == 0 &&
	       setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof(limit)) == 0;
}

static void *run_handshake(void *context)
{
	struct handshake *g = context;
	const char *text;

	certificate_check_servers(&g->check);
	while (nbd_aio_is_ready(g->nbd) != 1 && nbd_poll(g->nbd, -1) >= 0)
		continue;
	/* libnbd's error text is per thread, so copy it here. */
	text = nbd_get_error();
	(void)snprintf(g->why, sizeof(g->why), "%s", text != NULL ? text : "failed");
	atomic_store(&g->done, true);
	(void)eventfd_write(g->done_fd, 1);
	return NULL;
}

bool handshake_begin(struct handshake *g, struct nbd_handle *nbd, int done_fd)
{
	pthread_attr_t attr;

	g->nbd = nbd;
	g->done_fd = done_fd;
	atomic_store(&g->done, false);
	g->fd = fcntl(nbd_aio_get_fd(nbd), F_DUPFD_CLOEXEC, 0);
	if (g->fd >= 0 && set_waiting(g->fd, true) && pthread_attr_init(&attr) == 0) {
		g->begun = pthread_attr_setstacksize(&attr, HANDSHAKE_STACK_SIZE) == 0 &&
			   pthread_create(&g->thread, &attr, run_handshake, g) == 0;
		(void)pthread_attr_destroy(&attr);
	}
	if (g->fd >= 0 && !g->begun)
		(void)close(g->fd);
	return g->begun;
}

bool handshake_end(struct handshake *g)
{
	bool done = atomic_load(&g->done);
	bool good;

	if (!done)
		(void)shutdown(g->fd, SHUT_RDWR);
	(void)pthread_join(g->thread, NULL);
	good = done && nbd_aio_is_ready(g->nbd) == 1 && set_waiting(g->fd, false);
	(void)close(g->fd);
	g->begun = false;
	return good;
}
