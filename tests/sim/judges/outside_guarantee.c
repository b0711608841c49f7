/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: which counted votes S1 leaves to fencing and watchdogs (safety.md, Limits), judged from
 * what happened to nodes, clocks and disks.
 */
#include "rules/timing.h"
#include "tests/sim/judges/margins.h"
#include "tests/sim/world/world.h"

enum {
	/* A voter that goes on again reports its ring and polls, which takes a little more than
	 * poll_ms each. So it gets this many times poll_ms to correct its vote. */
	CATCH_UP_POLLS = 3,
	/* A voter that started while corosync hung tries to connect at least every 200 ms. */
	VOTER_CONNECT_MS = 250,
};

const char *const outside_text[OUTSIDE_COUNT] = {
	[OUTSIDE_FROZEN] = "frozen node",
	[OUTSIDE_POLL_LATE] = "poll held up beyond H + P",
	[OUTSIDE_ARMED_AGAIN] = "timer armed again, voter dead or its call hangs",
	[OUTSIDE_RELOADED] = "longer times reloaded, daemon dead",
	[OUTSIDE_CHECK_TIME] = "check time in a ring that came without a lost token, daemon dead",
	[OUTSIDE_FORGOTTEN] = "no running daemon saw what the disk lost",
	[OUTSIDE_OLD_YES] = "queued yes, voter held up or next ring late",
	[OUTSIDE_RESTORED] = "snapshot with memory",
};

/* Is the lease of a daemon that was restarted at that time still running? */
static bool within_lease(const struct world *w, const struct node *n, uint64_t started_at)
{
	return w->now < started_at + record_late_ms(w, n) * LONGEST_LEASE_US_PER_MS;
}

/* Its voter was started a moment ago, and may use the lease of a restarted daemon. */
static bool has_restart_lease(const struct world *w, const struct node *n)
{
	return RECORD_MOST(w, n, read_ms) == 0 || within_lease(w, n, n->voter.started_at);
}

/* Until when the other nodes expect this yes to count. The counted time in its slot may be shorter
 * than that of its corosync. */
static uint64_t published_until(const struct world *w, const struct node *n)
{
	const struct blob *last = record_last(w, n);
	uint64_t until = n->vq.d_until, shown = until;

	if (last != nullptr)
		shown = n->vq.poll_at + clock_span_us(n, last->slot.timings.counted_ms);
	return shown < until ? shown : until;
}

/* Its daemon was dead when the timer was armed again, or started after the counted time. It may
 * use the lease of a restarted daemon. A ring that forms meanwhile does not prolong this. */
static bool just_back(const struct world *w, const struct node *n)
{
	return (n->voter.started_at > n->vq.ring_at ||
		n->voter.started_at + n->vq.stood_us > published_until(w, n)) &&
	       has_restart_lease(w, n);
}

/* The same, but its decider has been restarted since, and has the lease of a restarted daemon once
 * more. Nothing was polled in this ring, so votequorum's timer still ends the yes. */
static bool back_again(const struct world *w, const struct node *n)
{
	return n->voter.started_at > n->vq.ring_at && n->history.started_at > n->voter.started_at &&
	       within_lease(w, n, n->history.started_at);
}

/* The yes that counts was polled by the predecessor of its voter, and corosync took it when that
 * one had ended. */
static bool polled_by_predecessor(const struct world *w, const struct node *n)
{
	return n->voter.started_at > n->vq.poll_at && has_restart_lease(w, n);
}

/* Its voter stood still when the timer was armed again, and has not caught up yet. */
static bool just_on(const struct world *w, const struct node *n)
{
	return n->voter.on_at > n->vq.ring_at &&
	       w->now < n->voter.on_at + w->policy.poll_ms * MS * CATCH_UP_POLLS;
}

/* Its daemon is back, but the decider stands still and has published nothing for this corosync. So
 * the voter does not know what to poll. */
static bool decider_silent(const struct node *n)
{
	return !proc_runs(n, PROC_DECIDER) && n->voter.page.host_life != n->vq.life;
}

/* A call into corosync hangs, so its voter polls nothing. Or the timer still runs that was armed
 * meanwhile. */
static bool hung(const struct world *w, const struct node *n)
{
	return w->now <= n->voter.hung_until ||
	       (n->proc[PROC_VOTER].alive && n->voter.vs.host_life == 0 &&
		n->voter.started_at < n->voter.ipc_hang_until &&
		w->now < n->voter.ipc_hang_until + VOTER_CONNECT_MS * MS) ||
	       (n->voter.poll_marked &&
		w->now >
			n->voter.poll_mark_us + (uint64_t)w->policy.poll_ms * SLOW_CLOCK_US_PER_MS);
}

/* Its clock stood still, and most arbiters have not shown it what was decided since. */
bool outside_unsighted(const struct world *w, const struct node *n)
{
	uint32_t blind = 0;

	for (uint32_t s = 0; s < w->arbiters; s++)
		blind += n->vq.blind[s] != SIGHTED;
	return 2 * blind >= w->arbiters;
}

/* The node goes on. If its clock stood still, it may vote for what was left of its lease: at most
 * that of the round which was under way. If it stands still again before it has read what was
 * decided meanwhile, it has the rest of that time afterwards. */
