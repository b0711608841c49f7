/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The listening sockets of the witness. Connections inherit their TCP timeouts, so a dead node's
 * connection is closed within seconds.
 */
#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "witness/server/keepalive.h"
#include "witness/nbd/server.h"
#include "witness/options.h"

enum {
	LISTEN_FIRST_FD = 3,   /* sd_listen_fds(3) */
	LISTEN_BACKLOG = 1024, /* after a restart, all nodes connect at once */
	LISTEN_PROBES = 4,
};

static bool set_option(int fd, int level, int option, int value)
{
	return setsockopt(fd, level, option, &value, sizeof(value)) == 0;
}

/* Accepted connections inherit these options. */
static bool set_socket_options(int fd)
{
	return set_option(fd, SOL_SOCKET, SO_REUSEADDR, 1) &&
	       set_option(fd, SOL_SOCKET, SO_KEEPALIVE, 1) &&
	       set_option(fd, IPPROTO_TCP, TCP_NODELAY, 1) &&
	       set_option(fd, IPPROTO_TCP, TCP_THIN_LINEAR_TIMEOUTS, 1) &&
	       set_option(fd, IPPROTO_TCP, TCP_KEEPCNT, LISTEN_PROBES) &&
	       keepalive_set(fd, KEEPALIVE_USUAL);
}

/* in: address, nullptr for all addresses. returns: the socket. */
static int listen_on(const char *address, uint32_t port)
{
	const struct addrinfo hints = { .ai_flags = AI_PASSIVE | AI_NUMERICHOST | AI_NUMERICSERV,
					.ai_socktype = SOCK_STREAM };
	const char *host = address != nullptr ? address : "::";
	struct addrinfo *a;
	char service[16];
	int fd;

	(void)snprintf(service, sizeof(service), "%u", port);
	if (getaddrinfo(host, service, &hints, &a) != 0)
		COMMAND_FAIL(COMMAND_FAILED, "--listen=%s: must be an IP address", host);
	fd = socket(a->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd < 0 && address == nullptr && errno == EAFNOSUPPORT)
		fd = listen_on("0.0.0.0", port); /* this machine has no IPv6 */
	else if (fd < 0 || !set_socket_options(fd) ||
		 (a->ai_family == AF_INET6 &&
		  !set_option(fd, IPPROTO_IPV6, IPV6_V6ONLY, address != nullptr)) ||
		 bind(fd, a->ai_addr, a->ai_addrlen) != 0 || listen(fd, LISTEN_BACKLOG) != 0)
		COMMAND_FAIL(COMMAND_FAILED, "port %u of %s: %s", port,
			     address != nullptr ? address : "all addresses", strerror(errno));
	freeaddrinfo(a);
	return fd;
}

/* Take the sockets of a service manager. returns: whether it has passed any. */
static bool take_sockets(struct server_config *server)
{
	const char *pid = getenv("LISTEN_PID");
	const char *given = getenv("LISTEN_FDS");
	long count = given != nullptr ? strtol(given, nullptr, 10) : 0;

	if (pid == nullptr || strtol(pid, nullptr, 10) != getpid())
		return false;
	if (count < 1 || count > SERVER_LISTENERS_MAX)
		COMMAND_FAIL(COMMAND_FAILED, "LISTEN_FDS: must be from 1 to %d",
			     SERVER_LISTENERS_MAX);
	for (int fd = LISTEN_FIRST_FD; fd < LISTEN_FIRST_FD + count; fd++) {
		socklen_t size = sizeof(int);
		int listens = 0;

		if (getsockopt(fd, SOL_SOCKET, SO_ACCEPTCONN, &listens, &size) != 0 || !listens)
			COMMAND_FAIL(COMMAND_FAILED,
				     "LISTEN_FDS: descriptor %d must be a listening socket", fd);
		(void)set_socket_options(fd); /* a Unix socket has no such options */
		server->listener[server->listener_count++] = fd;
	}
	return true;
}

void listen_all(const struct witness_options *c, struct server_config *server)
{
	static_assert((int)WITNESS_LISTEN_MAX <= SERVER_LISTENERS_MAX, "each address has a socket");

	if (take_sockets(server))
		return;
	if (c->listen.count == 0)
		server->listener[server->listener_count++] = listen_on(nullptr, (uint32_t)c->port);
	for (uint32_t i = 0; i < c->listen.count; i++)
		server->listener[server->listener_count++] = listen_on(c->listen.value[i],
								       (uint32_t)c->port);
}
