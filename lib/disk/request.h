/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Requests on a connection to a witness. A write and a read travel together, and the witness serves
 * them in that order. They use the witness's window if it has one. Every call returns within its
 * timeout.
 */
#ifndef QARB_DISK_REQUEST_H
#define QARB_DISK_REQUEST_H

#include "disk/mirror.h"
#include "disk/witness.h"

enum { REQUEST_WRITE, REQUEST_READ, REQUEST_PARTS };

struct witness_request {
	struct transfer part[REQUEST_PARTS]; /* a part of size 0 is left out */
	/* RC_OK | RC_REFUSED: the witness rejects the data, and a retry will not help | RC_IO: the
	 * witness cannot read or write. w->why explains the first failure. */
	enum rc rc[REQUEST_PARTS];
};

/* Begin a request. It and its buffers must stay valid until witness_wait() has ended it or the
 * connection is closed. Until then the connection cannot be used for anything else. */
void witness_send(struct witness *w, struct witness_request *request);

/* returns: RC_OK: the witness has replied, see request->rc | RC_TIMEOUT: not yet | RC_GONE: the
 * connection is closed, but the data may still reach the witness. */
RC_MUST_CHECK enum rc witness_wait(struct witness *w, uint32_t timeout_ms);

/* Send a request of one part, and wait for it.
 * returns: as witness_wait(), with the result of the part in place of RC_OK. errno explains RC_IO.
 * After RC_TIMEOUT the connection must be closed. */
RC_MUST_CHECK enum rc witness_transfer(struct witness *w, int part, struct transfer t,
				       uint32_t timeout_ms);

#endif
