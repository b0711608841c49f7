/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/ipcwire.h"

#include <string.h>

#include "wire/statuswire.h"

_Static_assert((int)IPCWIRE_HEADER_SIZE == (int)CODEC_HEADER_SIZE, "one header");

static void walk_check(struct codec *l, struct ipc_check *c)
{
	uint32_t code = (uint32_t)c->state.last.code;

	codec_text(l, c->config.name, sizeof(c->config.name));
	codec_text(l, c->config.program, sizeof(c->config.program));
	codec_bool(l, &c->config.shell);
	codec_u32(l, &c->config.score);
	codec_u32(l, &c->config.interval_ms);
	codec_u32(l, &c->config.timeout_ms);
	codec_u32(l, &c->config.tko);
	codec_bool(l, &c->state.passes);
	codec_u32(l, &c->state.row);
	codec_u64(l, &c->state.runs);
	codec_u64(l, &c->state.failures);
	CODEC_ENUM(l, enum check_result, c->state.last.result, CHECK_RESULT_COUNT - 1);
	codec_u32(l, &code);
	if (l->reading)
		c->state.last.code = (int32_t)code;
	codec_u32(l, &c->state.last.took_ms);
	codec_text(l, c->state.last.output, sizeof(c->state.last.output));
	codec_u64(l, &c->age_ms);
}

static void walk_checks(struct codec *l, struct ipc_checks *c)
{
	uint32_t count;

	statuswire_fitness(l, &c->fitness);
	count = codec_count(l, &c->count, CHECKS_MAX);
	for (uint32_t i = 0; i < count; i++)
		walk_check(l, &c->check[i]);
}

static void walk_weights(struct codec *l, struct ipc_weights *w)
{
	uint32_t count;

	codec_u32(l, &w->sum);
	count = codec_count(l, &w->count, WEIGHTS_MAX);
	for (uint32_t i = 0; i < count; i++) {
		codec_text(l, w->weight[i].name, sizeof(w->weight[i].name));
		codec_u32(l, &w->weight[i].value);
		codec_u64(l, &w->weight[i].left_ms);
	}
}

/* returns: the type of the message, or IPC_TYPE_END if its version has no such type. */
static enum ipc_type walk_type(struct codec *l, enum ipc_type *type)
{
	if (l->type < IPC_STATUS || l->type >= IPC_TYPE_END ||
	    (l->type == IPC_HEURISTICS && l->version < IPCWIRE_0_2)) {
		l->failed = true;
		return IPC_TYPE_END;
	}
	if (l->reading)
		*type = (enum ipc_type)l->type;
	return *type;
}

static void walk_request(struct codec *l, void *value)
{
	struct ipc_request *q = value;
	enum ipc_type type = walk_type(l, &q->type);

	if (type == IPC_WEIGHT || type == IPC_WEIGHT_CLEAR)
		codec_text(l, q->u.weight.name, sizeof(q->u.weight.name));
	if (type == IPC_WEIGHT) {
		codec_u32(l, &q->u.weight.value);
		codec_u32(l, &q->u.weight.lease_ms);
	}
	if (type == IPC_EVICT || type == IPC_POISON)
		codec_u32(l, &q->u.evict.node_id);
}

static void walk_response(struct codec *l, void *value)
{
	struct ipc_response *r = value;
	enum ipc_type type = walk_type(l, &r->type);

	CODEC_ENUM(l, enum rc, r->rc, RC_COUNT - 1);
	codec_text(l, r->text, sizeof(r->text));
	if (r->rc != RC_OK)
		return;
	if (type == IPC_STATUS)
		statuswire_status(l, &r->status);
	if (type == IPC_WHY)
		statuswire_why(l, &r->status);
	if (type == IPC_WEIGHT_LIST)
		walk_weights(l, &r->weights);
	if (type == IPC_HEURISTICS)
		walk_checks(l, &r->checks);
}

/* The oldest version, and all from IPCWIRE_0_2 to the current one. */
enum { VERSIONS = 1 << IPCWIRE_OLDEST | ((2 << IPCWIRE_VERSION) - (1 << IPCWIRE_0_2)) };

static const struct codec_format request_format = { "QIPC", VERSIONS, walk_request };
static const struct codec_format response_format = { "QIPC", VERSIONS, walk_response };

size_t ipcwire_encode_request(const struct ipc_request *q, uint8_t *out, size_t size)
{
	return codec_encode(&request_format, q->version != 0 ? q->version : IPCWIRE_VERSION,
			    q->type, q, out, size);
}

size_t ipcwire_encode_response(const struct ipc_response *r, uint8_t *out, size_t size)
{
	return codec_encode(&response_format, r->version != 0 ? r->version : IPCWIRE_VERSION,
			    r->type, r, out, size);
}

enum rc ipcwire_decode_request(const uint8_t *data, size_t size, struct ipc_request *q)
{
	memset(q, 0, sizeof(*q));
	return codec_decode(&request_format, data, size, &q->version, q);
}

enum rc ipcwire_decode_response(const uint8_t *data, size_t size, struct ipc_response *r)
{
	memset(r, 0, sizeof(*r));
	return codec_decode(&response_format, data, size, &r->version, r);
}
