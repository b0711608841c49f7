/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/trace/line.h"

#include <string.h>

#include "model/report/status.h"
#include "wire/trace/field.h"

static const char *const tracename_event[EVENT_TYPE_COUNT] = { EVENT_TYPES(ROW_WORD) };

static const char *const tracename_action[ACTION_TYPE_COUNT] = { ACTION_TYPES(ROW_WORD) };

const char *const tracename_log_event[LOG_EVENT_COUNT] = {
#define LOG_EVENT(id, level, word, trace_word, ...) [id] = (trace_word),
#include "model/report/log_events.def"
};

const char *const tracename_rc[RC_COUNT] = { RESULTS(ROW_WORD) };

static const char *const tracename_outcome[IO_UNKNOWN + 1] = {
	[IO_DONE] = "done",
	[IO_FAILED] = "failed",
	[IO_UNKNOWN] = "unknown",
};

const char *const tracename_fencing[FENCING_RESULT_COUNT] = {
	[FENCING_STARTED] = "started",
	[FENCING_DONE] = "done",
	[FENCING_FAILED] = "failed",
};

static const char *const tracename_ask[EVICT_ASK_COUNT] = {
	[EVICT_ASK_EVICT] = "evict",
	[EVICT_ASK_POISON] = "poison",
};

static const char *const tracename_why[EVICT_WHY_COUNT] = { EVICT_WHYS(ROW_WORD) };
static const char *const tracename_progress[EVICT_PROGRESS_COUNT] = { EVICT_STATES(ROW_WORD) };
static const char *const tracename_gate[EVICT_GATE_COUNT] = { EVICT_GATES(ROW_WORD) };

static void walk_facts(struct line_codec *l, struct disk_facts *f)
{
	line_codec_key(l, "uuid");
	line_codec_bytes(l, f->uuid, UUID_SIZE);
	line_codec_u32(l, "slots", &f->slot_count);
	line_codec_u32(l, "hold", &f->timings.hold_ms);
	line_codec_u32(l, "poll", &f->timings.poll_ms);
	line_codec_u32(l, "d", &f->timings.counted_ms);
	line_codec_u32(l, "interval", &f->timings.interval_ms);
	tracefield_nodes(l, "map", &f->map.count, f->map.node_id, nullptr, false);
	f->renewed = line_codec_option(l, " renewed", f->renewed);
}

static void walk_publication(struct line_codec *l, struct publication *p)
{
	line_codec_u64(l, "generation", &p->generation);
	p->answer = tracefield_enum(l, "answer", NAMES(answer_words), p->answer);
	tracefield_ring(l, &p->ring);
	line_codec_hex(l, "life", &p->host_life);
	line_codec_u64(l, "until", &p->until_ms);
	line_codec_u32(l, "poll", &p->poll_ms);
	line_codec_u32(l, "repeat", &p->repeat_ms);
	if (line_codec_option(l, " ahead", p->next.count != 0)) {
		line_codec_u32(l, "for", &p->ahead_ms);
		tracefield_nodes(l, "next", &p->next.count, p->next.node_id, nullptr, true);
	}
	if (line_codec_option(l, " turn_on", p->turn_on_ms != 0))
		line_codec_u32(l, "needs", &p->turn_on_ms);
}

static void walk_poll(struct line_codec *l, struct event_poll *p)
{
	line_codec_u64(l, "generation", &p->generation);
	tracefield_ring(l, &p->ring);
	p->answer = tracefield_enum(l, "answer", NAMES(answer_words), p->answer);
	line_codec_bool(l, "ok", &p->ok);
	line_codec_u64(l, "start", &p->start_ms);
	line_codec_u64(l, "end", &p->end_ms);
	p->ahead = line_codec_option(l, " ahead", p->ahead);
	p->turning_on = line_codec_option(l, " turning_on", p->turning_on);
}

