/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/preflight/find_qnetd.h"

#include <errno.h>
#include <netdb.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include "arbiter/qnetd/qnetd.h"
#include "qarbctl/shared/ctl.h"
#include "rules/timing.h"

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

const char *find_qnetd_why_unreachable(const char *host, const char *port)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_STREAM };
	struct addrinfo *list;
	int error = getaddrinfo(host, port, &hints, &list);

	if (error != 0)
		return gai_strerror(error);
	error = ENOENT;
	for (const struct addrinfo *a = list; a != nullptr && error != 0; a = a->ai_next)
		error = qnetd_connect(a);
	freeaddrinfo(list);
	return error != 0 ? strerror(error) : nullptr;
}

static struct qnetd_trial qnetd_trial_of(const struct qnetd *q)
{
	if (q->failure != FAILURE_NO_KEY)
		return (struct qnetd_trial){ q->failure, text_make("%s", q->why) };
	return (struct qnetd_trial){ q->failure, text_make("%s (options -S count only in %s)",
							   q->why, envfile_of_qdevice()) };
}

/* The server checks the certificate and the heartbeat before it misses the algorithm, and it looks
 * at the cluster only after that. The heartbeats are those that qarbd would try in turn. */
static struct qnetd_trial qnetd_try_login(struct qnetd *q)
{
	static const uint32_t least_ms[] = { QNETD_HEARTBEAT_TUNED_MS, QNETD_HEARTBEAT_MIN_MS,
					     QNETD_HEARTBEAT_STOCK_MS };
	struct qnet_request request = { .type = QNET_INIT };
	struct qnet_reply reply = { .error = QNET_ERROR_HEARTBEAT };

	for (size_t i = 0; i < ARRAY_SIZE(least_ms) && reply.error == QNET_ERROR_HEARTBEAT; i++) {
		request.init.heartbeat_ms = max_u32(q->config->policy.qnetd_heartbeat_ms,
						    least_ms[i]);
		if (qnetd_ask(q, &request, &reply) != RC_OK)
			return qnetd_trial_of(q);
	}
	if (reply.error == QNET_ERROR_HEARTBEAT)
		return (struct qnetd_trial){
			FAILURE_REFUSED,
			text_make("its heartbeat_interval_min and heartbeat_interval_max must "
				  "allow %u ms",
				  request.init.heartbeat_ms)
		};
	if (reply.type == QNET_INIT_REPLY && !reply.knows_keep_active_partition)
		return (struct qnetd_trial){ FAILURE_OLD_SERVER,
					     "it is older than corosync-qnetd 3.0.1" };
	return (struct qnetd_trial){ FAILURE_NONE, nullptr };
}

struct qnetd_trial find_qnetd_try(const struct config *c)
{
	static struct qnetd q;
	struct qnetd_trial trial;

	q = (struct qnetd){ .config = c, .fd = -1 };
	trial = qnetd_open(&q) == RC_OK ? qnetd_try_login(&q) : qnetd_trial_of(&q);
	qnetd_close(&q);
	if (q.credentials != nullptr)
		nssdb_close(q.credentials);
	return trial;
}
