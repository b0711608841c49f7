/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A random number that identifies one run of corosync. The first daemon that connects to a
 * corosync stores it in that corosync's cmap. It survives a restart of the daemon, and is gone with
 * that corosync process.
 */
#ifndef QARBD_VOTER_COROSYNC_INSTANCE_H
#define QARBD_VOTER_COROSYNC_INSTANCE_H

#include <stdint.h>

#include "base/rc.h"

/* in: fresh, a random number that is not 0; it is stored if there is none yet.
 * out: life, on RC_OK. */
RC_MUST_CHECK enum rc corosync_instance_get(uint64_t fresh, uint64_t *life);

#endif
