/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parts of `qarbctl check` that a change uses on each node. */
#ifndef QARBCTL_HEALTH_CHECK_H
#define QARBCTL_HEALTH_CHECK_H

#include "config/config.h"

/* Add the warnings that depend on this machine.
 * in: sbd, as for sbd_warn(); labels, whether to search all disks for them, which needs root.
 * returns: as sbd_warn(). */
enum rc check_warn_of_node(const struct config *c, const char *sbd, bool labels,
			   struct config_problems *warnings);

/* End the program if corosync would not start with this file on this node. */
void check_require_corosync(const char *path);

#endif
