/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The events and actions of a pair with a qnetd, as fields of the trace. */
#include "model/config_key.h"
#include "model/report/status.h"
#include "wire/trace/field.h"

static const char *const client_names[] = {
	[CLIENT_UNKNOWN] = "unknown",
	[CLIENT_QARBD] = "qarbd",
	[CLIENT_STOCK] = "stock",
};

static const char *const order_names[] = {
	[QNET_OPEN] = "open",
	[QNET_SEND] = "send",
	[QNET_CLOSE] = "close",
};

static const char *const news_names[] = {
	[QNET_OPENED] = "opened",
	[QNET_RECEIVED] = "received",
	[QNET_CLOSED] = "closed",
};

static const char *const request_names[] = {
	[QNET_INIT] = "init",	   [QNET_SET_OPTION] = "option",   [QNET_ECHO] = "echo",
	[QNET_NODE_LIST] = "list", [QNET_VOTE_SEEN] = "vote_seen",
};

static const char *const reply_names[] = {
	[QNET_INIT_REPLY] = "init",	    [QNET_SERVER_ERROR] = "error",
	[QNET_SET_OPTION_REPLY] = "option", [QNET_ECHO_REPLY] = "echo",
	[QNET_NODE_LIST_REPLY] = "list",    [QNET_VOTE] = "vote",
};

static const char *const algorithm_names[] = {
	[QNET_FFSPLIT] = "ffsplit",
	[QNET_LMS] = "lms",
};

static const char *const list_names[] = {
	[QNET_FIRST_CONFIG] = "config",
	[QNET_CHANGED_CONFIG] = "new_config",
	[QNET_MEMBERS] = "members",
};

static const char *const heuristics_names[] = {
	[QNET_NO_HEURISTICS] = "none",
	[QNET_PASS] = "pass",
	[QNET_FAIL] = "fail",
};

static const char *const vote_names[] = {
	[QNET_ACK] = "ack",   [QNET_NACK] = "nack",	      [QNET_ASK_LATER] = "ask_later",
	[QNET_WAIT] = "wait", [QNET_NO_CHANGE] = "no_change",
};

static void walk_flags(struct line_codec *l, uint8_t *flags)
{
	static const struct {
		const char *word;
		enum hello_flag flag;
	} rows[] = { { " last", HELLO_LAST },
		     { " no_pacemaker", HELLO_NO_PACEMAKER },
		     { " primary", HELLO_PRIMARY },
		     { " would_wait", HELLO_WOULD_WAIT },
		     { " outdated", HELLO_OUTDATED } };

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		if (line_codec_option(l, rows[i].word, (*flags & rows[i].flag) != 0))
			*flags |= (uint8_t)rows[i].flag;
}

void tracepair_hello(struct line_codec *l, struct pair_hello *h)
{
	line_codec_u32(l, "node", &h->node_id);
	line_codec_hex(l, "incarnation", &h->incarnation);
	tracefield_ring(l, &h->ring);
	line_codec_u64(l, "stamp", &h->stamp_ms);
	line_codec_hex(l, "heard", &h->heard_incarnation);
	line_codec_u64(l, "heard_stamp", &h->heard_stamp_ms);
	line_codec_u32(l, "short", &h->times.short_ms);
	line_codec_u32(l, "long", &h->times.long_ms);
	line_codec_u32(l, "counted", &h->times.counted_ms);
	line_codec_u32(l, "young", &h->times.young_ms);
	line_codec_hex(l, "hash", &h->config_hash);
	line_codec_u32(l, "weight", &h->weight);
	line_codec_u32(l, "score", &h->score);
	line_codec_u32(l, "score_max", &h->score_max);
	h->unable = tracefield_enum(l, "unable", NAMES(unable_words), h->unable);
	line_codec_bool(l, "fit", &h->fit);
	line_codec_bool(l, "connected", &h->connected);
	line_codec_bool(l, "votes", &h->votes);
	line_codec_bool(l, "goodbye", &h->goodbye);
	line_codec_bool(l, "asks", &h->asks);
	h->sbd_covers = line_codec_option(l, " sbd_covers", h->sbd_covers);
	h->lease_is_short = line_codec_option(l, " lease_is_short", h->lease_is_short);
	walk_flags(l, &h->flags);
}

void tracepair_heard(struct line_codec *l, struct pair_heard *heard)
{
	tracepair_hello(l, &heard->hello);
	line_codec_bool(l, "peer_listens", &heard->peer_listens);
}

static void walk_peer(struct line_codec *l, struct pair_peer *p)
{
	p->client = tracefield_enum(l, "client", NAMES(client_names), p->client);
	line_codec_u64(l, "heard_at", &p->heard_ms);
	line_codec_bool(l, "left", &p->left);
	line_codec_bool(l, "fenced", &p->fenced);
	line_codec_u64(l, "absent", &p->absent_ms);
	line_codec_u64(l, "strange", &p->strange_ms);
	tracepair_hello(l, &p->hello);
}

