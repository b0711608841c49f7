/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports the services whose agent or unit shows that they cannot start on this node. The
 * scheduler would learn that only from a failed start. No agent is run. */
#ifndef QARB_FENCE_BRIDGE_INQUIRY_SOFTWARE_H
#define QARB_FENCE_BRIDGE_INQUIRY_SOFTWARE_H

#include <stdio.h>

#include "cib/services.h"

/* Print lines of client/inquiry.h. */
void software_report(const struct cibservices_cluster *c, FILE *out);

#endif