static void walk_hello(struct line_codec *l, struct event_hello *h)
{
	line_codec_u32(l, "node", &h->node_id);
	line_codec_key(l, "uuid");
	line_codec_bytes(l, h->uuid, UUID_SIZE);
	line_codec_hex(l, "incarnation", &h->incarnation);
	line_codec_u64(l, "sequence", &h->sequence);
	if (line_codec_option(l, " calm", h->calm_block != 0))
		line_codec_u64(l, "block", &h->calm_block);
}

static void walk_bridge(struct line_codec *l, struct bridge_facts *f)
{
	line_codec_bool(l, "connected", &f->connected);
	line_codec_bool(l, "fencer", &f->fencer);
	line_codec_bool(l, "known", &f->known);
	line_codec_bool(l, "fencing", &f->fencing_enabled);
	line_codec_bool(l, "maintenance", &f->maintenance);
	line_codec_u32(l, "nodes", &f->count);
	if (f->count > NODES_MAX)
		l->failed = true;
	for (uint32_t i = 0; i < f->count && !l->failed; i++) {
		line_codec_u32(l, "node", &f->node[i].node_id);
		line_codec_bool(l, "known", &f->node[i].known);
		line_codec_bool(l, "maintenance", &f->node[i].maintenance);
		line_codec_bool(l, "shutting_down", &f->node[i].shutting_down);
		f->node[i].no_successor = line_codec_option(l, " no_successor",
							    f->node[i].no_successor);
		f->node[i].successor_unknown = line_codec_option(l, " successor_unknown",
								 f->node[i].successor_unknown);
		f->node[i].lost = line_codec_option(l, " lost", f->node[i].lost);
	}
	if (line_codec_option(l, " own", f->unable != UNABLE_NO || f->weight != 0)) {
		f->unable = tracefield_enum(l, "unable", NAMES(unable_words), f->unable);
		line_codec_u32(l, "weight", &f->weight);
	}
	f->leaves_running = line_codec_option(l, " leaves_running", f->leaves_running);
	f->sbd_covers = line_codec_option(l, " sbd_covers", f->sbd_covers);
	f->fences_first = line_codec_option(l, " fences_first", f->fences_first);
	f->running = line_codec_option(l, " running", f->running);
	f->has_roles = line_codec_option(l, " has_roles", f->has_roles);
	f->recorded_last = line_codec_option(l, " recorded_last", f->recorded_last);
	f->recorded_outdated = line_codec_option(l, " recorded_outdated", f->recorded_outdated);
	f->recorded_primary = line_codec_option(l, " recorded_primary", f->recorded_primary);
	f->others_run = line_codec_option(l, " others_run", f->others_run);
}

/* The text of the report affects no decision, so it is not recorded. */
static void walk_report(struct line_codec *l, struct evict_report *r)
{
	line_codec_u64(l, "id", &r->id);
	line_codec_u32(l, "node", &r->node_id);
	line_codec_hex(l, "incarnation", &r->incarnation);
	r->progress = tracefield_enum(l, "progress", NAMES(tracename_progress), r->progress);
	line_codec_u32(l, "attempts", &r->attempts);
}

static void walk_fencing(struct line_codec *l, struct fencing_seen *f)
{
	line_codec_u32(l, "node", &f->node_id);
	f->action = tracefield_enum(l, "action", NAMES(fence_action_words), f->action);
	f->result = tracefield_enum(l, "result", NAMES(tracename_fencing), f->result);
	line_codec_u64(l, "at", &f->at_ms);
}

static void walk_order(struct line_codec *l, struct action *a)
{
	struct evict_order *o = &a->u.evict.order;

	line_codec_u32(l, "place", &a->u.evict.place);
	if (a->u.evict.place >= EVICT_ORDERS_MAX)
		l->failed = true;
	line_codec_u64(l, "id", &o->id);
	line_codec_u32(l, "node", &o->node_id);
	line_codec_hex(l, "incarnation", &o->incarnation);
	line_codec_u64(l, "deadline", &o->deadline_ms);
	o->action = tracefield_enum(l, "action", NAMES(fence_action_words), o->action);
	o->why = tracefield_enum(l, "why", NAMES(tracename_why), o->why);
	line_codec_bool(l, "withdrawn", &o->withdrawn);
}

