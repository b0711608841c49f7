/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The clusters that are in memory, and the thread that looks after them. A cluster stays in memory
 * while it has a connection, and until its last heartbeats are saved.
 */
#ifndef QARB_WITNESS_CLUSTERS_H
#define QARB_WITNESS_CLUSTERS_H

#include "witness/store.h"

struct session;

struct cluster {
	struct store store;    /* its lock protects the sessions, too */
	struct session *first; /* for session.c */
	/* For clusters.c. */
	struct cluster *next;
	_Atomic uint32_t connections;
};

struct clusters_state {
	int dir;
	uint32_t disks_max;
	uint32_t connections;
	uint32_t connections_max;
	const char *overloaded; /* why no new cluster is accepted, or NULL; a constant text */
};

/* Start the thread. journal_open() must have been called.
 * in: dir, the locked state directory; disks_max, how many clusters may have a disk.
 * returns: 0 or an errno. */
int clusters_start(int dir, uint32_t disks_max);
/* Refuse all further requests, and save what is only in memory. The process may then exit. */
void clusters_stop(void);
/* Call this with a cluster's lock held. Once it is true, no block may be taken. */
bool clusters_stopping(void);
/* returns: the time since clusters_start(). */
uint64_t clusters_running_ms(void);

/* Count one more connection of a cluster. Its disk may not be loaded yet.
 * out: why, a constant text. returns: NULL if there is no room. */
struct cluster *clusters_get(const char *name, const char **why);
void clusters_put(struct cluster *c);

struct clusters_state clusters_state(void);

/* Counters of the service at one moment. */
struct overload_sample {
	uint64_t now_us;
	uint64_t cpu_us; /* divided by the number of processors that it may use */
	uint64_t flushes;
	uint64_t flush_us;
};

/* returns: what was overloaded between two samples, or NULL. */
const char *overload_between(const struct overload_sample *a, const struct overload_sample *b);

#endif
