/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Anyone can open connections, so those that are not admitted get only a part of each limit. */
#ifndef WITNESS_SERVER_HANDSHAKE_LIMIT_H
#define WITNESS_SERVER_HANDSHAKE_LIMIT_H

#include <stdint.h>

/* returns: how many connections may be in their handshake, under the limits of this process. */
uint32_t handshake_limit(void);

#endif
