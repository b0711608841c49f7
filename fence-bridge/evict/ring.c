/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/evict/ring.h"

#include <corosync/corotypes.h>
#include <corosync/votequorum.h>
#include <stdio.h>
#include <unistd.h>

#include "client/peer.h"
#include "sys/child.h"

enum { RING_TIMEOUT_MS = 3000 }; /* qarbd gives the bridge up after EVICTWIRE_LOST_MS */
/* The child's arguments are node IDs. Its own exit codes differ from those of corosync-cfgtool. */
enum { RING_ARG_TARGET = 0, RING_ARG_OWN, RING_ARG_LOST, RING_ARGS = RING_ARG_LOST + NODES_MAX };
enum { RING_EXIT_NO_QUORUM = 126, RING_EXIT_NOT_RUN };

static bool ring_get_info(votequorum_handle_t handle, const char *id, struct votequorum_info *info)
{
	return votequorum_getinfo(handle, (uint32_t)strtoul(id, NULL, 10), info) == CS_OK;
}

/* All lost members count, because another one may have been expelled a moment ago. */
static bool ring_has_quorum_without_lost(int argc, char **argv)
{
	votequorum_handle_t handle;
	struct votequorum_info own, lost = { 0 };
	uint64_t lost_votes = 0;
	bool known;

	if (peer_name_check("votequorum") != RC_OK || votequorum_initialize(&handle, NULL) != CS_OK)
		return false;
	known = ring_get_info(handle, argv[RING_ARG_OWN], &own);
	for (int i = RING_ARG_LOST; i < argc && known; i++) {
		known = ring_get_info(handle, argv[i], &lost);
		lost_votes += lost.node_votes;
	}
	(void)votequorum_finalize(handle);
	return known && own.total_votes >= own.quorum + lost_votes;
}

/* This runs in a child, because corosync's libraries have no time limit. */
static int ring_child(int argc, char **argv)
{
	(void)signal(SIGTERM, SIG_DFL);
	child_close_from(STDERR_FILENO + 1);
	if (!ring_has_quorum_without_lost(argc, argv))
		_exit(RING_EXIT_NO_QUORUM);
	(void)execlp("corosync-cfgtool", "corosync-cfgtool", "-k", argv[RING_ARG_TARGET],
		     (char *)NULL);
	_exit(RING_EXIT_NOT_RUN);
}

const char *ring_expel(const struct bridge *b, uint32_t node_id)
{
	const struct child_options options = { .function = ring_child,
					       .timeout_ms = RING_TIMEOUT_MS };
	uint32_t id[RING_ARGS] = { node_id, b->answer.own_node_id }, count = RING_ARG_LOST;
	char text[RING_ARGS][sizeof("4294967295")], *output;
	const char *argv[RING_ARGS + 1] = { NULL };
	int code;

	for (uint32_t i = 0; i < b->answer.node_count; i++)
		if (contact_is_lost(&b->contact[i]) || b->answer.node[i].node_id == node_id)
			id[count++] = b->answer.node[i].node_id;
	for (uint32_t i = 0; i < count; i++) {
		(void)snprintf(text[i], sizeof(text[i]), "%u", id[i]);
		argv[i] = text[i];
	}
	code = child_run(argv, &options, &output);
	free(output);
	if (code == RING_EXIT_NO_QUORUM)
		return "the other members might lose quorum";
	if (code == CHILD_TIMED_OUT)
		return "corosync did not answer in time";
	if (code == CHILD_NOT_RUN || code == RING_EXIT_NOT_RUN)
		return "corosync-cfgtool cannot be run";
	return code == 0 ? NULL : "corosync-cfgtool -k has failed";
}
