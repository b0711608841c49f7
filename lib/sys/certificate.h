/* SPDX-License-Identifier: GPL-2.0-or-later */
/* X.509 certificates: their expiry date, and the check of a TLS server's certificate. */
#ifndef QARB_SYS_CERTIFICATE_H
#define QARB_SYS_CERTIFICATE_H

#include <stdint.h>

struct certificate_expiry {
	int64_t time_s; /* since 1970 */
	char date[16];	/* YYYY-MM-DD, in UTC */
};

/* Read the first certificate of a PEM file. returns: false if there is none. */
bool certificate_read_expiry(const char *path, struct certificate_expiry *expiry);

enum {
	CERTIFICATE_NAMES_MAX = 5,
	CERTIFICATE_NAME_SIZE = 128,
};

struct certificate_check {
	/* DNS names or IP addresses, of which the certificate must have one; the rest are empty */
	char name[CERTIFICATE_NAMES_MAX][CERTIFICATE_NAME_SIZE];
	bool passed;
	const char
		*fault; /* completes "the certificate ..."; nullptr unless the check has failed */
};

/* Apply this check in the TLS handshakes that a library runs in this thread. Every thread must call
 * this before its first handshake. The caller must not trust a server unless check->passed. */
void certificate_check_servers(struct certificate_check *check);

#endif
