/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What this node's corosync has in cmap about totem. */
#ifndef QARBCTL_NODE_TOTEM_H
#define QARBCTL_NODE_TOTEM_H

#include <stdint.h>

#include "base/rc.h"

/* Ask this node's corosync for its timeouts.
 * returns: RC_OK | RC_GONE: corosync is not running, or does not answer. */
enum rc totem_ask(uint32_t *token_ms, uint32_t *consensus_ms);
/* Does this node's corosync have the key with which qarbd ends its wait for consensus?
 * returns: RC_OK | RC_NOTFOUND | RC_GONE: as for totem_ask(). */
enum rc totem_ask_force_gather(void);

#endif
