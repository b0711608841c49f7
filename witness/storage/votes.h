/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Who has the vote, as far as the blocks of one disk show it. This is only for people and for
 * monitoring: the nodes decide, and a node that has died leaves its last block behind.
 */
#ifndef WITNESS_STORAGE_VOTES_H
#define WITNESS_STORAGE_VOTES_H

#include "model/node.h"

enum { VOTES_LIST_SIZE = NODES_MAX * 11 + 1, VOTES_TEXT_SIZE = VOTES_LIST_SIZE + 64 };

struct votes {
	struct ring_id ring;	/* of the newest grant */
	struct members holders; /* the nodes of that grant that have not stopped casting */
	struct members pending; /* the other nodes that may still cast an older grant */
};

/* in: disk, HEADWIRE_DISK_SIZE bytes; uuid, its own.
 * out: map, the node of each slot, or empty before the first value; may be nullptr. */
void votes_read(const uint8_t *disk, const uint8_t uuid[UUID_SIZE], struct votes *v,
		struct slot_map *map);

/* returns: text, such as "1,2", or "-" for no node. */
const char *votes_list(const struct members *nodes, char text[VOTES_LIST_SIZE]);
/* returns: text, such as "node 1 has the vote (ring 1.2a)". */
const char *votes_text(const struct votes *v, char text[VOTES_TEXT_SIZE]);

#endif
