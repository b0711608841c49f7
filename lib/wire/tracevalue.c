/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/tracevalue.h"

#include <stdio.h>

#include "model/config_key.h"
#include "model/status.h"
#include "wire/tracename.h"

void tracevalue_ring(struct line_codec *l, struct ring_id *r)
{
	uint64_t node_id = r->node_id;

	line_codec_key(l, "ring");
	line_codec_number(l, &r->seq, UINT64_MAX);
	line_codec_text(l, ".");
	line_codec_number(l, &node_id, UINT32_MAX);
	r->node_id = (uint32_t)node_id;
}

/* A list of node ids as 1,2,3 or "-"; with votes as 1:1,2:1. */
void tracevalue_nodes(struct line_codec *l, const char *key, uint32_t *count, uint32_t *node_id,
		      uint32_t *votes, bool ascending)
{
	uint32_t last = 0;
	uint32_t i = 0;

	line_codec_key(l, key);
	if (line_codec_option(l, "-", *count == 0)) {
		*count = 0;
		return;
	}
	if (!l->reading && *count > NODES_MAX)
		l->failed = true;
	while (!l->failed) {
		uint64_t id = node_id[i];

		line_codec_number(l, &id, UINT32_MAX);
		if (ascending && id <= last)
			l->failed = true;
		node_id[i] = last = (uint32_t)id;
		if (votes) {
			uint64_t wide = votes[i];

			line_codec_text(l, ":");
			line_codec_number(l, &wide, UINT32_MAX);
			votes[i] = (uint32_t)wide;
		}
		i++;
		if (!line_codec_option(l, ",", i < *count))
			break;
		if (i == NODES_MAX)
			l->failed = true;
	}
	*count = i;
}

static void walk_timings(struct line_codec *l, struct timings *t)
{
	line_codec_u32(l, "hold", &t->hold_ms);
	line_codec_u32(l, "poll", &t->poll_ms);
	line_codec_u32(l, "d", &t->counted_ms);
	line_codec_u32(l, "interval", &t->interval_ms);
}

static void tracevalue_member(struct line_codec *l, const struct config_key *k, struct policy *p)
{
	uint32_t value = config_key_get(k, p);
	uint64_t wide = value;

	if (k->size == sizeof(bool) || k->words == NULL) {
		line_codec_number(l, &wide, k->size == sizeof(bool) ? 1 : UINT32_MAX);
		value = (uint32_t)wide;
	} else {
		line_codec_name(l, k->words, k->word_count, &value);
	}
	config_key_set(k, p, value);
}

/* A member that was added after the first release is omitted while it is 0, so that old traces stay
 * valid. A bool that is true is written as its name alone. */
static void tracevalue_later_member(struct line_codec *l, const struct config_key *k,
				    struct policy *p)
{
	bool flag = k->size == sizeof(bool);
	char name[NAME_SIZE];

	(void)snprintf(name, sizeof(name), " %s%s", k->trace != NULL ? k->trace : k->member,
		       flag ? "" : "=");
	if (!line_codec_option(l, name, config_key_get(k, p) != 0))
		config_key_set(k, p, 0);
	else if (flag)
		config_key_set(k, p, true);
	else
		tracevalue_member(l, k, p);
}

void tracevalue_policy(struct line_codec *l, struct policy *p)
{
	FOR_EACH_KEY (k) {
		if (!k->in_policy || k->since != 0 || k == &config_keys[KEY_hash])
			continue;
		line_codec_key(l, k->trace != NULL ? k->trace : k->member);
		tracevalue_member(l, k, p);
		if (k != &config_keys[KEY_arbiter_count])
			continue;
		/* The format has a type for each arbiter. To the core a witness is a disk, too. */
		l->failed |= p->arbiter_count > ARBITERS_MAX;
		for (uint32_t i = 0; i < p->arbiter_count && !l->failed; i++)
			line_codec_text(l, " type=disk");
	}
	line_codec_hex(l, "hash", &p->hash);
	FOR_EACH_KEY (k)
		if (k->since != 0 && !(k->flags & KEY_NOT_TRACED))
			tracevalue_later_member(l, k, p);
}

void tracevalue_facts(struct line_codec *l, struct disk_facts *f)
{
	line_codec_key(l, "uuid");
	line_codec_bytes(l, f->uuid, UUID_SIZE);
	line_codec_u32(l, "slots", &f->slot_count);
	walk_timings(l, &f->timings);
	tracevalue_nodes(l, "map", &f->map.count, f->map.node_id, NULL, false);
}

