/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Signature Version 4 for S3. The signer of libcurl is missing in older releases, and cannot take
 * the date from its caller. */
#ifndef QARB_ARBITER_BUCKET_SIGV4_H
#define QARB_ARBITER_BUCKET_SIGV4_H

#include <stddef.h>
#include <stdint.h>

enum { SIGV4_HASH_SIZE = 65, SIGV4_DATE_SIZE = 17, SIGV4_AUTHORIZATION_SIZE = 768 };

struct sigv4_header {
	const char *name; /* in lower case */
	const char *value;
};

struct sigv4_request {
	const char *method;
	const char *path;		    /* escaped as in the URL, which has no query */
	const struct sigv4_header *headers; /* sorted by name */
	size_t header_count;
	const char *body_hash; /* from sigv4_hash() */
	const char *date;      /* from sigv4_date() */
	const char *region;
};

/* out: hex, the SHA-256 of the data.  returns: false if GnuTLS fails. */
bool sigv4_hash(const void *data, size_t size, char hex[SIGV4_HASH_SIZE]);
/* in: time_s, since 1970.  out: date, such as 20130524T000000Z. */
void sigv4_date(int64_t time_s, char date[SIGV4_DATE_SIZE]);
/* out: authorization, the value of that header.  returns: false if GnuTLS fails. */
bool sigv4_sign(const struct sigv4_request *r, const char *id, const char *secret,
		char authorization[SIGV4_AUTHORIZATION_SIZE]);

#endif
