/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the key `gateway` and the program `qarb-check gateway` must agree on. */
#ifndef QARB_MODEL_GATEWAY_H
#define QARB_MODEL_GATEWAY_H

/* In place of a host: the routers of the default routes. */
#define GATEWAY_AUTO "auto"
/* Before an address: no ping, but the carrier of this node's interface on that network. */
#define GATEWAY_LINK "link:"

/* How long the program waits for an answer. */
enum { GATEWAY_WAIT_MS = 750 };

#endif
