/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cold_start with a qnetd, which remembers nothing (qnetd-protocol.md#the-heir-and-the-last-node).
 * With promoted roles, a lone node asks for the vote only if it knows that its peer has not served
 * after it. It knows that
 *
 *  - as an heir: both Pacemakers ran in a common ring, and it has had no boot and no refusal since;
 *  - as the last node: it is the primary, and its peer is no heir. That is recorded for the next
 *    boot.
 *
 * A second record shows that the peer has been the primary after this node. It goes as soon as this
 * node could be promoted, because the power can fail before a promotion is recorded.
 */
#include "pair/rules.h"

#include "model/weight.h"

enum {
	LOGIN_AWAITED_MS = 5000,
	OTHERS_SEEN_MS = 3000, /* qarbd looks for the peer's Pacemaker once a second */
};

static bool is_primary(const struct pair *p)
{
	return p->quorate && p->bridge.weight >= WEIGHT_PROMOTED;
}

/* Release 1.1.0 sends no flags. */
static bool peer_is_primary(const struct pair_hello *its)
{
	return (its->flags & HELLO_PRIMARY) != 0 || its->weight >= WEIGHT_PROMOTED;
}

static bool peer_runs_pacemaker(const struct pair_hello *its)
{
	return (its->flags & HELLO_NO_PACEMAKER) == 0 && !unable_ends_pacemaker(its->unable);
}

static enum pacemaker_run own_pacemaker(const struct pair *p)
{
	return bridge_facts_pacemaker(&p->bridge, p->last.had_bridge, p->unable,
				      p->now_ms - p->start_ms);
}

static bool runs_pacemaker(const struct pair *p)
{
	return own_pacemaker(p) == PACEMAKER_RUN_YES;
}

static bool watches_roles(const struct pair *p)
{
	return p->policy.cold_start != COLD_START_ANY && p->bridge.has_roles;
}

static bool is_last(const struct pair *p)
{
	return record_holds(p->last.record, p->bridge.recorded_last);
}

static bool has_old_data(const struct pair *p)
{
	return record_holds(p->last.old_data, p->bridge.recorded_outdated);
}

/* The peer must become no heir while the record may outlast a power cut. */
static bool claims_to_be_last(const struct pair *p)
{
	return is_last(p) || (p->bridge.recorded_last && RULE(a_record_goes_first));
}

static bool is_heir(const struct pair *p)
{
	return p->now_ms < p->last.heir.until_ms &&
	       (p->last.heir.host_life == p->host_life || !RULE(an_heir_ends_with_corosync));
}

static void inherit_until(struct pair *p, uint64_t until_ms)
{
	p->last.heir = (struct pair_heir){ until_ms, p->host_life };
}

/* Alone and without the vote, an heir can only hope that its peer has not served. */
static void inherit(struct pair *p)
{
	inherit_until(p,
		      RULE(an_heir_without_the_vote_ends) ? p->now_ms + COLD_WAIT_MS : UINT64_MAX);
}

static void fall_behind(struct pair *p)
{
	p->last.was_primary = false;
	if (watches_roles(p))
		p->last.old_data = RECORD_WRITE;
}

static void give_way(struct pair *p)
{
	p->last.heir.until_ms = 0;
	p->last.record = RECORD_REMOVE;
	p->last.was_primary = false;
}

bool last_would_wait(const struct pair *p)
{
	return watches_roles(p) && !is_heir(p) && !is_last(p) && RULE(a_lone_node_must_know);
}

static bool is_outdated(const struct pair *p)
{
	return has_old_data(p) && last_would_wait(p);
}

/* By the peer's last hello. */
static bool has_newer_data(const struct pair *p)
{
	return !has_old_data(p) && ((p->peer.hello.flags & HELLO_OUTDATED) != 0 ||
				    !RULE(only_an_outdated_peer_is_given_up));
}

bool last_may_be_outdated(const struct pair *p)
{
	return last_would_wait(p) &&
	       !(has_newer_data(p) && ring_same(&p->peer.hello.ring, &p->view.ring));
}

bool last_bars(const struct pair *p)
{
	return is_alone(p) && last_would_wait(p);
}

/* Each change of a flag costs a hello, and only promoted roles need them. */
uint8_t last_hello_flags(const struct pair *p)
{
	bool lacks_pacemaker = p->bridge.has_roles && own_pacemaker(p) == PACEMAKER_RUN_NO;

	return (uint8_t)((claims_to_be_last(p) ? HELLO_LAST : 0) |
			 (lacks_pacemaker ? HELLO_NO_PACEMAKER : 0) |
			 (is_primary(p) ? HELLO_PRIMARY : 0) |
			 (last_would_wait(p) ? HELLO_WOULD_WAIT : 0) |
			 (is_outdated(p) ? HELLO_OUTDATED : 0));
}

void last_overrule(struct pair *p)
{
	if (!last_bars(p))
		return;
	p->last.login_until_ms = p->now_ms + LOGIN_AWAITED_MS;
	inherit(p);
}

static bool is_overruled(const struct pair *p)
{
	return p->last.login_until_ms != 0;
}

static void follow_heir(struct pair *p, const struct pair_hello *its)
{
	/* One Pacemaker alone starts nothing beside a member, so no data has been copied. */
	bool both_run = runs_pacemaker(p) && peer_runs_pacemaker(its);
	/* A Pacemaker that shuts down hands its services to one that has joined. */
	bool takes = runs_pacemaker(p) && its->unable == UNABLE_SHUTDOWN &&
		     RULE(a_handover_makes_an_heir);

	if (is_primary(p) && RULE(a_primary_is_an_heir)) {
		inherit(p);
	} else if ((its->flags & HELLO_LAST) != 0 && RULE(the_last_node_has_no_heir)) {
		give_way(p);
		fall_behind(p);
	} else if (both_run || takes || !RULE(an_heir_needs_both_pacemakers)) {
		inherit(p);
	}
}

static void follow_record(struct pair *p, const struct pair_hello *its)
{
	/* Two Corosyncs need no vote, so that Pacemaker can promote at any time. A peer without a
	 * CIB knows of no roles, and sends no flag about its Pacemaker. */
	bool is_certain = its->flags != 0 || p->unable == UNABLE_SHUTDOWN;
	bool may_promote = peer_runs_pacemaker(its) &&
			   (runs_pacemaker(p) ||
			    (is_certain && RULE(any_other_pacemaker_ends_the_record)));

	if (peer_is_primary(its) && !is_primary(p) && RULE(a_primary_outdates_its_peer))
		fall_behind(p);
	if (peer_is_primary(its) || may_promote)
		p->last.record = RECORD_REMOVE;
	else if (p->last.was_primary && unable_ends_pacemaker(its->unable) &&
		 RULE(the_primary_is_last_after_a_stop))
		p->last.record = RECORD_WRITE;
}

/* No hello then shows its role, and it records no promotion. */
static bool peer_runs_without_qarbd(const struct pair *p)
{
	return p->peer.absent_ms != 0 && p->now_ms >= p->peer.absent_ms + OTHERS_SEEN_MS &&
	       p->bridge.others_run && RULE(a_pacemaker_without_qarbd_counts);
}

static void run_together(struct pair *p)
{
	p->last.login_until_ms = 0;
	/* corosync-qdevice takes the vote whenever it can. */
	if (beside_stock(p))
		p->last.record = RECORD_REMOVE;
	if (is_heir(p) || beside_stock(p))
		inherit(p);
	if (ring_same(&p->peer.hello.ring, &p->view.ring)) {
		follow_heir(p, &p->peer.hello);
		follow_record(p, &p->peer.hello);
	}
	if (peer_runs_without_qarbd(p)) {
		p->last.record = RECORD_REMOVE;
		if (!is_primary(p))
			fall_behind(p);
	}
}

/* Until it is promoted, a standby has older data than its peer. Until it is fenced, a peer that is
 * cut off from everything is still an heir. */
static bool has_replaced_peer(const struct pair *p)
{
	/* Without a bridge, no role and no fencing is reported. */
	if (!p->bridge.connected)
		return runs_pacemaker(p);
	if (!p->last.was_primary && RULE(only_a_primary_is_last))
		return false;
	return p->peer.fenced || !peer_runs_pacemaker(&p->peer.hello) || !p->bridge.fences_first ||
	       decree_votes(&p->decree) || !RULE(a_primary_fences_before_it_is_last);
}

/* Pacemaker does that after its hold, to a member that is not ready. */
static bool has_fenced_peer(const struct pair *p)
{
	return p->peer.fenced && p->bridge.connected && runs_pacemaker(p);
}

static bool has_vote(const struct pair *p)
{
	return p->now_ms < p->lease.vote_until_ms || decree_votes(&p->decree);
}

static void run_alone(struct pair *p)
{
	bool votes = has_vote(p);

	if (p->link.refused && !p->quorate && RULE(a_refusal_ends_an_heir)) {
		give_way(p);
		return;
	}
	/* A daemon of release 1.1.0 leaves no heir, and has the vote while its Pacemaker waits. */
	if ((votes && is_heir(p)) || (p->held && runs_pacemaker(p)) || decree_votes(&p->decree))
		inherit(p);
	if (has_fenced_peer(p) && has_newer_data(p) && RULE(a_fencing_makes_an_heir))
		inherit(p);
	/* The peer can now be promoted unseen, and lose power before it has recorded that. */
	if (!is_heir(p) && RULE(a_lone_former_primary_must_know))
		p->last.was_primary = false;
	/* The peer would have fenced this node before it served. */
	if (is_heir(p) && p->last.was_primary && p->bridge.fences_first &&
	    RULE(a_primary_stays_an_heir))
		inherit_until(p, UINT64_MAX);
	if (votes && is_heir(p) && p->bridge.has_roles && has_replaced_peer(p))
		p->last.record = RECORD_WRITE;
}

/* It need not fence a node whose Pacemaker has stopped. */
static bool peer_may_go_on(const struct pair *p)
{
	bool has_ended = bridge_facts_lack_cib(&p->bridge) && RULE(a_short_run_leaves_no_heir);

	return (has_ended || unable_ends_pacemaker(p->unable)) && !p->held && !is_overruled(p);
}

static bool may_be_promoted(const struct pair *p)
{
	const struct pair_hello *its = &p->peer.hello;

	if (!is_heir(p) || !RULE(old_data_goes_before_a_promotion))
		return false;
	/* Before the vote: corosync has just stored its ring, so the disk works now. */
	if (is_alone(p))
		return true;
	return ring_same(&its->ring, &p->view.ring) && !peer_is_primary(its) &&
	       !peer_runs_without_qarbd(p);
}

void last_run(struct pair *p)
{
	struct pair_last *l = &p->last;

	l->had_bridge |= p->bridge.connected;
	l->was_primary = l->was_primary || is_primary(p);
	if (is_together(p))
		run_together(p);
	else if (is_alone(p))
		run_alone(p);
	if (peer_may_go_on(p) && RULE(an_heir_ends_with_pacemaker))
		l->heir.until_ms = 0;
	if (has_old_data(p) && (is_primary(p) || may_be_promoted(p)))
		l->old_data = RECORD_REMOVE;
	if (last_bars(p))
		silence_end(p);
	wake_at(p, p->start_ms + BRIDGE_AWAITED_MS);
	wake_at(p, p->peer.absent_ms + OTHERS_SEEN_MS);
	wake_at(p, l->heir.until_ms);
	wake_at(p, l->login_until_ms);
}