void tracepair_past(struct line_codec *l, struct pair_past *past)
{
	struct pair_memory *m = &past->memory;

	line_codec_hex(l, "life", &m->host_life);
	tracefield_ring(l, &m->ring);
	line_codec_u64(l, "vote_until", &m->lease.vote_until_ms);
	line_codec_u64(l, "claim_until", &m->lease.claim_until_ms);
	line_codec_u32(l, "lease", &m->lease.length_ms);
	line_codec_bool(l, "preferred", &m->preferred);
	line_codec_bool(l, "held", &m->held);
	line_codec_u64(l, "silent_until", &past->silent_until_ms);
	line_codec_text(l, " peer_is_older=0"); /* as in the traces of release 1.0.0 */
	if (line_codec_option(l, " sbd_bound", past->sbd_pact == SBD_PACT_BOUND))
		past->sbd_pact = SBD_PACT_BOUND;
	if (line_codec_option(l, " sbd_agreed", past->sbd_pact == SBD_PACT_AGREED))
		past->sbd_pact = SBD_PACT_AGREED;
	walk_peer(l, &m->peer);
	if (line_codec_option(l, " heir", m->peer.heir.until_ms != 0)) {
		line_codec_u64(l, "until", &m->peer.heir.until_ms);
		line_codec_hex(l, "life", &m->peer.heir.host_life);
	}
}

void tracepair_votequorum(struct line_codec *l, struct pair_votequorum *v)
{
	line_codec_bool(l, "waits_for_all", &v->waits_for_all);
	line_codec_bool(l, "peer_polls", &v->peer_polls);
	line_codec_bool(l, "peer_votes", &v->peer_votes);
}

static void walk_login(struct line_codec *l, struct qnet_request *r)
{
	const struct config_key *tie = &config_keys[KEY_tie_breaker];

	line_codec_u32(l, "node", &r->init.node_id);
	r->init.algorithm = tracefield_enum(l, "algorithm", NAMES(algorithm_names),
					    r->init.algorithm);
	line_codec_u32(l, "heartbeat", &r->init.heartbeat_ms);
	r->init.tie_breaker = tracefield_enum(l, "tie_breaker", tie->words, tie->word_count,
					      r->init.tie_breaker);
	line_codec_u32(l, "tie_node", &r->init.tie_node_id);
	tracefield_ring(l, &r->init.ring);
}

static void walk_list(struct line_codec *l, struct qnet_request *r)
{
	r->list.kind = tracefield_enum(l, "kind", NAMES(list_names), r->list.kind);
	tracefield_nodes(l, "nodes", &r->list.nodes.count, r->list.nodes.node_id, nullptr, true);
	tracefield_ring(l, &r->list.ring);
	r->list.heuristics = tracefield_enum(l, "heuristics", NAMES(heuristics_names),
					     r->list.heuristics);
}

void tracepair_order(struct line_codec *l, struct qnet_order *order)
{
	struct qnet_request *r = &order->request;

	line_codec_hex(l, "connection", &order->connection);
	order->type = tracefield_enum(l, "order", NAMES(order_names), order->type);
	if (order->type != QNET_SEND)
		return;
	r->type = tracefield_enum(l, "type", NAMES(request_names), r->type);
	line_codec_u32(l, "number", &r->number);
	if (r->type == QNET_INIT) {
		walk_login(l, r);
	} else if (r->type == QNET_NODE_LIST) {
		walk_list(l, r);
	} else if (r->type == QNET_SET_OPTION) {
		line_codec_u32(l, "heartbeat", &r->heartbeat_ms);
		line_codec_bool(l, "keep_active", &r->keep_active_partition);
	}
}

/* The other members of a reply affect no decision, so they are not recorded. */
void tracepair_news(struct line_codec *l, struct qnet_news *news)
{
	struct qnet_reply *r = &news->reply;

	line_codec_hex(l, "connection", &news->connection);
	news->type = tracefield_enum(l, "news", NAMES(news_names), news->type);
	if (news->type != QNET_RECEIVED)
		return;
	r->type = tracefield_enum(l, "type", NAMES(reply_names), r->type);
	line_codec_u32(l, "number", &r->number);
	line_codec_u32(l, "error", &r->error);
	if (r->type == QNET_INIT_REPLY) {
		line_codec_bool(l, "knows_keep_active", &r->knows_keep_active_partition);
	} else if (r->type == QNET_NODE_LIST_REPLY || r->type == QNET_VOTE) {
		tracefield_ring(l, &r->ring);
		r->vote = tracefield_enum(l, "vote", NAMES(vote_names), r->vote);
	}
}
