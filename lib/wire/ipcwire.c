/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/ipcwire.h"

#include <string.h>

#include "wire/statuswire.h"

static const char magic[] = "QIPC";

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

static void walk_request(struct codec *l, struct ipc_request *q)
{
	switch (q->type) {
	case IPC_WEIGHT:
		codec_text(l, q->u.weight.name, sizeof(q->u.weight.name));
		codec_u32(l, &q->u.weight.value);
		codec_u32(l, &q->u.weight.lease_ms);
		return;
	case IPC_WEIGHT_CLEAR:
		codec_text(l, q->u.weight.name, sizeof(q->u.weight.name));
		return;
	case IPC_EVICT:
	case IPC_POISON:
		codec_u32(l, &q->u.evict.node_id);
		return;
	case IPC_STATUS:
	case IPC_WHY:
	case IPC_VERSION:
	case IPC_TRACE:
	case IPC_WEIGHT_LIST:
		return;
	case IPC_HEURISTICS:
		l->failed = l->version < IPCWIRE_0_2;
		return;
	case IPC_TYPE_END:
		break;
	}
	l->failed = true;
}

static void walk_response(struct codec *l, struct ipc_response *r)
{
	if (r->type < IPC_STATUS || r->type >= IPC_TYPE_END)
		l->failed = true;
	CODEC_ENUM(l, enum rc, r->rc, RC_COUNT - 1);
	codec_text(l, r->text, sizeof(r->text));
	if (r->type == IPC_HEURISTICS && l->version < IPCWIRE_0_2)
		l->failed = true;
	if (r->rc != RC_OK)
		return;
	if (r->type == IPC_STATUS)
		statuswire_status(l, &r->status);
	if (r->type == IPC_WEIGHT_LIST)
		walk_weights(l, &r->weights);
	if (r->type == IPC_HEURISTICS)
		walk_checks(l, &r->checks);
	if (r->type == IPC_WHY)
		statuswire_why(l, &r->status);
}

static bool version_is_known(uint32_t version)
{
	return version == IPCWIRE_OLDEST || (version >= IPCWIRE_0_2 && version <= IPCWIRE_VERSION);
}

/* returns: false if the version is unknown. */
static bool begin_write(struct codec *l, uint32_t version, uint32_t type, uint8_t *out, size_t size)
{
	if (version == 0)
		version = IPCWIRE_VERSION;
	codec_begin_write(l, magic, version, type, out, size);
	return version_is_known(version);
}

static enum rc begin_read(struct codec *l, const uint8_t *data, size_t size, uint32_t *type)
{
	enum rc rc = codec_begin_read(l, magic, IPCWIRE_OLDEST, IPCWIRE_VERSION, data, size, type);

	if (rc != RC_BADMAGIC && !version_is_known(l->version))
		return RC_BADVERSION;
	if (rc == RC_OK && (*type < IPC_STATUS || *type >= IPC_TYPE_END))
		rc = RC_BADVALUE;
	return rc;
}

size_t ipcwire_encode_request(const struct ipc_request *q, uint8_t *out, size_t size)
{
	struct ipc_request copy = *q;
	struct codec l;

	if (!begin_write(&l, q->version, q->type, out, size))
		return 0;
	walk_request(&l, &copy);
	return codec_end_write(&l);
}

enum rc ipcwire_decode_request(const uint8_t *data, size_t size, struct ipc_request *q)
{
	struct codec l;
	uint32_t type = 0;
	enum rc rc = begin_read(&l, data, size, &type);

	memset(q, 0, sizeof(*q));
	q->version = l.version;
	if (rc != RC_OK)
		return rc;
	q->type = (enum ipc_type)type;
	walk_request(&l, q);
	return codec_end_read(&l);
}

size_t ipcwire_encode_response(const struct ipc_response *r, uint8_t *out, size_t size)
{
	struct codec l;
	union {
		const struct ipc_response *in;
		struct ipc_response *walked;
	} u = { r };

	if (!begin_write(&l, r->version, r->type, out, size))
		return 0;
	/* The walk writes back only what it read, and in this direction it reads nothing. */
	walk_response(&l, u.walked);
	return codec_end_write(&l);
}

enum rc ipcwire_decode_response(const uint8_t *data, size_t size, struct ipc_response *r)
{
	struct codec l;
	uint32_t type = 0;
	enum rc rc = begin_read(&l, data, size, &type);

	memset(r, 0, sizeof(*r));
	r->version = l.version;
	if (rc != RC_OK)
		return rc;
	r->type = (enum ipc_type)type;
	walk_response(&l, r);
	return codec_end_read(&l);
}
