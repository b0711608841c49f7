/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pairsim: the judges of the quorum that votequorum announces.
 *
 * Q1: a node that has lost its peer and the server gives up quorum.
 * Q2: a node gives up quorum when its peer has got quorum alone.
 */
#include "tests/sim/pair/world.h"

enum {
	REACTION_MS = 50,
	LEASE_MS = 30000, /* outage_ms */
	ECHO_MS = 1000,	  /* between the echoes of a lone node */
	/* A node waits for an answer of the server for a part of the token, but at least 2 s. */
	ANSWER_TOKEN_QUARTERS = 3,
	ANSWER_LEAST_MS = 2000,
	CHECK_TIMEOUT_MS = 15000,
	SBD_SYNC_MS = 10000,
};

/* May a timer of so many ms still run? */
static bool is_within(const struct world *w, uint64_t from_ms, uint64_t ms)
{
	return w->now_ms <= from_ms + margins_slow_timer_ms(ms) + REACTION_MS;
}

static uint64_t cut_ms(const struct node *n)
{
	return max_u64(n->announced.joined_ms, n->announced.answer_ms);
}

static bool is_troubled(const struct world *w, const struct node *n)
{
	return !n->runs || w->now_ms <= n->daemon.decider_stall_ms ||
	       w->now_ms <= n->daemon.voter_stall_ms;
}

static void watch(const struct world *w, struct node *n, const struct node *peer)
{
	const struct corosync *c = &n->corosync;
	struct announced *a = &n->announced;

	if (!w->split && peer->corosync.life != 0)
		a->joined_ms = w->now_ms;
	if (c->together)
		a->together_ms = w->now_ms;
	if (is_troubled(w, n))
		a->troubled_ms = w->now_ms;
	if (n->fences_first)
		a->fencing_ms = w->now_ms;
	if (may_rely_on_sbd(n))
		a->sbd_ms = w->now_ms;
	if (w->server.connection[n - w->node] != nullptr)
		a->client_ms = w->now_ms;
	else
		a->no_client_ms = w->now_ms;
	if (a->answer_ms > min_u64(peer->announced.client_ms, peer->announced.answer_ms + ECHO_MS))
		a->only_client_ms = a->answer_ms;
}

static uint32_t detection_ms(const struct world *w)
{
	return world_token_ms(w->plan) * TOTEM_DETECTION_TENTHS / 10;
}

/* How long a node waits for the server, even without fencing. */
static uint32_t answer_time_ms(const struct world *w)
{
	uint32_t by_token_ms = world_token_ms(w->plan) * ANSWER_TOKEN_QUARTERS / 4;

	return ECHO_MS + max_u32(by_token_ms, ANSWER_LEAST_MS);
}

/* Votequorum still counts the last yes of a daemon that has died, or waits for that daemon. */
static bool failed_since_poll(const struct node *n)
{
	return n->announced.troubled_ms >= n->corosync.polled_ms;
}

/* A daemon that works again may learn of its ring only then, so its times begin again. */
static bool is_awaited(const struct world *w, const struct node *n)
{
	uint32_t check_ms = w->plan->check_ms != 0 ? CHECK_TIMEOUT_MS : 0;
	uint32_t most_ms = max_u32(answer_time_ms(w) + check_ms, PROMISE_AFTER_RING_MS);

	return failed_since_poll(n) && is_within(w, n->announced.troubled_ms, most_ms);
}

static bool has_lease(const struct world *w, const struct node *n)
{
	uint32_t counted_ms = failed_since_poll(n) ? PROMISE_STOCK_TIMEOUT_MS : 0;

	return n->announced.alone && is_within(w, n->announced.answer_ms, LEASE_MS + counted_ms);
}

/* How long corosync may wait for a daemon that has failed. A peer without a daemon may be going
 * back to corosync-qdevice, and needs its times. So may a peer that has not been met yet. The
 * control is the scenario StockDiesCutOff. */
static uint32_t failed_wait_ms(const struct world *w, uint32_t i)
{
	const struct node *n = &w->node[i];
	bool peer_failed_too = w->node[1 - i].announced.troubled_ms >= n->corosync.polled_ms;

	if (n->announced.fencing_ms != 0 || w->plan->stock[1 - i] || peer_failed_too ||
	    !n->corosync.met_peer)
		return PROMISE_STOCK_SYNC_MS;
	return max_u32(answer_time_ms(w) + (w->plan->check_ms != 0 ? CHECK_TIMEOUT_MS : 0),
		       n->announced.sbd_ms != 0 ? SBD_SYNC_MS : 0);
}

static bool may_wait(const struct world *w, const struct node *n)
{
	return is_within(w, n->announced.together_ms, promise_wait_ms(detection_ms(w), LEASE_MS));
}

/* A node that has logged in again waits for the reply to its list, because an earlier NACK may not
 * be final. That reply can come after the wait of a node that is cut off. */