void tracevalue_publication(struct line_codec *l, struct publication *p)
{
	line_codec_u64(l, "generation", &p->generation);
	TRACEVALUE_ENUM(l, "answer", answer_words, p->answer);
	tracevalue_ring(l, &p->ring);
	line_codec_hex(l, "life", &p->host_life);
	line_codec_u64(l, "until", &p->until_ms);
	line_codec_u32(l, "poll", &p->poll_ms);
	line_codec_u32(l, "repeat", &p->repeat_ms);
	if (line_codec_option(l, " ahead", p->next.count != 0)) {
		line_codec_u32(l, "for", &p->ahead_ms);
		tracevalue_nodes(l, "next", &p->next.count, p->next.node_id, NULL, true);
	}
	if (line_codec_option(l, " turn_on", p->turn_on_ms != 0))
		line_codec_u32(l, "needs", &p->turn_on_ms);
}

void tracevalue_poll(struct line_codec *l, struct event_poll *p)
{
	line_codec_u64(l, "generation", &p->generation);
	tracevalue_ring(l, &p->ring);
	TRACEVALUE_ENUM(l, "answer", answer_words, p->answer);
	line_codec_bool(l, "ok", &p->ok);
	line_codec_u64(l, "start", &p->start_ms);
	line_codec_u64(l, "end", &p->end_ms);
	p->ahead = line_codec_option(l, " ahead", p->ahead);
	p->turning_on = line_codec_option(l, " turning_on", p->turning_on);
}

void tracevalue_hello(struct line_codec *l, uint32_t *node_id, uint8_t *uuid, uint64_t *incarnation,
		      uint64_t *sequence)
{
	line_codec_u32(l, "node", node_id);
	line_codec_key(l, "uuid");
	line_codec_bytes(l, uuid, UUID_SIZE);
	line_codec_hex(l, "incarnation", incarnation);
	line_codec_u64(l, "sequence", sequence);
}

void tracevalue_bridge(struct line_codec *l, struct bridge_facts *f)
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
	}
	if (line_codec_option(l, " own", f->unable != UNABLE_NO || f->weight != 0)) {
		TRACEVALUE_ENUM(l, "unable", unable_words, f->unable);
		line_codec_u32(l, "weight", &f->weight);
	}
}

/* The text of the report affects no decision, so it is not recorded. */
void tracevalue_report(struct line_codec *l, struct evict_report *r)
{
	line_codec_u64(l, "id", &r->id);
	line_codec_u32(l, "node", &r->node_id);
	line_codec_hex(l, "incarnation", &r->incarnation);
	TRACEVALUE_ENUM(l, "progress", tracename_progress, r->progress);
	line_codec_u32(l, "attempts", &r->attempts);
}

void tracevalue_fencing(struct line_codec *l, struct fencing_seen *f)
{
	line_codec_u32(l, "node", &f->node_id);
	TRACEVALUE_ENUM(l, "action", fence_action_words, f->action);
	TRACEVALUE_ENUM(l, "result", tracename_fencing, f->result);
	line_codec_u64(l, "at", &f->at_ms);
}

void tracevalue_order(struct line_codec *l, struct action *a)
{
	struct evict_order *o = &a->u.evict.order;

	line_codec_u32(l, "place", &a->u.evict.place);
	if (a->u.evict.place >= EVICT_ORDERS_MAX)
		l->failed = true;
	line_codec_u64(l, "id", &o->id);
	line_codec_u32(l, "node", &o->node_id);
	line_codec_hex(l, "incarnation", &o->incarnation);
	line_codec_u64(l, "deadline", &o->deadline_ms);
	TRACEVALUE_ENUM(l, "action", fence_action_words, o->action);
	TRACEVALUE_ENUM(l, "why", tracename_why, o->why);
	line_codec_bool(l, "withdrawn", &o->withdrawn);
}

void tracevalue_log_event(struct line_codec *l, struct log_event *n)
{
	TRACEVALUE_ENUM(l, "id", tracename_log_event, n->id);
	line_codec_u64(l, "a", &n->a);
	line_codec_u64(l, "b", &n->b);
	line_codec_u64(l, "c", &n->c);
	line_codec_u64(l, "d", &n->d);
}