void outside_thawed(const struct world *w, struct node *n)
{
	struct vq *v = &n->vq;
	uint64_t ms = w->policy.token_ms + w->policy.consensus_ms, until = 0;

	if (outside_unsighted(w, n) && n->clock.still_at < v->thawed_until)
		until = v->thawed_until + (w->now - n->clock.still_at);
	v->thawed_at = w->now;
	v->stood_us += clock_stood_us(w, n);
	v->paused = n->clock.still == STILL_PAUSED || until != 0;
	if (n->clock.still == STILL_PAUSED) {
		for (uint32_t s = 0; s < w->arbiters; s++)
			v->blind[s] = BLIND;
		ms = record_late_ms(w, n) * LONGEST_LEASE_US_PER_MS / MS +
		     CATCH_UP_POLLS * (uint64_t)n->conf.poll_ms;
	}
	v->thawed_until = w->now + ms * MS;
	if (v->thawed_until < until)
		v->thawed_until = until;
}

/* The node has read a round that it began since then, so it knows what was decided meanwhile. It
 * needs another one to accept that. */
void outside_sighted(const struct world *w, struct node *n, uint32_t arbiter)
{
	struct vq *v = &n->vq;
	uint64_t until = w->now + n->conf.poll_ms * MS * CATCH_UP_POLLS;
	bool before = outside_unsighted(w, n);

	v->blind[arbiter] = v->blind[arbiter] == BLIND_WROTE ? BLIND_READ : SIGHTED;
	if (!before || outside_unsighted(w, n))
		return;
	v->thawed_at = w->now;
	if (v->thawed_until > until)
		v->thawed_until = until;
}

bool outside_blind(const struct world *w, const struct node *n)
{
	return w->now < n->vq.thawed_until && outside_unsighted(w, n);
}

/* No process of this node saw the content that a disk has lost. It uses the lease of its
 * predecessor or what is there now, while other nodes may rely on the lost content for a
 * takeover time. */
bool outside_forgetful(const struct world *w, const struct node *n)
{
	if (!w->corruption.any)
		return false;
	for (uint32_t s = 0; s < w->arbiters; s++) {
		uint64_t at = n->record[s].corrupted_at;

		if (at != 0 && w->now < at + w->takeover_ms * MS)
			return true;
	}
	return n->history.published_by != n->incarnation;
}

/* A yes has come back from votequorum's queue. Only a voter that has run ever since ends it. The
 * other nodes wait only for a poll that was in time, and for one change of the ring. */
static bool old_yes_unguarded(const struct world *w, const struct node *n)
{
	struct policy p = config_policy(w, n);
	uint64_t sent_at = n->vq.old_yes_at;

	return n->vq.old_yes_late || !proc_runs(n, PROC_VOTER) || n->voter.started_at > sent_at ||
	       n->voter.on_at > sent_at || hung(w, n) ||
	       w->now > sent_at + (timing_detection_ms(&p) + p.sync_timeout_ms + p.timeout_ms) * MS;
}

/* A slot shows the check time from the loss of the token on. A node that joins or leaves makes a
 * ring without that warning. */
static bool waits_for_checks_unwarned(const struct world *w, const struct node *n)
{
	return n->vq.wait && n->conf.extras.wait_ms != 0 && !n->vq.waits_long &&
	       n->vq.ring_at < n->announced.settled_at + w->policy.consensus_ms * MS;
}

/* These cases are the limits of S1, and there are no others. */
enum outside outside_guarantee(const struct world *w, const struct node *n)
{
	const struct vq *v = &n->vq;
	const struct blob *last = record_last(w, n);
	bool dead = !n->proc[PROC_VOTER].alive || n->proc[PROC_VOTER].stopped || just_back(w, n) ||
		    just_on(w, n);

	if (v->frozen || w->now < v->thawed_until)
		return OUTSIDE_FROZEN;
	if (v->old_yes_at != 0)
		return old_yes_unguarded(w, n) ? OUTSIDE_OLD_YES : GUARANTEED;
	/* Votequorum's timer stood still for so long, or the lease did. */
	if (w->now <= v->d_until && w->now + v->stood_us > v->d_until &&
	    (dead || hung(w, n) || (n->voter.poll.active && n->voter.poll.answer == ANSWER_NO)))
		return OUTSIDE_FROZEN;
	/* The node takes this yes back as soon as it can. */
	if ((v->late || v->overdue) && (dead || polled_by_predecessor(w, n) || decider_silent(n) ||
					hung(w, n) || n->voter.poll.active))
		return OUTSIDE_POLL_LATE;
	if (v->rings_since_poll >= 2 && w->now > v->d_until &&
	    (dead || back_again(w, n) || hung(w, n)))
		return OUTSIDE_ARMED_AGAIN;
	/* Corosync reloaded longer times, or armed its timer with them, and no daemon could
	 * publish them. */
	if ((dead || hung(w, n)) && last != nullptr &&
	    (last->slot.timings.counted_ms < n->conf.timeout_ms + n->conf.sync_timeout_ms ||
	     last->slot.timings.counted_ms < v->armed_counted_ms))
		return OUTSIDE_RELOADED;
	if ((dead || hung(w, n)) && waits_for_checks_unwarned(w, n))
		return OUTSIDE_CHECK_TIME;
	return outside_forgetful(w, n) || w->starts.reused ? OUTSIDE_FORGOTTEN : GUARANTEED;
}
