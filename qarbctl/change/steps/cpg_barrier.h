/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The commands that run on the nodes at the same time, as a process group of corosync. */
#ifndef QARBCTL_CHANGE_STEPS_CPG_BARRIER_H
#define QARBCTL_CHANGE_STEPS_CPG_BARRIER_H

#include "config/config.h"

/* Join the group of the running commands, or end the program. It also acts as a lock.
 * out: self, the index of this node.  returns: whether a command runs on another node. */
bool cpg_barrier_join(const struct nodelist *nodes, uint32_t *self);
/* returns: whether a command runs on another node, or begins to within that time. */
bool cpg_barrier_another_joins(uint32_t wait_ms);
/* Let commands on other nodes know that this one does the work alone, and will not meet them. */
void cpg_barrier_claim(void);
/* End the program if a command on another node has done so. */
void cpg_barrier_refuse_if_claimed(const struct config *c);
/* Wait until the command runs on all nodes, or end the program. */
void cpg_barrier_await(const struct config *c, uint32_t digest);
/* Wait until all commands have come as far as this one.
 * in and out: lost, a bit for each index of a node whose command has ended.
 * returns: the union of their flags. */
uint32_t cpg_barrier_meet(uint32_t flags, uint64_t *lost);

#endif
