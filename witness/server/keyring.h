/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The keys of the running witness, and the disks that they open. Any thread may call these
 * functions. The directory of keys holds either certificates or these files:
 *
 *   keys.psk              the shared keys. They open the disk of every cluster without a file below
 *   cluster-NAME.psk      the key of one cluster; only a comment if that key was revoked
 *   cluster-NAME.old      its previous key, during a rotation
 *   cluster-NAME.shared   empty; the shared keys still open the disk while the nodes change over
 */
#ifndef WITNESS_SERVER_KEYRING_H
#define WITNESS_SERVER_KEYRING_H

#include <dirent.h>
#include <stdio.h>

#include "sys/keyfile.h"

#define KEYRING_SHARED "keys.psk"
#define KEYRING_PREFIX "cluster-"

enum {
	KEYRING_FILE_SIZE = 96,
	KEYRING_TEXT_SIZE = KEYFILE_WHY_SIZE + 112,
};

struct keyring_health {
	char problem[KEYRING_TEXT_SIZE]; /* if not empty, the witness is not healthy */
	char warning[KEYRING_TEXT_SIZE];
	int64_t certificate_expiry_s; /* of the certificate that is served; 0 if there is none */
	uint32_t generation;	      /* changes when the files have been read */
};

/* out: name. returns: name. */
const char *keyring_file(const char *cluster, const char *ending, char name[KEYRING_FILE_SIZE]);

/* A filter for scandir(): does the witness read this file? */
int keyring_is_key_file(const struct dirent *d);

/* returns: whether a witness uses certificates from this directory. */
bool keyring_has_certificates(const char *path);

/* Read the keys. Without this call, every client may open every disk.
 * in: path, which is kept.
 * returns: false, after logging the reason, if the witness must not start. */
bool keyring_open(const char *path);

/* in: dir, the open directory of keys. returns: whether a running witness follows its changes. */
bool keyring_is_watched(int dir);

bool keyring_uses_psk(void);
/* This function and keyring_health() first read the files again if they have changed. A file that
 * has become unusable keeps its keys. Call this only if keyring_uses_psk().
 * out: key. returns: whether there is a key of this name. */
bool keyring_find(const char *name, struct keyfile_key *key);

/* in: key, that the client has proved; with size 0 if the witness uses no pre-shared keys.
 * out: why, if the key does not open the disk of this cluster. */
bool keyring_opens(const struct keyfile_key *key, const char *cluster, char why[KEYRING_TEXT_SIZE]);

void keyring_health(struct keyring_health *h);

/* Print a line for each key, as witness/server/control_socket.h describes it. Writing must not
 * block. */
void keyring_print(FILE *file);

#endif
