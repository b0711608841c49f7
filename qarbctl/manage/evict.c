/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl evict` and `qarbctl poison`: fence another node by hand. */
#include <stdio.h>

#include "qarbctl/shared/ctl.h"
#include "qarbctl/shared/node_arg.h"

static const char evict_help[] =
	"Usage: qarbctl evict NODE\n"
	"Fence a node, given by name or ID, through Pacemaker. The conditions are the same as\n"
	"for an automatic eviction. If one is not met, it is printed and the exit status is 4.\n"
	"'qarbctl status' shows the progress.\n";

static const char poison_help[] =
	"Usage: qarbctl poison NODE\n"
	"Write an order for a node, given by name or ID, to the arbiters. That node then gives\n"
	"up the vote and fences itself as on_poison specifies. A written order does not prove\n"
	"that the node is dead; fence_qarb(8) waits until that is certain.\n";

static int evict_find(const char *text, uint32_t *node_id)
{
	static struct ipc_response r;
	struct node_arg w;
	char why[200];
	int exit_code = ctl_ask(&(struct ipc_request){ .type = IPC_STATUS }, &r);

	if (exit_code != COMMAND_DONE)
		return exit_code;
	node_arg_begin(&w, text);
	for (uint32_t i = 0; i < r.status.node_count; i++)
		node_arg_see(&w, r.status.node[i].node_id, r.status.node[i].name);
	switch (node_arg_end(&w, node_id, why, sizeof(why))) {
	case NODE_ARG_ONE:
		return COMMAND_DONE;
	case NODE_ARG_NONE:
		return command_refuse(COMMAND_USAGE,
				      "%s: no node of this cluster has this name or id", text);
	case NODE_ARG_TWO:
		break;
	}
	return command_refuse(COMMAND_USAGE, "%s: nothing was ordered", why);
}

static int evict_order(int argc, char **argv, enum ipc_type type, const char *help)
{
	static const struct command_option options[] = { { 0 } };
	const struct command_line line = { argv[0], help, options,
					   1,	    1,	  "the name or id of one node" };
	static struct ipc_response r;
	struct ipc_request q = { .type = type };
	int exit_code = command_read(&line, &argc, &argv);

	if (exit_code != COMMAND_GO_ON)
		return exit_code;
	exit_code = evict_find(argv[0], &q.u.evict.node_id);
	if (exit_code == COMMAND_DONE)
		exit_code = ctl_ask(&q, &r);
	if (exit_code == COMMAND_DONE)
		(void)printf("%s: %s ordered\n", argv[0],
			     type == IPC_EVICT ? "eviction" : "poison");
	return exit_code;
}

int evict_main(int argc, char **argv)
{
	return evict_order(argc, argv, IPC_EVICT, evict_help);
}

int poison_main(int argc, char **argv)
{
	return evict_order(argc, argv, IPC_POISON, poison_help);
}
