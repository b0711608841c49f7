/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/stranded.h"

#include "qarbctl/change/change.h"
#include "qarbctl/change/tasks/corosync_timeout.h"
#include "qarbctl/node/unfinished.h"

bool stranded_is_this_node(void)
{
	return unfinished_exists() && local_ask_qarbd() == nullptr;
}

/* returns: the file, until the next call. */
static const struct node_file *stranded_load(const char *path)
{
	static struct node_file file;
	size_t size;

	node_parse(&file, ctl_load(path, &size));
	return &file;
}

const struct ipc_status *stranded_status(void)
{
	static struct ipc_status s;
	const struct nodelist *nodes = &stranded_load(CTL_CONFIG)->cluster.nodes;

	s.arb.view.members = (struct members){};
	for (uint32_t n = 0; n < nodes->count; n++) {
		struct disk_ring ring;

		if (corosync_timeout_ask_ring(nodes->node_id[n], &ring) != RC_OK)
			COMMAND_FAIL(COMMAND_FAILED, "corosync does not answer: start it first");
		s.arb.node_id = ring.self;
		if (ring.joined)
			(void)members_add(&s.arb.view.members, nodes->node_id[n]);
	}
	s.arb.quorate = corosync_timeout_ask_quorum().quorate;
	return &s;
}

/* With a qnetd, node_parse() yields no arbiter. */
static void stranded_watch(const struct node_file *file, const struct members *members)
{
	const struct config *c = &file->config;
	struct members missing = {};

	for (uint32_t n = 0; n < c->nodes.count; n++)
		if (!members_contain(members, c->nodes.node_id[n]))
			(void)members_add(&missing, c->nodes.node_id[n]);
	for (uint32_t i = 0; i < c->policy.arbiter_count; i++) {
		uint32_t writer = disk_find_writer(c, i, &missing);

		if (writer != 0)
			COMMAND_FAIL(COMMAND_UNSAFE, "node %u is not off: it writes to %s", writer,
				     c->arbiter[i].name);
	}
}

void stranded_refuse_writers(const struct members *members)
{
	(void)puts("Waiting for the arbiters to show that the missing nodes are off.");
	(void)fflush(stdout);
	stranded_watch(stranded_load(NODE_SAVED_OLD), members);
	stranded_watch(stranded_load(NODE_SAVED_NEW), members);
}
