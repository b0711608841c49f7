/* SPDX-License-Identifier: GPL-2.0-or-later */
/* fence bridge: reads facts from the XML of the CIB. Pure. */
#ifndef QARB_FENCE_BRIDGE_CIBFACTS_H
#define QARB_FENCE_BRIDGE_CIBFACTS_H

#include "fence-bridge/cluster_state.h"

struct _xmlNode;

/* in: cib, its root element, borrowed for the call.  out: f, all of it; known is set only if this
 * was a CIB with a configuration. */
void cluster_state_read(struct _xmlNode *cib, struct cluster_state *f);

#endif
