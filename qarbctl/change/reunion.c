/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The condition is stricter than that of `alone --undo`, because nobody is watching. If all nodes
 * have the vote, the cluster survives the next failure with its usual votes. These also reach the
 * higher quorum that votequorum keeps during the reload, so no maintenance mode is needed.
 */
#include "qarbctl/change/reunion.h"

#include <unistd.h>

#include "qarbctl/change/change.h"
#include "qarbctl/change/maintenance.h"
#include "qarbctl/change/peers.h"
#include "qarbctl/change/reload.h"
#include "qarbctl/node/outdated.h"
#include "qarbctl/node/unfinished.h"
#include "qarbctl/node/votes.h"
#include "qarbctl/shared/quorumstate.h"
#include "qarbctl/status/statustext.h"
#include "sys/clock.h"

enum { REUNION_LOOK_MS = 2000, REUNION_LOOKS = 6 };

static bool reunion_is_whole(void)
{
	const struct ipc_status *s = change_ask_qarbd();

	if (s == NULL || s->arb.view.members.count < s->node_count || !status_current(s))
		return false;
	for (uint32_t n = 0; n < s->arb.view.members.count; n++)
		if (!quorumstate_of(s->arb.view.members.node_id[n]).device_votes)
			return false;
	return true;
}

/* returns: false if another command has returned the votes. */
static bool reunion_await(void)
{
	for (uint32_t looks = 0; looks < REUNION_LOOKS && votes_are_taken();) {
		clock_sleep_ms(REUNION_LOOK_MS);
		looks = reunion_is_whole() ? looks + 1 : 0;
	}
	return votes_are_taken();
}

/* It takes the lock of the commands.  returns: why the votes must stay, or NULL. */
static const char *reunion_obstacle(const struct config *usual)
{
	struct members outdated;
	uint32_t self;

	if (change_is_unfinished() || maintenance_is_marked())
		return "a command is unfinished";
	/* Its vote may be that of an old arbiter. */
	if (outdated_load(OUTDATED, &outdated) && outdated.count != 0)
		return "a node has missed a change of the arbiters";
	if (peers_join(&usual->nodes, &self))
		return "another node is changing the cluster";
	/* Such a node has taken one vote more, which raises the quorum further. */
	if (usual->nodes.votes[self] == 0)
		return "this node usually has no vote, so quorum could be lost for a moment";
	if (!reunion_is_whole())
		return "a node has lost the vote again";
	return NULL;
}

int reunion_run(void)
{
	static struct conf usual;
	static struct config config;
	const char *obstacle;

	if (!reunion_await())
		return COMMAND_DONE;
	votes_begin_usual(&usual);
	ctl_validate(&usual.items, &config);
	obstacle = reunion_obstacle(&config);
	if (obstacle != NULL)
		return command_refuse(COMMAND_UNSAFE, "'qarbctl alone' stays in force: %s",
				      obstacle);
	change_catch_signals();
	if (!change_write(CTL_CONFIG, usual.text, 0644) || !reload_usual_votes(usual.text))
		return COMMAND_FAILED;
	(void)unlink(CHANGE_ALONE);
	(void)puts("All nodes have the vote, so 'qarbctl alone' has ended.");
	return COMMAND_DONE;
}
