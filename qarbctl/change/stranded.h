/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A node is stranded if a change has stopped its qarbd, and was not finished. qarbd must stay
 * stopped, because a missing node may vote with the other file. `qarbctl alone` then asks corosync
 * and the arbiters itself.
 */
#ifndef QARBCTL_CHANGE_STRANDED_H
#define QARBCTL_CHANGE_STRANDED_H

#include "qarbctl/node/node.h"

bool stranded_is_this_node(void);
/* returns: a status without arbiters. It has only this node's id, the members and their quorum. */
const struct ipc_status *stranded_status(void);
/* End the program if any other node writes to an arbiter of the old or the new file. */
void stranded_refuse_writers(const struct members *members);

#endif
