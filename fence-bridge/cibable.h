/* SPDX-License-Identifier: GPL-2.0-or-later */
/* fence bridge: whether Pacemaker would place resources on a node, by one CIB. Pure. */
#ifndef QARB_FENCE_BRIDGE_CIBABLE_H
#define QARB_FENCE_BRIDGE_CIBABLE_H

#include "fence-bridge/cibload.h"
#include "fence-bridge/facts.h"

/* in: node, an element of the section "nodes". */
struct facts_serving cibable_read(const struct cibload_cluster *c, const struct _xmlNode *node);

#endif
