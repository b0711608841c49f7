/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Watches Pacemaker's CIB through libcib, in GLib's default main loop. */
#ifndef QARB_FENCE_BRIDGE_CIBWATCH_H
#define QARB_FENCE_BRIDGE_CIBWATCH_H

#include "base/rc.h"
#include "fence-bridge/cluster_state.h"

struct cibwatch_handlers {
	void (*lost)(void);			      /* connect again later */
	void (*changed)(void);			      /* call cibwatch_query() */
	void (*state)(const struct cluster_state *f); /* f->known is false if the query failed */
};

/* returns: RC_OK | RC_AGAIN: the CIB manager is not running. */
RC_MUST_CHECK enum rc cibwatch_connect(const struct cibwatch_handlers *h);
void cibwatch_disconnect(void);
/* returns: RC_OK: the handler `state` will be called | RC_AGAIN. */
RC_MUST_CHECK enum rc cibwatch_query(void);
/* Read the configuration that Pacemaker has saved on disk, which has no status section.
 * out: f; f->known is false if there is no such file. */
void cibwatch_read_saved(struct cluster_state *f);

#endif
