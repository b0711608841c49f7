/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Looks for the corosync-qnetd of a cluster before its quorum device is replaced. */
#ifndef QARBCTL_CHANGE_PREFLIGHT_FIND_QNETD_H
#define QARBCTL_CHANGE_PREFLIGHT_FIND_QNETD_H

#include "model/config.h"
#include "model/report/failure.h"

struct qnetd_trial {
	enum arbiter_failure failure;
	const char *why; /* nullptr with FAILURE_NONE */
};

/* returns: nullptr if the host accepts a TCP connection, or else the reason. */
const char *find_qnetd_why_unreachable(const char *host, const char *port);
/* Connect as qarbd does, with this node's certificates, and send a login that cannot succeed. So a
 * device that runs here keeps its session and its vote. */
struct qnetd_trial find_qnetd_try(const struct config *c);

#endif
