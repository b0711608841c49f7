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
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/util.h"
#include "witness/filesystem.h"
#include "witness/keyring.h"
#include "witness/options.h"

enum {
	SERVE_FIRST_FD = 3,   /* sd_listen_fds(3) */
	SERVE_BACKLOG = 1024, /* after a restart, all nodes connect at once */
	SERVE_FILES = 16384,  /* two for each connection, and one for each disk */
	SERVE_IDLE_S = 5,
	SERVE_PROBE_S = 2,
	SERVE_PROBES = 4,
	SERVE_SILENT_MS = 12000,
};

/* returns: the text. It is never freed, because this process soon becomes nbdkit. */
__attribute__((format(printf, 1, 2))) static char *word(const char *format, ...)
{
	char *text;
	va_list ap;

	va_start(ap, format);
	if (vasprintf(&text, format, ap) < 0)
		abort();
	va_end(ap);
	return text;
}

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

/* in: address, NULL for all addresses. returns: the socket. */
static int listen_on(const char *address, uint32_t port)
{
	const struct addrinfo hints = { .ai_flags = AI_PASSIVE | AI_NUMERICHOST | AI_NUMERICSERV,
					.ai_socktype = SOCK_STREAM };
	const char *host = address != NULL ? address : "::";
	struct addrinfo *a;
	int fd;

	if (getaddrinfo(host, word("%u", port), &hints, &a) != 0)
		COMMAND_FAIL(COMMAND_FAILED, "--listen=%s: must be an IP address", host);
	fd = socket(a->ai_family, SOCK_STREAM, 0);
	if (fd < 0 && address == NULL && errno == EAFNOSUPPORT)
		fd = listen_on("0.0.0.0", port); /* this machine has no IPv6 */
	else if (fd < 0 || !set_socket_options(fd) ||
		 (a->ai_family == AF_INET6 &&
		  !set_option(fd, IPPROTO_IPV6, IPV6_V6ONLY, address != NULL)) ||
		 bind(fd, a->ai_addr, a->ai_addrlen) != 0 || listen(fd, SERVE_BACKLOG) != 0)
		COMMAND_FAIL(COMMAND_FAILED, "port %u of %s: %s", port,
			     address != NULL ? address : "all addresses", strerror(errno));
	freeaddrinfo(a);
	return fd;
}

/* Open all listening sockets, as descriptors from SERVE_FIRST_FD on.
 * returns: whether that worked. */
static bool listen_all(const struct witness_options *c)
{
	uint32_t count = max_u32(c->listen.count, 1);

	for (uint32_t i = 0; i < count; i++) {
		int fd = listen_on(c->listen.count == 0 ? NULL : c->listen.value[i],
				   (uint32_t)c->port);
		int wanted = SERVE_FIRST_FD + (int)i;

		if (fd != wanted && (dup2(fd, wanted) < 0 || close(fd) != 0))
			return false;
	}
	return putenv(word("LISTEN_FDS=%u", count)) == 0;
}

/* The plugin is next to this program in the build tree, and in ../lib/qarb when installed. */
static const char *find_plugin(void)
{
	static const char *const places[] = { "", "../lib/qarb/" };
	char self[PATH_MAX] = "";

	(void)!readlink("/proc/self/exe", self, sizeof(self) - 1);
	for (size_t i = 0; i < ARRAY_SIZE(places) && self[0] != 0; i++) {
		const char *path = word("%.*s/%snbdkit-qarb-plugin.so",
					(int)(strrchr(self, '/') - self), self, places[i]);

		if (access(path, R_OK) == 0)
			return path;
	}
	COMMAND_FAIL(COMMAND_FAILED, "nbdkit-qarb-plugin.so is not installed");
}

/* The parent waits until the plugin writes to a pipe, and exits. Until then errors go to standard
 * error.  returns: in the child, its end of the pipe. */
