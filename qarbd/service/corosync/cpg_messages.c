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
	HELLO_VERSION_CUT_OFF = 2, /* reports an unreachable arbiter */
	HELLO_VERSION_CALM = 3,	   /* has one more field */
	HELLO_SIZE = 4 + 4 + 4 + 4 + UUID_SIZE + 8 + 8 + 8,
	DECREE_MAGIC = 0x44524151, /* "QARD" */
	DECREE_SIZE = 4 + 4 + 8 + 8,
	POISON_MAGIC = 0x58524151, /* "QARX" */
	POISON_SIZE = 4 + 4,
	RENEWAL_MAGIC = 0x4e524151, /* "QARN" */
	RENEWAL_SIZE = 4 + 4 + 1 + 8 + 8 + UUID_SIZE + 8,
	PAIR_HELLO_MAGIC = 0x50524151, /* "QARP" */
	PAIR_HELLO_SIZE_MAX = 128,
};

static cpg_handle_t hellocpg_handle;
static void (*hellocpg_take)(const struct hello_record *r, void *user);
static void (*hellocpg_pair_take)(const struct pair_heard *heard, void *user);
static void *hellocpg_user;
static void (*hellocpg_decree_take)(uint32_t node_id, const struct decree_notice *n, void *user);
static void (*hellocpg_poison_take)(uint32_t node_id, uint32_t target_id, void *user);
static renewal_taker *hellocpg_renewal_take;
static bool hellocpg_has_peer; /* the group has members on several nodes */
static bool hellocpg_had_peer; /* a peer has joined since the last hello of a pair */

static uint32_t hellocpg_version(const struct hello_record *r)
{
	if (r->hello.sequence == HELLO_CUT_OFF)
		return HELLO_VERSION_CUT_OFF;
	return r->hello.calm_block != 0 ? HELLO_VERSION_CALM : HELLO_VERSION;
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
	if (version == HELLO_VERSION_CALM)
		codec_u64(l, &r->hello.calm_block);
	l->failed |= magic != HELLO_MAGIC || version != hellocpg_version(r);
}

/* A later release may append fields. */
static void hellocpg_walk_pair(struct codec *l, struct pair_hello *h)
{
	uint32_t magic = PAIR_HELLO_MAGIC;

	codec_u32(l, &magic);
	codec_u32(l, &h->node_id);
	codec_u64(l, &h->incarnation);
	codec_u32(l, &h->ring.node_id);
	codec_u64(l, &h->ring.seq);
	codec_u64(l, &h->stamp_ms);
	codec_u64(l, &h->heard_incarnation);
	codec_u64(l, &h->heard_stamp_ms);
	codec_u32(l, &h->times.short_ms);
	codec_u32(l, &h->times.long_ms);
	codec_u32(l, &h->times.counted_ms);
	codec_u32(l, &h->times.young_ms);
	codec_u64(l, &h->config_hash);
	codec_u32(l, &h->weight);
	codec_u32(l, &h->score);
	codec_u32(l, &h->score_max);
	codec_byte(l, &h->unable, UNABLE_COUNT - 1);
	codec_bool(l, &h->fit);
	codec_bool(l, &h->connected);
	codec_bool(l, &h->votes);
	codec_bool(l, &h->goodbye);
	if (!hello_is_older(h))
		codec_bool(l, &h->asks);
	/* The hello of release 1.0.0 ends here. */
	if (!l->reading || !codec_done(l)) {
		codec_bool(l, &h->sbd_covers);
		codec_bool(l, &h->lease_is_short);
	}
	l->failed |= magic != PAIR_HELLO_MAGIC;
}

static void hellocpg_read_pair(uint32_t node_id, const void *message, size_t size)
{
	struct pair_heard heard = { .peer_listens = hellocpg_has_peer || hellocpg_had_peer };
	struct codec l = codec_reader(message, size);

	hellocpg_had_peer = false;
	hellocpg_walk_pair(&l, &heard.hello);
	if (!l.failed && heard.hello.node_id == node_id && hellocpg_pair_take != NULL)
		hellocpg_pair_take(&heard, hellocpg_user);
}

/* A later release may append fields. */
static void hellocpg_walk_decree(struct codec *l, struct decree_notice *n)
{
	uint32_t magic = DECREE_MAGIC;

	codec_u32(l, &magic);
	codec_u32(l, &n->ring.node_id);
	codec_u64(l, &n->ring.seq);
	codec_u64(l, &n->stamp_ms);
	l->failed |= magic != DECREE_MAGIC;
}

/* returns: whether the message is the notice of a decree. */
static bool hellocpg_read_decree(uint32_t node_id, const void *message, size_t size)
{
	struct decree_notice notice = { 0 };
	struct codec l = codec_reader(message, size);

	hellocpg_walk_decree(&l, &notice);
	if (!l.failed && hellocpg_decree_take != NULL)
		hellocpg_decree_take(node_id, &notice, hellocpg_user);
	return !l.failed;
}

static void hellocpg_walk_poison(struct codec *l, uint32_t *target_id)
{
	uint32_t magic = POISON_MAGIC;

	codec_u32(l, &magic);
	codec_u32(l, target_id);
	l->failed |= magic != POISON_MAGIC;
}

/* returns: whether the message is a poison. */
static bool hellocpg_read_poison(uint32_t node_id, const void *message, size_t size)
{
	struct codec l = codec_reader(message, size);
	uint32_t target_id = 0;

	hellocpg_walk_poison(&l, &target_id);
	if (codec_done(&l) && hellocpg_poison_take != NULL)
		hellocpg_poison_take(node_id, target_id, hellocpg_user);
	return !l.failed;
}

