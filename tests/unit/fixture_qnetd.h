/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A real corosync-qnetd without TLS, and clients that say exactly what a test wants. The server
 * runs in a network namespace of the test's own. The variable QNETD names another build of it.
 */
#ifndef QARB_TESTS_FIXTURE_QNETD_H
#define QARB_TESTS_FIXTURE_QNETD_H

#include <arpa/inet.h>
#include <net/if.h>
#include <netinet/tcp.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "fixture_skip.h"
#include "wire/qnetwire.h"

enum {
	QNETD_PORT = 5403,
	QNETD_HEARTBEAT_MAX_MS = 120000, /* with this, no client is dropped during a test */
	QNETD_PATIENCE_SECONDS = 60,
};

struct client {
	int fd;
	uint32_t node_id;
	uint32_t sent; /* the number of the last request */
	uint8_t input[QNETWIRE_SIZE_MAX];
	size_t input_size;
	/* The votes since the last assert_votes(), as "A" and "N", and the last of them. */
	char votes[16];
	struct qnet_reply last_vote;
};

static struct {
	const char *lacks; /* why the tests cannot run, or nullptr */
	pid_t pid;
	uint32_t clusters; /* each test has a cluster of its own */
	struct qnet_request init;
} qnetd;

static inline int qnetd_connect(void)
{
	const struct sockaddr_in address = { .sin_family = AF_INET,
					     .sin_port = htons(QNETD_PORT),
					     .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	const struct timeval patience = { .tv_sec = QNETD_PATIENCE_SECONDS };
	const int on = 1;
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	if (setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof(patience)) == 0 &&
	    setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on)) == 0 &&
	    connect(fd, (const struct sockaddr *)&address, sizeof(address)) == 0)
		return fd;
	(void)close(fd);
	return -1;
}

/* The server's lock and its socket go into a /run that nobody else sees. */
static inline bool qnetd_isolate(void)
{
	struct ifreq loopback = { .ifr_name = "lo", .ifr_flags = IFF_UP };
	bool done;
	int fd;

	if (unshare(CLONE_NEWNET | CLONE_NEWNS) != 0 ||
	    mount("none", "/", "none", MS_REC | MS_PRIVATE, nullptr) != 0 ||
	    mount("tmpfs", "/run", "tmpfs", 0, nullptr) != 0)
		return false;
	fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	done = ioctl(fd, SIOCSIFFLAGS, &loopback) == 0;
	(void)close(fd);
	return done;
}

