/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shows the held nodes that this node's Pacemaker shuts down (pacemaker.md#the-hold). */
#ifndef QARB_FENCE_BRIDGE_REPORT_STOPPING_H
#define QARB_FENCE_BRIDGE_REPORT_STOPPING_H

/* Call it regularly, because it changes nothing while corosync synchronises. */
void stopping_show(bool shuts_down);

#endif
