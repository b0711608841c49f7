/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Records each outage of a service when it happens (wire/outagewire.h). Only the start and the stop
 * wait for the disk. */
#ifndef QARB_FENCE_BRIDGE_OUTAGE_OUTAGE_H
#define QARB_FENCE_BRIDGE_OUTAGE_OUTAGE_H

#include "cib/xml.h"
#include "fence-bridge/evict/bridge.h"

/* Continue from what the last bridge has recorded. */
void outage_start(void);
/* Call this when the CIB or the ring has changed.  in: cib, nullptr if it is gone. */
void outage_follow(const xmlNode *cib, const struct bridge *b, uint64_t now_ms);
/* Call this in each round of the main loop. */
void outage_tick(const struct bridge *b, uint64_t now_ms);
void outage_stop(uint64_t now_ms);

#endif
