/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The connections that contact.h needs, in GLib's default main loop: to Pacemaker's controller on
 * this node, which passes pings on, and to a process group of corosync. */
#ifndef QARB_FENCE_BRIDGE_EVICT_CONTROLLER_H
#define QARB_FENCE_BRIDGE_EVICT_CONTROLLER_H

#include "fence-bridge/evict/bridge.h"

/* Connect if necessary, and send the pings that are due. The answers go to b->contact. */
void controller_run(struct bridge *b, uint64_t now_ms);
void controller_disconnect(void);

#endif