static inline int qnetd_start(void **)
{
	const char *chosen = getenv("QNETD");
	const char *program = chosen != nullptr ? chosen : "/usr/bin/corosync-qnetd";

	if (chosen == nullptr && access(program, X_OK) != 0)
		qnetd.lacks = "needs corosync-qnetd";
	else if (!qnetd_isolate())
		qnetd.lacks = "needs a network namespace";
	if (qnetd.lacks != nullptr)
		return 0;
	qnetd.pid = fork();
	if (qnetd.pid == 0) {
		(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
		(void)execl(program, program, "-f", "-s", "off", "-l", "127.0.0.1", "-S",
			    "lock_file=/run/pid,local_socket_file=/run/socket", nullptr);
		_exit(127);
	}
	for (int i = 0; i < 100 * QNETD_PATIENCE_SECONDS; i++) {
		int fd = qnetd_connect();

		if (fd >= 0)
			return close(fd);
		if (waitpid(qnetd.pid, nullptr, WNOHANG) != 0)
			break;
		(void)usleep(10000);
	}
	qnetd.pid = 0;
	return -1;
}

static inline int qnetd_stop(void **)
{
	if (qnetd.pid > 0 && kill(qnetd.pid, SIGKILL) == 0)
		(void)waitpid(qnetd.pid, nullptr, 0);
	return 0;
}

/* Begin a test. It may change qnetd.init before a client joins. */
#define new_cluster() new_cluster_for(__func__)

static inline void new_cluster_for(const char *test)
{
	if (qnetd.lacks != nullptr) {
		skip_report(test, qnetd.lacks);
		skip();
	}
	qnetd.clusters++;
	qnetd.init = (struct qnet_request){ .type = QNET_INIT,
					    .init = { .algorithm = QNET_FFSPLIT,
						      .heartbeat_ms = QNETD_HEARTBEAT_MAX_MS } };
}

static inline void client_send(const struct client *c, const struct qnet_request *request)
{
	uint8_t message[QNETWIRE_SIZE_MAX];
	size_t size = qnetwire_encode(request, message);

	assert_int_equal(send(c->fd, message, size, MSG_NOSIGNAL), size);
}

/* returns: false if the server has closed the connection. */
static inline bool client_receive(struct client *c, struct qnet_reply *reply)
{
	size_t used = 0;
	enum rc rc;

	while ((rc = qnetwire_decode(c->input, c->input_size, reply, &used)) == RC_AGAIN) {
		ssize_t got = read(c->fd, c->input + c->input_size,
				   sizeof(c->input) - c->input_size);

		assert_true(got >= 0);
		if (got == 0)
			return false;
		c->input_size += (size_t)got;
	}
	assert_int_equal(rc, RC_OK);
	c->input_size -= used;
	memmove(c->input, c->input + used, c->input_size);
	if (reply->type == QNET_VOTE) {
		size_t count = strlen(c->votes);

		assert_true(count + 1 < sizeof(c->votes));
		assert_in_range(reply->vote, QNET_ACK, QNET_NACK);
		c->votes[count] = reply->vote == QNET_ACK ? 'A' : 'N';
		c->last_vote = *reply;
	}
	return true;
}

/* Votes that come before the reply are noted, but not answered. */
static inline struct qnet_reply client_ask(struct client *c, struct qnet_request request)
{
	struct qnet_reply reply = {};

	request.number = ++c->sent;
	client_send(c, &request);
	do
		assert_true(client_receive(c, &reply));
	while (reply.type == QNET_VOTE);
	assert_int_equal(reply.type, request.type + 1);
	assert_int_equal(reply.number, request.number);
	return reply;
}

/* The server has one thread, and keeps the order of each connection. So after an echo, it has
 * handled all that this client has sent, and the client has all votes that were decided before. */
static inline void client_echo(struct client *c)
{
	(void)client_ask(c, (struct qnet_request){ .type = QNET_ECHO });
}

static inline void assert_votes(struct client *c, const char *expected)
{
	client_echo(c);
	assert_string_equal(c->votes, expected);
	memset(c->votes, 0, sizeof(c->votes));
}

/* Wait for the next vote, if no other client can show that it has been decided. */
static inline void await_vote(struct client *c)
{
	struct qnet_reply reply;

	while (c->votes[0] == 0)
		assert_true(client_receive(c, &reply));
}

static inline void confirm_vote(struct client *c)
{
	client_send(c, &(struct qnet_request){ .type = QNET_VOTE_SEEN,
					       .number = c->last_vote.number });
	client_echo(c);
}

/* returns: the reply to QNET_INIT. */
static inline struct qnet_reply client_open(struct client *c, uint32_t node_id)
{
	struct qnet_request preinit = { .type = QNET_PREINIT }, init = qnetd.init;

	*c = (struct client){ .fd = qnetd_connect(), .node_id = node_id };
	assert_true(c->fd >= 0);
	(void)snprintf(preinit.cluster_name, NAME_SIZE, "cluster%u", qnetd.clusters);
	assert_int_equal(client_ask(c, preinit).tls, QNET_TLS_OFF);
	init.init.node_id = node_id;
	return client_ask(c, init);
}

static inline void client_close(struct client *c)
{
	assert_int_equal(close(c->fd), 0);
}

/* Connect as a node of the cluster of the nodes 1 and 2. */
static inline void client_join(struct client *c, uint32_t node_id)
{
	const struct qnet_request config = { .type = QNET_NODE_LIST,
					     .list = { .kind = QNET_FIRST_CONFIG,
						       .nodes = { 2, { 1, 2 } } } };

	assert_int_equal(client_open(c, node_id).error, QNET_NO_ERROR);
	assert_int_equal(client_ask(c, config).vote, QNET_ASK_LATER);
}

static inline void client_report(struct client *c, struct members nodes, uint64_t seq,
				 enum qnet_heuristics heuristics)
{
	const struct qnet_request list = {
		.type = QNET_NODE_LIST,
		.list = { QNET_MEMBERS, nodes, { seq, nodes.node_id[0], 0 }, heuristics },
	};

	/* Only a message QNET_VOTE gives the vote or takes it away. */
	assert_in_range(client_ask(c, list).vote, QNET_WAIT, QNET_NO_CHANGE);
}

#endif
