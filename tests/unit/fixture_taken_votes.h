/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The edit of corosync.conf by which a member took over votes, up to release 0.6.0. */
#ifndef QARB_TESTS_FIXTURE_TAKEN_VOTES_H
#define QARB_TESTS_FIXTURE_TAKEN_VOTES_H

#include "model/config_key.h"
#include "qarbctl/node/votes.h"

static inline void votes_take(struct conf *f, const struct config *c, const struct members *members,
			      uint32_t self)
{
	static struct config shifted;

	shifted = *c;
	votes_shift(&shifted, members, self);
	for (uint32_t i = 0; i < c->nodes.count; i++)
		if (shifted.nodes.votes[i] != c->nodes.votes[i])
			conf_set_number(f, conf_node_key(f, c->nodes.node_id[i], "quorum_votes"),
					shifted.nodes.votes[i]);
	if (members->count > 1)
		return;
	conf_set(f, QARB "cold_start", "any");
	conf_set_number(f, DEVICE "votes", shifted.device_votes);
	if (config_find(&f->items, "quorum.expected_votes") != NULL)
		conf_set_number(f, "quorum.expected_votes", config_total_votes(&shifted));
}

#endif
