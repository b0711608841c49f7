/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads the configuration of the running corosync from cmap, over one connection. The calls may
 * block, so only the thread of cluster.c uses them.
 */
#ifndef QARBD_SERVICE_CONFMAP_H
#define QARBD_SERVICE_CONFMAP_H

#include <stdbool.h>

#include "config/config.h"

RC_MUST_CHECK enum rc confmap_connect(void);
void confmap_close(void);
int confmap_fd(void);
/* Handle corosync's notifications.
 * out: changed, set if a key changed that the configuration depends on.
 * returns: RC_OK | RC_GONE. */
RC_MUST_CHECK enum rc confmap_dispatch(bool *changed);
/* Read all keys.
 * returns: RC_OK | RC_AGAIN: a reload is in progress, or corosync is busy | RC_GONE: a value could
 * not be read. Unless RC_OK, the items are incomplete. */
RC_MUST_CHECK enum rc confmap_read(struct config_items *items);

/* The result of corosync's last reload of corosync.conf. */
struct confmap_reload {
	/* corosync refused the new file and keeps its old values. But it has already deleted the
	 * keys that are missing from the new file, so cmap no longer shows the values in use. */
	bool refused;
	/* corosync could not read the file. The map is unchanged. But until a later reload succeeds
	 * in reading the file, votequorum ignores every change of the map. */
	bool unread;
};

/* out: last, unchanged unless RC_OK.  returns: RC_OK | RC_AGAIN: a reload is under way | RC_GONE.
 */
RC_MUST_CHECK enum rc confmap_last_reload(struct confmap_reload *last);
/* Does votequorum wait for all nodes?
 * out: waits, 0: wait_for_all is off | 1: the wait is over | 2: it waits; unchanged unless RC_OK.
 * returns: RC_OK | RC_AGAIN | RC_GONE. */
RC_MUST_CHECK enum rc confmap_wait_for_all(uint32_t *waits);

#endif
