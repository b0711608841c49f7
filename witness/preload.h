/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * nbdkit tells a plugin neither the socket of a connection nor the key that its client has proved.
 * So qarb-witness also loads the plugin with LD_PRELOAD, and the plugin wraps two functions that
 * nbdkit calls. If that fails, nbdkit checks clients against keys.psk, and only shared keys work.
 */
#ifndef QARB_WITNESS_PRELOAD_H
#define QARB_WITNESS_PRELOAD_H

#include <stdbool.h>

/* Call this once, before the first connection. returns: whether nbdkit calls the wrappers. */
bool preload_init(void);

/* returns: the socket of this thread's last nbdkit_peer_name(), or -1. */
int preload_socket(void);

#endif
