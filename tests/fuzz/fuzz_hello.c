/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The hellos of the daemons over CPG. No node can speak for another one, and an accepted hello is
 * sent again byte by byte. corosync's library is a mock here.
 */
#include <stdlib.h>
#include <string.h>

#include <corosync/cpg.h>

#include "base/bytes.h"
#include "client/controllers.h"
#include "qarbd/service/service.h"
#include "qarbd/shared/log.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { AT_MAGIC = 0, AT_VERSION = 4, AT_PAIR_NODE = 4, AT_NODE = 12, HELLO_SIZE_MAX = 4096 };

static cpg_deliver_fn_t deliver;
static struct hello_record taken;
static struct pair_hello pair_taken;
static bool was_taken;
static uint8_t sent[HELLO_SIZE_MAX];
static size_t sent_size;

cs_error_t cpg_link_open(struct cpg_link *link, cpg_callbacks_t *callbacks)
{
	link->handle = 1;
	deliver = callbacks->cpg_deliver_fn;
	return CS_OK;
}

cs_error_t cpg_join(cpg_handle_t, const struct cpg_name *)
{
	return CS_OK;
}

void cpg_link_close(struct cpg_link *)
{
}

cs_error_t cpg_fd_get(cpg_handle_t, int *fd)
{
	*fd = -1;
	return CS_OK;
}

cs_error_t cpg_dispatch(cpg_handle_t, cs_dispatch_flags_t)
{
	return CS_OK;
}

cs_error_t cpg_mcast_joined(cpg_handle_t, cpg_guarantee_t, const struct iovec *iovec,
			    unsigned int iov_len)
{
	if (iov_len != 1 || iovec->iov_len > sizeof(sent))
		abort();
	memcpy(sent, iovec->iov_base, iovec->iov_len);
	sent_size = iovec->iov_len;
	return CS_OK;
}

enum rc corocall_result(const char *, unsigned int error)
{
	return error == CS_OK ? RC_OK : RC_AGAIN;
}

bool controllers_find(const struct cpg_link *, struct members *)
{
	return false;
}

static void take(const struct hello_record *r, void *)
{
	taken = *r;
	was_taken = true;
}

static void take_pair(const struct pair_heard *heard, void *)
{
	pair_taken = heard->hello;
	was_taken = true;
}

/* returns: whether a message of this sender was taken. */
static bool delivered(uint8_t *message, size_t size, uint32_t sender)
{
	was_taken = false;
	deliver(1, nullptr, sender, 0, message, size);
	return was_taken;
}

static void check(uint8_t *message, size_t size)
{
	bool of_pair = size >= 4 && memcmp(message, "QARP", 4) == 0;
	uint32_t sender = size < AT_NODE + 4
				  ? 0
				  : bytes_load_u32(message + (of_pair ? AT_PAIR_NODE : AT_NODE));

	if (delivered(message, size, sender + 1))
		abort();
	if (!delivered(message, size, sender))
		return;
	/* A later release may append fields to the hello of a pair. */
	if (of_pair) {
		if (pair_taken.node_id != sender || cpg_messages_send_pair(&pair_taken) != RC_OK ||
		    sent_size > size || memcmp(sent, message, sent_size) != 0)
			abort();
		return;
	}
	if (taken.hello.node_id != sender || taken.arbiter_index >= ARBITERS_MAX ||
	    cpg_messages_send(&taken) != RC_OK || sent_size != size ||
	    memcmp(sent, message, size) != 0)
		abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	uint8_t *message;

	if (deliver == nullptr && cpg_messages_connect(take, nullptr) != RC_OK)
		abort();
	cpg_messages_take_pair(take_pair);
	if (size > HELLO_SIZE_MAX)
		size = HELLO_SIZE_MAX;
	/* Allocate the exact size, so that a read past the end is detected. */
	message = malloc(size ? size : 1);
	if (message == nullptr)
		return 0;
	memcpy(message, data, size);
	check(message, size);
	if (size >= AT_NODE) {
		memcpy(message + AT_MAGIC, "QARP", 4);
		check(message, size);
		memcpy(message + AT_MAGIC, "QARH", 4);
		for (uint32_t version = 1; version <= 3; version++) {
			bytes_store_u32(message + AT_VERSION, version);
			check(message, size);
		}
	}
	free(message);
	return 0;
}
