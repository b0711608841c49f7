/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Encodes the requests to corosync-qnetd, and decodes its replies. */
#include "wire/qnetwire.h"

#include "base/check.h"
#include "wire/codec.h"

enum option {
	OPTION_NUMBER = 0,
	OPTION_CLUSTER_NAME = 1,
	OPTION_TLS = 2,
	OPTION_WANTS_CERTIFICATE = 3,
	OPTION_KNOWN_OPTIONS = 5,
	OPTION_ERROR = 6,
	OPTION_NODE_ID = 9,
	OPTION_ALGORITHM = 11,
	OPTION_HEARTBEAT = 12,
	OPTION_RING = 13,
	OPTION_NODE = 17,
	OPTION_LIST = 18,
	OPTION_VOTE = 19,
	OPTION_TIE_BREAKER = 21,
	OPTION_HEURISTICS = 22,
	OPTION_KEEP_ACTIVE = 23,
};

#define HAS(name) (1U << OPTION_##name)

enum { OPTION_HEADER_SIZE = 4, NODE_OPTION_SIZE = 2 * OPTION_HEADER_SIZE + 4 };

static_assert(64 + (NODES_MAX) * (NODE_OPTION_SIZE) <= QNETWIRE_SIZE_MAX, "a node list must fit");

/* ---- requests ---- */

static void put_number(struct codec *l, uint64_t value, size_t width)
{
	uint8_t *field = codec_next(l, width);

	CHECK(field != nullptr);
	for (size_t i = width; i > 0; i--, value >>= 8)
		field[i - 1] = (uint8_t)value;
}

static void put_option_header(struct codec *l, enum option option, size_t size)
{
	put_number(l, option, 2);
	put_number(l, size, 2);
}

static void put_option(struct codec *l, enum option option, uint32_t value, size_t width)
{
	put_option_header(l, option, width);
	put_number(l, value, width);
}

static void put_ring(struct codec *l, const struct ring_id *ring)
{
	put_option_header(l, OPTION_RING, 4 + 8);
	put_number(l, ring->node_id, 4);
	put_number(l, ring->seq, 8);
}

static void put_cluster_name(struct codec *l, const char *name)
{
	size_t length = strnlen(name, NAME_SIZE);

	put_option_header(l, OPTION_CLUSTER_NAME, length);
	for (size_t i = 0; i < length; i++)
		put_number(l, (uint8_t)name[i], 1);
}

static void put_init(struct codec *l, const struct qnet_request *r)
{
	static const uint8_t modes[] = { [TIE_LOWEST] = 1, [TIE_HIGHEST] = 2, [TIE_NODE] = 3 };

	/* The server names the options that it knows only to a client that names some. */
	put_option(l, OPTION_KNOWN_OPTIONS, OPTION_KEEP_ACTIVE, 2);
	put_option(l, OPTION_NODE_ID, r->init.node_id, 4);
	/* A login without an algorithm only tries the server, which must refuse it. */
	if (r->init.algorithm != 0)
		put_option(l, OPTION_ALGORITHM, r->init.algorithm, 2);
	put_option(l, OPTION_HEARTBEAT, r->init.heartbeat_ms, 4);
	put_option_header(l, OPTION_TIE_BREAKER, 1 + 4);
	put_number(l, modes[r->init.tie_breaker], 1);
	put_number(l, r->init.tie_breaker == TIE_NODE ? r->init.tie_node_id : 0, 4);
	put_ring(l, &r->init.ring);
}

static void put_list(struct codec *l, const struct qnet_request *r)
{
	put_option(l, OPTION_LIST, r->list.kind, 1);
	for (uint32_t i = 0; i < r->list.nodes.count; i++) {
		put_option_header(l, OPTION_NODE, NODE_OPTION_SIZE - OPTION_HEADER_SIZE);
		put_option(l, OPTION_NODE_ID, r->list.nodes.node_id[i], 4);
	}
	if (r->list.kind != QNET_MEMBERS)
		return;
	put_ring(l, &r->list.ring);
	if (r->list.heuristics != QNET_NO_HEURISTICS)
		put_option(l, OPTION_HEURISTICS, r->list.heuristics, 1);
}

size_t qnetwire_encode(const struct qnet_request *request, uint8_t out[QNETWIRE_SIZE_MAX])
{
	struct codec header = { .size = QNETWIRE_HEADER_SIZE };
	struct codec l = { .size = QNETWIRE_SIZE_MAX, .at = QNETWIRE_HEADER_SIZE };

	header.data = l.data = out;
	put_option(&l, OPTION_NUMBER, request->number, 4);
	switch (request->type) {
	case QNET_PREINIT:
		put_cluster_name(&l, request->cluster_name);
		break;
	case QNET_INIT:
		put_init(&l, request);
		break;
	case QNET_SET_OPTION:
		put_option(&l, OPTION_KEEP_ACTIVE, request->keep_active_partition, 1);
		if (request->heartbeat_ms != 0)
			put_option(&l, OPTION_HEARTBEAT, request->heartbeat_ms, 4);
		break;
	case QNET_NODE_LIST:
		put_list(&l, request);
		break;
	case QNET_STARTTLS:
	case QNET_ECHO:
	case QNET_VOTE_SEEN:
		break;
	}
	put_number(&header, request->type, 2);
	put_number(&header, l.at - QNETWIRE_HEADER_SIZE, 4);
	return l.at;
}

