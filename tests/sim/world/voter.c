/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the voter process. What it polls is decided by the production code in rules/vote.c. */
#include <string.h>

#include "base/check.h"
#include "tests/sim/world/world.h"

static void poll_send(struct world *w, struct node *n)
{
	uint64_t at = w->now + latency_ipc(w);

	n->voter.poll.handling = true;
	if (n->voter.ipc_hang_until > at)
		at = n->voter.ipc_hang_until + rng_below(&w->rng, 200);
	queue_push(w, at, EV_POLL_HANDLE, n->index, n->vq.epoch, n->vq.life);
}

static void poll_begin(struct world *w, struct node *n, enum answer answer, bool forced)
{
	struct poll *p = &n->voter.poll;
	uint64_t pause = w->story ? 10 : rng_below(&w->rng, 30);

	/* The process can be held up between its check and the call. */
	if (!w->plan.calm && w->jitter_class > 0 && rng_below(&w->rng, 4000) < w->jitter_class)
		pause = rng_below(&w->rng, (uint64_t)w->policy.poll_ms * 1500);
	p->active = true;
	p->send_due = p->return_due = p->handling = p->handle_due = false;
	p->ring = n->voter.vs.ring;
	p->ahead = false;
	p->answer = answer;
	p->forced = forced;
	p->turning_on = vote_turning_on(&n->voter.vs);
	p->ok = false;
	p->generation = n->voter.page.generation;
	p->until_ms = n->voter.page.until_ms;
	p->start_us = w->now;
	p->start_ms = clock_local_ms(w, n);
	n->voter.poll_marked = true;
	n->voter.poll_mark_us = w->now;
	if (pause < 30)
		poll_send(w, n);
	else
		queue_push(w, w->now + pause, EV_POLL_SEND, n->index, n->proc[PROC_VOTER].epoch, 0);
}

/* The voter polls for the expected ring again and again. This is the first poll that corosync can
 * take. */
void voter_poll_ahead(struct world *w, struct node *n)
{
	const struct ring_id *id = &w->net.ring[n->vq.ring].id;
	struct ring_id expected;

	if (!proc_runs(n, PROC_VOTER) || n->voter.poll.active || n->voter.orphan ||
	    n->voter.vs.host_life != n->vq.life ||
	    !vote_ahead(&n->voter.page, &n->voter.vs, clock_local_ms(w, n), &expected) ||
	    !ring_same(&expected, id))
		return;
	TRACE(w, "node %u: polls yes ahead", n->id);
	w->cover[COVER_POLLED_AHEAD]++;
	poll_begin(w, n, ANSWER_YES, false);
	n->voter.poll.ring = *id;
	n->voter.poll.ahead = true;
}

void voter_poll_handled(struct world *w, struct node *n, const struct ev *e)
{
	struct poll *p = &n->voter.poll;

	if (!p->active || !p->handling)
		return;
	if (n->vq.epoch == e->epoch && n->vq.frozen) {
		p->handle_due = true;
		return;
	}
	p->handling = false;
	if (n->vq.epoch == e->epoch) {
		bool cast = n->vq.cast;

		p->ok = vq_poll(w, n, &p->ring, p->answer == ANSWER_YES);
		if (w->digesting)
			digest_poll(w, n, p);
		if (p->ok)
			check_poll(w, n, p->answer == ANSWER_YES, p->start_us);
		check_counts(w);
		if (!cast && n->vq.cast && !n->vq.sync)
			fault_turned_on(w, n);
	}
	queue_push(w, w->now + latency_ipc(w), EV_POLL_RETURN, n->index, n->proc[PROC_VOTER].epoch,
		   0);
}

static void poll_report(struct world *w, struct node *n, bool ok)
{
	struct event e;

	e.type = EVENT_POLL_DONE;
	e.arbiter_index = 0;
	e.u.poll.generation = n->voter.poll.generation;
	e.u.poll.ahead = n->voter.poll.ahead;
	e.u.poll.turning_on = n->voter.poll.turning_on;
	e.u.poll.ring = n->voter.poll.ring;
	e.u.poll.answer = n->voter.poll.answer;
	e.u.poll.ok = ok;
	e.u.poll.start_ms = n->voter.poll.start_ms;
	e.u.poll.end_ms = clock_local_ms(w, n);
	decider_post(w, n, &e, CHANNEL_POLL);
}

