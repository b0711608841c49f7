/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A random number that identifies one run of corosync. The first daemon that connects to a corosync
 * stores the number in cmap. It survives a restart of the daemon, and disappears with that corosync
 * process.
 */
#ifndef QARBD_VOTER_COROSYNC_INSTANCE_H
#define QARBD_VOTER_COROSYNC_INSTANCE_H

#include <stdint.h>

#include "base/rc.h"

/* in: fresh, a random number other than 0, which is stored if cmap has none yet. */
RC_MUST_CHECK enum rc corosync_instance_get(uint64_t fresh, uint64_t *instance);

#endif
