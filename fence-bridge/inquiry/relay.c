/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/inquiry/relay.h"

#include <corosync/cpg.h>
#include <grp.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cib/xml.h"
#include "client/inquiry.h"
#include "client/peer.h"
#include "fence-bridge/inquiry/readiness.h"
#include "model/node.h"
#include "sys/child.h"

enum {
	RELAY_CLIENTS_MAX = 16,
	RELAY_CHILDREN_MAX = 32,
	RELAY_CHILD_S = 2 * INQUIRY_WAIT_MS / 1000,
	RELAY_RETRY_MS = 500,
};

enum { FD_LISTENER, FD_GROUP, FD_ANSWERS, FD_CLIENTS, FD_COUNT = FD_CLIENTS + RELAY_CLIENTS_MAX };

static struct {
	struct pollfd fd[FD_COUNT]; /* -1: not open */
	int answer_fd;		    /* the children's end of FD_ANSWERS */
	cpg_handle_t group;
	uint32_t own_node_id;
	uint32_t children;
	char members[NODES_MAX * sizeof("4294967295 ") + sizeof("members ")]; /* that message */
} relay;

/* ---- the clients on this node ---- */

static void relay_listen(void)
{
	int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

	if (fd < 0)
		return;
	if (bind(fd, (const struct sockaddr *)&inquiry_address, sizeof(inquiry_address)) == 0 &&
	    listen(fd, RELAY_CLIENTS_MAX) == 0)
		relay.fd[FD_LISTENER].fd = fd;
	else
		(void)close(fd);
}

/* Root and the group haclient may read the status of qarbd too. */
static bool relay_may_ask(int fd)
{
	const struct group *haclient;

	if (peer_trusted(fd))
		return true;
	haclient = getgrnam("haclient");
	return haclient != nullptr && peer_has_group(fd, haclient->gr_gid);
}

static void relay_accept(void)
{
	int fd = accept4(relay.fd[FD_LISTENER].fd, nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC);
	int i = FD_CLIENTS;

	if (fd < 0)
		return;
	while (i < FD_COUNT && relay.fd[i].fd >= 0)
		i++;
	if (i < FD_COUNT && relay_may_ask(fd))
		relay.fd[i].fd = fd;
	else
		(void)close(fd);
}

static void relay_send_to_clients(const char *text)
{
	for (int i = FD_CLIENTS; i < FD_COUNT; i++)
		if (relay.fd[i].fd >= 0)
			(void)send(relay.fd[i].fd, text, strlen(text), MSG_NOSIGNAL);
}

/* ---- the group ---- */

[[noreturn]] static void relay_answer(const char *question)
{
	char *answer;

	/* A child that hangs must hold neither the name of the socket nor a place in the group. */
	(void)dup2(relay.answer_fd, STDOUT_FILENO);
	child_close_from(STDERR_FILENO + 1);
	(void)alarm(RELAY_CHILD_S);
	answer = readiness_answer(question, relay.own_node_id);
	if (write(STDOUT_FILENO, answer, strlen(answer)) < 0)
		_exit(1);
	_exit(0);
}

static void relay_on_message(cpg_handle_t, const struct cpg_name *, uint32_t, uint32_t,
			     void *message, size_t size)
{
	static char text[INQUIRY_SIZE];
	const char *question;

	(void)snprintf(text, sizeof(text), "%.*s", (int)size, (const char *)message);
	question = cibvalue_after(text, "ask ");
	if (question == nullptr) {
		relay_send_to_clients(text);
	} else if (relay.children < RELAY_CHILDREN_MAX) {
		pid_t child = fork();

		if (child == 0)
			relay_answer(question);
		relay.children += child > 0;
	}
}

static void relay_set_members(const struct cpg_address *member, size_t count)
{
	char *end = stpcpy(relay.members, "members ");

	for (size_t i = 0; i < count && i < NODES_MAX; i++)
		end += snprintf(end, sizeof("4294967295 "), "%u ", member[i].nodeid);
	relay_send_to_clients(relay.members);
}

static void relay_on_change(cpg_handle_t handle, const struct cpg_name *group,
			    const struct cpg_address *member, size_t count,
			    const struct cpg_address *left, size_t left_count,
			    const struct cpg_address *joined, size_t joined_count)
{
	(void)handle, (void)group, (void)left, (void)left_count, (void)joined, (void)joined_count;
	relay_set_members(member, count);
}

