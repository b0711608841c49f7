/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The sight: what the arbiters show of each member of this node's ring, such as whether it still
 * writes. From that, rules/gather.c decides when to end totem's wait for consensus. */
#ifndef QARB_MODEL_SIGHT_H
#define QARB_MODEL_SIGHT_H

#include "model/node.h"

enum sighting {
	SIGHTED_ABSENT = 0,  /* anything else, such as a qarbd that is stopped */
	SIGHTED_WRITING,     /* it has written within the takeover time */
	SIGHTED_SILENT,	     /* it has not, and this node saw it stop */
	SIGHTED_NO_COROSYNC, /* it writes that its corosync has ended */
	SIGHTED_MOVED_ON,    /* it has formed a newer ring without this node */
};

struct sighted_member {
	enum sighting seen;
	uint64_t written_ms; /* when this node first read the member's last block */
	bool unable;	     /* by that block, it cannot run resources */
};

struct sight {
	uint64_t host_life;
	struct ring_id ring;
	uint64_t read_ms; /* the start of the last complete round's read; 0: there was none */
	struct sighted_member member[NODES_MAX]; /* indexed like the members of that ring */
};

#endif
