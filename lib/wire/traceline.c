/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/traceline.h"

#include <string.h>

#include "wire/line_codec.h"
#include "wire/tracename.h"
#include "wire/traceslot.h"
#include "wire/tracevalue.h"

void traceline_init(struct traceline *t)
{
	memset(t, 0, sizeof(*t));
}

static void walk_io(struct traceline *t, struct line_codec *l, struct event *e)
{
	struct event_io *io = &e->u.io;
	bool read = e->type == EVENT_READ_DONE;

	line_codec_u64(l, "token", &io->token);
	TRACEVALUE_ENUM(l, "outcome", tracename_outcome, io->outcome);
	line_codec_u64(l, "start", &io->start_ms);
	line_codec_u64(l, "end", &io->end_ms);
	if (read)
		line_codec_hex(l, "mask", &io->mask);
	if (!read || io->outcome != IO_DONE || l->failed)
		return;
	if (l->reading)
		traceslot_read(t->read[e->arbiter_index], l, e);
	else
		traceslot_write(t->read[e->arbiter_index], l, e);
}

static void walk_arbiter(struct line_codec *l, uint32_t *arbiter_index)
{
	line_codec_u32(l, "arbiter", arbiter_index);
	if (*arbiter_index >= ARBITERS_MAX)
		l->failed = true;
}

/* The fields that belong to the event's type. */
static void walk_event_fields(struct traceline *t, struct line_codec *l, struct event *e)
{
	switch (e->type) {
	case EVENT_CONFIG:
		tracevalue_policy(l, &e->u.policy);
		return;
	case EVENT_NODELIST:
		tracevalue_nodes(l, "nodes", &e->u.nodelist.count, e->u.nodelist.node_id,
				 e->u.nodelist.votes, true);
		return;
	case EVENT_COROSYNC:
		line_codec_hex(l, "life", &e->u.host_life);
		return;
	case EVENT_VIEW:
		tracevalue_ring(l, &e->u.view.ring);
		tracevalue_nodes(l, "members", &e->u.view.members.count, e->u.view.members.node_id,
				 NULL, true);
		return;
	case EVENT_PEER_DEVICE:
		line_codec_u32(l, "node", &e->u.device.node_id);
		__attribute__((fallthrough));
	case EVENT_DEVICE:
		line_codec_bool(l, "registered", &e->u.device.registered);
		return;
	case EVENT_QUORATE:
		line_codec_bool(l, "quorate", &e->u.quorate);
		return;
	case EVENT_FITNESS:
		line_codec_u32(l, "score", &e->u.fitness.score);
		line_codec_u32(l, "score_max", &e->u.fitness.score_max);
		line_codec_bool(l, "fit", &e->u.fitness.fit);
		if (line_codec_option(l, " spread=", e->u.fitness.spread_ms != 0))
			e->u.fitness.spread_ms = line_codec_small(l, e->u.fitness.spread_ms,
								  UINT32_MAX);
		return;
	case EVENT_WEIGHT:
		line_codec_u32(l, "weight", &e->u.weight);
		return;
	case EVENT_DISK_OPENED:
		tracevalue_facts(l, &e->u.facts);
		return;
	case EVENT_DISK_CLOSED:
		TRACEVALUE_ENUM(l, "rc", tracename_rc, e->u.rc);
		return;
	case EVENT_WRITE_DONE:
	case EVENT_READ_DONE:
		walk_io(t, l, e);
		return;
	case EVENT_POLL_DONE:
		tracevalue_poll(l, &e->u.poll);
		return;
	case EVENT_PUBLICATION:
		tracevalue_publication(l, &e->u.publication);
		return;
	case EVENT_HELLO:
		tracevalue_hello(l, &e->u.hello.node_id, e->u.hello.uuid, &e->u.hello.incarnation,
				 &e->u.hello.sequence);
		return;
	case EVENT_BRIDGE:
		tracevalue_bridge(l, &e->u.bridge);
		return;
	case EVENT_EVICT_REPORT:
		tracevalue_report(l, &e->u.report);
		return;
	case EVENT_FENCED:
		tracevalue_fencing(l, &e->u.fencing);
		return;
	case EVENT_ASK:
		line_codec_u64(l, "number", &e->u.ask.number);
		line_codec_u32(l, "node", &e->u.ask.node_id);
		TRACEVALUE_ENUM(l, "ask", tracename_ask, e->u.ask.ask);
		return;
	case EVENT_WATCHDOG:
		line_codec_u32(l, "watchdog", &e->u.watchdog_ms);
		return;
	case EVENT_TICK:
	case EVENT_LEAVE:
	case EVENT_TYPE_COUNT:
		return;
	}
	l->failed = true;
}

