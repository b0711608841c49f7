/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/service.h"

#include <corosync/cpg.h>
#include <string.h>

#include "client/controllers.h"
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
	NOTICE_MAGIC = 0x51524151, /* "QARQ" */
	NOTICE_SIZE = 4 + 1,
	PAIR_HELLO_MAGIC = 0x50524151, /* "QARP" */
	PAIR_HELLO_SIZE_MAX = 128,
};

static struct cpg_link cpg_messages_link;
static void (*cpg_messages_take)(const struct hello_record *r, void *user);
static void (*cpg_messages_pair_take)(const struct pair_heard *heard, void *user);
static void *cpg_messages_user;
static void (*cpg_messages_decree_take)(uint32_t node_id, const struct decree_notice *n,
					void *user);
static void (*cpg_messages_poison_take)(uint32_t node_id, uint32_t target_id, void *user);
static renewal_taker *cpg_messages_renewal_take;
static void (*cpg_messages_notice_take)(uint32_t node_id, const struct qnetd_notice *n, void *user);
static void (*cpg_messages_group_take)(const struct members *listeners, void *user);
static bool cpg_messages_has_peer; /* the group has members on several nodes */
static bool cpg_messages_had_peer; /* a peer has joined since the last hello of a pair */

static uint32_t cpg_messages_version(const struct hello_record *r)
{
	if (r->hello.sequence == HELLO_CUT_OFF)
		return HELLO_VERSION_CUT_OFF;
	return r->hello.calm_block != 0 ? HELLO_VERSION_CALM : HELLO_VERSION;
}

static void cpg_messages_walk(struct codec *l, struct hello_record *r)
{
	uint32_t magic = HELLO_MAGIC;
	uint32_t version = cpg_messages_version(r);

	codec_u32(l, &magic);
	codec_u32(l, &version);
	codec_u32(l, &r->arbiter_index);
	codec_u32(l, &r->hello.node_id);
	codec_raw(l, r->hello.uuid, UUID_SIZE);
	codec_u64(l, &r->hello.incarnation);
	codec_u64(l, &r->hello.sequence);
	if (version == HELLO_VERSION_CALM)
		codec_u64(l, &r->hello.calm_block);
	l->failed |= magic != HELLO_MAGIC || version != cpg_messages_version(r);
}

/* A later release may append fields. */
static void walk_pair(struct codec *l, struct pair_hello *h)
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
	codec_bool(l, &h->asks);
	codec_bool(l, &h->sbd_covers);
	codec_bool(l, &h->lease_is_short);
	/* The hello of release 1.1.0 ends here. */
	if (!l->reading || !codec_done(l))
		codec_raw(l, &h->flags, sizeof(h->flags));
	l->failed |= magic != PAIR_HELLO_MAGIC;
}

static void read_pair(uint32_t node_id, const void *message, size_t size)
{
	struct pair_heard heard = { .peer_listens = cpg_messages_has_peer ||
						    cpg_messages_had_peer };
	struct codec l = codec_reader(message, size);

	cpg_messages_had_peer = false;
	walk_pair(&l, &heard.hello);
	if (!l.failed && heard.hello.node_id == node_id && cpg_messages_pair_take != nullptr)
		cpg_messages_pair_take(&heard, cpg_messages_user);
}

/* A later release may append fields. */
static void walk_decree(struct codec *l, struct decree_notice *n)
{
	uint32_t magic = DECREE_MAGIC;

	codec_u32(l, &magic);
	codec_u32(l, &n->ring.node_id);
	codec_u64(l, &n->ring.seq);
	codec_u64(l, &n->stamp_ms);
	l->failed |= magic != DECREE_MAGIC;
}

/* returns: whether the message is the notice of a decree. */
static bool read_decree(uint32_t node_id, const void *message, size_t size)
{
	struct decree_notice notice = {};
	struct codec l = codec_reader(message, size);

	walk_decree(&l, &notice);
	if (!l.failed && cpg_messages_decree_take != nullptr)
		cpg_messages_decree_take(node_id, &notice, cpg_messages_user);
	return !l.failed;
}

