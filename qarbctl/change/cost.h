/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the cluster gives up with the new file, for the plan. */
#ifndef QARBCTL_CHANGE_COST_H
#define QARBCTL_CHANGE_COST_H

#include "qarbctl/change/job.h"

/* Print a line for each cost. It begins with "cost: ". */
void cost_print(const struct job *job);

#endif
