/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the other node is, and the hellos that show it (doc/qnetd-protocol.md#the-peer). */
#include "pair/rules.h"

enum {
	HELLO_MS = 500,
	YOUNG_MS = 14000, /* after totem has noticed a split */
	/* A qarbd that starts may poll for a moment before it joins the CPG group. */
	JOIN_MS = 2000,
};

uint32_t peer_node_id(const struct pair *p)
{
	for (uint32_t i = 0; i < p->nodes.count; i++) {
		if (p->nodes.node_id[i] != p->node_id)
			return p->nodes.node_id[i];
	}
	return 0;
}

struct pair_times peer_own_times(const struct pair *p)
{
	return (struct pair_times){
		.short_ms = p->policy.hold_ms,
		.long_ms = max_u32(p->policy.outage_ms, p->policy.hold_ms),
		.counted_ms = p->counted_ms,
		.young_ms = (uint32_t)timing_detection_ms(&p->policy) + YOUNG_MS,
	};
}

/* An earlier daemon may just have answered a hello, so the peer may be young. */
void peer_forget(struct pair *p)
{
	p->peer = (struct pair_peer){
		.old_from_ms = p->now_ms + timing_clocks_ms(peer_own_times(p).young_ms),
	};
}

static void set_client(struct pair *p, enum peer_client client, struct pair_output *out)
{
	if (client == p->peer.client)
		return;
	/* The lease beside a stock client is longer than a qarbd expects. */
	if (beside_stock(p))
		p->lease.vote_until_ms = min_u64(p->lease.vote_until_ms,
						 p->now_ms + p->policy.hold_ms);
	p->peer.client = client;
	if (client != CLIENT_UNKNOWN)
		pair_log(out, client == CLIENT_STOCK ? LOG_PEER_STOCK : LOG_PEER_QARBD,
			 peer_node_id(p), 0);
}

static void hear_peer(struct pair *p, const struct pair_hello *h, struct pair_output *out)
{
	struct pair_peer *peer = &p->peer;

	if (h->incarnation != peer->hello.incarnation)
		p->said.stamp_ms = 0; /* answer at once */
	peer->hello = *h;
	peer->heard_ms = p->now_ms;
	peer->absent_ms = peer->strange_ms = 0;
	peer->fenced = false;
	peer->left = h->goodbye;
	peer->old_from_ms = p->now_ms + (h->goodbye ? 0 : timing_clocks_ms(h->times.young_ms));
	if (h->goodbye)
		pair_log(out, LOG_PEER_LEFT, h->node_id, 0);
	if (h->heard_incarnation != p->incarnation) {
		if (beside_stock(p))
			set_client(p, CLIENT_UNKNOWN, out);
		return;
	}
	set_client(p, CLIENT_QARBD, out);
	/* The stamp shows that the peer was in this ring at that time, however late this hello is.
	 */
	peer->young_until_ms = (RULE(youth_counts_from_the_stamp) ? h->heard_stamp_ms : p->now_ms) +
			       peer_own_times(p).young_ms;
	claim_peer_had_none(p, h->heard_stamp_ms);
}

/* Has the condition held from the return of one hello until another was sent, for so long that the
 * last poll of a killed qarbd has expired? */
static bool has_lasted(const struct pair *p, uint64_t *since_ms, bool holds, uint64_t stamp_ms)
{
	if (!holds)
		*since_ms = 0;
	else if (*since_ms == 0)
		*since_ms = p->now_ms;
	return holds && (stamp_ms >= *since_ms + p->policy.timeout_ms + JOIN_MS ||
			 !RULE(a_missing_qarbd_is_given_time));
}

/* A hello that comes back shows that the ring works. So the peer is not merely dead or cut off. */
static void hear_self(struct pair *p, const struct pair_heard *heard, struct pair_output *out)
{
	uint64_t stamp_ms = heard->hello.stamp_ms;
	/* Only a recent poll shows that this node's ring is still the one that it knows. */
	bool current = p->now_ms < p->polled_ms + p->policy.timeout_ms ||
		       !RULE(absence_needs_a_current_ring);
	bool absent = !heard->peer_listens && current;
	bool polls = heard->peer_polls || !RULE(a_stock_client_polls);

	if (heard->hello.goodbye)
		p->goodbye_until_ms = p->now_ms;
	if (has_lasted(p, &p->peer.absent_ms, absent, stamp_ms) &&
	    RULE(an_absent_peer_has_no_claim))
		claim_peer_had_none(p, stamp_ms);
	if (has_lasted(p, &p->peer.strange_ms, absent && polls, stamp_ms) && !beside_stock(p)) {
		peer_forget(p);
		set_client(p, CLIENT_STOCK, out);
	}
	p->peer.votes = heard->peer_votes;
}

void peer_hear(struct pair *p, const struct pair_heard *heard, struct pair_output *out)
{
	const struct pair_hello *h = &heard->hello;

	if (!is_together(p) || !ring_same(&h->ring, &p->view.ring))
		return;
	if (h->node_id == peer_node_id(p))
		hear_peer(p, h, out);
	else if (h->incarnation == p->incarnation)
		hear_self(p, heard, out);
}

void peer_fenced(struct pair *p, const struct fencing_seen *fencing)
{
	if (fencing->node_id == peer_node_id(p) && fencing->result == FENCING_DONE &&
	    p->peer.heard_ms != 0 && fencing->at_ms > p->peer.heard_ms)
		p->peer.fenced = true;
}

static bool is_news(const struct pair_hello *h, const struct pair_hello *said)
{
	return !ring_same(&h->ring, &said->ring) || h->times.counted_ms != said->times.counted_ms ||
	       h->weight != said->weight || h->unable != said->unable || h->fit != said->fit ||
	       h->votes != said->votes || h->goodbye != said->goodbye;
}

void peer_greet(struct pair *p, struct pair_output *out)
{
	const struct pair_hello *its = &p->peer.hello;
	bool heard = ring_same(&its->ring, &p->view.ring);
	/* The link becomes clear through the answer to a hello that follows its ACK. */
	bool clears = p->link.acked_ms != 0 && p->said.stamp_ms <= p->link.acked_ms &&
		      is_due(p, p->link.acked_ms + 1);
	struct pair_hello h;

	if (!is_together(p) || p->left)
		return;
	h = (struct pair_hello){
		.node_id = p->node_id,
		.incarnation = p->incarnation,
		.ring = p->view.ring,
		.stamp_ms = p->now_ms,
		.heard_incarnation = heard ? its->incarnation : 0,
		.heard_stamp_ms = heard ? its->stamp_ms : 0,
		.times = peer_own_times(p),
		.config_hash = p->policy.hash,
		.weight = stance_weight(p),
		.score = p->fitness.score,
		.score_max = p->fitness.score_max,
		.unable = p->unable,
		.fit = p->fitness.fit,
		.connected = p->link.phase == LINK_UP,
		.votes = p->publication.answer == ANSWER_YES,
		.goodbye = p->leaving && (p->stopped || !RULE(a_node_stops_before_its_goodbye)),
	};
	if (!clears && !is_news(&h, &p->said) && !is_due(p, p->said.stamp_ms + HELLO_MS))
		return;
	p->said = out->hello = h;
	out->greets = true;
	(void)is_due(p, p->now_ms + HELLO_MS);
}
