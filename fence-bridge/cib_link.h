/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The connection to Pacemaker's CIB manager, in GLib's default main loop, and the bridge's one copy
 * of the CIB. The whole CIB is fetched only at the start, and if a change is large or does not fit.
 */
#ifndef QARB_FENCE_BRIDGE_CIB_LINK_H
#define QARB_FENCE_BRIDGE_CIB_LINK_H

#include "cib/xml.h"

/* Called after a burst of changes. in: cib, the root of the copy, or nullptr if the CIB is gone. */
typedef void cib_link_reader(const xmlNode *cib);

/* This blocks if the CIB manager hangs. returns: whether it has connected. */
bool cib_link_connect(cib_link_reader *reader);
bool cib_link_is_connected(void);
void cib_link_disconnect(void);
/* returns: the copy, which is valid until the main loop runs again; nullptr if the CIB is gone or
 * is being fetched. */
const xmlNode *cib_link_copy(void);

#endif
