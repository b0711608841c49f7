/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Does corosync hold back requests? It does so during a synchronisation, for all services but
 * votequorum, on the connections that existed when it began. A request that waits then keeps
 * corosync spinning at real-time priority, which can starve the decider and the voter. Corosync's
 * libraries cannot tell, but libqb checks the flow control before it refuses a request that is too
 * large.
 */
#include "client/flowprobe.h"

#include <errno.h>
#include <qb/qbipcc.h>
#include <stddef.h>
#include <stdint.h>

#include "client/peer.h"

struct qb_ipcc_connection *flowprobe_open(void)
{
	qb_ipcc_connection_t *probe;

	if (peer_name_check("cmap") != RC_OK)
		return nullptr;
	probe = qb_ipcc_connect("cmap", 0);
	if (probe == nullptr || qb_ipcc_fc_enable_max_set(probe, 2) == 0)
		return probe;
	qb_ipcc_disconnect(probe);
	return nullptr;
}

void flowprobe_close(struct qb_ipcc_connection *probe)
{
	qb_ipcc_disconnect(probe);
}

bool flowprobe_is_held_back(struct qb_ipcc_connection *probe)
{
	const struct iovec too_large = { .iov_len = INT32_MAX };

	if (probe == nullptr || qb_ipcc_sendv_recv(probe, &too_large, 1, nullptr, 0, 0) != -EAGAIN)
		return false;
	/* A corosync that is killed leaves its flow control on. */
	return qb_ipcc_is_connected(probe) != 0;
}
