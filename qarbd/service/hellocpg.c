/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/service.h"

#include <corosync/cpg.h>
#include <string.h>

#include "client/peer.h"
#include "qarbd/shared/log.h"
#include "wire/codec.h"

enum {
	HELLO_MAGIC = 0x48524151, /* "QARH" */
	HELLO_VERSION = 1,
	/* Marks a hello that reports an unreachable arbiter. Older releases ignore this version. */
	HELLO_VERSION_CUT_OFF = 2,
	HELLO_SIZE = 4 + 4 + 4 + 4 + UUID_SIZE + 8 + 8,
};

static cpg_handle_t hellocpg_handle;
static void (*hellocpg_take)(const struct hello_record *r, void *user);
static void *hellocpg_user;

static uint32_t hellocpg_version(const struct hello_record *r)
{
	return r->hello.sequence == HELLO_CUT_OFF ? HELLO_VERSION_CUT_OFF : HELLO_VERSION;
}

static void hellocpg_walk(struct codec *l, struct hello_record *r)
{
	uint32_t magic = HELLO_MAGIC;
	uint32_t version = hellocpg_version(r);

	codec_u32(l, &magic);
	codec_u32(l, &version);
	codec_u32(l, &r->arbiter_index);
	codec_u32(l, &r->hello.node_id);
	codec_raw(l, r->hello.uuid, UUID_SIZE);
	codec_u64(l, &r->hello.incarnation);
	codec_u64(l, &r->hello.sequence);
	l->failed |= magic != HELLO_MAGIC || version != hellocpg_version(r);
}

static void hellocpg_on_message(cpg_handle_t handle, const struct cpg_name *group, uint32_t node_id,
				uint32_t pid, void *message, size_t size)
{
	struct hello_record r;
	struct codec l = codec_reader(message, size);

	(void)handle;
	(void)group;
	(void)pid;
	memset(&r, 0, sizeof(r));
	hellocpg_walk(&l, &r);
	/* corosync supplies the sender's id, so no node can send a hello for another node. */
	if (codec_done(&l) && r.arbiter_index < ARBITERS_MAX && r.hello.node_id == node_id)
		hellocpg_take(&r, hellocpg_user);
}

enum rc hellocpg_connect(void (*take)(const struct hello_record *r, void *user), void *user)
{
	cpg_callbacks_t callbacks = { hellocpg_on_message, NULL };
	struct cpg_name group = { .length = 4, .value = "qarb" };
	enum rc rc;

	hellocpg_take = take;
	hellocpg_user = user;
	/* Check before connecting: cpg_finalize() would send a request to the listener and wait
	 * for an answer. */
	if (peer_name_check("cpg") != RC_OK)
		return RC_REFUSED;
	if (COROCALL(cpg_initialize, &hellocpg_handle, &callbacks) != RC_OK)
		return RC_GONE;
	rc = COROCALL(cpg_join, hellocpg_handle, &group);
	if (rc != RC_OK)
		hellocpg_close();
	return rc == RC_OK || rc == RC_AGAIN ? rc : RC_GONE;
}

void hellocpg_close(void)
{
	(void)cpg_finalize(hellocpg_handle);
}

int hellocpg_fd(void)
{
	int fd = -1;

	return cpg_fd_get(hellocpg_handle, &fd) == CS_OK ? fd : -1;
}

enum rc hellocpg_dispatch(void)
{
	cs_error_t e = cpg_dispatch(hellocpg_handle, CS_DISPATCH_ALL);

	return corocall_result("cpg_dispatch", e) == RC_OK || e == CS_ERR_TRY_AGAIN ? RC_OK
										    : RC_GONE;
}

enum rc hellocpg_send(const struct hello_record *r)
{
	uint8_t block[HELLO_SIZE];
	struct iovec v = { .iov_base = block, .iov_len = sizeof(block) };
	struct hello_record copy = *r;
	enum rc rc;

	hellocpg_walk(&(struct codec){ .data = block, .size = sizeof(block) }, &copy);
	rc = COROCALL(cpg_mcast_joined, hellocpg_handle, CPG_TYPE_AGREED, &v, 1);
	return rc == RC_OK || rc == RC_GONE ? rc : RC_AGAIN;
}
