/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When an ACK counts, and for how long (doc/qnetd-protocol.md#the-vote). The server forgets a node
 * with its connection, so an ACK does not show that the peer has stopped. It only shows that the
 * peer's lease is no longer renewed.
 */
#include "pair/rules.h"

enum {
	ROUNDING_MS = 20,
	/* A node without the vote repeats its list every second, so it is not there any more. */
	KNOCKS_ENDED_MS = 2500,
};

bool claim_runs(const struct pair *p)
{
	return p->now_ms < p->lease.claim_until_ms;
}

void claim_drop(struct pair *p)
{
	p->lease.vote_until_ms = p->lease.claim_until_ms = 0;
	p->link.ready_ms = 0;
	p->silent_until_ms = 0;
}

void claim_new_ring(struct pair *p, bool was_together)
{
	uint64_t vote_until_ms = p->lease.vote_until_ms;
	bool hopeful = p->link.clear || (beside_stock(p) && p->link.acked_ms != 0);

	if (was_together == is_together(p) || !RULE(a_claim_ends_with_its_ring))
		return;
	claim_drop(p);
	if (is_together(p) && p->link.acked_ms != 0)
		p->lease.vote_until_ms = min_u64(vote_until_ms, p->now_ms + p->policy.hold_ms);
	/* A "no" would cost quorum, so let corosync wait for the decision. */
	if (is_alone(p) && hopeful && RULE(a_split_is_awaited))
		p->silent_until_ms = p->now_ms + p->policy.sync_timeout_ms - p->policy.margin_ms;
}

/* How long the peer's yes may be counted after its last renewal. A reload reaches both nodes, but
 * not at the same time, so take the longer of their times. */
static uint64_t peer_stops_ms(const struct pair *p, bool long_lease)
{
	struct pair_times own = peer_own_times(p);
	const struct pair_times *its = &p->peer.hello.times;
	uint64_t lease_ms = long_lease ? max_u32(own.long_ms, its->long_ms)
				       : max_u32(own.short_ms, its->short_ms);
	uint64_t counted_ms = max_u32(own.counted_ms, its->counted_ms);

	return timing_clocks_ms(lease_ms + (RULE(the_wait_covers_votequorum) ? counted_ms : 0)) +
	       ROUNDING_MS;
}

/* From when the first ACK for a ring without the peer counts. */
static uint64_t first_ack_counts_ms(const struct pair *p)
{
	const struct pair_link *l = &p->link;
	bool young = p->now_ms < p->peer.young_until_ms && RULE(a_young_node_waits_less);

	/* corosync-qdevice takes an ACK at once, and a pair with it must not be slower. */
	if (beside_stock(p) && RULE(beside_stock_nobody_waits))
		return p->now_ms;
	if (claim_runs(p) && RULE(a_holder_does_not_wait))
		return p->now_ms;
	if (!l->clear && RULE(shortcuts_need_a_clear_link))
		return p->now_ms + peer_stops_ms(p, !young && RULE(an_old_node_waits_longer));
	if (p->peer.left && RULE(a_goodbye_ends_the_wait))
		return p->now_ms;
	/* An ACK that overtakes the reply to the list needed no NACK, so the peer had gone before.
	 * The server has repeated its vote at that time. */
	if ((l->answered < l->first_list || !RULE(only_a_gone_peer_gives_credit)) &&
	    RULE(the_wait_begins_when_the_peer_goes))
		return max_u64(l->vote_ms, p->peer.heard_ms) + peer_stops_ms(p, false);
	return p->now_ms + peer_stops_ms(p, false);
}

/* Only the peer can cause another ACK that this node has not asked for: it has confirmed a NACK, or
 * has made a new connection. Without a claim, it does either only after its vote has ended. */
static bool is_knock(const struct pair *p)
{
	const struct pair_link *l = &p->link;

	return (l->clear || !RULE(a_knock_needs_a_clear_link)) &&
	       (l->answered == l->lists || !RULE(a_knock_is_unasked)) &&
	       RULE(a_knock_ends_the_wait);
}

void claim_ack(struct pair *p, const struct ring_id *ring, struct pair_output *out)
{
	struct pair_link *l = &p->link;
	bool present = ring_same(ring, &p->view.ring) || !RULE(an_ack_is_for_one_ring);

	if (present && is_alone(p) && l->ready_ms == 0) {
		l->ready_ms = first_ack_counts_ms(p);
		l->echo_ms = 0;
		if (l->ready_ms > p->now_ms)
			pair_log(out, LOG_AWAITS_PEER, peer_node_id(p), l->ready_ms - p->now_ms);
	} else if (present && l->ready_ms > p->now_ms && is_knock(p)) {
		l->ready_ms = p->now_ms;
		l->echo_ms = 0;
	}
	if (l->acked_ms == 0)
		l->acked_ms = p->now_ms;
	if (l->answered == l->lists)
		l->unasked_ms = p->now_ms;
	l->ring_acked = l->ring_acked || present;
	l->vote_ms = p->now_ms;
}

void claim_nack(struct pair *p)
{
	claim_drop(p);
	p->link.acked_ms = 0;
	p->link.ring_acked = false;
	p->link.clear = p->link.clear && !RULE(a_nack_ends_a_clear_link);
}

void claim_peer_had_none(struct pair *p, uint64_t stamp_ms)
{
	struct pair_link *l = &p->link;

	if (l->clear || l->acked_ms == 0 ||
	    (stamp_ms <= l->acked_ms && RULE(a_link_is_cleared_after_its_ack)))
		return;
	l->clear = true;
	l->echo_ms = 0;
}

/* Would the peer wait for a long lease that begins at sent_ms? A node that was fenced has
 * restarted, unless only its storage was fenced. Such a node goes on asking the server. */
static bool peer_is_old(const struct pair *p, uint64_t sent_ms)
{
	bool gone = sent_ms >= p->link.unasked_ms + KNOCKS_ENDED_MS ||
		    !RULE(a_fenced_peer_must_be_gone);

	return sent_ms >= p->peer.old_from_ms || !RULE(a_long_lease_needs_an_old_peer) ||
	       (p->peer.fenced && gone && RULE(a_fenced_peer_is_old));
}

/* The server keeps a silent connection for at least one heartbeat. Until then it gives no ACK to a
 * stock client, which would not wait. */
static uint32_t connection_lasts_ms(const struct pair *p)
{
	uint32_t heartbeat_ms = p->link.login.heartbeat_ms;

	return heartbeat_ms - heartbeat_ms / 40 - min_u32(p->policy.poll_ms, heartbeat_ms / 4);
}

static bool peer_would_wait(const struct pair *p)
{
	return p->peer.client == CLIENT_QARBD || !RULE(only_a_qarbd_is_trusted_to_wait);
}

void claim_echo(struct pair *p, uint64_t sent_ms)
{
	struct pair_link *l = &p->link;
	struct pair_times own = peer_own_times(p);
	uint32_t lease_ms = own.short_ms;

	if (l->acked_ms == 0 || p->leaving || p->view.members.count == 0)
		return;
	if (is_alone(p)) {
		if (l->ready_ms == 0 ||
		    (RULE(the_wait_ends_with_an_echo) ? sent_ms : p->now_ms) < l->ready_ms)
			return;
		if (peer_is_old(p, sent_ms) && RULE(a_lone_holder_has_a_long_lease))
			lease_ms = own.long_ms;
		p->lease.claim_until_ms = max_u64(p->lease.claim_until_ms, sent_ms + lease_ms);
		p->silent_until_ms = 0;
		p->held = l->clear = true;
	} else if (!l->clear && !beside_stock(p) && RULE(a_common_vote_needs_a_clear_link)) {
		return;
	}
	if (beside_stock(p))
		lease_ms = connection_lasts_ms(p);
	else if (!peer_would_wait(p))
		lease_ms = min_u32(lease_ms, connection_lasts_ms(p));
	p->lease.vote_until_ms = max_u64(p->lease.vote_until_ms, sent_ms + lease_ms);
	p->lease.length_ms = lease_ms;
}

/* votequorum counts the old yes during a silence. A qarbd waits for that, but a stock client not.
 */
uint64_t claim_silent_until_ms(const struct pair *p)
{
	if (peer_would_wait(p) || !RULE(a_silence_ends_with_the_connection))
		return p->silent_until_ms;
	return min_u64(p->silent_until_ms, p->beat_ms + connection_lasts_ms(p));
}

void claim_link_ends(struct pair *p)
{
	p->silent_until_ms = 0;
	if (!is_alone(p) || !peer_would_wait(p))
		p->lease.vote_until_ms = 0;
}

/* The end of any connection looks like a knock to the peer. It ignores that only if this node may
 * have a claim. */
bool claim_may_connect(const struct pair *p)
{
	return p->stopped || claim_runs(p) || !RULE(a_node_stops_before_it_connects);
}
