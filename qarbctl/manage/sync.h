/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef QARBCTL_MANAGE_SYNC_H
#define QARBCTL_MANAGE_SYNC_H

#include "qarbctl/node/options.h"

/* qarbctl arbiter sync.  returns: the exit code; the reason was printed. */
int sync_nodes(const struct change_options *o);

#endif
