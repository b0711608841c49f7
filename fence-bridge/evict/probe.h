/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tries the target's fence devices before a request, so that the fencer does not wait for a member
 * that hangs.
 *
 * The fencer first asks all members which devices they can use. It acts before the last answer only
 * if a device has already worked on a node that answers. Otherwise it waits for 1.2 times
 * stonith-timeout, even if the missing member leaves meanwhile. A successful `status` counts as
 * having worked, and changes nothing on the target.
 */
#ifndef QARB_FENCE_BRIDGE_EVICT_PROBE_H
#define QARB_FENCE_BRIDGE_EVICT_PROBE_H

#include "fence-bridge/evict/bridge.h"

/* in: cib, the root element or nullptr. returns: how many devices were asked. */
uint32_t probe_devices(const xmlNode *cib, const struct bridge_action *a);

#endif