/* ---- replies ---- */

/* The options that each reply must have. Types without a row are no replies. */
static const uint32_t needed_options[] = {
	[QNET_PREINIT_REPLY] = HAS(NUMBER) | HAS(TLS) | HAS(WANTS_CERTIFICATE),
	[QNET_INIT_REPLY] = HAS(NUMBER) | HAS(ERROR),
	[QNET_SERVER_ERROR] = HAS(ERROR),
	[QNET_SET_OPTION_REPLY] = HAS(NUMBER),
	[QNET_ECHO_REPLY] = HAS(NUMBER),
	[QNET_NODE_LIST_REPLY] = HAS(NUMBER) | HAS(LIST) | HAS(RING) | HAS(VOTE),
	[QNET_VOTE] = HAS(NUMBER) | HAS(RING) | HAS(VOTE),
};

/* returns: 0 if the number does not fit, and the codec has failed then. */
static uint64_t take_number(struct codec *l, size_t width)
{
	const uint8_t *field = codec_next(l, width);
	uint64_t value = 0;

	for (size_t i = 0; field != nullptr && i < width; i++)
		value = value << 8 | field[i];
	return value;
}

static uint32_t take_byte(struct codec *l, uint32_t min, uint32_t max)
{
	uint32_t value = (uint32_t)take_number(l, 1);

	if (value >= min && value <= max)
		return value;
	l->failed = true;
	return min;
}

static bool names_option(struct codec *list, enum option option)
{
	bool found = false;

	while (list->at < list->size)
		found |= take_number(list, 2) == option;
	return found;
}

/* returns: whether the option is known. */
static bool take_value(struct codec *value, uint32_t option, struct qnet_reply *r)
{
	switch (option) {
	case OPTION_NUMBER:
		r->number = (uint32_t)take_number(value, 4);
		return true;
	case OPTION_TLS:
		r->tls = take_byte(value, QNET_TLS_OFF, QNET_TLS_REQUIRED);
		return true;
	case OPTION_WANTS_CERTIFICATE:
		r->wants_certificate = take_byte(value, 0, 1);
		return true;
	case OPTION_KNOWN_OPTIONS:
		r->knows_keep_active_partition = names_option(value, OPTION_KEEP_ACTIVE);
		return true;
	case OPTION_ERROR:
		r->error = (uint32_t)take_number(value, 2);
		return true;
	case OPTION_RING:
		r->ring.node_id = (uint32_t)take_number(value, 4);
		r->ring.seq = take_number(value, 8);
		return true;
	case OPTION_LIST:
		r->list = take_byte(value, QNET_FIRST_CONFIG, QNET_MEMBERS);
		return true;
	case OPTION_VOTE:
		r->vote = take_byte(value, QNET_ACK, QNET_NO_CHANGE);
		return true;
	case OPTION_KEEP_ACTIVE:
		r->keep_active_partition = take_byte(value, 0, 1);
		return true;
	default:
		return false;
	}
}

static enum rc take_options(struct codec *l, struct qnet_reply *r)
{
	uint32_t needed = needed_options[r->type], seen = 0;

	while (l->at < l->size) {
		uint32_t option = (uint32_t)take_number(l, 2);
		size_t size = (size_t)take_number(l, 2);
		struct codec value = codec_reader(codec_next(l, size), size);

		if (l->failed)
			return RC_BADVALUE;
		if (!take_value(&value, option, r))
			continue;
		if (!codec_done(&value) || (seen & 1U << option) != 0)
			return RC_BADVALUE;
		seen |= 1U << option;
	}
	return (seen & needed) == needed ? RC_OK : RC_BADVALUE;
}

enum rc qnetwire_decode(const uint8_t *data, size_t size, struct qnet_reply *reply, size_t *used)
{
	struct codec l = codec_reader(data, size);
	uint64_t type = take_number(&l, 2);
	uint64_t total = QNETWIRE_HEADER_SIZE + take_number(&l, 4);

	if (l.failed)
		return RC_AGAIN;
	if (type >= ARRAY_SIZE(needed_options) || needed_options[type] == 0)
		return RC_BADMAGIC;
	if (total > QNETWIRE_SIZE_MAX)
		return RC_TOOSMALL;
	if (total > size)
		return RC_AGAIN;
	*reply = (struct qnet_reply){ .type = (enum qnet_reply_type)type };
	*used = l.size = (size_t)total;
	return take_options(&l, reply);
}
