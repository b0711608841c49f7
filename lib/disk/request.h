/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Requests on a connection to a witness. Every call returns within its timeout. */
#ifndef QARB_DISK_REQUEST_H
#define QARB_DISK_REQUEST_H

#include "disk/witness.h"

/* The data is durable when this returns RC_OK. If the connection fails, it is closed, but the data
 * may still reach the witness.
 * returns: RC_OK | RC_GONE: connect again | RC_TIMEOUT: the answer may still come, and until then
 * the connection cannot be used for anything else | RC_REFUSED: the witness rejects the data, and a
 * retry will not help | RC_IO: the witness cannot write, and errno says why. */
RC_MUST_CHECK enum rc witness_write(struct witness *w, const void *data, size_t size,
				    uint64_t offset, uint32_t timeout_ms);
RC_MUST_CHECK enum rc witness_read(struct witness *w, void *data, size_t size, uint64_t offset,
				   uint32_t timeout_ms);

/* Call this after RC_TIMEOUT. returns: whether the reply has arrived and reports success. */
bool witness_answered(struct witness *w);

#endif
