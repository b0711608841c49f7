/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The times of totem that are in force on this node. */
#ifndef QARBCTL_SHARED_TOTEM_H
#define QARBCTL_SHARED_TOTEM_H

#include "base/rc.h"

/* Ask the running corosync. returns: RC_OK | RC_GONE: none runs, or it does not answer. */
RC_MUST_CHECK enum rc totem_ask(uint32_t *token_ms, uint32_t *consensus_ms);

#endif
