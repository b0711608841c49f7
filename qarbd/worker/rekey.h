/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Chooses the key for a worker's witness. A key that has worked stays in use, also for new
 * connections, until the witness accepts the one in the key file. A thread watches that file and
 * tries a new key on a second connection, so that neither delays a heartbeat.
 */
#ifndef QARBD_WORKER_REKEY_H
#define QARBD_WORKER_REKEY_H

#include <semaphore.h>
#include <stdatomic.h>

#include "disk/witness.h"

/* One look at the key file. It belongs to the thread while `busy` is set, else to the worker. */
struct rekey_trial {
	atomic_bool busy;
	bool wanted; /* the worker has not connected again since it asked */
	char key_file[CREDENTIALS_PATH_SIZE];
	struct witness_hosts hosts;
	uint8_t uuid[UUID_SIZE];
	struct credentials credentials; /* in: those in use; out: those to use */
	struct witness w;		/* out: a connection with a new key, if any */
	char warning[WITNESS_WHY_SIZE]; /* out: why the key file is not used, or empty */
};

struct rekey {
	const char *dir;
	const char *key_file; /* as configured, or empty; a reload may change the text */
	const struct witness_address *address;
	const struct export_name *name;
	struct credentials working;	/* the path is empty until a connection has been made */
	char warning[WITNESS_WHY_SIZE]; /* as in struct rekey_trial */
	char ban[WITNESS_WHY_SIZE];	/* why the witness refuses this daemon for good, or empty */
	uint64_t next_look_ms;
	sem_t wake;
	struct rekey_trial trial;
};

/* The body of the thread.  in: a struct rekey whose semaphore is initialised. */
void *rekey_watch(void *rekey);

/* As witness_connect(), but this supplies the credentials.
 * returns: also RC_REFUSED: this node's keys are missing, unusable or expired. */
RC_MUST_CHECK enum rc rekey_connect(struct rekey *k, struct witness *w,
				    struct witness_params *params);

/* Call this before each request. It never waits.
 * in and out: w, an idle connection, which is replaced when a new key has been accepted.
 * in: uuid, of the disk. */
void rekey_renew(struct rekey *k, struct witness *w, const struct witness_hosts *hosts,
		 const uint8_t uuid[UUID_SIZE]);

#endif
