/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Starts nbdkit. This program creates the listening sockets and passes them on as systemd would, so
 * that it can set TCP timeouts. Connections inherit the timeouts, so a dead node's connection is
 * closed within seconds.
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/util.h"
#include "witness/options.h"

enum {
	SERVE_FIRST_FD = 3, /* sd_listen_fds(3) */
	SERVE_BACKLOG = 128,
	SERVE_IDLE_S = 5,
	SERVE_PROBE_S = 2,
	SERVE_PROBES = 4,
	SERVE_SILENT_MS = 12000,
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
	       set_option(fd, IPPROTO_TCP, TCP_KEEPIDLE, SERVE_IDLE_S) &&
	       set_option(fd, IPPROTO_TCP, TCP_KEEPINTVL, SERVE_PROBE_S) &&
	       set_option(fd, IPPROTO_TCP, TCP_KEEPCNT, SERVE_PROBES) &&
	       set_option(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, SERVE_SILENT_MS);
}

/* returns: the socket, or -1 with errno. */
static int listen_at(const struct addrinfo *a, bool any)
{
	int fd = socket(a->ai_family, a->ai_socktype | SOCK_CLOEXEC, a->ai_protocol);
	int error;

	if (fd < 0)
		return -1;
	if (set_socket_options(fd) &&
	    (a->ai_family != AF_INET6 || set_option(fd, IPPROTO_IPV6, IPV6_V6ONLY, !any)) &&
	    bind(fd, a->ai_addr, a->ai_addrlen) == 0 && listen(fd, SERVE_BACKLOG) == 0)
		return fd;
	error = errno;
	(void)close(fd);
	errno = error;
	return -1;
}

/* in: address, NULL for all addresses. returns: the socket, or -1 after printing the reason. */
static int listen_on(const char *address, uint32_t port)
{
	struct addrinfo hints = { .ai_flags = AI_PASSIVE | AI_NUMERICHOST | AI_NUMERICSERV,
				  .ai_socktype = SOCK_STREAM };
	struct addrinfo *list;
	char service[16];
	int fd = -1;

	(void)snprintf(service, sizeof(service), "%u", port);
	if (getaddrinfo(address != NULL ? address : "::", service, &hints, &list) != 0) {
		(void)command_refuse(COMMAND_USAGE, "--listen=%s: must be an IP address",
				     address != NULL ? address : "::");
		return -1;
	}
	fd = listen_at(list, address == NULL);
	freeaddrinfo(list);
	/* This machine has no IPv6. */
	if (fd < 0 && address == NULL && errno == EAFNOSUPPORT)
		return listen_on("0.0.0.0", port);
	if (fd < 0)
		(void)command_refuse(COMMAND_FAILED, "port %u of %s: %s", port,
				     address != NULL ? address : "all addresses", strerror(errno));
	return fd;
}

/* Open all listening sockets, as descriptors from SERVE_FIRST_FD on.
 * returns: whether that worked. */
static bool listen_all(const struct witness_options *c)
{
	uint32_t count = c->listen.count == 0 ? 1 : c->listen.count;
	int fds[WITNESS_LISTEN_MAX];
	char text[16];

	for (uint32_t i = 0; i < count; i++) {
		int fd = listen_on(c->listen.count == 0 ? NULL : c->listen.value[i],
				   (uint32_t)c->port);

		/* Move the socket to a high number, so that dup2() below cannot overwrite it. */
		fds[i] = fd < 0 ? -1
				: fcntl(fd, F_DUPFD_CLOEXEC, SERVE_FIRST_FD + WITNESS_LISTEN_MAX);
		if (fds[i] < 0)
			return false;
		(void)close(fd);
	}
	for (uint32_t i = 0; i < count; i++) {
		if (dup2(fds[i], SERVE_FIRST_FD + (int)i) < 0)
			return false;
	}
	(void)snprintf(text, sizeof(text), "%u", count);
	return setenv("LISTEN_FDS", text, 1) == 0;
}