static int go_background(void)
{
	int ends[2];
	pid_t pid = pipe2(ends, O_CLOEXEC) == 0 ? fork() : -1;
	char byte;

	if (pid < 0)
		COMMAND_FAIL(COMMAND_FAILED, "fork: %s", strerror(errno));
	if (pid > 0) {
		(void)close(ends[1]);
		command_exit(read(ends[0], &byte, 1) == 1 ? COMMAND_DONE : COMMAND_FAILED);
	}
	(void)setsid();
	return dup(ends[1]);
}

/* in: ready, from go_background(), or -1. */
static int start_nbdkit(const struct witness_options *c, const char *shared, int ready)
{
	const char *preload = getenv("LD_PRELOAD");
	const char *plugin = find_plugin();
	/* nbdkit's lines name no client and have no limit. The plugin logs these events itself. */
	const char *argv[16] = { "nbdkit", "--log=null", c->tls ? "--tls=require" : "--tls=off" };
	int n = 3;

	if (c->tls && keyring_has_certificates(c->keys)) {
		argv[n++] = word("--tls-certificates=%s", c->keys);
		argv[n++] = "--tls-verify-peer"; /* only clients with a certificate of that CA */
	} else if (c->tls) {
		/* nbdkit never gets a cluster's key, because it would let it open every disk. */
		argv[n++] = word("--tls-psk=%s", access(shared, F_OK) == 0 ? shared : "/dev/null");
	}
	argv[n++] = plugin;
	argv[n++] = word("state=%s", c->state);
	argv[n++] = word("clusters=%u", (uint32_t)c->clusters);
	argv[n++] = word("background=%d", ready);
	argv[n] = c->tls ? word("keys=%s", c->keys) : NULL;
	/* witness/preload.c says why the plugin is preloaded. */
	if (putenv(word("LISTEN_PID=%d", (int)getpid())) == 0 &&
	    putenv(word("LD_PRELOAD=%s:%s", plugin, preload != NULL ? preload : "")) == 0)
		(void)execvp(argv[0], (char *const *)(uintptr_t)argv);
	return command_refuse(COMMAND_FAILED, "nbdkit cannot be started: %s%s", strerror(errno),
			      errno == ENOENT ? ": install nbdkit" : "");
}

int serve_run(const struct witness_options *c, int dir)
{
	const char *shared = word("%s/" KEYRING_SHARED, c->keys);
	const char *given = getenv("LISTEN_PID");
	struct filesystem_flaw flaw;
	struct rlimit files;

	(void)umask(077);
	if (access(c->state, W_OK | X_OK) != 0)
		return commands_refuse_state(c, errno);
	if (filesystem_find_flaw(dir, &flaw)) {
		if (flaw.refused)
			return command_refuse(COMMAND_UNSAFE, "--state=%s: %s", c->state,
					      flaw.text);
		command_warn("--state=%s: %s", c->state, flaw.text);
	}
	if (!c->tls)
		command_warn(
			"--tls=off: anyone who can reach port %u can read and write every disk",
			(uint32_t)c->port);
	else if (c->own_keys && !keyring_has_certificates(c->keys) && access(shared, F_OK) != 0 &&
		 errno == ENOENT)
		keys_generate_shared(c, dir);
	/* nbdkit would read certificates before the plugin, and not say which one is unreadable. */
	if (c->tls && !keyring_open(c->keys, false))
		return COMMAND_FAILED;
	if (getrlimit(RLIMIT_NOFILE, &files) == 0 && files.rlim_cur < SERVE_FILES) {
		files.rlim_cur = min_u64(files.rlim_max, SERVE_FILES);
		(void)setrlimit(RLIMIT_NOFILE, &files);
	}
	/* With socket activation the sockets already exist. */
	if ((given == NULL || strtol(given, NULL, 10) != getpid()) && !listen_all(c))
		return COMMAND_FAILED;
	return start_nbdkit(c, shared, c->foreground ? -1 : go_background());
}
