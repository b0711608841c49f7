/* SPDX-License-Identifier: GPL-2.0-or-later */
/* In a broken ring no change of the CIB goes through, but a DC still carries out its own actions.
 * So a node can begin to serve while its CIB shows it as idle. Only the executor reveals that. */
#ifndef QARB_FENCE_BRIDGE_REPORT_STARTS_H
#define QARB_FENCE_BRIDGE_REPORT_STARTS_H

#include <stdbool.h>

/* Connects to the executor if necessary, in GLib's default main loop.
 * returns: whether the CIB is known to be newer than the last start or promotion on this node. */
bool starts_are_recorded(void);

#endif
