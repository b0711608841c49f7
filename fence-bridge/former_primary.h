/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * PAF keeps its scores in the configuration, and updates only those of members. So a node that
 * has gone keeps its high score, and could be promoted with old data. The bridge
 * lowers such a score (pacemaker.md#a-former-primary-of-paf).
 */
#ifndef QARB_FENCE_BRIDGE_FORMER_PRIMARY_H
#define QARB_FENCE_BRIDGE_FORMER_PRIMARY_H

#include "cib/xml.h"
#include "fence-bridge/lost_at_start.h"

/* The pointers lead into the CIB. */
struct old_score {
	const char *node;     /* nullptr: there is none */
	const xmlNode *score; /* its nvpair */
	int lowered;	      /* what that is to become */
	int epochs;	      /* by how much admin_epoch is to rise */
};

/* in: cib, the root element, or nullptr; went_on, after `qarbctl alone`. Then any missing node may
 * have been a primary, whatever this CIB says. */
struct old_score former_primary_find(const xmlNode *cib, bool went_on);

/* Call it after each change of the CIB. It lowers such a score when the main loop is idle. */
void former_primary_follow(const xmlNode *cib, unseen_logger *log);

#endif
