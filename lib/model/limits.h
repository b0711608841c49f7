/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sizes that all modules share. They determine all memory of the decider. */
#ifndef QARB_MODEL_LIMITS_H
#define QARB_MODEL_LIMITS_H

/* This is 64, except in the simulator build for long runs of small clusters. That build uses a
 * lower limit so that it copies less memory, and therefore has a different disk format. */
#ifndef QARB_NODES_MAX
#define QARB_NODES_MAX 64
#endif

enum {
	/* nodes of a cluster, slots of a disk; a set of slots is a uint64_t */
	NODES_MAX = QARB_NODES_MAX,
	ARBITERS_MAX = 7, /* arbiters of a cluster */
	POISON_MAX = 16,  /* outstanding poison orders of one node */
	NAME_SIZE = 64,	  /* arbiter, cluster, label and node names with their NUL */
	UUID_SIZE = 16,
	WITNESSADDR_PORT = 10809, /* the default, which is that of NBD */
	SLOT_NONE = 255,	  /* "no slot index" in a uint8_t */
};

#endif
