/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence bridge: the connection to qarbd (libqb's IPC, service "qarb"). README.md has the
 * messages.
 */
#ifndef QARB_FENCE_BRIDGE_QARBD_LINK_H
#define QARB_FENCE_BRIDGE_QARBD_LINK_H

#include "wire/evictwire.h"

/* Waits at most a second. returns: RC_OK: connected | RC_AGAIN: qarbd does not run, or does not
 * answer | RC_REFUSED: not permitted, or another user has taken its name. */
RC_MUST_CHECK enum rc qarbd_link_connect(void);
void qarbd_link_disconnect(void);

/* The descriptor that becomes readable when the daemon has news; -1: not connected. */
int qarbd_link_fd(void);
/* Take the news.  returns: RC_OK: sync now | RC_AGAIN: there was none | RC_GONE. */
RC_MUST_CHECK enum rc qarbd_link_poll(void);

/* Send the whole state and take the answer; waits at most a second. out: a, meaningful on RC_OK.
 * returns: RC_OK | RC_TIMEOUT | RC_GONE | as evictwire_decode_answer(). */
RC_MUST_CHECK enum rc qarbd_link_sync(const struct evict_sync *s, struct evict_answer *a);

#endif
