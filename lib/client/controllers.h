/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which members run Pacemaker, as the process group of its controllers shows. */
#ifndef QARB_CLIENT_CONTROLLERS_H
#define QARB_CLIENT_CONTROLLERS_H

#include "client/cpg_link.h"
#include "model/node.h"

/* Process groups of corosync. The bridge is in the second one while its Pacemaker shuts down. */
#define CONTROLLERS_GROUP "crmd"
#define CONTROLLERS_STOPPING_GROUP "qarb-stopping"

/* out: found, empty if corosync synchronises or does not answer.
 * returns: whether it has answered. */
bool controllers_find(const struct cpg_link *link, struct members *found);

#endif
