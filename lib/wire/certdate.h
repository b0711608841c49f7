/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire: the time in which an X.509 certificate is valid, from a file in PEM. Nothing else of the
 * certificate is read: the library that uses it decides whether to trust it.
 */
#ifndef QARB_WIRE_CERTDATE_H
#define QARB_WIRE_CERTDATE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { CERTDATE_FILE_MAX = 32768 }; /* of a file that is read for it */

/* in: pem, length characters; its first certificate counts.
 * out: from_s, until_s, seconds since 1970.  returns: whether they could be found. */
bool certdate_read(const char *pem, size_t length, int64_t *from_s, int64_t *until_s);

#endif
