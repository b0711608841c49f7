/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One command does the tasks of all nodes, one after the other. If it dies, nothing goes on. */
#include <netdb.h>
#include <stdlib.h>
#include <string.h>

#include "qarbctl/change/steps/transport.h"
#include "sys/clock.h"

/* ufw refuses the sixth login within 30 s, and counts the refused ones, too. */
enum { SSH_RETRIES = 4, SSH_RETRY_MS = 10000 };

/* returns: whether the node has been a member all the time until the next attempt. */
static bool ssh_await_retry(const struct change_node *node)
{
	for (uint32_t ms = 0; ms < SSH_RETRY_MS; ms += TASK_POLL_MS) {
		if (!transport_is_member(node))
			return false;
		clock_sleep_ms(TASK_POLL_MS);
	}
	return true;
}

/* A broken connection does not make a node dead. While it is a member, the task is repeated. */
static struct task_reply ssh_call(const struct change *change, const struct change_node *node,
				  const struct task_call *call)
{
	struct ssh_login hurried = node->login;
	struct task_reply reply;
	uint64_t end_ms;

	if (node == &change->node[change->self])
		return task_run_here(call);
	/* If the node has died, ssh first waits for the old connection, and then for a new one.
	 * The others may have no quorum meanwhile. */
	hurried.hurried = true;
	reply = task_run_by_ssh(call, &hurried);
	end_ms = clock_now_ms() + (uint64_t)SSH_RETRIES * SSH_RETRY_MS;
	for (uint32_t i = 0; i < SSH_RETRIES && reply.result == TASK_UNANSWERED; i++) {
		if (i == 0 && transport_is_member(node))
			command_warn("%s: ssh has failed: trying again", node->name);
		if (clock_now_ms() >= end_ms || !ssh_await_retry(node))
			break;
		free(reply.text);
		reply = task_run_by_ssh(call, &node->login);
	}
	return reply;
}

/* returns: the name that the resolver has for a numeric address, or "". */
static const char *ssh_name_of(const char *address)
{
	const struct addrinfo hints = { .ai_flags = AI_NUMERICHOST };
	struct addrinfo *found;
	char name[NI_MAXHOST];
	int error;

	if (getaddrinfo(address, nullptr, &hints, &found) != 0)
		return "";
	error = getnameinfo(found->ai_addr, found->ai_addrlen, name, sizeof(name), nullptr, 0,
			    NI_NAMEREQD);
	freeaddrinfo(found);
	if (error != 0 || name[strspn(name, LETTERS_AND_DIGITS "._-")] != 0)
		return "";
	return text_make("%s", name);
}

/* If the file has no names, ssh may still know the node only by its name.
 * returns: the host to try if the node's name fails, or "". */
static const char *ssh_second_host(const struct change_node *node)
{
	if (strcmp(node->name, node->address) == 0)
		return ssh_name_of(node->address);
	return node->address;
}

static struct task_reply ssh_identify(const struct change *change, struct change_node *node,
				      const char *host)
{
	const struct task_call call = { &change->job, TASK_IDENTIFY, node->id, false };

	if (node == &change->node[change->self])
		return task_run_here(&call);
	node->login = ssh_login_to(node->name, host, change->options->ssh_user);
	ssh_share(&node->login);
	return task_run_by_ssh(&call, &node->login);
}

/* Open the connection. returns: whether qarbctl answers there; the reason was printed. */
static bool ssh_find_host(const struct change *change, struct change_node *node)
{
	struct task_reply first = ssh_identify(change, node, node->name), reply = first;
	const char *second_host = first.result == TASK_UNANSWERED ? ssh_second_host(node) : "";

	if (second_host[0] != 0) {
		reply = ssh_identify(change, node, second_host);
		if (reply.result == TASK_UNANSWERED && strcmp(first.text, reply.text) != 0)
			transport_show_reply(node, &first);
		free(first.text);
	}
	if (reply.result == TASK_OTHER_RELEASE)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s has another release of qarb than this node (" QARB_VERSION
			     "): first install the same release on all nodes",
			     node->name);
	transport_show_reply(node, &reply);
	node->lacks_program = reply.not_found;
	if (reply.result == TASK_SUCCEEDED)
		return true;
	if (reply.result == TASK_UNANSWERED)
		(void)command_refuse(
			COMMAND_FAILED,
			"%s: ssh cannot connect, or cannot log in as %s (see --ssh-user)",
			node->name, node->login.user);
	else if (reply.result == TASK_NOT_RUN)
		(void)command_refuse(COMMAND_FAILED, "%s: ssh logs in as %s, but '%s' does not run",
				     node->name, node->login.user,
				     node->login.sudo ? "sudo -n qarbctl" : "qarbctl");
	else
		COMMAND_FAIL(COMMAND_FAILED, "a check failed: nothing was changed");
	return false;
}

static bool ssh_open(struct change *change)
{
	for (uint32_t n = 0; n < change->node_count; n++)
		if (!ssh_find_host(change, &change->node[n]))
			return false;
	return true;
}

static bool ssh_serves(const struct change *change, const struct change_node *node)
{
	(void)change, (void)node;
	return true;
}

static const struct change_node *ssh_leader(const struct change *change)
{
	return &change->node[change->self];
}

/* A node that has left the membership is lost, even if ssh still reaches it. */
static bool ssh_meet(struct change *change, bool failed)
{
	for (uint32_t n = 0; n < change->node_count; n++)
		if (n != change->self && !transport_is_member(&change->node[n]))
			change->node[n].lost = true;
	return failed;
}

const struct transport transport_ssh = {
	.open = ssh_open,
	.serves = ssh_serves,
	.leader = ssh_leader,
	.call = ssh_call,
	.meet = ssh_meet,
	.sides_can_differ = false,
	.when_reached = "When ssh reaches all nodes",
};
