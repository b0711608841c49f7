/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state, for status and monitoring. A node's place in the node list stands for its slot. */
#include <string.h>

#include "pair/rules.h"

enum { HELLO_GAP_MS = 3000 }; /* a peer that is silent for longer is not shown as live */

static void report_self(const struct pair *p, uint64_t now_ms, struct peer_status *s)
{
	s->state = p->leaving ? SLOT_LEAVING : SLOT_RUNNING;
	s->live = s->at_work = s->same_view = true;
	s->available = p->registered && !p->leaving;
	s->registered = p->registered;
	s->incarnation = p->incarnation;
	s->host_life = p->host_life;
	s->ring = p->view.ring;
	s->cast = p->publication.answer == ANSWER_YES ? CAST_GRANT : CAST_NONE;
	s->fit = p->fitness.fit;
	s->score = p->fitness.score;
	s->score_max = p->fitness.score_max;
	s->weight = stance_weight(p);
	s->unable = p->unable;
	s->config_hash = p->policy.hash;
	s->silent_ms = p->beat_ms != 0 ? now_ms - p->beat_ms : UINT64_MAX;
	s->reach = p->link.phase == LINK_UP ? REACH_OK : REACH_CUT_OFF;
}

/* The server tells nothing about the peer, so only its hellos and votequorum show it. */
static void report_peer(const struct pair *p, uint64_t now_ms, struct peer_status *s)
{
	const struct pair_hello *h = &p->peer.hello;

	s->same_view = is_together(p);
	s->registered = is_together(p) && p->peer_registered;
	s->silent_ms = UINT64_MAX;
	s->fit = true;
	if (p->peer.heard_ms == 0) {
		s->live = s->available = beside_stock(p) && s->registered;
		s->state = beside_stock(p) ? SLOT_RUNNING : s->state;
		s->ring = is_together(p) ? p->view.ring : s->ring;
		s->cast = s->live && p->peer.votes ? CAST_GRANT : CAST_UNKNOWN;
		s->reach = s->cast == CAST_GRANT ? REACH_OK : REACH_UNKNOWN;
		return;
	}
	s->silent_ms = now_ms - p->peer.heard_ms;
	s->state = h->goodbye ? SLOT_LEAVING : SLOT_RUNNING;
	s->live = s->at_work = s->available = !h->goodbye && s->silent_ms < HELLO_GAP_MS;
	s->fenced = p->peer.fenced;
	s->incarnation = h->incarnation;
	s->ring = h->ring;
	s->cast = h->goodbye ? CAST_NONE
		  : !s->live ? CAST_UNKNOWN
		  : h->votes ? CAST_GRANT
			     : CAST_NONE;
	s->fit = h->fit;
	s->score = h->score;
	s->score_max = h->score_max;
	s->weight = h->weight;
	s->unable = h->unable;
	s->config_hash = h->config_hash;
	if (s->live)
		s->reach = h->connected ? REACH_OK : REACH_CUT_OFF;
}

static void report_nodes(const struct pair *p, uint64_t now_ms, struct disk_status *d)
{
	struct pair_times own = peer_own_times(p);

	d->own_slot = SLOT_NONE;
	d->accepted.map.count = p->nodes.count;
	for (uint32_t i = 0; i < p->nodes.count; i++) {
		struct peer_status *s = &d->peer[i];

		s->node_id = d->accepted.map.node_id[i] = p->nodes.node_id[i];
		s->classified = true;
		s->takeover_ms = timing_clocks_ms((uint64_t)own.short_ms + own.counted_ms);
		if (s->node_id == p->node_id) {
			d->own_slot = i;
			report_self(p, now_ms, s);
		} else {
			report_peer(p, now_ms, s);
		}
	}
}

/* returns: the places of this node, of its peer, or of both. */
static uint64_t places(const struct pair *p, bool own, bool peer)
{
	uint64_t set = 0;

	for (uint32_t i = 0; i < p->nodes.count; i++)
		set |= (p->nodes.node_id[i] == p->node_id ? own : peer) ? slot_bit(i) : 0;
	return set;
}

static void report_server(const struct pair *p, uint64_t now_ms, struct disk_status *d)
{
	const struct pair_link *l = &p->link;
	struct grant *g = &d->accepted.grant;

	d->phase = l->phase == LINK_UP ? DISK_BEATING : DISK_CLOSED;
	d->shared = true;
	d->failure = p->refusal;
	d->beats = p->beats;
	d->beat_age_ms = p->beat_ms != 0 ? now_ms - p->beat_ms : UINT64_MAX;
	d->casting = now_ms < p->lease.vote_until_ms;
	d->hold_until_ms = d->casting ? p->lease.vote_until_ms : 0;
	d->hold_ms = d->casting ? p->lease.length_ms : p->policy.hold_ms;
	if (d->casting || l->ring_acked) {
		g->ring = p->view.ring;
		g->members = p->view.members;
		g->set = places(p, true, is_together(p));
	} else if (l->nacks != 0 && is_alone(p)) {
		(void)members_add(&g->members, peer_node_id(p));
		g->set = places(p, false, true);
	}
	if (l->ready_ms > now_ms) {
		d->waiting = WAIT_HOLDERS;
		d->waiting_slots = d->accepted.pending = places(p, false, true);
		d->waiting_until_ms = l->ready_ms;
	} else if (l->ring_acked && is_together(p) && !d->casting) {
		d->waiting = WAIT_HELLO;
		d->waiting_slots = places(p, false, true);
	}
	report_nodes(p, now_ms, d);
	d->decision = p->verdict.decision;
}

void pair_report(const struct pair *p, uint64_t now_ms, struct arb_status *s)
{
	memset(s, 0, sizeof(*s));
	s->now_ms = max_u64(now_ms, p->now_ms);
	s->node_id = p->node_id;
	s->incarnation = p->incarnation;
	s->host_life = p->host_life;
	s->view = p->view;
	s->registered = p->registered;
	s->quorate = p->quorate;
	s->leaving = p->leaving;
	s->publication = p->publication;
	s->reason = p->reason;
	s->policy = p->policy;
	s->policy.qnetd_heartbeat_ms = link_heartbeat_ms(p);
	s->peer_client = p->peer.client;
	s->evict.bridge = p->bridge.connected;
	s->evict.fencer = p->bridge.fencer;
	s->evict.known = p->bridge.known;
	s->evict.fencing_enabled = p->bridge.fencing_enabled;
	s->evict.maintenance = p->bridge.maintenance;
	s->arbiter_count = 1;
	report_server(p, s->now_ms, &s->disk[0]);
	s->grants = s->disk[0].casting ? 1 : 0;
}
