/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl evict` and `qarbctl poison`: fence another node by hand. */

#include "qarbctl/shared/ctl.h"

static const char evict_help[] =
	"Usage: qarbctl evict NODE\n"
	"Fence a node, given by name or ID, through Pacemaker. Unlike an automatic eviction,\n"
	"this does not check whether the other nodes can take over, or keep quorum.\n"
	"If a condition of qarbctl(8) is not met, it is printed and the exit status is 4.\n"
	"'qarbctl status --verbose' shows the progress.\n";

static const char poison_help[] =
	"Usage: qarbctl poison NODE\n"
	"Write an order for a node, given by name or ID, to the arbiters. That node then gives\n"
	"up the vote and fences itself as on_poison specifies. A written order does not prove\n"
	"that the node is dead; fence_qarb(8) waits until that is certain.\n";

static int evict_order(int argc, char **argv, enum ipc_type type, const char *help)
{
	const struct command_line line = { argv[0], help, nullptr,
					   1,	    1,	  "the name or id of one node" };
	struct ipc_request q = { .type = type };
	const struct ipc_status *s;

	ctl_parse(&line, &argc, &argv);
	s = &ctl_answer(&(struct ipc_request){ .type = IPC_STATUS })->status;
	q.u.evict.node_id = ctl_find_node_id(s, argv[0]);
	if (!policy_has_slots(&s->arb.policy) && type == IPC_EVICT)
		return command_refuse(
			COMMAND_FAILED,
			"nothing was ordered: with a qnetd, use 'stonith_admin --reboot NODE'");
	if (!policy_has_slots(&s->arb.policy))
		return command_refuse(COMMAND_FAILED, "nothing was ordered: " NEEDS_WITNESS);
	ctl_wake();
	(void)ctl_answer(&q);
	(void)printf("%s: %s ordered\n", argv[0], type == IPC_EVICT ? "eviction" : "poison");
	return COMMAND_DONE;
}

int evict_main(int argc, char **argv)
{
	return evict_order(argc, argv, IPC_EVICT, evict_help);
}

int poison_main(int argc, char **argv)
{
	return evict_order(argc, argv, IPC_POISON, poison_help);
}
