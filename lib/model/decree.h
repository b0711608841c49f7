/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A decree is the vote that `qarbctl alone` gives when the missing nodes are declared off
 * (rules/decree.h). This part of it is passed on to the next decider, and to the other members. */
#ifndef QARB_MODEL_DECREE_H
#define QARB_MODEL_DECREE_H

#include "model/node.h"

/* Where a decree is in force. All zero: nowhere. */
struct decree_scope {
	uint64_t host_life; /* this node's corosync instance */
	struct ring_id ring;
};

#endif
