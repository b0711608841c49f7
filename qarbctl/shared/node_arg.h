/* SPDX-License-Identifier: GPL-2.0-or-later */
/* tool: find the node that a word of the command line means, by name or id. Pure. */
#ifndef QARBCTL_SHARED_NODE_ARG_H
#define QARBCTL_SHARED_NODE_ARG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct nodeword {
	const char *word; /* borrowed */
	bool numeric;
	uint64_t number;
	uint32_t by_name; /* node ids; 0: none yet */
	uint32_t by_name_too;
	uint32_t by_id;
};

void nodeword_begin(struct nodeword *w, const char *word);
/* One node of the cluster; name may be empty. */
void nodeword_see(struct nodeword *w, uint32_t node_id, const char *name);

enum nodeword_found { NODEWORD_ONE, NODEWORD_NONE, NODEWORD_TWO };
/* Call this after all nodes. A word that means two nodes is refused, because names may be
 * numbers. out: node_id, with NODEWORD_ONE; why, with NODEWORD_TWO. */
enum nodeword_found nodeword_end(const struct nodeword *w, uint32_t *node_id, char *why,
				 size_t size);

#endif
