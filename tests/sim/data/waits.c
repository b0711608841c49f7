/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * data: the judge "no node waits needlessly". It knows no rule of qarb, only who has the right to
 * serve by the cost `newest-data`: the primary, a standby that replicated until its primary died,
 * and a node that has been the last one.
 */
#include "tests/sim/data/data.h"

enum {
	SETTLED_MS = 15000,    /* a standby has joined for so long */
	RECORDED_MS = 3000,    /* a node has been the last one for so long */
	BLIND_MS = 200000,     /* a qnetd returns in time for the standby */
	PATIENCE_MS = 180000,  /* for a lease, dc-deadtime, a fencing and a promotion */
	LONG_WAIT_MS = 490000, /* the same after five minutes */
	JOINING_MS = 30000,
	LEASE_MS = 60000,
	TOGETHER_MS = 4000, /* two nodes that lose power within this time fail together */
	HELLO_MS = 800,	    /* for the removal of a record, and the hello that tells of it */
};

static uint32_t powered(const struct data *d)
{
	uint32_t set = 0;

	for (EACH_NODE(i, d))
		set |= d->machine[i].view.corosync ? bit_of(i) : 0;
	return set;
}

static bool has_quorum_without(const struct data *d, uint32_t i)
{
	for (EACH_NODE(k, d))
		if (d->machine[k].quorum != 0 && (d->machine[k].quorum & bit_of(i)) == 0)
			return true;
	return false;
}

/* Either side may win a split. A node that is cut off from everything cannot, unless the qnetd
 * still takes it for the holder. */
static bool is_in_contest(const struct data *d, uint32_t i)
{
	for (EACH_NODE(k, d))
		if (d->machine[i].view.corosync && (powered(d) & bit_of(k)) != 0 &&
		    !machines_can_talk(d, i, k) &&
		    (!has(d, k, CUT_OFF) || d->now_ms < d->right[k].holds_ms))
			return true;
	return false;
}

static bool is_successor(const struct data *d, uint32_t primary, uint32_t i)
{
	const struct machine *m = &d->machine[i], *p = &d->machine[primary];

	if (m->pacemaker != PACEMAKER_JOINED || (machines_ring(d, primary) & bit_of(i)) == 0 ||
	    !machines_can_talk(d, primary, i))
		return false;
	if (p->pacemaker == PACEMAKER_STOPPING && !has(d, primary, READ_ONLY))
		return d->right[i].quiet_ms <= m->pacemaker_ms &&
		       m->pacemaker_ms <= p->pacemaker_ms &&
		       d->now_ms >= m->pacemaker_ms + HELLO_MS;
	return commits_replicate(d, primary, i) &&
	       d->now_ms >= max_u64(m->role_ms, d->right[i].quiet_ms) + SETTLED_MS;
}

static void follow_primary(struct data *d, uint32_t primary)
{
	const struct machine *p = &d->machine[primary];

	for (EACH_NODE(i, d)) {
		struct right *r = &d->right[i];
		bool is_known;

		if (i == primary) {
			r->has_lost = has_quorum_without(d, i) ||
				      (r->has_lost && p->view.members != machines_ring(d, i));
			r->was_primary = true;
			r->known_wait = nullptr;
			r->now = !r->has_lost;
			continue;
		}
		if (is_successor(d, primary, i))
			r->now = true;
		else if ((p->view.members & bit_of(i)) == 0)
			r->now = false;
		r->was_primary = r->after_boot = false;
		r->known_wait = nullptr;
		/* A record that cannot be removed would let both nodes start alone. */
		if ((d->commits.stale & bit_of(primary)) != 0)
			r->known_wait = "a standby waits: the disk of its primary was read-only";
		/* The arbiter must know of such a standby, and of its primary. */
		is_known = track(d, &r->reach_ms,
				 machines_use_arbiter(d, i) &&
					 (d->commits.shown & bit_of(primary)) != 0 &&
					 (p->view.members & bit_of(i)) != 0) >= SETTLED_MS;
		r->after_wait = r->now && (r->after_wait || is_known);
	}
}

