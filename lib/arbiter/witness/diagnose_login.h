/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Why a witness that answers does not let this node in. A `why` has WITNESS_WHY_SIZE bytes. */
#ifndef QARB_ARBITER_WITNESS_DIAGNOSE_LOGIN_H
#define QARB_ARBITER_WITNESS_DIAGNOSE_LOGIN_H

#include "arbiter/witness/witness.h"

/* in: error, libnbd's text; fault, of the witness's certificate, or nullptr; c, nullptr without
 * TLS.
 * out: why; rejected, set if other credentials might have been accepted. */
enum arbiter_failure diagnose_handshake(const char *error, const char *fault,
					const struct credentials *c, char *why, bool *rejected);

/* The witness turns a client away with an export whose description gives the reason.
 * out: why and banned, if it has.  returns: whether it has. */
bool diagnose_refusal(struct nbd_handle *h, char *why, bool *banned);

#endif
