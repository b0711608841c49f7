/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The totem timeouts that this node's corosync uses. */
#ifndef QARBCTL_SHARED_TOTEM_H
#define QARBCTL_SHARED_TOTEM_H

#include "base/rc.h"

/* returns: RC_OK | RC_GONE: corosync is not running, or does not answer. */
RC_MUST_CHECK enum rc totem_ask(uint32_t *token_ms, uint32_t *consensus_ms);

#endif