/* With a qnetd, a node must have had the time to record that it is the last one. */
static void follow_last(struct data *d, uint32_t i)
{
	const struct machine *m = &d->machine[i];
	struct right *r = &d->right[i];
	uint32_t others = m->view.members & ~bit_of(i);
	bool serves_alone = others == 0 && r->now && m->role == ROLE_PRIMARY &&
			    pacemaker_may_promote(d, i);
	bool peer_has_stopped = others != 0 && r->was_primary &&
				r->quiet_ms + RECORDED_MS <= m->role_ms &&
				(others & machines_with(d, PACEMAKER_HELD)) == 0 &&
				machines_ring(d, i) == m->view.members &&
				has(d, 1 - i, NO_PACEMAKER) && !has(d, 1 - i, ISOLATED) &&
				!has(d, i, ISOLATED) && d->machine[1 - i].unable == UNABLE_STOPPED;
	bool can_record = m->view.daemon && !has(d, i, READ_ONLY) && r->quiet_ms <= m->pacemaker_ms;

	if ((others & machines_with(d, PACEMAKER_STARTED)) != 0) {
		r->after_boot = false;
		r->peer_is_joining = (m->may_run & others) == 0;
	}
	/* Pacemaker does not fence a node that it loses during the join. */
	can_record = can_record && !r->peer_is_joining;
	if (track(d, &r->last_ms, (serves_alone || peer_has_stopped) && can_record) >= RECORDED_MS)
		r->after_boot = true;
}

/* Then no slot shows whether another member is promoted. */
static bool steps_back_unheard(const struct data *d, uint32_t i)
{
	const struct machine *m = &d->machine[i];

	if (m->others_running == 0 || m->role == ROLE_PRIMARY)
		return false;
	for (EACH_NODE(k, d))
		if ((m->view.members & bit_of(k)) != 0 &&
		    d->now_ms < d->commits.mute_ms[k] + SETTLED_MS)
			return true;
	return false;
}

/* The previous release leaves no heir. */
static void follow_upgrade(struct data *d, uint32_t i)
{
	const struct machine *m = &d->machine[i];
	struct right *r = &d->right[i];
	bool meets = m->view.daemon && !m->view.is_previous &&
		     (m->view.members == bit_of(i) || machines_can_talk(d, 0, 1));

	r->is_unmet |= r->was_previous && !m->view.is_previous;
	r->was_previous = m->view.is_previous;
	if (r->is_unmet && !m->view.quorate)
		r->known_wait = "a node waits: its peer was lost during the upgrade";
	if (track(d, &r->meets_ms, meets) >= HELLO_MS)
		r->is_unmet = false;
}

static void follow_node(struct data *d, uint32_t i)
{
	const struct machine *m = &d->machine[i];
	struct right *r = &d->right[i];
	bool is_blind = !m->view.quorate &&
			!(r->was_primary && d->fences_first && r->quiet_ms <= m->role_ms);

	/* Its peer can then be promoted unseen. */
	if (host_has_qnetd &&
	    (!m->view.corosync || (!m->view.quorate && m->pacemaker != PACEMAKER_JOINED)))
		r->was_primary = false;
	if (host_has_qnetd && m->quorum == bit_of(i) && machines_reach_arbiter(d, i))
		r->holds_ms = d->now_ms + LEASE_MS;
	if (host_has_qnetd)
		follow_last(d, i);
	else if (track(d, &r->last_ms,
		       m->role == ROLE_PRIMARY && machines_use_arbiter(d, i) && m->view.has_vote) >=
		 SETTLED_MS)
		r->after_boot = true;
	/* The last primary has waited five minutes for its member, and then fenced it. */
	if (host_has_qnetd && i == d->last_primary && m->view.members == machines_all(d) &&
	    !d->machine[1 - i].on && m->may_run == bit_of(i) && r->quiet_ms <= m->pacemaker_ms &&
	    !has(d, i, READ_ONLY))
		r->now = true;
	if (m->pacemaker != PACEMAKER_JOINED)
		r->now = false;
	if (m->pacemaker == PACEMAKER_STOPPING ||
	    track(d, &r->away_ms, !m->on && d->machine[d->last_primary].on) > TOGETHER_MS)
		r->after_wait = false;
	if (track(d, &r->blind_ms, is_blind) > BLIND_MS && host_has_qnetd)
		r->now = false;
	if (!host_has_qnetd && steps_back_unheard(d, i)) {
		r->after_boot = false;
		r->after_wait &= r->now;
	}
	if (host_has_qnetd)
		follow_upgrade(d, i);
	if (has_quorum_without(d, i) && m->role != ROLE_PRIMARY)
		r->was_primary = false;
	if (has_quorum_without(d, i) || is_in_contest(d, i))
		r->now = r->after_boot = r->after_wait = false;
}

