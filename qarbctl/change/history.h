/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What each node keeps of the changes that are finished. */
#ifndef QARBCTL_CHANGE_HISTORY_H
#define QARBCTL_CHANGE_HISTORY_H

#include "qarbctl/change/job.h"

#define HISTORY "/var/lib/qarb/history"

/* Keep a dated copy of the old file.  returns: whether it was written; the reason was printed. */
bool history_add(const struct job *job);

#endif
