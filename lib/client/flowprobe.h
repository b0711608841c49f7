/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A connection that shows whether corosync holds back the requests of the connections that were
 * opened with it. */
#ifndef QARB_CLIENT_FLOWPROBE_H
#define QARB_CLIENT_FLOWPROBE_H

struct qb_ipcc_connection;
/* returns: nullptr if corosync cannot be reached. The other functions accept that. */
struct qb_ipcc_connection *flowprobe_open(void);
void flowprobe_close(struct qb_ipcc_connection *probe);
bool flowprobe_is_held_back(struct qb_ipcc_connection *probe);

#endif
