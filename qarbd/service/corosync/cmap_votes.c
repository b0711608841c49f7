/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The votes that a decree adds to those of the device (protocol.md#the-decree). They count only
 * while the device votes, so any that are left over give no node quorum. But they raise the quorum.
 */
#include "qarbd/service/service.h"

#include "sys/clock.h"

/* A new value of any key in this section makes votequorum read the votes again. */
#define RECOUNT_KEY "quorum.qarb_recount"

bool cmap_votes_are_wrong(const struct shm *m, const struct config *c, uint32_t in_map)
{
	struct shm_decree decree;
	struct voter_report voter;

	if (LATEST_GET(&m->decree, &decree) == 0 || c->device_votes == 0)
		return false;
	if (decree.extra_votes != 0)
		return in_map < decree.extra_votes;
	if (in_map != 0)
		return true;
	/* Votequorum takes the highest number that a member has, and keeps it until a write. */
	return LATEST_GET(&m->voter, &voter) != 0 && voter.device_votes > c->device_votes;
}

void cmap_votes_correct(const struct shm *m, const struct config *c, uint32_t in_map)
{
	struct shm_decree decree;

	if (LATEST_GET(&m->decree, &decree) == 0)
		return;
	if (decree.extra_votes != in_map)
		(void)cmap_times_set_votes(c->device_votes, decree.extra_votes);
	else
		(void)cmap_config_set(RECOUNT_KEY, (uint32_t)clock_now_ms());
}