void voter_poll_over(struct world *w, struct node *n)
{
	n->voter.poll.active = false;
	n->voter.poll_marked = false;
	for (uint32_t s = 0; s < w->arbiters; s++)
		worker_release_held(w, &n->worker[s]);
}

static void voter_exit(struct world *w, struct node *n)
{
	n->proc[PROC_VOTER].alive = false;
	n->proc[PROC_VOTER].epoch++;
	n->voter.orphan = false;
	if (n->voter.left && n->voter.vs.host_life != 0 && n->vq.up &&
	    n->vq.life == n->voter.vs.host_life && !n->vq.sync && totem_ring_intact(w, n->vq.ring))
		vq_unregister(w, n);
	n->voter.left = false;
}

static void voter_read_changes(struct world *w, struct node *n);

static void poll_return(struct world *w, struct node *n)
{
	struct poll *p = &n->voter.poll;
	bool yes = p->answer == ANSWER_YES && p->ok;
	uint64_t end_ms = clock_local_ms(w, n);

	if (!p->active)
		return;
	if (w->now > p->start_us + (uint64_t)w->policy.poll_ms * 1010)
		n->voter.hung_until = n->vq.timer_at;
	if (yes)
		vote_yes_returned(&n->voter.page, &n->voter.vs, p->start_ms, end_ms);
	p->turning_on = vote_turning_on(&n->voter.vs);
	n->voter.vs.polled = p->ok;
	n->voter.vs.polled_generation = p->generation;
	n->voter.vs.polled_answer = p->answer;
	n->voter.vs.polled_ms = p->start_ms;
	n->voter.vs.forced_no = p->forced;
	poll_report(w, n, p->ok);
	voter_poll_over(w, n);
	if (n->voter.orphan) {
		if (p->forced && p->answer == ANSWER_NO)
			voter_exit(w, n);
		else
			voter_wake(w, n);
		return;
	}
	w->cover[COVER_POLL_OVERRAN] += yes && end_ms - p->start_ms > n->voter.page.poll_ms;
	if (yes && vote_overran(&n->voter.page, end_ms)) {
		poll_begin(w, n, ANSWER_NO, true);
		return;
	}
	if (!p->ok) {
		n->voter.wake_at = w->now + 20 * MS;
		queue_push(w, n->voter.wake_at, EV_VOTER_WAKE, n->index, n->proc[PROC_VOTER].epoch,
			   1);
	}
	if (n->voter.notify_due) {
		n->voter.notify_due = false;
		voter_read_changes(w, n);
	} else if (p->ok) {
		voter_wake(w, n);
	}
}

void voter_probe_back(struct world *w, struct node *n, uint64_t sent_at)
{
	if (n->voter.probe_at == 0 || sent_at < n->voter.probe_at)
		return;
	n->voter.probe_back_at = w->now;
	queue_push(w, w->now + latency_ipc(w), EV_VOTER_WAKE, n->index, n->proc[PROC_VOTER].epoch,
		   0);
}

static enum ring_test ring_test(struct world *w, struct node *n)
{
	struct voter *v = &n->voter;
	bool fresh = v->probe_back_at != 0 && w->now <= v->probe_back_at + 20 * MS;

	if (n->vq.life != v->vs.host_life || (v->probe_at != 0 && v->probe_back_at == 0))
		return RING_TEST_WAIT;
	v->probe_at = v->probe_back_at = 0;
	if (n->vq.sync)
		return RING_TEST_SYNC;
	if (fresh)
		return RING_TEST_PASSED;
	v->probe_at = w->now;
	vq_probe(w, n);
	return RING_TEST_WAIT;
}

static struct voter_order voter_order(struct world *w, struct node *n)
{
	const struct publication *p = &n->voter.page;
	struct voter_state *s = &n->voter.vs;
	uint64_t now_ms = clock_local_ms(w, n);
	struct voter_order o;

	if (vote_awaits_test(s) && ring_test(w, n) == RING_TEST_PASSED)
		vote_confirmed(s);
	o = vote_next_poll(p, s, now_ms);
	if (o.answer != ANSWER_YES || n->vq.cast)
		s->asks_cover = false;
	else
		o = vote_turn_on(p, s,
				 vote_needs_test(p, s, now_ms) ? ring_test(w, n) : RING_TEST_WAIT,
				 now_ms);
	if (vote_awaits_test(s) && n->voter.probe_at == 0 && o.again_ms > now_ms + 20)
		o.again_ms = now_ms + 20;
	return o;
}

