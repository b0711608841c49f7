/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One command does the tasks of all nodes, one after the other. If it dies, nothing goes on. */
#include <stdlib.h>

#include "qarbctl/change/transport.h"

static struct task_reply ssh_call(const struct change *change, const struct change_node *node,
				  const struct task_call *call)
{
	if (node == &change->node[change->self])
		return task_run_here(call);
	return task_run_by_ssh(call, node->name, node->host);
}

/* Try the node's name, and then its address. returns: whether ssh can log in. */
static bool ssh_find_host(const struct change *change, struct change_node *node)
{
	const struct task_call call = { &change->job, TASK_IDENTIFY, node->id, false };
	struct task_reply reply;

	node->host = node->name;
	reply = ssh_call(change, node, &call);
	if (reply.result == TASK_UNANSWERED && node->address[0] != 0) {
		free(reply.text);
		node->host = node->address;
		reply = ssh_call(change, node, &call);
	}
	if (reply.result == TASK_OTHER_RELEASE)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s has another release of qarb than this node (" QARB_VERSION
			     "): first install the same release on all nodes",
			     node->name);
	transport_show_reply(node, &reply);
	if (reply.result == TASK_UNANSWERED)
		return false;
	if (reply.result != TASK_SUCCEEDED)
		COMMAND_FAIL(COMMAND_FAILED, "every node needs this release of qarb, and corosync");
	return true;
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
};
