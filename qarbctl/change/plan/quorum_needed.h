/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How many nodes quorum needs with the new file, for the plan. */
#ifndef QARBCTL_CHANGE_PLAN_QUORUM_NEEDED_H
#define QARBCTL_CHANGE_PLAN_QUORUM_NEEDED_H

#include "qarbctl/change/tasks/job.h"

/* Print a line that begins with "cost: ", unless that number stays. */
void quorum_needed_print(const struct job *job);

#endif
