/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/voter/voter.h"

#include <corosync/cpg.h>
#include <string.h>
#include <unistd.h>

#include "client/peer.h"
#include "sys/clock.h"
#include "qarbd/shared/log.h"

enum {
	/* A test message may have arrived at any time since the previous ringtest_ask(). If that
	 * call was longer ago than this, the message does not prove that the ring still works. */
	RINGTEST_FRESH_MS = 100,
	RINGTEST_REPEAT_MS = 500, /* an overloaded corosync drops messages */
};

static struct {
	cpg_handle_t handle;
	bool open;
	bool synchronised; /* corosync has accepted a message since it announced the ring */
	uint32_t node_id;
	uint64_t number;   /* of the last message sent */
	uint64_t awaited;  /* lowest message number that passes the test, or 0 between tests */
	uint64_t returned; /* the highest message number that has come back */
	uint64_t sent_ms;
	uint64_t asked_ms;
	bool back;
	bool logged_impostor;
} ringtest;

static void ringtest_on_message(cpg_handle_t, const struct cpg_name *, uint32_t node_id,
				uint32_t pid, void *message, size_t size)
{
	uint64_t number;

	if (node_id != ringtest.node_id || pid != (uint32_t)getpid() || size != sizeof(number))
		return;
	memcpy(&number, message, size);
	ringtest.returned = number;
	if (ringtest.awaited != 0 && number >= ringtest.awaited)
		ringtest.back = true;
}

void ringtest_new_ring(void)
{
	ringtest.synchronised = ringtest.back = false;
	ringtest.awaited = 0;
}

/* This call blocks while corosync synchronises, if the connection was opened before that began. */
static void ringtest_close(void)
{
	if (ringtest.open)
		(void)cpg_finalize(ringtest.handle);
	ringtest.open = false;
	ringtest_new_ring();
}

/* During a synchronisation corosync refuses the join with CS_ERR_TRY_AGAIN. The connection is
 * closed then, because a later join on it might block. */
static cs_error_t ringtest_join(void)
{
	cpg_callbacks_t callbacks = { ringtest_on_message, nullptr };
	struct cpg_name group = { .length = 9, .value = "qarb-ring" };
	cs_error_t e;
	enum rc rc;

	if (ringtest.open)
		return CS_OK;
	rc = peer_name_check("cpg");
	if (rc == RC_REFUSED && !ringtest.logged_impostor)
		log_err("a non-root process listens on corosync's socket for cpg: the vote cannot "
			"be turned on");
	ringtest.logged_impostor = rc == RC_REFUSED;
	if (rc != RC_OK || COROCALL(cpg_initialize, &ringtest.handle, &callbacks) != RC_OK)
		return CS_ERR_LIBRARY;
	ringtest.open = true;
	e = cpg_join(ringtest.handle, &group);
	if (corocall_result("cpg_join", e) != RC_OK)
		ringtest_close();
	return e;
}

void ringtest_open(void)
{
	(void)ringtest_join();
}

/* This never blocks. During a synchronisation the library returns CS_ERR_TRY_AGAIN. */
static cs_error_t ringtest_send(void)
{
	uint64_t number = ++ringtest.number;
	struct iovec v = { .iov_base = &number, .iov_len = sizeof(number) };
	cs_error_t e = cpg_mcast_joined(ringtest.handle, CPG_TYPE_AGREED, &v, 1);

	ringtest.sent_ms = clock_now_ms();
	if (corocall_result("cpg_mcast_joined", e) == RC_GONE)
		ringtest_close();
	return e;
}

enum ring_test ringtest_ask(uint32_t own_node_id)
{
	uint64_t now = clock_now_ms();
	bool back = ringtest.back;
	bool fresh = back && now <= ringtest.asked_ms + RINGTEST_FRESH_MS;
	cs_error_t e;

	ringtest.node_id = own_node_id;
	ringtest.asked_ms = now;
	ringtest.back = false;
	if (ringtest.awaited != 0 && !back && now < ringtest.sent_ms + RINGTEST_REPEAT_MS)
		return RING_TEST_WAIT;
	if (back)
		ringtest.awaited = 0;
	/* Send a message even if one has just come back. If corosync accepts it, no synchronisation
	 * has begun in the meantime. */
	e = ringtest_join();
	if (e == CS_OK)
		e = ringtest_send();
	if (e != CS_OK)
		return e == CS_ERR_TRY_AGAIN && !ringtest.synchronised ? RING_TEST_SYNC
								       : RING_TEST_WAIT;
	ringtest.synchronised = true;
	if (fresh)
		return RING_TEST_PASSED;
	if (ringtest.awaited == 0)
		ringtest.awaited = ringtest.number;
	return RING_TEST_WAIT;
}

bool ringtest_echo(uint32_t own_node_id, uint64_t *number)
{
	ringtest.node_id = own_node_id;
	if (*number == 0)
		*number = ringtest.open && ringtest_send() == CS_OK ? ringtest.number : UINT64_MAX;
	return ringtest.returned >= *number;
}

void ringtest_dispatch(void)
{
	cs_error_t e = ringtest.open ? cpg_dispatch(ringtest.handle, CS_DISPATCH_ALL) : CS_OK;

	if (corocall_result("cpg_dispatch", e) != RC_OK && e != CS_ERR_TRY_AGAIN)
		ringtest_close();
}

int ringtest_fd(void)
{
	int fd = -1;

	if (!ringtest.open || cpg_fd_get(ringtest.handle, &fd) != CS_OK)
		return -1;
	return fd;
}
