/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the running votequorum says. A reload does not change most of its options. */
#ifndef QARBCTL_SHARED_QUORUMSTATE_H
#define QARBCTL_SHARED_QUORUMSTATE_H

#include <stdint.h>

struct quorumstate {
	bool answers;
	bool quorate;
	uint32_t votes;	   /* of this node itself */
	bool device_votes; /* a quorum device votes for this node */
	bool needs_device; /* this node has quorum, but only with that vote */
	/* The votes of the members and the device, and how many of them this node needs. */
	uint32_t total_votes, quorum;
	bool two_node, wait_for_all, auto_tie_breaker, last_man_standing, allow_downscale;
};

/* returns: all false if corosync does not answer. */
struct quorumstate quorumstate_ask(void);
/* The same, but votes and device_votes are those of a member. 0 is this node. */
struct quorumstate quorumstate_of(uint32_t node_id);

#endif
