/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The voter's single connection to votequorum. Every call except vq_dispatch() may block while
 * corosync is busy. If a call returns RC_GONE, the connection is dead: close it and connect again.
 */
#ifndef QARBD_VOTER_VQ_H
#define QARBD_VOTER_VQ_H

#include <corosync/votequorum.h>

#include "base/rc.h"
#include "model/node.h"

/* The changes that vq_dispatch() found. It sets the flags and never clears them. */
struct vq_changes {
	bool ring_changed;
	struct ring_id ring;
	struct members members;
	bool quorate_changed;
	bool quorate;
};

/* Options of the running votequorum that rule out a quorum device. */
#define VQ_CONFLICTS                                                                               \
	(VOTEQUORUM_INFO_TWONODE | VOTEQUORUM_INFO_LAST_MAN_STANDING |                             \
	 VOTEQUORUM_INFO_AUTO_TIE_BREAKER | VOTEQUORUM_INFO_ALLOW_DOWNSCALE)

struct vq_info {
	bool registered;
	bool cast_vote;
	uint32_t quorum_votes;
	uint32_t expected_votes;
	/* the cluster's quorum device, whichever program registered it */
	char device_name[256];
	uint32_t conflicts; /* bits of VQ_CONFLICTS */
};

/* returns: RC_OK | RC_GONE | RC_REFUSED: the listener does not belong to root. */
RC_MUST_CHECK enum rc vq_connect(void);
void vq_close(void);
int vq_fd(void);
/* returns: pid of the corosync at the other end, 0 if unknown. */
int32_t vq_server_pid(void);

/* Is votequorum listening?  returns: RC_OK | RC_NOTFOUND: no | RC_AGAIN: unknown. */
RC_MUST_CHECK enum rc vq_probe(void);

/* returns: RC_OK, even if that name is already registered | RC_BUSY: another device is registered |
 * RC_REFUSED: votequorum's configuration allows no device | RC_AGAIN | RC_GONE. */
RC_MUST_CHECK enum rc vq_register(const char *name);
RC_MUST_CHECK enum rc vq_unregister(const char *name);
/* Subscribe to notifications. The next dispatch delivers the current state. */
RC_MUST_CHECK enum rc vq_track(void);
RC_MUST_CHECK enum rc vq_dispatch(struct vq_changes *changes);
/* in: node_id, 0 for this node. */
RC_MUST_CHECK enum rc vq_getinfo(uint32_t node_id, struct vq_info *info);
/* returns: RC_OK: accepted | RC_AGAIN: not the current ring, or corosync is busy | RC_NOTFOUND: not
 * registered | RC_REFUSED: as for vq_register() | RC_GONE. */
RC_MUST_CHECK enum rc vq_poll(const char *name, bool yes, const struct ring_id *ring);

/* Get the random number that identifies this run of corosync. The first daemon that connects stores
 * it in cmap. It survives a restart of the daemon, and disappears with that corosync process.
 * in: fresh, a random number other than 0, which is stored if cmap has none yet. */
RC_MUST_CHECK enum rc corosync_instance_get(uint64_t fresh, uint64_t *instance);

#endif
