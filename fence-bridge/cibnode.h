/* SPDX-License-Identifier: GPL-2.0-or-later */
/* fence bridge: whether Pacemaker would place resources on a node, by one CIB. Pure. */
#ifndef QARB_FENCE_BRIDGE_CIBNODE_H
#define QARB_FENCE_BRIDGE_CIBNODE_H

#include "fence-bridge/cibusage.h"
#include "fence-bridge/cluster_state.h"

/* in: node, an element of the section "nodes". */
struct node_serving cibnode_serving(const struct cibusage_cluster *c, const xmlNode *node);

/* in: node, as above, with a uname. out: out, which must be zeroed before. */
void cibnode_read(const struct cibusage_cluster *c, const xmlNode *node, struct cibnode *out);

#endif