static void cpg_messages_walk_poison(struct codec *l, uint32_t *target_id)
{
	uint32_t magic = POISON_MAGIC;

	codec_u32(l, &magic);
	codec_u32(l, target_id);
	l->failed |= magic != POISON_MAGIC;
}

/* returns: whether the message is a poison. */
static bool read_poison(uint32_t node_id, const void *message, size_t size)
{
	struct codec l = codec_reader(message, size);
	uint32_t target_id = 0;

	cpg_messages_walk_poison(&l, &target_id);
	if (codec_done(&l) && cpg_messages_poison_take != nullptr)
		cpg_messages_poison_take(node_id, target_id, cpg_messages_user);
	return !l.failed;
}

/* A later release may append fields. */
static void walk_renewal(struct codec *l, struct renewal_message *r)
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
static bool read_renewal(uint32_t node_id, const void *message, size_t size)
{
	struct renewal_message r = {};
	struct codec l = codec_reader(message, size);

	walk_renewal(&l, &r);
	if (!l.failed && cpg_messages_renewal_take != nullptr)
		cpg_messages_renewal_take(node_id, &r, cpg_messages_user);
	return !l.failed;
}

/* A later release may append fields. */
static void walk_notice(struct codec *l, struct qnetd_notice *n)
{
	uint32_t magic = NOTICE_MAGIC;

	codec_u32(l, &magic);
	codec_bool(l, &n->yields);
	l->failed |= magic != NOTICE_MAGIC;
}

/* returns: whether the message is the notice of a node with a qnetd. */
static bool read_notice(uint32_t node_id, const void *message, size_t size)
{
	struct qnetd_notice notice = {};
	struct codec l = codec_reader(message, size);

	walk_notice(&l, &notice);
	if (!l.failed && cpg_messages_notice_take != nullptr)
		cpg_messages_notice_take(node_id, &notice, cpg_messages_user);
	return !l.failed;
}

static void on_members(cpg_handle_t, const struct cpg_name *, const struct cpg_address *member,
		       size_t count, const struct cpg_address *, size_t, const struct cpg_address *,
		       size_t)
{
	struct members listeners = {};

	for (size_t i = 0; i < count; i++)
		(void)members_add(&listeners, member[i].nodeid);
	if (cpg_messages_group_take != nullptr)
		cpg_messages_group_take(&listeners, cpg_messages_user);
	cpg_messages_has_peer = false;
	for (size_t i = 1; i < count; i++)
		cpg_messages_has_peer |= member[i].nodeid != member[0].nodeid;
	cpg_messages_had_peer |= cpg_messages_has_peer;
}

static void on_message(cpg_handle_t, const struct cpg_name *, uint32_t node_id, uint32_t,
		       void *message, size_t size)
{
	struct hello_record r;
	struct codec l = codec_reader(message, size);

	if (read_decree(node_id, message, size) || read_poison(node_id, message, size) ||
	    read_renewal(node_id, message, size) || read_notice(node_id, message, size))
		return;
	memset(&r, 0, sizeof(r));
	cpg_messages_walk(&l, &r);
	/* corosync supplies the sender's id, so no node can send a hello for another node. */
	if (codec_done(&l) && r.arbiter_index < ARBITERS_MAX && r.hello.node_id == node_id)
		cpg_messages_take(&r, cpg_messages_user);
	else
		read_pair(node_id, message, size);
}

void cpg_messages_take_decrees(void (*take)(uint32_t node_id, const struct decree_notice *n,
					    void *user))
{
	cpg_messages_decree_take = take;
}

void cpg_messages_take_poison(void (*take)(uint32_t node_id, uint32_t target_id, void *user))
{
	cpg_messages_poison_take = take;
}

void cpg_messages_take_renewals(renewal_taker *take)
{
	cpg_messages_renewal_take = take;
}

void cpg_messages_take_pair(void (*take)(const struct pair_heard *heard, void *user))
{
	cpg_messages_pair_take = take;
}

