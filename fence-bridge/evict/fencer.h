/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The connection to Pacemaker's fencer, through libstonithd, in GLib's default main loop. If the
 * fencer hangs, fencer_connect() blocks, and fencer_history() blocks for up to about 2 s. */
#ifndef QARB_FENCE_BRIDGE_EVICT_FENCER_H
#define QARB_FENCE_BRIDGE_EVICT_FENCER_H

#include "fence-bridge/evict/bridge.h"

/* The history has whole seconds before Pacemaker 2.1.2, so a fencing seems up to a second older,
 * which is safe. No macro has the version as a number, but these headers came with 2.1.2 and 2.1.8.
 */
#if __has_include(<crm/services_compat.h>) || __has_include(<crm/common/schemas.h>)
#define FENCER_HAS_NSEC 1
#else
#define FENCER_HAS_NSEC 0
#endif

typedef void fencer_result(uint64_t token, bool ok, const char *text);

/* From now on, report all fencings, changes of the history and the connection's state to b.
 * returns: RC_OK | RC_AGAIN: the fencer is not running. */
enum rc fencer_connect(struct bridge *b, fencer_result *on_result);
void fencer_disconnect(void);

/* Ask a device for the status of the target. returns: whether bridge_probed() will get an answer.
 */
bool fencer_probe(const char *device, const struct bridge_action *a);
/* Request a fencing. on_result() gets the answer, even if the request fails. */
void fencer_fence(const struct bridge_action *a);

/* Report every fencing of a node (empty name: of all nodes) to the bridge, the oldest first.
 * returns: RC_OK | RC_AGAIN. */
enum rc fencer_history(const char *name);

#endif
