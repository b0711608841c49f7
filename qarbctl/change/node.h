/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the engine (change.c) needs from one node (node.c), and from corosync (peers.c). */
#ifndef QARBCTL_CHANGE_NODE_H
#define QARBCTL_CHANGE_NODE_H

#include "qarbctl/change/change.h"
#include "sys/keyfile.h"

/* The files of an unfinished change. */
#define NODE_SAVED "/var/lib/qarb/change"
/* The usual corosync.conf, while `qarbctl alone` is in force. */
#define CHANGE_ALONE "/var/lib/qarb/alone.conf"
/* A cluster property that exists while maintenance mode is on because of a change. */
#define NODE_MAINTENANCE_MARK "qarb-change-maintenance"

enum node_flag {
	FLAG_PAUSE = 1,	      /* the quorum device stops during the change */
	FLAG_INITIALISE = 2,  /* the arbiters are initialised */
	FLAG_MAINTENANCE = 4, /* maintenance mode is switched on and off */
	FLAG_RESUMED = 8,     /* an earlier run may have done any of the steps */
	FLAG_ONE_WAY = 16,    /* the old file cannot give a vote again */
	FLAG_BACK = 32,	      /* the goal is the old file */
	FLAG_LOST = 64,	      /* a node has dropped out */
	FLAG_FAILED = 128,    /* the last action failed on some node */
	FLAG_SIGNAL = 256,    /* the command was interrupted on some node */
};

struct node_file {
	char *text;
	struct config config; /* zero if qarbd would refuse the file */
	uint32_t token_ms;    /* known even then */
	bool qarb;
	bool net; /* the device is corosync-qdevice */
};

void node_parse(struct node_file *f, const char *text);
/* returns: the text of a file, which lasts until the program ends; NULL if it cannot be read. */
char *node_load(const char *path);
/* Whether two files are the same, except for totem.config_version. */
bool node_same(const char *a, const char *b);
/* returns: the text, with totem.config_version raised above that of `present` if it has one.
 * It is valid until the next call of this function or node_same(). */
const char *node_raise_version(const char *text, const char *present);
/* returns: ring0_addr of a node, or NULL. */
const char *node_address(const struct conf *f, uint32_t id);
/* Whether c has this arbiter, under any name. */
bool node_has_arbiter(const struct config *c, const struct arbiter_config *a);
/* Whether this node can open an arbiter. For a witness, blknet_why() has the reason. */
bool node_reaches(const struct config *c, uint32_t arbiter);

/* Whether Pacemaker runs, and maintenance mode is off or was switched on by a change. */
bool node_may_maintain(void);
bool node_maintenance_on(void);
bool node_maintenance_off(void);

/* Join the group of the running commands, or end the program. It also acts as a lock.
 * out: self, the index of this node.  returns: whether a command runs on another node. */
bool peers_join(const struct nodelist *nodes, uint32_t *self);
/* Wait until the command runs on all nodes, or end the program. */
void peers_await(const struct config *c, uint32_t digest);
/* Wait until all commands have come as far as this one.
 * in and out: lost, a bit for each index of a node whose command has ended.
 * returns: the union of their flags. */
uint32_t peers_meet(uint32_t flags, uint64_t *lost);

#endif
