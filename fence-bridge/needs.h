/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Asks systemd and the agents what a service needs for its start. The node that runs the service
 * reports what it has, and the others report what they miss. Only both lines together prove a
 * fault: a file may be optional, or hidden from the bridge.
 */
#ifndef QARB_FENCE_BRIDGE_NEEDS_H
#define QARB_FENCE_BRIDGE_NEEDS_H

#include <stdio.h>

#include "cib/cibactive.h"

/* Print the lines of client/inquiry.h for one primitive. Call ocfquery_begin() first.
 * in: state, of this node.  returns: false if an agent has not answered in time. */
bool needs_report(const struct cibactive *a, const xmlNode *state, const xmlNode *rsc, FILE *out);

#endif