static bool leaves_its_yes(const struct node *n)
{
	return n->conf.extras.grace_ms != 0 && !n->voter.left &&
	       vote_may_be_left(&n->voter.page, &n->voter.vs);
}

void voter_wake(struct world *w, struct node *n)
{
	struct voter_order o;
	uint64_t at;

	if (!proc_runs(n, PROC_VOTER) || n->voter.poll.active)
		return;
	if (n->voter.orphan) {
		if (n->voter.vs.host_life != 0 && n->voter.vs.registered &&
		    !ring_none(&n->voter.vs.ring) && !leaves_its_yes(n))
			poll_begin(w, n, ANSWER_NO, true);
		else
			voter_exit(w, n);
		return;
	}
	o = voter_order(w, n);
	if (o.answer != ANSWER_SILENT) {
		poll_begin(w, n, o.answer, o.forced_no);
		return;
	}
	at = clock_global_us(n, o.again_ms);
	if (at < w->now + 500)
		at = w->now + 500;
	if (n->voter.wake_at > w->now && n->voter.wake_at <= at)
		return;
	n->voter.wake_at = at;
	queue_push(w, at + latency_ipc(w) - 20, EV_VOTER_WAKE, n->index, n->proc[PROC_VOTER].epoch,
		   1);
}

/* Something at votequorum changed: the voter will see it. */
void voter_notify(struct world *w, struct node *n)
{
	if (!n->proc[PROC_VOTER].alive || n->voter.notify_sent)
		return;
	n->voter.notify_sent = true;
	queue_push(w, w->now + latency_ipc(w), EV_VOTER_NOTIFY, n->index, n->proc[PROC_VOTER].epoch,
		   0);
}

/* The corosync that reported this has ended. */
static void forget(struct node *n)
{
	memset(&n->voter.known, 0, sizeof(n->voter.known));
	n->voter.known.ring = -1;
}

static void voter_lost_corosync(struct world *w, struct node *n)
{
	memset(&n->voter.vs, 0, sizeof(n->voter.vs));
	forget(n);
	decider_wake(w, n);
	queue_push(w, w->now + 20 * MS, EV_VOTER_CONNECT, n->index, n->proc[PROC_VOTER].epoch, 0);
}

static void voter_read_changes(struct world *w, struct node *n)
{
	struct vq *v = &n->vq;
	struct known *known = &n->voter.known;
	uint64_t peers = (known->peers_registered ^ v->peers_registered) & ~slot_bit(n->index);

	if (n->voter.vs.host_life == 0 || v->frozen)
		return;
	if (!v->up || v->life != n->voter.vs.host_life) {
		voter_lost_corosync(w, n);
		return;
	}
	if (v->ring >= 0 && !ring_same(&n->voter.vs.ring, &w->net.ring[v->ring].id)) {
		n->voter.vs.ring = w->net.ring[v->ring].id;
		n->voter.vs.members = totem_members(w, w->net.ring[v->ring].members);
		n->voter.vs.polled = false;
		n->voter.probe_at = n->voter.probe_back_at = 0;
	}
	if (v->ring >= 0 && known->ring != v->ring) {
		known->ring = v->ring;
		decider_wake(w, n);
		fencing_ring(w, n, w->net.ring[v->ring].members);
	}
	if (known->registered != v->registered)
		decider_wake(w, n);
	n->voter.vs.registered = known->registered = v->registered;
	for (uint8_t i = slot_first(peers); i < NODES_MAX; i = slot_next(peers, i))
		decider_wake(w, n);
	known->peers_registered = v->peers_registered;
	decider_flush_hello(w, n);
	if (known->quorate != v->notified) {
		known->quorate = v->notified;
		n->voter.vs.polled = false; /* an old message may have replaced the last poll */
		decider_wake(w, n);
	}
	voter_wake(w, n);
}

