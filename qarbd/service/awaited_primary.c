/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Keeps the record of the node that may have newer data when this node next boots
 * (pacemaker.md#the-wait-after-a-boot). qarb-wait.service then waits for that node.
 */
#include "qarbd/service/service.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "model/weight.h"
#include "sys/smallfile.h"

/* The loser of a split keeps its role and its quorum for a moment, so this asks for the vote. */
static bool serves_as_primary(const struct shm *m, const struct voter_report *voter)
{
	struct bridge_record bridge;
	struct publication p;

	return LATEST_GET(&m->bridge, &bridge) != 0 && bridge.facts.weight >= WEIGHT_PROMOTED &&
	       LATEST_GET(&m->publication, &p) != 0 && p.answer == ANSWER_YES &&
	       ring_same(&p.ring, &voter->ring);
}

/* A write that fails is tried again at the next call. */
static void record_peer(const struct members *pair, uint32_t own_id)
{
	char wanted[NAME_SIZE], recorded[NAME_SIZE];

	(void)snprintf(wanted, sizeof(wanted), "%u", pair->node_id[pair->node_id[0] == own_id]);
	if (statefile_read(STATE_DIR, AWAITED_PRIMARY_FILE, recorded, sizeof(recorded)) != RC_OK ||
	    strcmp(recorded, wanted) != 0)
		(void)statefile_write(STATE_DIR, AWAITED_PRIMARY_FILE, wanted);
}

void awaited_primary_follow(const struct shm *m)
{
	struct voter_report voter;
	struct config config;

	if (LATEST_GET(&m->config, &config) == 0 || LATEST_GET(&m->voter, &voter) == 0)
		return;
	/* Other arbiters tell a node at its boot who was the primary. */
	if (!policy_has_slots(&config.policy) && voter.members.count == 2)
		record_peer(&voter.members, config.own_node_id);
	else if (serves_as_primary(m, &voter))
		(void)unlink(STATE_DIR "/" AWAITED_PRIMARY_FILE);
}
