/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Looks for the corosync-qnetd of a cluster that returns to corosync-qdevice. */
#ifndef QARBCTL_CHANGE_QNETD_H
#define QARBCTL_CHANGE_QNETD_H

/* returns: NULL if the host accepts a TCP connection, or else the reason. */
const char *qnetd_why_unreachable(const char *host, const char *port);

#endif