void cpg_messages_take_notices(void (*take)(uint32_t node_id, const struct qnetd_notice *n,
					    void *user))
{
	cpg_messages_notice_take = take;
}

void cpg_messages_take_group(void (*take)(const struct members *listeners, void *user))
{
	cpg_messages_group_take = take;
}

bool cpg_messages_peer_listens(void)
{
	return cpg_messages_has_peer;
}

enum rc cpg_messages_connect(void (*take)(const struct hello_record *r, void *user), void *user)
{
	cpg_callbacks_t callbacks = { on_message, on_members };
	struct cpg_name group = { .length = 4, .value = "qarb" };
	enum rc rc;

	cpg_messages_take = take;
	cpg_messages_user = user;
	if (corocall_result("cpg_initialize", cpg_link_open(&cpg_messages_link, &callbacks)) !=
	    RC_OK)
		return RC_GONE;
	rc = COROCALL(cpg_join, cpg_messages_link.handle, &group);
	if (rc != RC_OK)
		cpg_messages_close();
	return rc == RC_OK || rc == RC_AGAIN ? rc : RC_GONE;
}

void cpg_messages_close(void)
{
	cpg_link_close(&cpg_messages_link);
}

bool cpg_messages_find_controllers(struct members *found)
{
	return controllers_find(&cpg_messages_link, found);
}

int cpg_messages_fd(void)
{
	int fd = -1;

	return cpg_fd_get(cpg_messages_link.handle, &fd) == CS_OK ? fd : -1;
}

enum rc cpg_messages_dispatch(void)
{
	cs_error_t e = cpg_dispatch(cpg_messages_link.handle, CS_DISPATCH_ALL);

	return corocall_result("cpg_dispatch", e) == RC_OK || e == CS_ERR_TRY_AGAIN ? RC_OK
										    : RC_GONE;
}

static enum rc cpg_messages_mcast(const struct codec *l)
{
	struct iovec v = { .iov_base = l->data, .iov_len = l->at };
	enum rc rc = COROCALL(cpg_mcast_joined, cpg_messages_link.handle, CPG_TYPE_AGREED, &v, 1);

	return rc == RC_OK || rc == RC_GONE ? rc : RC_AGAIN;
}

enum rc cpg_messages_send_decree(const struct decree_notice *notice)
{
	uint8_t block[DECREE_SIZE];
	struct codec l = { .data = block, .size = sizeof(block) };
	struct decree_notice copy = *notice;

	walk_decree(&l, &copy);
	return cpg_messages_mcast(&l);
}

enum rc cpg_messages_send_notice(const struct qnetd_notice *notice)
{
	uint8_t block[NOTICE_SIZE];
	struct codec l = { .data = block, .size = sizeof(block) };
	struct qnetd_notice copy = *notice;

	walk_notice(&l, &copy);
	return cpg_messages_mcast(&l);
}

enum rc cpg_messages_send_poison(uint32_t target_id)
{
	uint8_t block[POISON_SIZE];
	struct codec l = { .data = block, .size = sizeof(block) };

	cpg_messages_walk_poison(&l, &target_id);
	return cpg_messages_mcast(&l);
}

enum rc cpg_messages_send_renewal(const struct renewal_message *message)
{
	uint8_t block[RENEWAL_SIZE];
	struct codec l = { .data = block, .size = sizeof(block) };
	struct renewal_message copy = *message;

	walk_renewal(&l, &copy);
	return cpg_messages_mcast(&l);
}

enum rc cpg_messages_send(const struct hello_record *r)
{
	uint8_t block[HELLO_SIZE];
	struct codec l = { .data = block, .size = sizeof(block) };
	struct hello_record copy = *r;

	cpg_messages_walk(&l, &copy);
	return cpg_messages_mcast(&l);
}

enum rc cpg_messages_send_pair(const struct pair_hello *hello)
{
	uint8_t block[PAIR_HELLO_SIZE_MAX];
	struct codec l = { .data = block, .size = sizeof(block) };
	struct pair_hello copy = *hello;

	walk_pair(&l, &copy);
	return cpg_messages_mcast(&l);
}