/* A later release may append fields. */
static void hellocpg_walk_renewal(struct codec *l, struct renewal_message *r)
{
	uint32_t magic = RENEWAL_MAGIC;

	codec_u32(l, &magic);
	codec_u32(l, &r->asker_id);
	codec_bool(l, &r->is_consent);
	codec_u64(l, &r->asked_ms);
	codec_u64(l, &r->disk.generation);
	codec_raw(l, r->disk.uuid, UUID_SIZE);
	codec_u64(l, &r->recorded);
	l->failed |= magic != RENEWAL_MAGIC;
}

/* returns: whether the message belongs to a renewal. */
static bool hellocpg_read_renewal(uint32_t node_id, const void *message, size_t size)
{
	struct renewal_message r = { 0 };
	struct codec l = codec_reader(message, size);

	hellocpg_walk_renewal(&l, &r);
	if (!l.failed && hellocpg_renewal_take != NULL)
		hellocpg_renewal_take(node_id, &r, hellocpg_user);
	return !l.failed;
}

static void hellocpg_on_members(cpg_handle_t handle, const struct cpg_name *group,
				const struct cpg_address *member, size_t count,
				const struct cpg_address *left, size_t left_count,
				const struct cpg_address *joined, size_t joined_count)
{
	(void)handle;
	(void)group;
	(void)left;
	(void)left_count;
	(void)joined;
	(void)joined_count;
	hellocpg_has_peer = false;
	for (size_t i = 1; i < count; i++)
		hellocpg_has_peer |= member[i].nodeid != member[0].nodeid;
	hellocpg_had_peer |= hellocpg_has_peer;
}

static void hellocpg_on_message(cpg_handle_t handle, const struct cpg_name *group, uint32_t node_id,
				uint32_t pid, void *message, size_t size)
{
	struct hello_record r;
	struct codec l = codec_reader(message, size);

	(void)handle;
	(void)group;
	(void)pid;
	if (hellocpg_read_decree(node_id, message, size) ||
	    hellocpg_read_poison(node_id, message, size) ||
	    hellocpg_read_renewal(node_id, message, size))
		return;
	memset(&r, 0, sizeof(r));
	hellocpg_walk(&l, &r);
	/* corosync supplies the sender's id, so no node can send a hello for another node. */
	if (codec_done(&l) && r.arbiter_index < ARBITERS_MAX && r.hello.node_id == node_id)
		hellocpg_take(&r, hellocpg_user);
	else
		hellocpg_read_pair(node_id, message, size);
}

void hellocpg_take_decrees(void (*take)(uint32_t node_id, const struct decree_notice *n,
					void *user))
{
	hellocpg_decree_take = take;
}

void hellocpg_take_poison(void (*take)(uint32_t node_id, uint32_t target_id, void *user))
{
	hellocpg_poison_take = take;
}

void hellocpg_take_renewals(renewal_taker *take)
{
	hellocpg_renewal_take = take;
}

void hellocpg_take_pair(void (*take)(const struct pair_heard *heard, void *user))
{
	hellocpg_pair_take = take;
}

bool hellocpg_peer_listens(void)
{
	return hellocpg_has_peer;
}

enum rc hellocpg_connect(void (*take)(const struct hello_record *r, void *user), void *user)
{
	cpg_callbacks_t callbacks = { hellocpg_on_message, hellocpg_on_members };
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

static enum rc hellocpg_mcast(const struct codec *l)
{
	struct iovec v = { .iov_base = l->data, .iov_len = l->at };
	enum rc rc = COROCALL(cpg_mcast_joined, hellocpg_handle, CPG_TYPE_AGREED, &v, 1);

	return rc == RC_OK || rc == RC_GONE ? rc : RC_AGAIN;
}

enum rc hellocpg_send_decree(const struct decree_notice *notice)
{
	uint8_t block[DECREE_SIZE];
	struct codec l = { .data = block, .size = sizeof(block) };
	struct decree_notice copy = *notice;

	hellocpg_walk_decree(&l, &copy);
	return hellocpg_mcast(&l);
}

enum rc hellocpg_send_poison(uint32_t target_id)
{
	uint8_t block[POISON_SIZE];
	struct codec l = { .data = block, .size = sizeof(block) };

	hellocpg_walk_poison(&l, &target_id);
	return hellocpg_mcast(&l);
}

enum rc hellocpg_send_renewal(const struct renewal_message *message)
{
	uint8_t block[RENEWAL_SIZE];
	struct codec l = { .data = block, .size = sizeof(block) };
	struct renewal_message copy = *message;

	hellocpg_walk_renewal(&l, &copy);
	return hellocpg_mcast(&l);
}

enum rc hellocpg_send(const struct hello_record *r)
{
	uint8_t block[HELLO_SIZE];
	struct codec l = { .data = block, .size = sizeof(block) };
	struct hello_record copy = *r;

	hellocpg_walk(&l, &copy);
	return hellocpg_mcast(&l);
}

enum rc hellocpg_send_pair(const struct pair_hello *hello)
{
	uint8_t block[PAIR_HELLO_SIZE_MAX];
	struct codec l = { .data = block, .size = sizeof(block) };
	struct pair_hello copy = *hello;

	hellocpg_walk_pair(&l, &copy);
	return hellocpg_mcast(&l);
}