static void walk_event(struct traceline *t, struct line_codec *l, struct event *e)
{
	uint32_t type = e->type;

	line_codec_name(l, tracename_event, EVENT_TYPE_COUNT, &type);
	e->type = (enum event_type)type;
	line_codec_u64(l, "now", &e->now_ms);
	line_codec_hex(l, "entropy", &e->entropy);
	walk_arbiter(l, &e->arbiter_index);
	if (!l->failed)
		walk_event_fields(t, l, e);
}

static void walk_write_slot(struct traceline *t, struct line_codec *l, struct action *a,
			    struct slot *block)
{
	struct slot *last = &t->written[a->arbiter_index];

	line_codec_key(l, "copy");
	a->u.write.copy = (uint8_t)line_codec_small(l, a->u.write.copy, 1);
	line_codec_key(l, "index");
	a->u.write.slot_index = (uint8_t)line_codec_small(l, a->u.write.slot_index, NODES_MAX - 1);
	line_codec_key(l, "slot");
	traceslot_walk(l, last, block);
	if (l->failed)
		return;
	if (l->reading)
		memcpy(block, last, sizeof(*block));
	else
		memcpy(last, block, sizeof(*block));
}

static void walk_action(struct traceline *t, struct line_codec *l, struct action *a,
			struct slot *block)
{
	uint32_t type = a->type;

	line_codec_name(l, tracename_action, ACTION_TYPE_COUNT, &type);
	a->type = (enum action_type)type;
	walk_arbiter(l, &a->arbiter_index);
	line_codec_u64(l, "token", &a->token);
	if (l->failed)
		return;
	switch (a->type) {
	case ACTION_WRITE_SLOT:
		walk_write_slot(t, l, a, block);
		return;
	case ACTION_READ:
		line_codec_hex(l, "mask", &a->u.mask);
		return;
	case ACTION_PUBLISH:
		tracevalue_publication(l, &a->u.publication);
		return;
	case ACTION_HELLO:
		tracevalue_hello(l, &a->u.hello.node_id, a->u.hello.uuid, &a->u.hello.incarnation,
				 &a->u.hello.sequence);
		return;
	case ACTION_EVICT:
		tracevalue_order(l, a);
		return;
	case ACTION_VERDICT:
		line_codec_u64(l, "number", &a->u.verdict.number);
		TRACEVALUE_ENUM(l, "gate", tracename_gate, a->u.verdict.gate);
		return;
	case ACTION_SELF:
		TRACEVALUE_ENUM(l, "self", self_act_words, a->u.self);
		return;
	case ACTION_LOG:
		tracevalue_log_event(l, &a->u.log);
		return;
	case ACTION_LEFT:
	case ACTION_TYPE_COUNT:
		return;
	}
	l->failed = true;
}

static void walk_begin(struct line_codec *l, struct trace_begin *b)
{
	line_codec_text(l, " format=1");
	line_codec_u32(l, "node", &b->node_id);
	line_codec_hex(l, "incarnation", &b->incarnation);
	line_codec_u64(l, "start", &b->start_ms);
}

size_t traceline_write_begin(const struct trace_begin *b, char *line, size_t size)
{
	struct trace_begin copy = *b;
	struct line_codec l = line_codec_writer(line, size);

	line_codec_text(&l, "begin");
	walk_begin(&l, &copy);
	return l.failed ? 0 : l.at;
}

size_t traceline_write_event(struct traceline *t, const struct event *e, char *line, size_t size)
{
	struct event copy = *e;
	struct line_codec l = line_codec_writer(line, size);

	line_codec_text(&l, "event ");
	walk_event(t, &l, &copy);
	return l.failed ? 0 : l.at;
}

size_t traceline_write_action(struct traceline *t, const struct action *a, const struct slot *block,
			      char *line, size_t size)
{
	struct action copy = *a;
	struct slot block_copy;
	struct line_codec l = line_codec_writer(line, size);

	if (a->type == ACTION_WRITE_SLOT)
		memcpy(&block_copy, block, sizeof(block_copy));
	line_codec_text(&l, "action ");
	walk_action(t, &l, &copy, &block_copy);
	return l.failed ? 0 : l.at;
}

enum rc traceline_read(struct traceline *t, const char *line, size_t length,
		       struct trace_item *item, uint32_t *column)
{
	struct line_codec l = line_codec_reader(line, length);

	memset(item, 0, sizeof(*item));
	if (line_codec_option(&l, "begin", false)) {
		item->kind = TRACE_BEGIN;
		walk_begin(&l, &item->begin);
	} else if (line_codec_option(&l, "event ", false)) {
		item->kind = TRACE_EVENT;
		walk_event(t, &l, &item->event);
	} else if (line_codec_option(&l, "action ", false)) {
		item->kind = TRACE_ACTION;
		walk_action(t, &l, &item->action, &item->block);
	} else {
		l.failed = true;
	}
	if (line_codec_end(&l))
		return RC_OK;
	*column = (uint32_t)l.at + 1;
	return RC_SYNTAX;
}
