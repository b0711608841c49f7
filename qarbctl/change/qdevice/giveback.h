/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `qarbctl remove` on a pair with a qnetd whose other node is down. The two programs can share a
 * qnetd and a corosync.conf, so this node alone returns to corosync-qdevice.
 */
#ifndef QARBCTL_CHANGE_QDEVICE_GIVEBACK_H
#define QARBCTL_CHANGE_QDEVICE_GIVEBACK_H

#include "qarbctl/node/options.h"

/* in: f, from change_begin().  returns: the exit code, or COMMAND_GO_ON in any other situation. */
int giveback_if_alone(const struct change_options *o, const struct conf *f);

#endif
