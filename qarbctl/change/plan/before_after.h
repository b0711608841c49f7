/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a change means for the cluster: the first part of its plan. */
#ifndef QARBCTL_CHANGE_PLAN_BEFORE_AFTER_H
#define QARBCTL_CHANGE_PLAN_BEFORE_AFTER_H

#include "qarbctl/change/tasks/job.h"

/* Print an item of a list for the device, and for each node and arbiter, that comes or goes. */
void before_after_print_parts(const struct job *job);
/* Print a table of all that is different afterwards, between empty lines. */
void before_after_print_table(const struct job *job);

#endif
