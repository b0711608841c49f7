/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The expiry date of an X.509 certificate. Nothing is verified here: the TLS handshake does that.
 */
#ifndef QARB_SYS_CERTIFICATE_H
#define QARB_SYS_CERTIFICATE_H

#include <stdbool.h>
#include <stdint.h>

struct certificate_expiry {
	int64_t time_s; /* since 1970 */
	char date[16];	/* YYYY-MM-DD, in UTC */
};

/* Read the first certificate of a PEM file. returns: false if there is none. */
bool certificate_read_expiry(const char *path, struct certificate_expiry *expiry);

#endif