static void relay_leave(void)
{
	(void)cpg_finalize(relay.group);
	relay.fd[FD_GROUP].fd = -1;
	relay_set_members(nullptr, 0);
}

static void relay_join(void)
{
	const struct cpg_name name = { .length = sizeof(INQUIRY_NAME) - 1, .value = INQUIRY_NAME };
	cpg_callbacks_t callbacks = { .cpg_deliver_fn = relay_on_message,
				      .cpg_confchg_fn = relay_on_change };
	int *fd = &relay.fd[FD_GROUP].fd;
	bool trusted;

	if (peer_name_check("cpg") != RC_OK || cpg_initialize(&relay.group, &callbacks) != CS_OK)
		return;
	trusted = cpg_fd_get(relay.group, fd) == CS_OK && peer_check(*fd, "cpg") == RC_OK;
	if (!trusted || cpg_local_get(relay.group, &relay.own_node_id) != CS_OK ||
	    cpg_join(relay.group, &name) != CS_OK)
		relay_leave();
}

static void relay_dispatch(void)
{
	if (relay.fd[FD_GROUP].revents != POLLIN ||
	    cpg_dispatch(relay.group, CS_DISPATCH_ALL) != CS_OK)
		relay_leave();
}

/* Send the next message of fd to all nodes. returns: whether there was one with this prefix. */
static bool relay_forward(int fd, const char *prefix)
{
	static char text[INQUIRY_SIZE];
	ssize_t size = recv(fd, text, sizeof(text) - 1, MSG_DONTWAIT);
	struct iovec v = { .iov_base = text, .iov_len = size > 0 ? (size_t)size : 0 };

	text[v.iov_len] = 0;
	if (cibvalue_after(text, prefix) == nullptr)
		return false;
	if (relay.fd[FD_GROUP].fd >= 0)
		(void)cpg_mcast_joined(relay.group, CPG_TYPE_AGREED, &v, 1);
	return true;
}

/* ---- the process ---- */

static void relay_serve(struct pollfd *client)
{
	if (relay_forward(client->fd, "ask ")) {
		relay_send_to_clients(relay.members);
	} else {
		(void)close(client->fd);
		client->fd = -1;
	}
}

static void relay_round(void)
{
	bool connected;

	if (relay.fd[FD_LISTENER].fd < 0)
		relay_listen();
	if (relay.fd[FD_GROUP].fd < 0)
		relay_join();
	while (waitpid(-1, nullptr, WNOHANG) > 0)
		relay.children--;
	connected = relay.fd[FD_LISTENER].fd >= 0 && relay.fd[FD_GROUP].fd >= 0;
	if (poll(relay.fd, FD_COUNT, connected && relay.children == 0 ? -1 : RELAY_RETRY_MS) <= 0)
		return;
	if (relay.fd[FD_GROUP].revents != 0)
		relay_dispatch();
	if (relay.fd[FD_ANSWERS].revents != 0)
		(void)relay_forward(relay.fd[FD_ANSWERS].fd, "answer ");
	for (int i = FD_CLIENTS; i < FD_COUNT; i++)
		if (relay.fd[i].revents != 0)
			relay_serve(&relay.fd[i]);
	if (relay.fd[FD_LISTENER].revents != 0)
		relay_accept();
}

void relay_start(void)
{
	pid_t parent = getpid();
	int ends[2];

	if (fork() != 0)
		return;
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	(void)prctl(PR_SET_NAME, INQUIRY_NAME);
	/* systemctl would report its exit status there, and systemd would log a refusal. */
	(void)unsetenv("NOTIFY_SOCKET");
	if (getppid() != parent)
		_exit(1);
	if (socketpair(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0, ends) != 0)
		_exit(1);
	for (int i = 0; i < FD_COUNT; i++)
		relay.fd[i] = (struct pollfd){ .fd = -1, .events = POLLIN };
	relay.fd[FD_ANSWERS].fd = ends[0];
	relay.answer_fd = ends[1];
	relay_set_members(nullptr, 0);
	for (;;)
		relay_round();
}
