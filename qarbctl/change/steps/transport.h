/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How tasks get to the nodes. With ssh, one command does the tasks of all nodes. With corosync, the
 * same command runs on every node, does only the tasks of that node, and meets the others.
 */
#ifndef QARBCTL_CHANGE_STEPS_TRANSPORT_H
#define QARBCTL_CHANGE_STEPS_TRANSPORT_H

#include "qarbctl/change/engine.h"

struct transport {
	/* Make contact with all nodes, or end the program.
	 * returns: false if this transport cannot reach them. */
	bool (*open)(struct change *change);
	/* Whether this command does the tasks of this node. */
	bool (*serves)(const struct change *change, const struct change_node *node);
	/* returns: the node that does what only one node does. It is not lost. */
	const struct change_node *(*leader)(const struct change *change);
	/* Do a task on a node that this command serves. */
	struct task_reply (*call)(const struct change *change, const struct change_node *node,
				  const struct task_call *call);
	/* Wait until all commands have come as far as this one, and mark the nodes that are gone.
	 * All commands then have the same flags, and know of the same signals.
	 * in: failed, whether this command had a failure.  returns: whether any command had one. */
	bool (*meet)(struct change *change, bool failed);
	/* Whether a split can leave commands on both sides, with one side a meeting ahead. */
	bool sides_can_differ;
	/* For the last line: when a member that has dropped out can take part again. */
	const char *when_reached;
};

extern const struct transport transport_ssh, transport_corosync;

/* Whether corosync on this node has the other node as a member. */
bool transport_is_member(const struct change_node *node);
/* Show what a task has printed, with the name of its node, and free the text. */
void transport_show_reply(const struct change_node *node, struct task_reply *reply);

#endif
