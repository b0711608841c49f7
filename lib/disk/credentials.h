/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What this node shows to one witness: a pre-shared key, or certificates. */
#ifndef QARB_DISK_CREDENTIALS_H
#define QARB_DISK_CREDENTIALS_H

#include "sys/keyfile.h"
#include "wire/witnessaddr.h"

#define CREDENTIALS_DIR "/etc/qarb/tls"

enum { CREDENTIALS_PATH_SIZE = 256 };

struct credentials {
	char path[CREDENTIALS_PATH_SIZE]; /* the key file, or the directory of the certificates */
	struct keyfile_key key;		  /* size 0: certificates */
	char flaw[KEYFILE_WHY_SIZE];	  /* an invalid line after the key, or empty */
};

/* Use the first of these that exists: key_file, HOST.psk for each host of the address, keys.psk,
 * and certificates. The first key of a file is this node's.
 * in: dir, of all but key_file; key_file, empty if none is configured.
 * out: c; why, only if this fails. */
bool credentials_load(struct credentials *c, const char *dir, const char *key_file,
		      const struct witness_address *a, char why[KEYFILE_WHY_SIZE]);

#endif
