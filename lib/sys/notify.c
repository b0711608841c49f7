/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/notify.h"

#include <errno.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <syslog.h>
#include <unistd.h>

/* returns: false if the caller should try again later, usually because the receiver's queue is
 * full. */
static bool notify_send(const char *path, const char *text)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	size_t length = path != nullptr ? strlen(path) : 0;
	bool taken;
	int fd;

	if (length < 2 || length >= sizeof(a.sun_path))
		return true;
	memcpy(a.sun_path, path, length);
	if (path[0] == '@')
		a.sun_path[0] = 0;
	fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0)
		return false;
	taken = sendto(fd, text, strlen(text), MSG_NOSIGNAL, (struct sockaddr *)&a,
		       (socklen_t)(offsetof(struct sockaddr_un, sun_path) + length)) >= 0 ||
		(errno != EAGAIN && errno != EINTR);
	(void)close(fd);
	return taken;
}

bool notify_ready(void)
{
	return notify_send(getenv("NOTIFY_SOCKET"), "READY=1");
}

void notify_stopping(void)
{
	(void)notify_send(getenv("NOTIFY_SOCKET"), "STOPPING=1\nEXTEND_TIMEOUT_USEC=300000000");
}

bool notify_watchdog(uint32_t timeout_ms)
{
	char text[64];

	(void)snprintf(text, sizeof(text), "WATCHDOG=1\nWATCHDOG_USEC=%llu", timeout_ms * 1000ULL);
	return notify_send(getenv("NOTIFY_SOCKET"), text);
}

void notify_alive(void)
{
	(void)notify_send(getenv("NOTIFY_SOCKET"), "WATCHDOG=1");
}

const char *notify_prefix(int priority)
{
	static const char *const words[] = { "crit: ", "crit: ", "crit: ", "error: ", "warning: " };

	return priority < LOG_NOTICE ? words[priority] : "";
}

void notify_syslog(const char *path, const char *text)
{
	char line[512];

	/* Let syslog add the time: formatting it here would read the time zone file, which may
	 * block. */
	(void)snprintf(line, sizeof(line), "<%d>qarbd[%d]: error: %s", LOG_DAEMON | LOG_ERR,
		       (int)getpid(), text);
	(void)notify_send(path, line);
}