static void blame_wait(struct data *d, uint32_t i, const char *why)
{
	if (d->right[i].known_wait != nullptr)
		d->known_fault = d->right[i].known_wait;
	else
		data_blame(d, "a node waits needlessly: node %u %s", i + 1, why);
}

static void judge_node(struct data *d, uint32_t i)
{
	const struct machine *m = &d->machine[i];
	struct right *r = &d->right[i];
	uint32_t partition = 0;
	bool is_able = m->pacemaker >= PACEMAKER_HELD && m->pacemaker != PACEMAKER_STOPPING &&
		       machines_reach_arbiter(d, i) && !has(d, 0, NO_FENCING) &&
		       pacemaker_primaries(d) == 0;
	bool has_right = r->now || (r->after_boot && !d->has_previous);
	bool may_wait = r->after_wait && !host_has_qnetd && !d->has_previous;

	for (EACH_NODE(k, d))
		partition |= machines_can_talk(d, i, k) ? bit_of(k) : 0;
	if (partition != r->partition || (partition != machines_all(d) && d->nodes > 2))
		is_able = false;
	r->partition = partition;
	/* A wait for a member with newer commits is not needless. */
	may_wait = may_wait && !commits_are_newer(d, partition, i);
	if (track(d, &r->ready_ms,
		  is_able && has_right && (partition & ~machines_with(d, PACEMAKER_HELD)) == 0) >
	    PATIENCE_MS)
		blame_wait(d, i, "has the newest data");
	if (track(d, &r->able_ms, is_able && (has_right || may_wait)) > LONG_WAIT_MS)
		blame_wait(d, i, "has waited for five minutes");
	if (track(d, &r->behind_ms,
		  m->pacemaker == PACEMAKER_HELD && m->view.quorate && m->view.daemon &&
			  (partition & machines_with(d, PACEMAKER_STARTED)) != 0) > JOINING_MS)
		data_blame(d, "a node waits needlessly: node %u is held beside a Pacemaker", i + 1);
}

/* With a qnetd, the primary gives up a standby that returns from a power cut without Pacemaker. */
static void judge_late_standby(struct data *d, uint32_t i)
{
	const struct machine *m = &d->machine[i], *peer = &d->machine[1 - i];
	struct right *r = &d->right[i];
	bool is_quiet = d->now_ms >= r->quiet_ms && machines_ring(d, i) == machines_all(d) &&
			machines_can_talk(d, 0, 1) && !d->has_previous;
	bool leads = is_quiet && m->role == ROLE_PRIMARY && m->pacemaker == PACEMAKER_JOINED &&
		     !has(d, i, READ_ONLY) && !has(d, 1 - i, READ_ONLY);
	uint64_t leads_ms = track(d, &r->leads_ms, leads);

	if (m->role == ROLE_PRIMARY || peer->pacemaker >= PACEMAKER_STARTED)
		r->is_ahead = leads_ms >= RECORDED_MS;
	if (track(d, &r->late_ms, r->is_ahead && is_quiet && m->pacemaker == PACEMAKER_HELD) >
	    LONG_WAIT_MS)
		blame_wait(d, i, "has waited five minutes for its standby");
}

static void judge_whole_cluster(struct data *d)
{
	bool is_ready = machines_with(d, PACEMAKER_HELD) == machines_all(d) &&
			machines_with(d, PACEMAKER_STOPPING) == 0 && !has(d, 0, NO_FENCING);

	for (EACH_NODE(i, d))
		is_ready = is_ready && machines_can_talk(d, 0, i) && machines_reach_arbiter(d, i);
	if (track(d, &d->whole_ms, is_ready && pacemaker_primaries(d) == 0) > PATIENCE_MS)
		data_blame(d, "a node waits needlessly: all nodes are up");
}

void waits_run(struct data *d)
{
	bool is_disturbed = false;

	for (EACH_NODE(i, d))
		is_disturbed |= has(d, i, NO_BRIDGE) || has(d, i, NO_DAEMON);
	for (EACH_NODE(i, d)) {
		if (is_disturbed)
			d->right[i].quiet_ms = d->now_ms + SECOND_MS;
		if (d->machine[i].role == ROLE_PRIMARY)
			follow_primary(d, i);
	}
	for (EACH_NODE(i, d)) {
		follow_node(d, i);
		judge_node(d, i);
		if (host_has_qnetd)
			judge_late_standby(d, i);
	}
	judge_whole_cluster(d);
}
