/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The process that passes on the messages of client/inquiry.h, and lets children answer them. It is
 * apart from the bridge, so no question can delay an eviction. */
#ifndef QARB_FENCE_BRIDGE_INQUIRY_RELAY_H
#define QARB_FENCE_BRIDGE_INQUIRY_RELAY_H

/* Call this before any connection is opened. The process ends with its parent. */
void relay_start(void);

#endif
