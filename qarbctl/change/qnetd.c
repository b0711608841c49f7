/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/qnetd.h"

#include <errno.h>
#include <netdb.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include "arbiter/qnetd/qnetd.h"

/* returns: 0, or an errno. */
static int qnetd_connect(const struct addrinfo *address)
{
	const struct timeval limit = { .tv_sec = 5 };
	int fd = socket(address->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0), error = 0;

	if (fd < 0)
		return errno;
	(void)setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof(limit));
	if (connect(fd, address->ai_addr, address->ai_addrlen) != 0)
		error = errno == EINPROGRESS ? ETIMEDOUT : errno;
	(void)close(fd);
	return error;
}

const char *qnetd_why_unreachable(const char *host, const char *port)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_STREAM };
	struct addrinfo *list;
	int error = getaddrinfo(host, port, &hints, &list);

	if (error != 0)
		return gai_strerror(error);
	error = ENOENT;
	for (const struct addrinfo *a = list; a != NULL && error != 0; a = a->ai_next)
		error = qnetd_connect(a);
	freeaddrinfo(list);
	return error != 0 ? strerror(error) : NULL;
}

const char *qnetd_why_unusable(const struct config *c)
{
	static struct qnetd q;
	enum rc rc;

	q = (struct qnetd){ .config = c, .fd = -1 };
	rc = qnetd_open(&q);
	qnetd_close(&q);
	if (q.credentials != NULL)
		nssdb_close(q.credentials);
	return rc == RC_OK ? NULL : q.why;
}
