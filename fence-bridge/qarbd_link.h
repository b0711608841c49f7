/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The bridge's connection to qarbd's IPC service. README.md describes the messages. */
#ifndef QARB_FENCE_BRIDGE_QARBD_LINK_H
#define QARB_FENCE_BRIDGE_QARBD_LINK_H

#include "wire/evictwire.h"

/* Waits at most a second. out: fd, which becomes readable when qarbd sends an event.
 * returns: RC_OK | RC_AGAIN: qarbd is not running or does not answer | RC_REFUSED: not permitted,
 * or another user has taken the service's name. */
enum rc qarbd_link_connect(int *fd);
void qarbd_link_disconnect(void);

/* Read the pending events. returns: RC_OK: sync now | RC_AGAIN: nothing has changed | RC_GONE. */
enum rc qarbd_link_poll(void);

/* Send the bridge's whole state, and wait at most a second for the answer. out: a, on RC_OK.
 * returns: RC_OK | RC_TIMEOUT | RC_GONE | an error of evictwire_decode_answer(). */
enum rc qarbd_link_sync(const struct evict_sync *s, struct evict_answer *a);

#endif
