/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How TCP finds out that a client is gone. The kernel then closes the connection. */
#ifndef WITNESS_SERVER_KEEPALIVE_H
#define WITNESS_SERVER_KEEPALIVE_H

enum keepalive {
	KEEPALIVE_USUAL = 0,
	KEEPALIVE_RARE, /* for a node that may rest: the usual rest passes without a probe */
	KEEPALIVE_NOW,	/* probe at once, and give up after a few seconds without an answer */
};

/* returns: false if this is no TCP socket. */
bool keepalive_set(int fd, enum keepalive how);

#endif
