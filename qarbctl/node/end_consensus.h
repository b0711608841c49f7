/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What end_consensus, and so the profile fast-patient, needs of this node. */
#ifndef QARBCTL_NODE_END_CONSENSUS_H
#define QARBCTL_NODE_END_CONSENSUS_H

#include "config/paths.h"

/* All is zero if end_consensus is off, or if this machine is none of the nodes. */
struct patient {
	enum paths_kind paths;
	bool cannot_end; /* qarbd cannot end corosync's wait for consensus */
	bool no_pair;	 /* there are more than two nodes, so a cut takes the safe wait */
	bool deaf;	 /* and the transport is not knet, so a death takes it too */
};

/* in: c, parsed from items.  out: problems, with one more line for each condition that fails. */
struct patient end_consensus_check_file(const struct config_items *items, const struct config *c,
					struct config_problems *problems);
/* Add a line if p has end_consensus, and Pacemaker does not fence first by this node's saved CIB.
 */
void end_consensus_warn_of_fencing(const struct policy *p, struct config_problems *warnings);
/* end_consensus_check_file() for this node's corosync.conf. A file that cannot be used gives no
 * problem. */
struct patient end_consensus_check_running(struct config_problems *problems);

#endif
