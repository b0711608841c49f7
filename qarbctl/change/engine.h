/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of a running change, which the files of the engine pass to each other. */
#ifndef QARBCTL_CHANGE_ENGINE_H
#define QARBCTL_CHANGE_ENGINE_H

#include "qarbctl/change/tasks/task.h"

struct change_node {
	uint32_t id;
	const char *name;
	const char *address;	/* ring0_addr, or empty */
	struct ssh_login login; /* by which ssh has reached it */
	/* It has dropped out: it gets no more tasks, even if it returns. It may be dead, or it may
	 * be cut off and go on with what it had. */
	bool lost;
	bool lacks_program;    /* its shell has found no qarbctl */
	const char *rehearsed; /* the lines of its rehearsal, or nullptr */
};

struct change {
	const struct change_options *options;
	struct job job;

	/* The nodes that take part. team_gather() fills these in. */
	struct config cluster; /* only the cluster's name and the node list */
	struct change_node node[NODES_MAX];
	uint32_t node_count;
	uint32_t self; /* the index of this node */
	const struct transport *transport;

	bool interrupted; /* a command got a signal, on any node */
	bool committed;	  /* the change only goes forward now, whatever happens */
	bool unsafe; /* the last task that failed on this command's nodes was refused as unsafe */
};

#endif
