/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Resolves a command-line argument to a node, by name or by id. */
#ifndef QARBCTL_SHARED_NODE_ARG_H
#define QARBCTL_SHARED_NODE_ARG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct node_arg {
	const char *word; /* borrowed */
	bool numeric;
	uint64_t number;
	uint32_t by_name; /* node ids; 0: none yet */
	uint32_t by_name_too;
	uint32_t by_id;
};

void node_arg_begin(struct node_arg *w, const char *word);
/* Call this for each node of the cluster. name may be empty. */
void node_arg_see(struct node_arg *w, uint32_t node_id, const char *name);

enum node_arg_found { NODE_ARG_ONE, NODE_ARG_NONE, NODE_ARG_TWO };
/* Call this after all nodes. A name may be a number, so an argument can match two nodes; that is an
 * error.
 * out: node_id if the result is NODE_ARG_ONE; why if it is NODE_ARG_TWO. */
enum node_arg_found node_arg_end(const struct node_arg *w, uint32_t *node_id, char *why,
				 size_t size);

#endif