static void voter_connect(struct world *w, struct node *n)
{
	if (n->voter.vs.host_life != 0)
		return;
	if (!n->vq.up || n->vq.frozen || n->voter.ipc_hang_until > w->now ||
	    (n->voter.poll.active && n->voter.poll.handling)) {
		if (!n->vq.up && n->voter.known.life != 0)
			voter_lost_corosync(w, n);
		else
			queue_push(w,
				   w->now + (w->story ? 100 * MS
						      : rng_range(&w->rng, 20 * MS, 200 * MS)),
				   EV_VOTER_CONNECT, n->index, n->proc[PROC_VOTER].epoch, 0);
		if (!n->vq.up && n->voter.poll.active)
			voter_poll_over(w, n);
		return;
	}
	/* A predecessor was killed during its poll. A yes may have been taken. A "no" proves
	 * nothing. */
	if (n->voter.poll.active) {
		if (n->voter.poll_marked)
			poll_report(w, n, n->voter.poll.answer == ANSWER_YES);
		voter_poll_over(w, n);
	}
	memset(&n->voter.vs, 0, sizeof(n->voter.vs));
	n->voter.probe_at = n->voter.probe_back_at = 0;
	n->voter.vs.host_life = n->vq.life;
	n->voter.vs.unguided_ms = vote_unguided_ms(clock_local_us(n, n->voter.started_at) / 1000,
						   n->conf.hold_ms, clock_local_ms(w, n),
						   n->conf.poll_ms);
	if (n->voter.started_at < n->voter.ipc_hang_until)
		n->voter.on_at = w->now;
	if (n->voter.known.life != n->vq.life) {
		forget(n);
		n->voter.known.life = n->vq.life;
		decider_wake(w, n);
	}
	if (!n->vq.registered)
		vq_register(w, n);
	voter_read_changes(w, n);
}

void voter_start(struct world *w, struct node *n)
{
	if (n->proc[PROC_VOTER].alive || !proc_runs(n, PROC_SUPERVISOR))
		return;
	n->proc[PROC_VOTER].alive = true;
	n->proc[PROC_VOTER].stopped = false;
	n->proc[PROC_VOTER].epoch++;
	n->voter.started_at = w->now;
	n->voter.orphan = n->voter.left = n->voter.notify_sent = n->voter.notify_due =
		n->voter.connect_due = false;
	n->voter.poll.send_due = n->voter.poll.return_due = false;
	n->voter.wake_at = 0;
	memset(&n->voter.vs, 0, sizeof(n->voter.vs));
	queue_push(w, w->now + (w->story ? MS : rng_range(&w->rng, 500, 4 * MS)), EV_VOTER_CONNECT,
		   n->index, n->proc[PROC_VOTER].epoch, 0);
}

void voter_continue(struct world *w, struct node *n)
{
	uint32_t epoch = n->proc[PROC_VOTER].epoch;

	n->voter.on_at = w->now;
	if (n->voter.poll.send_due) {
		n->voter.poll.send_due = false;
		poll_send(w, n);
	}
	if (n->voter.connect_due) {
		n->voter.connect_due = false;
		voter_connect(w, n);
	}
	if (n->voter.poll.return_due) {
		n->voter.poll.return_due = false;
		poll_return(w, n);
	}
	if (n->proc[PROC_VOTER].epoch == epoch && n->voter.notify_due && !n->voter.poll.active) {
		n->voter.notify_due = false;
		voter_read_changes(w, n);
	}
	voter_wake(w, n);
}

void voter_event(struct world *w, struct node *n, const struct ev *e)
{
	bool stopped = n->proc[PROC_VOTER].stopped;

	if (n->proc[PROC_VOTER].epoch != e->epoch || !n->proc[PROC_VOTER].alive)
		return;
	switch ((enum ev_kind)e->kind) {
	case EV_VOTER_CONNECT:
		n->voter.connect_due = stopped;
		if (!stopped)
			voter_connect(w, n);
		break;
	case EV_VOTER_NOTIFY:
		n->voter.notify_sent = false;
		/* The voter has one thread. It sees changes only after its poll has returned. */
		n->voter.notify_due = stopped || n->voter.poll.active;
		if (!n->voter.notify_due)
			voter_read_changes(w, n);
		break;
	case EV_VOTER_WAKE:
		if (e->arg == 1)
			n->voter.wake_at = 0;
		voter_wake(w, n);
		break;
	case EV_POLL_SEND:
		n->voter.poll.send_due = stopped;
		if (!stopped)
			poll_send(w, n);
		break;
	case EV_POLL_RETURN:
		n->voter.poll.return_due = stopped;
		if (!stopped)
			poll_return(w, n);
		break;
	default:
		CHECK(false);
	}
}