static void walk_log_event(struct line_codec *l, struct log_event *n)
{
	n->id = tracefield_enum(l, "id", NAMES(tracename_log_event), n->id);
	line_codec_u64(l, "a", &n->a);
	line_codec_u64(l, "b", &n->b);
	line_codec_u64(l, "c", &n->c);
	line_codec_u64(l, "d", &n->d);
}

static void walk_io(struct traceline *t, struct line_codec *l, struct event *e)
{
	struct event_io *io = &e->u.io;
	bool read = e->type == EVENT_READ_DONE;

	line_codec_u64(l, "token", &io->token);
	io->outcome = tracefield_enum(l, "outcome", NAMES(tracename_outcome), io->outcome);
	line_codec_u64(l, "start", &io->start_ms);
	line_codec_u64(l, "end", &io->end_ms);
	if (line_codec_option(l, " reconnect=", io->reconnect_ms != 0))
		io->reconnect_ms = line_codec_small(l, io->reconnect_ms, UINT32_MAX);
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

static void walk_fitness(struct line_codec *l, struct fitness *f)
{
	line_codec_u32(l, "score", &f->score);
	line_codec_u32(l, "score_max", &f->score_max);
	line_codec_bool(l, "fit", &f->fit);
	if (line_codec_option(l, " spread=", f->spread_ms != 0))
		f->spread_ms = line_codec_small(l, f->spread_ms, UINT32_MAX);
	f->links_down = line_codec_option(l, " links-down", f->links_down);
	f->clients_down = line_codec_option(l, " clients-down", f->clients_down);
	f->holder_stays = line_codec_option(l, " holder-stays", f->holder_stays);
	if (line_codec_option(l, " run=", f->run_ms != 0))
		f->run_ms = line_codec_small(l, f->run_ms, UINT32_MAX);
	if (f->run_ms == 0)
		return;
	line_codec_u64(l, "answered", &f->answered_ms);
	line_codec_bool(l, "reversed", &f->reversed);
	line_codec_u32(l, "reversed_score", &f->reversed_score);
}

/* The fields that belong to the event's type. */
static void walk_event_fields(struct traceline *t, struct line_codec *l, struct event *e)
{
	switch (e->type) {
	case EVENT_CONFIG:
		traceline_walk_policy(l, &e->u.policy);
		return;
	case EVENT_NODELIST:
		tracefield_nodes(l, "nodes", &e->u.nodelist.count, e->u.nodelist.node_id,
				 e->u.nodelist.votes, true);
		if (line_codec_option(l, " device", e->u.nodelist.device_votes != 0))
			line_codec_u32(l, "votes", &e->u.nodelist.device_votes);
		return;
	case EVENT_COROSYNC:
		line_codec_hex(l, "life", &e->u.host_life);
		return;
	case EVENT_VIEW:
		tracefield_ring(l, &e->u.view.ring);
		tracefield_nodes(l, "members", &e->u.view.members.count, e->u.view.members.node_id,
				 nullptr, true);
		return;
	case EVENT_PEER_DEVICE:
		line_codec_u32(l, "node", &e->u.device.node_id);
		[[fallthrough]];
	case EVENT_DEVICE:
		line_codec_bool(l, "registered", &e->u.device.registered);
		return;
	case EVENT_QUORATE:
		line_codec_bool(l, "quorate", &e->u.quorate);
		return;
	case EVENT_FITNESS:
		walk_fitness(l, &e->u.fitness);
		return;
	case EVENT_WEIGHT:
		line_codec_u32(l, "weight", &e->u.weight);
		return;
	case EVENT_DISK_OPENED:
		walk_facts(l, &e->u.facts);
		return;
	case EVENT_DISK_CLOSED:
		e->u.rc = tracefield_enum(l, "rc", NAMES(tracename_rc), e->u.rc);
		return;
	case EVENT_WRITE_DONE:
	case EVENT_READ_DONE:
		walk_io(t, l, e);
		return;
	case EVENT_POLL_DONE:
		walk_poll(l, &e->u.poll);
		return;
	case EVENT_PUBLICATION:
		walk_publication(l, &e->u.publication);
		return;
	case EVENT_HELLO:
		walk_hello(l, &e->u.hello);
		return;
	case EVENT_BRIDGE:
		walk_bridge(l, &e->u.bridge);
		return;
	case EVENT_EVICT_REPORT:
		walk_report(l, &e->u.report);
		return;
	case EVENT_FENCED:
		walk_fencing(l, &e->u.fencing);
		return;
	case EVENT_ASK:
		line_codec_u64(l, "number", &e->u.ask.number);
		line_codec_u32(l, "node", &e->u.ask.node_id);
		e->u.ask.ask = tracefield_enum(l, "ask", NAMES(tracename_ask), e->u.ask.ask);
		return;
	case EVENT_WATCHDOG:
		line_codec_u32(l, "watchdog", &e->u.watchdog_ms);
		return;
	case EVENT_PLEDGE:
		line_codec_u32(l, "heir", &e->u.heir_id);
		return;
	case EVENT_PAIR_PAST:
		tracepair_past(l, &e->u.pair_past);
		return;
	case EVENT_DECREE:
		line_codec_hex(l, "life", &e->u.decree.host_life);
		tracefield_ring(l, &e->u.decree.ring);
		return;
	case EVENT_PAIR_HELLO:
		tracepair_heard(l, &e->u.heard);
		return;
	case EVENT_QNETD:
		tracepair_news(l, &e->u.news);
		return;
	case EVENT_VOTEQUORUM:
		tracepair_votequorum(l, &e->u.votequorum);
		return;
	case EVENT_TICK:
	case EVENT_ALONE:
	case EVENT_TOKEN_LOST:
	case EVENT_LEAVE:
	case EVENT_WAKE:
	case EVENT_TYPE_COUNT:
		return;
	}
	l->failed = true;
}

static void walk_event(struct traceline *t, struct line_codec *l, struct event *e)
{
	e->type = line_codec_name(l, NAMES(tracename_event), e->type);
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
	a->type = line_codec_name(l, NAMES(tracename_action), a->type);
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
		walk_publication(l, &a->u.publication);
		return;
	case ACTION_HELLO:
		walk_hello(l, &a->u.hello);
		return;
	case ACTION_EVICT:
		walk_order(l, a);
		return;
	case ACTION_VERDICT:
		line_codec_u64(l, "number", &a->u.verdict.number);
		a->u.verdict.gate = tracefield_enum(l, "gate", NAMES(tracename_gate),
						    a->u.verdict.gate);
		return;
	case ACTION_SELF:
		a->u.self = tracefield_enum(l, "self", NAMES(self_act_words), a->u.self);
		return;
	case ACTION_LOG:
		walk_log_event(l, &a->u.log);
		return;
	case ACTION_QNETD:
		tracepair_order(l, &a->u.order);
		return;
	case ACTION_PAIR_HELLO:
		tracepair_hello(l, &a->u.pair_hello);
		return;
	case ACTION_LEFT:
	case ACTION_TYPE_COUNT:
		return;
	}
	l->failed = true;
}

static void walk_begin(struct line_codec *l, struct identity *b)
{
	line_codec_text(l, " format=1");
	line_codec_u32(l, "node", &b->node_id);
	line_codec_hex(l, "incarnation", &b->incarnation);
	line_codec_u64(l, "start", &b->now_ms);
	if (line_codec_option(l, " protocol=pair", b->protocol == PROTOCOL_PAIR))
		b->protocol = PROTOCOL_PAIR;
}

void traceline_init(struct traceline *t)
{
	memset(t, 0, sizeof(*t));
}

size_t traceline_write_begin(const struct identity *b, char *line, size_t size)
{
	struct identity copy = *b;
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

	/* An action for all of several arbiters is written as with a single arbiter. */
	if (a->arbiter_index == ARBITERS_MAX)
		copy.arbiter_index = 0;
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
