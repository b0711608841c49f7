/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a change of the arbiters needs while nodes are off. nodes_off.c has its tasks. */
#ifndef QARBCTL_CHANGE_PLAN_NODES_OFF_H
#define QARBCTL_CHANGE_PLAN_NODES_OFF_H

#include "qarbctl/change/engine.h"

/* Choose the nodes that are left out, and set the flags for that. It ends the program if this node
 * has taken over votes, and the command cannot go with that. */
void nodes_off_choose(struct change *change);
/* Print what the plan must say about these nodes. */
void nodes_off_print_plan(const struct job *job);
/* Warn if the members lack quorum, or are about to lose it.  returns: whether it has warned. */
bool nodes_off_warn_of_quorum(const struct job *job);
/* Print what is left to do after the change. */
void nodes_off_print_rest(const struct job *job);
/* Print what follows if a node drops out during the change. */
void nodes_off_warn_of_dropouts(const struct change *change);

#endif
