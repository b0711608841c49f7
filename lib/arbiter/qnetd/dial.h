/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Makes a TCP connection to whichever address of a qnetd answers first. The kernel repeats a lost
 * first packet only after seconds. So new attempts begin in quick rounds, also after a refusal, and
 * a connection stands as soon as the path is back.
 */
#ifndef QARB_ARBITER_QNETD_DIAL_H
#define QARB_ARBITER_QNETD_DIAL_H

#include <poll.h>

#include "arbiter/net/diagnose.h"
#include "arbiter/net/hosts.h"
#include "model/config.h"

enum { DIAL_SLOTS = 8 }; /* attempts that can be under way for one address */

struct dial {
	const struct net_config *net;
	struct net_hosts hosts;
	uint64_t began_ms, round_due_ms;
	uint32_t round;
	struct pollfd attempt[NET_ADDRESSES_MAX * DIAL_SLOTS];
	/* The last error of each address, or 0, and its time. */
	int error[NET_ADDRESSES_MAX];
	uint64_t error_ms[NET_ADDRESSES_MAX];
};

/* Begin without an address. */
void dial_begin(struct dial *d, const struct net_config *net);
/* Begin again if these addresses are new. */
void dial_follow(struct dial *d, const struct net_hosts *hosts);
/* Wait for at most wait_ms.
 * returns: a connected socket that does not block, with its address; or -1. */
int dial_advance(struct dial *d, uint32_t wait_ms, char address[NET_ADDRESS_SIZE]);
/* returns: why no address answers. It is FAILURE_NONE while one has neither failed nor been silent
 * for connect_timeout. */
struct diagnosis dial_diagnose(const struct dial *d);
void dial_end(struct dial *d);

/* Close a socket, and drop what it has not sent.  in and out: fd, which is or becomes -1. */
void dial_reset(int *fd);

#endif