static bool awaits_reply_to_login(const struct world *w, const struct node *n)
{
	return n->announced.no_client_ms > n->corosync.ring_ms &&
	       is_within(w, n->announced.answer_ms, answer_time_ms(w)) &&
	       is_within(w, n->corosync.ring_ms, PROMISE_AFTER_RING_MS + answer_time_ms(w));
}

/* Votequorum has a lone ring, and waits for the first poll. */
static enum excuse find_in_sync(const struct world *w, uint32_t i, uint64_t since_ms)
{
	const struct node *n = &w->node[i];
	const struct announced *a = &n->announced;
	bool fences_first = is_within(w, a->fencing_ms, 0) || is_within(w, a->sbd_ms, 0);
	uint64_t from_ms = max_u64(a->together_ms, min_u64(since_ms, cut_ms(n)));

	if (is_within(w, from_ms, answer_time_ms(w)))
		return EXCUSE_NEW_RING;
	if (fences_first && may_wait(w, n))
		return EXCUSE_ISOLATED_WAITS;
	/* The winner has lost the server, which now prefers this node. It is not cut off yet. */
	if (fences_first && is_within(w, a->only_client_ms, answer_time_ms(w)) &&
	    is_within(w, n->corosync.ring_ms, PROMISE_STOCK_SYNC_MS))
		return EXCUSE_DURING_A_DECISION;
	if (fences_first && awaits_reply_to_login(w, n))
		return EXCUSE_DURING_A_DECISION;
	if (is_awaited(w, n) && is_within(w, n->corosync.ring_ms, failed_wait_ms(w, i)))
		return EXCUSE_ANY_DEVICE;
	return EXCUSE_NONE;
}

static enum excuse find_excuse(const struct world *w, uint32_t i, enum charge charge,
			       uint64_t since_ms)
{
	const struct node *n = &w->node[i], *peer = &w->node[1 - i];

	/* A common ring that works is announced as soon as both nodes have polled. */
	if (w->broken_ms == 0 && !is_within(w, n->corosync.ring_ms, answer_time_ms(w))) {
		if (!is_within(w, n->corosync.ring_ms, PROMISE_STOCK_SYNC_MS))
			return EXCUSE_NONE;
		if (is_awaited(w, n) || is_awaited(w, peer))
			return EXCUSE_ANY_DEVICE;
		return peer->is_stock ? EXCUSE_MIXED_PAIR : EXCUSE_NONE;
	}
	if (is_within(w, n->announced.together_ms, 0))
		return EXCUSE_NEW_RING;
	if (w->plan->has_data && n->corosync.declared) /* its peer has not stayed off */
		return EXCUSE_ANY_DEVICE;
	if (has_lease(w, n)) {
		if (charge == CHARGE_CUT_OFF)
			return EXCUSE_HOLDER_LEASE;
		if (world_stock_excuses(w, 1 - i))
			return EXCUSE_MIXED_PAIR;
		if (n->doomed || peer->doomed || is_left_to_sbd(w, n) || is_left_to_sbd(w, peer))
			return EXCUSE_LEFT_TO_FENCING;
	}
	return n->corosync.syncing ? find_in_sync(w, i, since_ms) : EXCUSE_NONE;
}

static void accuse(struct world *w, uint32_t i, enum charge charge, uint64_t since_ms)
{
	static const char *const violations[CHARGES] = {
		[CHARGE_CUT_OFF] = "Q1: a node that is cut off keeps quorum",
		[CHARGE_REPLACED] = "Q2: a node keeps quorum beside its peer",
	};
	enum excuse excuse = find_excuse(w, i, charge, since_ms);

	if (excuse == EXCUSE_LEFT_TO_FENCING && is_left_to_sbd(w, &w->node[i])) {
		w->sbd_overlap_ms = max_u64(w->sbd_overlap_ms, w->now_ms - since_ms);
		w->stale_sbd = w->stale_sbd || !has_sbd(&w->node[i]);
	}
	if (excuse != EXCUSE_NONE) {
		promise_note(&w->excused, charge, excuse, w->now_ms - since_ms);
		return;
	}
	world_say(w, i, "still has quorum after %u ms", (unsigned)(w->now_ms - since_ms));
	world_blame(w, violations[charge]);
}

void announced_judge(struct world *w)
{
	for (uint32_t i = 0; i < 2; i++) {
		struct node *n = &w->node[i];
		const struct node *peer = &w->node[1 - i];
		struct announced *a = &n->announced;
		/* qarb promises nothing for a node that runs corosync-qdevice. */
		bool judged = n->corosync.quorate && !n->is_stock;
		bool has_rival = peer->corosync.quorate && peer->announced.alone &&
				 peer->announced.at_ms >= a->at_ms;

		watch(w, n, peer);
		if (judged && a->joined_ms != w->now_ms && !n->corosync.declared)
			accuse(w, i, CHARGE_CUT_OFF, cut_ms(n));
		if (judged && has_rival)
			accuse(w, i, CHARGE_REPLACED, a->unrivalled_ms);
		else
			a->unrivalled_ms = w->now_ms;
	}
}
