/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides which steps a change needs, and shows them.
 * The old and the new file are corosync.conf before and after the change. */
#ifndef QARBCTL_CHANGE_PLAN_PLAN_H
#define QARBCTL_CHANGE_PLAN_PLAN_H

#include "qarbctl/change/engine.h"

/* Set the flags of the job that say what the change needs. */
void plan_choose(struct change *change);
/* Whether this node finds that the job needs maintenance mode now. */
bool plan_needs_maintenance(const struct job *job);
/* in: f, the new file with its notes. */
void plan_print(const struct change *change, const struct conf *f);

#endif
