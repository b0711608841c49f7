/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The replies of corosync-qnetd. How TCP cuts the stream into pieces must not matter. */
#include <stdlib.h>
#include <string.h>

#include "wire/qnetwire.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Allocate the exact size, so that a read past the end is detected. */
static enum rc decode_copy(const uint8_t *data, size_t size, struct qnet_reply *reply, size_t *used)
{
	uint8_t *copy = malloc(size != 0 ? size : 1);
	enum rc rc;

	if (copy == nullptr)
		abort();
	memcpy(copy, data, size);
	rc = qnetwire_decode(copy, size, reply, used);
	free(copy);
	return rc;
}

static void check_accepted(const uint8_t *data, size_t size, const struct qnet_reply *reply)
{
	struct qnet_reply again;
	size_t used = 0;

	if (size > QNETWIRE_SIZE_MAX || decode_copy(data, size - 1, &again, &used) != RC_AGAIN ||
	    decode_copy(data, size, &again, &used) != RC_OK || used != size)
		abort();
	if (again.type != reply->type || again.number != reply->number ||
	    again.vote != reply->vote || !ring_same(&again.ring, &reply->ring))
		abort();
	if (reply->type == QNET_VOTE && (reply->vote < QNET_ACK || reply->vote > QNET_NO_CHANGE))
		abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct qnet_reply reply;
	size_t used = 0;
	enum rc rc;

	while ((rc = qnetwire_decode(data, size, &reply, &used)) == RC_OK) {
		if (used > size)
			abort();
		check_accepted(data, used, &reply);
		data += used;
		size -= used;
	}
	/* A full buffer must never need more bytes. */
	if (rc == RC_AGAIN && size >= QNETWIRE_SIZE_MAX)
		abort();
	return 0;
}
