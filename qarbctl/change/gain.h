/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a cluster gains by its move to qarb, and which costs of costs.md it accepts with that.
 */
#ifndef QARBCTL_CHANGE_GAIN_H
#define QARBCTL_CHANGE_GAIN_H

#include "qarbctl/change/job.h"

/* Print these lines of the plan, if the job brings qarb or replaces the qnetd. */
void gain_print(const struct job *job);

#endif
