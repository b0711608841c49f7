/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The values of a renewal, in which the nodes give a witness a new disk (protocol.md#renewal). */
#ifndef QARB_MODEL_RENEWAL_H
#define QARB_MODEL_RENEWAL_H

#include <stdint.h>

#include "model/limits.h"

/* Names one disk of a witness. All zero: there is none. */
struct disk_id {
	uint64_t generation;
	uint8_t uuid[UUID_SIZE];
};

/* Whether a node would agree to a new disk. */
enum renewal_stance {
	RENEWAL_ABSENT = 0, /* the node does not reach the witness, or must keep its disk */
	RENEWAL_CONSENTS,   /* it can use the disk, and would give it up */
	RENEWAL_WANTS,	    /* the witness has no disk on which this node could fail over */
};

/* What a node has last found on its witness. */
struct renewal_sight {
	enum renewal_stance stance;
	struct disk_id disk;
};

/* A question to all nodes, or the consent of one. */
struct renewal_message {
	uint32_t asker_id;
	bool is_consent;
	uint64_t asked_ms;   /* by the asker's clock */
	struct disk_id disk; /* that is to be replaced */
	uint64_t recorded;   /* the generation that the sender has recorded */
};

/* All nodes have consented. */
struct renewal_order {
	uint64_t asked_ms;
	struct disk_id disk; /* that is to be replaced */
	uint64_t generation; /* of the new disk */
};

#endif
