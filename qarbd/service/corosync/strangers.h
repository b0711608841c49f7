/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A stranger is a member that uses another arbiter than this node, as after a restore from an old
 * backup. In a split, each side would get the vote of its own arbiter. So one side withholds its
 * vote (protocol.md#strangers). Hellos already cover arbiters that both have slots. Two qnetds are
 * not compared, because two addresses may be those of one server.
 *
 * All functions are for the service's thread for corosync.
 */
#ifndef QARBD_SERVICE_COROSYNC_STRANGERS_H
#define QARBD_SERVICE_COROSYNC_STRANGERS_H

#include "qarbd/shared/shm.h"

/* A node with a qnetd sends this when a node joins the group, and when `yields` changes. */
struct qnetd_notice {
	bool yields;
};

struct strangers {
	struct shm *m;
	const struct config *config; /* in force */
	const char *dir;	     /* of the mark that this node yields */
	struct shm_strangers known;
	bool owes_notice;
	struct members listeners; /* the nodes in the process group */
	/* These are about the present ring. */
	struct ring_id ring;
	bool is_first_ring;	   /* of this process */
	struct members listened;   /* they have been in the group */
	struct members registered; /* they had a quorum device at the last look */
	struct members suspects;   /* their device votes, and may not use our arbiters */
	uint32_t echoes;	   /* since there have been suspects */
};

/* This goes on with what an earlier service process has published. */
void strangers_init(struct strangers *s, struct shm *m, const struct config *config,
		    const char *dir);
/* Call this before the voter gets a configuration. */
void strangers_configure(struct strangers *s, const struct config *next);

/* What has come through the process group. Messages of this node must be left out. */
void strangers_take_group(struct strangers *s, const struct members *listeners);
/* in: uses_slot, whether the hello names a block. */
void strangers_take_hello(struct strangers *s, uint32_t node_id, bool uses_slot);
void strangers_take_pair_hello(struct strangers *s, uint32_t node_id);
void strangers_take_notice(struct strangers *s, uint32_t node_id, const struct qnetd_notice *n);
/* A message of this node has gone round the ring. While there are suspects, that must happen once a
 * second. */
void strangers_take_echo(struct strangers *s);

/* Look at the voter's report. returns: whether there are suspects. */
bool strangers_watch(struct strangers *s);
struct qnetd_notice strangers_own_notice(const struct strangers *s);

#endif
