/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A connection to corosync's process groups that can tell when a request would make corosync spin
 * (flowprobe.c). Sending a message and dispatching never do that. Before any other request, call
 * cpg_link_is_held_back() or cpg_link_await().
 */
#ifndef QARB_CLIENT_CPG_LINK_H
#define QARB_CLIENT_CPG_LINK_H

#include <corosync/cpg.h>

struct cpg_link {
	cpg_handle_t handle; /* 0: there is no connection. All functions accept that */
	struct qb_ipcc_connection *probe;
};

/* out: link, without a connection unless the result is CS_OK.
 * returns: as cpg_initialize(), or CS_ERR_SECURITY if peer_name_check() refuses the listener. */
cs_error_t cpg_link_open(struct cpg_link *link, cpg_callbacks_t *callbacks);
/* Connect, and join a group with a short name.  returns: false without a connection. */
bool cpg_link_join(struct cpg_link *link, cpg_callbacks_t *callbacks, const char *name);
/* Closing is a request too, so this waits as cpg_link_await() does. */
void cpg_link_close(struct cpg_link *link);
bool cpg_link_is_held_back(const struct cpg_link *link);
/* Sleep for as long as a request would block. */
void cpg_link_await(const struct cpg_link *link);

#endif
