/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Chooses the credentials for the next request to a bucket. Those of the file are preferred. Until
 * they have both written and read, the previous ones are kept, and replace them after a refusal.
 */
#ifndef QARBD_WORKER_BUCKET_KEYS_H
#define QARBD_WORKER_BUCKET_KEYS_H

#include "arbiter/bucket/store.h"

/* All zero at first. */
struct bucket_keys {
	struct storekey file;	      /* from the last valid file */
	bool has_read, has_written;   /* with `file` */
	char refusal[STORE_WHY_SIZE]; /* why `file` has failed, or empty */
	struct storekey previous;
	bool has_previous, uses_previous;
	uint64_t retry_ms; /* when to try `file` again */
};

/* Set the key of the store.  in: file, from the last valid file. */
void bucket_keys_choose(struct bucket_keys *k, const struct storekey *file, struct store *s);
/* A request with the chosen credentials has succeeded. */
void bucket_keys_worked(struct bucket_keys *k, bool writing);
/* The store has refused them. If there are others, they are chosen next.
 * returns: whether there are. */
bool bucket_keys_refused(struct bucket_keys *k, const char *why);

#endif
