/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The messages that a client exchanges with corosync-qnetd, as far as the algorithm ffsplit needs
 * them. A message is a type, a length, and a list of options. An option is a number, a length and a
 * value. Integers are big-endian.
 */
#ifndef QARB_WIRE_QNETWIRE_H
#define QARB_WIRE_QNETWIRE_H

#include <stddef.h>

#include "base/rc.h"
#include "model/qnet.h"

enum {
	QNETWIRE_HEADER_SIZE = 6,
	QNETWIRE_SIZE_MAX = 1024, /* of a whole message, in both directions */
};

/* returns: the size of the message. */
size_t qnetwire_encode(const struct qnet_request *request, uint8_t out[QNETWIRE_SIZE_MAX]);

/* Decode the first message of a stream. Options that are not known are skipped.
 * out: reply and used, the size of that message, if the result is RC_OK.
 * returns: RC_AGAIN if more bytes are needed. RC_BADMAGIC if the type is not that of a reply, and
 * RC_TOOSMALL above QNETWIRE_SIZE_MAX: the header is enough for both. RC_BADVALUE if an option is
 * missing, repeated, or malformed. After these three, the stream is of no more use. */
enum rc qnetwire_decode(const uint8_t *data, size_t size, struct qnet_reply *reply, size_t *used);

#endif
