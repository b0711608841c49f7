/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The clusters that are in memory, and the thread that looks after them. A cluster stays in memory
 * while it has a connection, and until its last heartbeats or its renewed disk are saved.
 */
#ifndef WITNESS_STORAGE_CLUSTERS_H
#define WITNESS_STORAGE_CLUSTERS_H

#include "witness/server/session.h"
#include "witness/storage/store.h"
#include "witness/storage/votes.h"

struct cluster {
	struct store store;    /* its lock protects the sessions, too */
	struct session *first; /* for session.c */
	struct votes votes;    /* as they were last logged, or when the disk was loaded */
	bool votes_stale;      /* a block or a session has come since */
	/* For clusters.c. */
	uint64_t save_ms; /* when to try again to save a disk that is in memory */
	bool logged_memory;
	struct cluster *_Atomic next;
	_Atomic uint32_t connections;
};

/* Any thread may read these. */
struct clusters {
	int dir;	    /* the locked state directory */
	uint32_t disks_max; /* how many clusters may have a disk */
	uint32_t connections_max;
	_Atomic uint32_t connections;
	uint64_t start_ms;
	atomic_bool stopping; /* once this is seen under a cluster's lock, no block may be taken */
};

extern struct clusters clusters;

/* Start the thread, once the journal is open and dir and disks_max are set.
 * returns: 0 or an errno. */
int clusters_start(void);
/* Refuse all further requests, and save what is only in memory. The process may then exit. */
void clusters_stop(void);

/* Count one more connection of a cluster. Its disk may not be loaded yet.
 * out: why, a constant text. returns: nullptr if there is no room. */
struct cluster *clusters_get(const char *name, bool is_node, const char **why);
void clusters_put(struct cluster *c);

/* Try to save the cluster's disk, if it is only in memory.  in: its lock is held. */
void clusters_save(struct cluster *c);
/* Would a disk of this cluster stay within disks_max, even if only memory holds it? */
bool clusters_have_room(const struct cluster *c);
/* out: name, of one of them.  returns: how many disks are only in memory. */
uint32_t clusters_in_memory(char name[NAME_SIZE]);

/* returns: how many pairs are sure of their connections, in whatever order they come. */
uint32_t clusters_pairs_max(void);
/* Has a node just been turned away because the connections were used up? */
bool clusters_lack_room(void);
/* returns: why no new cluster is accepted, or nullptr. */
const char *clusters_overloaded(void);

/* Counters of the service at one moment. */
struct overload_sample {
	uint64_t now_us;
	uint64_t cpu_us; /* divided by the number of processors that it may use */
	uint64_t flushes;
	uint64_t flush_us;
};

/* returns: what was overloaded between two samples, or nullptr. */
const char *overload_between(const struct overload_sample *a, const struct overload_sample *b);

#endif