/* The plugin is next to this program in the build tree, and in ../lib/qarb when installed. */
static bool find_plugin(char path[PATH_MAX])
{
	static const char *const places[] = { "", "../lib/qarb/" };
	char self[PATH_MAX - 64];
	ssize_t n = readlink("/proc/self/exe", self, sizeof(self) - 1);

	if (n <= 0)
		return false;
	self[n] = 0;
	*(strrchr(self, '/') + 1) = 0;
	for (size_t i = 0; i < ARRAY_SIZE(places); i++) {
		(void)snprintf(path, PATH_MAX, "%s%snbdkit-qarb-plugin.so", self, places[i]);
		if (access(path, R_OK) == 0)
			return true;
	}
	return false;
}

/* returns: -1 in the child, which continues as the server; otherwise the exit code. */
static int go_background(void)
{
	pid_t pid = fork();
	int fd;

	if (pid < 0)
		return command_refuse(COMMAND_FAILED, "fork: %s", strerror(errno));
	if (pid > 0)
		return COMMAND_DONE;
	(void)setsid();
	fd = open("/dev/null", O_RDWR | O_CLOEXEC);
	if (fd < 0 || dup2(fd, 0) < 0 || dup2(fd, 1) < 0 || dup2(fd, 2) < 0)
		return COMMAND_FAILED;
	return -1;
}

static int start_nbdkit(const struct witness_options *c, const char *keys)
{
	char plugin[PATH_MAX];
	char state[PATH_MAX];
	char clusters[32];
	char pid[16];
	const char *argv[16] = { "nbdkit" };
	int n = 1;

	if (!find_plugin(plugin))
		return command_refuse(COMMAND_FAILED, "nbdkit-qarb-plugin.so is not installed");
	(void)snprintf(state, sizeof(state), "state=%s", c->state);
	(void)snprintf(clusters, sizeof(clusters), "clusters=%u", (uint32_t)c->clusters);
	(void)snprintf(pid, sizeof(pid), "%d", (int)getpid());
	argv[n++] = c->foreground ? "--log=stderr" : "--log=syslog";
	argv[n++] = c->tls ? "--tls=require" : "--tls=off";
	if (c->tls)
		argv[n++] = keys;
	/* Only accept clients with a certificate from the same CA. */
	if (c->tls && strncmp(keys, "--tls-certificates", 18) == 0)
		argv[n++] = "--tls-verify-peer";
	argv[n++] = plugin;
	argv[n++] = state;
	argv[n++] = clusters;
	if (!c->foreground)
		argv[n++] = "log=syslog";
	argv[n] = NULL;
	if (setenv("LISTEN_PID", pid, 1) == 0)
		(void)execvp(argv[0], (char *const *)(uintptr_t)argv);
	return command_refuse(COMMAND_FAILED, "nbdkit cannot be started: %s%s", strerror(errno),
			      errno == ENOENT ? ": install nbdkit" : "");
}

int serve_run(const struct witness_options *c)
{
	char keys[PATH_MAX + 24] = "";
	const char *given = getenv("LISTEN_PID");
	int exit_code = COMMAND_DONE;

	(void)umask(077);
	if (access(c->state, W_OK | X_OK) != 0)
		return command_refuse(errno == EACCES ? COMMAND_NOT_PERMITTED : COMMAND_FAILED,
				      "--state=%s: %s", c->state, strerror(errno));
	if (c->tls)
		exit_code = keys_choose(c, keys, sizeof(keys));
	else
		command_warn(
			"--tls=off: anyone who can reach port %u can read and write every disk",
			(uint32_t)c->port);
	if (exit_code != COMMAND_DONE)
		return exit_code;
	/* With socket activation the sockets already exist. */
	if ((given == NULL || strtol(given, NULL, 10) != getpid()) && !listen_all(c))
		return COMMAND_FAILED;
	if (!c->foreground)
		exit_code = go_background();
	return c->foreground || exit_code < 0 ? start_nbdkit(c, keys) : exit_code;
}
