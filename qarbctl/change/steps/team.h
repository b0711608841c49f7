/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The nodes of a change, and how they do one task together. */
#ifndef QARBCTL_CHANGE_STEPS_TEAM_H
#define QARBCTL_CHANGE_STEPS_TEAM_H

#include "qarbctl/change/engine.h"

enum team_scope {
	ON_ONE_NODE,
	ON_ALL_NODES, /* this node first */
	/* If another node drops out meanwhile, this node still has what the task takes away. */
	ON_ALL_NODES_THIS_ONE_LAST,
};

enum team_result {
	TEAM_DONE,
	TEAM_FAILED,	/* on some node, and no node has dropped out meanwhile */
	TEAM_NODE_LOST, /* one more node has dropped out; the others may have left the task out */
};

/* End the program if a node that the goal no longer has is a member. */
void team_refuse_removed_members(const struct job *job);
/* List the nodes of job_present(), or end the program unless all of them are
 * members. It also keeps a second command from running on this node. returns: whether a command
 * already runs on another node. */
bool team_gather(struct change *change);
/* Make contact with the nodes, or end the program.  in: try_ssh, false to use corosync at once. */
void team_connect(struct change *change, bool try_ssh);

/* In place of these two, for a command that serves one other node at a time. team_lock() keeps
 * other commands from running, or ends the program. It returns the index of this node in the node
 * list. team_pair() makes a team of this node and another one, and returns whether ssh works. */
uint32_t team_lock(const struct change *change);
bool team_pair(struct change *change, uint32_t self, uint32_t other);

/* Do a task on the nodes that are not lost, and meet. It stops at the first node that fails or
 * drops out. But the old device is started wherever that works, because all nodes have its file by
 * then. What the task prints is shown. */
enum team_result team_do(struct change *change, enum task task, enum team_scope scope);
/* Only meet: learn of signals, of lost nodes, and of what other commands have found.
 * in: failed, whether this command has found a reason not to go on. */
enum team_result team_meet(struct change *change, bool failed);

/* Do a task on one node without a meeting, for what it prints.
 * returns: false, and no reply, if another command serves that node. */
bool team_ask(const struct change *change, const struct change_node *node, enum task task,
	      struct task_reply *reply);

/* Whether no node has dropped out. */
bool team_is_complete(const struct change *change);
/* Whether all commands are known to have left the last meeting, or to be at this one. */
bool team_is_in_step(struct change *change);

#endif
