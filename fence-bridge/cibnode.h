/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the state of one node from a CIB. No I/O. */
#ifndef QARB_FENCE_BRIDGE_CIBNODE_H
#define QARB_FENCE_BRIDGE_CIBNODE_H

#include "fence-bridge/cibusage.h"
#include "fence-bridge/cluster_state.h"

/* Can the node run resources, and what runs there? in: node, from the section "nodes", or NULL. */
struct node_serving cibnode_serving(const struct cibusage_cluster *c, const xmlNode *node);

/* Read everything about a node that has a uname. out: out, which the caller has zeroed. */
void cibnode_read(const struct cibusage_cluster *c, const xmlNode *node, struct cibnode *out);

#endif
