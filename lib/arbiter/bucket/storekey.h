/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The credentials for a bucket. They are in DIR/BUCKET.credentials, or else in
 * DIR/bucket.credentials. qarb.conf(5) lists the spellings. No message shows a part of the file.
 */
#ifndef QARB_ARBITER_BUCKET_STOREKEY_H
#define QARB_ARBITER_BUCKET_STOREKEY_H

#include <stddef.h>
#include <stdint.h>

#define STOREKEY_DIR "/etc/qarb"
#define STOREKEY_CREDENTIALS "credentials"
#define STOREKEY_CA "ca.pem" /* if it exists, only its certificates are trusted */

enum {
	STOREKEY_TEXT_SIZE = 256,
	STOREKEY_TOKEN_SIZE = 8192,
	STOREKEY_FILE_MAX = 65536,
	STOREKEY_PATH_SIZE = 256,
	STOREKEY_WHY_SIZE = 400,
	STOREKEY_DATE_SIZE = 32,
};

struct storekey {
	char id[STOREKEY_TEXT_SIZE];	 /* only for S3 */
	char secret[STOREKEY_TEXT_SIZE]; /* likewise */
	char token[STOREKEY_TOKEN_SIZE]; /* S3's session token, or empty; Azure's SAS */
	int64_t expiry_s;		 /* of a SAS, since 1970; 0: not known */
	int64_t renew_s;		 /* from then on, that expiry deserves a warning */
	char ca[STOREKEY_PATH_SIZE];	 /* the file of a private CA, or empty */
};

/* What the credentials are for. */
struct storekey_use {
	const char *bucket; /* or Azure's container */
	const char *host;   /* a profile of this name is preferred */
	bool sas;
};

/* in: ending, STOREKEY_CREDENTIALS or STOREKEY_CA.
 * out: path, of the file in use; if there is none, of the bucket's own file.
 * returns: whether there is one. */
bool storekey_find(const char *dir, const char *bucket, const char *ending,
		   char path[STOREKEY_PATH_SIZE]);

/* in: text, of `size` bytes and a NUL; it is changed.  out: key, without `ca`.
 * returns: nullptr, or what is wrong. */
const char *storekey_parse(char *text, size_t size, const struct storekey_use *use,
			   struct storekey *key);

/* out: date, or empty.  returns: whether the expiry is known. */
bool storekey_expiry_date(const struct storekey *key, char date[STOREKEY_DATE_SIZE]);

/* Find, read and parse the file.  out: key; why, if it fails. */
bool storekey_load(const char *dir, const struct storekey_use *use, struct storekey *key,
		   char why[STOREKEY_WHY_SIZE]);

#endif
