/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the daemon's processes on one node: their deaths, stops and starts. */
#include <string.h>

#include "base/check.h"
#include "tests/sim/world/world.h"

const char *const proc_name[PROCS_MAX] = {
	"decider",  "voter",	"worker",   "service",	"supervisor", "worker 2",
	"worker 3", "worker 4", "worker 5", "worker 6", "worker 7",
};

/* returns: how many processes the daemon of each node has. */
static uint32_t procs(const struct world *w)
{
	return PROC_COUNT + w->arbiters - 1;
}

/* returns: nullptr: p is not the process of an arbiter. */
static struct worker *worker_of(struct node *n, enum proc_id p)
{
	if (p == PROC_WORKER)
		return &n->worker[0];
	return p >= PROC_COUNT ? &n->worker[p - PROC_COUNT + 1] : nullptr;
}

bool proc_runs(const struct node *n, enum proc_id p)
{
	return n->proc[p].alive && !n->proc[p].stopped;
}

static uint64_t restart_delay(struct world *w)
{
	return w->story ? 10 * MS : rng_range(&w->rng, 2 * MS, 30 * MS);
}

static void supervisor_restart_dead(struct world *w, struct node *n)
{
	static const enum ev_kind start[] = { EV_DECIDER_START, EV_VOTER_START, EV_WORKER_START,
					      EV_SERVICE_START };

	if (!proc_runs(n, PROC_SUPERVISOR))
		return;
	for (uint32_t p = PROC_DECIDER; p <= PROC_SERVICE; p++)
		if (!n->proc[p].alive)
			queue_push(w, w->now + restart_delay(w), start[p], n->index,
				   n->proc[PROC_SUPERVISOR].epoch, 0);
	for (uint32_t s = 1; s < w->arbiters; s++)
		if (!n->proc[proc_worker(s)].alive)
			queue_push(w, w->now + restart_delay(w), EV_WORKER_START, n->index,
				   n->proc[PROC_SUPERVISOR].epoch, s);
}

void proc_worker_died(struct world *w, struct node *n)
{
	supervisor_restart_dead(w, n);
}

static void end_process(struct world *w, struct node *n, enum proc_id p)
{
	struct worker *k = worker_of(n, p);

	if (!n->proc[p].alive)
		return;
	if (k != nullptr) {
		n->proc[p].stopped = false;
		k->fresh = true;
		worker_kill(w, k);
		return;
	}
	n->proc[p].alive = n->proc[p].stopped = false;
	n->proc[p].epoch++;
	if (p == PROC_DECIDER) {
		decider_drop_inbox(w, n);
		for (uint32_t s = 0; s < w->arbiters; s++)
			worker_decider_gone(w, &n->worker[s]);
	}
	if (p == PROC_VOTER) {
		/* A poll that was not sent yet is never sent. Corosync may still take one that was
		 * sent. */
		n->voter.orphan = n->voter.left = false;
		if (n->voter.poll.active && !n->voter.poll.handling && !n->voter.poll.return_due)
			n->voter.poll.send_due = n->voter.poll.return_due = false;
	}
}

void proc_kill(struct world *w, struct node *n, enum proc_id p)
{
	if (!n->power || !n->proc[p].alive)
		return;
	TRACE(w, "node %u: %s killed", n->id, proc_name[p]);
	if (p == PROC_DECIDER)
		combined_killed(w, n, false);
	end_process(w, n, p);
	if (p == PROC_SUPERVISOR) {
		w->cover[COVER_SUPERVISOR_DIED]++;
		watchdog_unfed(w, n);
		watchdog_daemon_gone(n, false);
		queue_push(w, w->now + latency_ipc(w), EV_VOTER_ORPHAN, n->index, 0, 0);
	} else {
		supervisor_restart_dead(w, n);
	}
}

void proc_kill_all(struct world *w, struct node *n)
{
	TRACE(w, "node %u: all processes killed", n->id);
	combined_killed(w, n, true);
	watchdog_unfed(w, n);
	watchdog_daemon_gone(n, false);
	end_process(w, n, PROC_SUPERVISOR);
	for (uint32_t p = 0; p < procs(w); p++)
		end_process(w, n, (enum proc_id)p);
}

/* The supervisor has ended. All processes notice that and end. The voter polls "no" first. */
static void orphaned(struct world *w, struct node *n)
{
	if (n->proc[PROC_SUPERVISOR].alive)
		return;
	if (proc_runs(n, PROC_DECIDER))
		end_process(w, n, PROC_DECIDER);
	for (uint32_t s = 0; s < w->arbiters; s++)
		if (proc_runs(n, proc_worker(s)))
			end_process(w, n, proc_worker(s));
	if (proc_runs(n, PROC_SERVICE))
		end_process(w, n, PROC_SERVICE);
	if (n->proc[PROC_VOTER].alive)
		n->voter.orphan = true;
	voter_wake(w, n);
}

void proc_left(struct world *w, struct node *n)
{
	end_process(w, n, PROC_SUPERVISOR);
	w->cover[COVER_LEFT_ARMED] += n->dog.armed && !n->release->arb_unwatched(n->decider.arb);
	watchdog_daemon_gone(n, n->dog.held && n->release->arb_unwatched(n->decider.arb));
	n->voter.left = true;
	orphaned(w, n);
	if (n->shuts_down) {
		TRACE(w, "node %u: corosync stops", n->id);
		n->shuts_down = false;
		vq_stop(w, n, true);
		voter_notify(w, n);
	}
	if (w->plan.calm)
		queue_push(w, w->now + SEC / 2, EV_DAEMON_START, n->index, n->boot, 0);
}

static void worker_start(struct world *w, struct worker *k)
{
	if (k->proc->alive || !proc_runs(k->node, PROC_SUPERVISOR))
		return;
	k->proc->alive = true;
	k->proc->stopped = false;
	k->proc->epoch++;
	worker_run(w, k);
	decider_try_open(w, k);
}

/* Does a process of the old daemon hang in its kernel? */
static bool worker_hangs(const struct world *w, const struct node *n)
{
	bool hangs = false;

	for (uint32_t s = 0; s < w->arbiters; s++)
		hangs |= n->proc[proc_worker(s)].alive;
	return hangs;
}

void proc_start_daemon(struct world *w, struct node *n)
{
	if (!n->power || n->absent || n->proc[PROC_SUPERVISOR].alive)
		return;
	/* Nothing starts in a node that stands still. */
	if (n->vq.frozen) {
		queue_push(w, w->now + 100 * MS, EV_DAEMON_START, n->index, n->boot, 0);
		return;
	}
	/* The service manager ends the rest of the old daemon first. */
	for (uint32_t p = 0; p < procs(w); p++)
		end_process(w, n, (enum proc_id)p);
	if (worker_hangs(w, n)) {
		queue_push(w, w->now + 100 * MS, EV_DAEMON_START, n->index, n->boot, 0);
		return;
	}
	TRACE(w, "node %u: daemon starts", n->id);
	/* New shared memory: nothing is published, nothing is known. */
	memset(&n->voter.page, 0, sizeof(n->voter.page));
	memset(&n->voter.known, 0, sizeof(n->voter.known));
	n->voter.known.ring = -1;
	if (n->voter.poll.active && !n->voter.poll.handling)
		voter_poll_over(w, n);
	n->voter.poll_marked = false;
	for (uint32_t s = 0; s < w->arbiters; s++) {
		struct worker *k = &n->worker[s];

		k->hello_due = false;
		k->fresh = true;
		k->life = 0;
		link_daemon(k);
	}
	renewal_daemon(n);
	upgrade_at_restart(w, n);
	n->shuts_down = false;
	n->decider.kept_count = 0;
	n->proc[PROC_SUPERVISOR].alive = true;
	n->proc[PROC_SUPERVISOR].stopped = false;
	n->proc[PROC_SUPERVISOR].epoch++;
	supervisor_restart_dead(w, n);
}

void proc_leave(struct world *w, struct node *n)
{
	if (!proc_runs(n, PROC_DECIDER) || n->decider.feed.leaving)
		return;
	TRACE(w, "node %u: asked to leave", n->id);
	feed_leave(&n->decider.feed);
}

void proc_stop(struct world *w, struct node *n, enum proc_id p, uint64_t for_us)
{
	if (!n->proc[p].alive || n->proc[p].stopped)
		return;
	n->proc[p].stopped = true;
	if (for_us == NEVER)
		return; /* until the whole node is thawed */
	if (p == PROC_SUPERVISOR)
		watchdog_unfed(w, n);
	w->cover[COVER_PROC_STOPPED]++;
	TRACE(w, "node %u: %s stopped for %llu ms", n->id, proc_name[p],
	      (unsigned long long)(for_us / 1000));
	queue_push(w, w->now + for_us, EV_CONT, n->index, n->proc[p].epoch, p);
}

void proc_stop_all(struct world *w, struct node *n, uint64_t for_us)
{
	for (uint32_t p = 0; p < procs(w); p++)
		proc_stop(w, n, (enum proc_id)p, for_us);
}

void proc_cont(struct world *w, struct node *n, enum proc_id p)
{
	struct worker *k = worker_of(n, p);

	if (!n->proc[p].alive || !n->proc[p].stopped || n->vq.frozen)
		return;
	TRACE(w, "node %u: %s continues", n->id, proc_name[p]);
	n->proc[p].stopped = false;
	if (!n->proc[PROC_SUPERVISOR].alive) {
		queue_push(w, w->now + latency_ipc(w), EV_VOTER_ORPHAN, n->index, 0, 0);
	} else if (p == PROC_SUPERVISOR) {
		supervisor_restart_dead(w, n);
	}
	if (p == PROC_DECIDER)
		decider_continue(w, n);
	else if (p == PROC_VOTER)
		voter_continue(w, n);
	else if (k != nullptr)
		worker_run(w, k);
	else if (p == PROC_SERVICE)
		decider_flush_hello(w, n);
	for (uint32_t s = 0; s < w->arbiters; s++)
		decider_try_open(w, &n->worker[s]);
}

enum { CONT_NODE = 100 };

void proc_freeze(struct world *w, struct node *n, enum still still, uint64_t for_us)
{
	static const char *const what[] = { "frozen", "suspended", "paused" };

	if (!n->power || n->vq.frozen || !n->vq.up)
		return;
	combined_death(w, n);
	TRACE(w, "node %u: %s for %llu ms", n->id, what[still],
	      (unsigned long long)(for_us / 1000));
	for (uint32_t p = 0; p < procs(w); p++)
		proc_stop(w, n, (enum proc_id)p, NEVER);
	clock_stop(w, n, still);
	vq_freeze(w, n, true);
	if (for_us != NEVER)
		queue_push(w, w->now + for_us, EV_CONT, n->index, n->boot, CONT_NODE);
}

static void thaw(struct world *w, struct node *n)
{
	if (!n->power || !n->vq.frozen)
		return;
	TRACE(w, "node %u: thawed", n->id);
	clock_go(w, n);
	vq_freeze(w, n, false);
	if (n->voter.poll.active && n->voter.poll.handle_due) {
		n->voter.poll.handle_due = false;
		queue_push(w, w->now + latency_ipc(w), EV_POLL_HANDLE, n->index, n->vq.epoch, 0);
	}
	for (uint32_t p = procs(w); p > 0; p--)
		proc_cont(w, n, (enum proc_id)(p - 1));
	voter_notify(w, n);
}

static void boot(struct world *w, struct node *n)
{
	uint64_t cs = w->story ? SEC : rng_range(&w->rng, 200 * MS, 1500 * MS);
	uint64_t daemon = w->story ? 2 * SEC : rng_range(&w->rng, 200 * MS, 2500 * MS);

	for (uint32_t s = 0; s < w->arbiters; s++)
		if (!n->worker[s].lost)
			n->worker[s].path = PATH_OK;
	queue_push(w, w->now + cs, EV_CS_START, n->index, n->boot, 0);
	queue_push(w, w->now + daemon, EV_DAEMON_START, n->index, n->boot, 0);
}

void proc_power(struct world *w, struct node *n, bool on)
{
	if (n->power == on || (on && (changes_off(w, n) || last_node_keeps_off(w))))
		return;
	TRACE(w, "node %u: power %s", n->id, on ? "on" : "lost");
	if (!on)
		combined_death(w, n);
	n->boot++;
	n->power = on;
	if (on) {
		boot(w, n);
		return;
	}
	for (uint32_t s = 0; s < w->arbiters; s++)
		worker_power_lost(w, &n->worker[s]);
	watchdog_daemon_gone(n, true);
	n->dog.due = 0; /* an event of this boot */
	for (uint32_t p = 0; p < procs(w); p++) {
		n->proc[p].alive = n->proc[p].stopped = false;
		n->proc[p].epoch++;
	}
	decider_drop_inbox(w, n);
	memset(&n->voter.page, 0, sizeof(n->voter.page));
	memset(&n->voter.known, 0, sizeof(n->voter.known));
	memset(&n->voter.poll, 0, sizeof(n->voter.poll));
	n->voter.known.ring = -1;
	n->voter.poll_marked = n->voter.orphan = n->voter.left = false;
	n->voter.ipc_hang_until = n->decider.hello_lost_until = 0;
	n->alone = (struct alone){};
	n->reverted = false;
	vq_stop(w, n, false);
}

void proc_corosync_restart(struct world *w, struct node *n, uint64_t after_us)
{
	/* Nothing happens in a node that stands still. */
	if (!n->power || !n->vq.up || n->vq.frozen)
		return;
	TRACE(w, "node %u: corosync killed", n->id);
	vq_stop(w, n, w->net.leave_announced || (!w->story && rng_chance(&w->rng, 3000)));
	w->net.leave_announced = false;
	voter_notify(w, n);
	queue_push(w, w->now + after_us, EV_CS_START, n->index, n->boot, 0);
}

static void path_ok(struct world *w, struct worker *k)
{
	if (k->path == PATH_OK || k->lost)
		return;
	TRACE(w, "node %u: path to %s is back", k->node->id,
	      arbiter_text(w, k->arbiter, "the disk"));
	k->path = PATH_OK;
	worker_path_ok(w, k);
}

void proc_event(struct world *w, const struct ev *e)
{
	struct node *n = &w->node[e->node];
	bool guarded = n->power && e->epoch == n->proc[PROC_SUPERVISOR].epoch;

	switch ((enum ev_kind)e->kind) {
	case EV_DECIDER_TIMER:
		/* A timer that was set for later than another one is void. Now and then it fires
		 * all the same, as an early tick. */
		if (n->proc[PROC_DECIDER].epoch != e->epoch || !proc_runs(n, PROC_DECIDER) ||
		    (n->decider.timer_at != e->arg && e->key % 16 != 0))
			break;
		if (n->decider.timer_at == e->arg)
			n->decider.timer_at = 0;
		decider_tick(w, n);
		break;
	case EV_DECIDER_EVENT:
		decider_event(w, n, e);
		break;
	case EV_DECIDER_START:
		if (guarded)
			decider_start(w, n);
		break;
	case EV_VOTER_START:
		if (guarded)
			voter_start(w, n);
		break;
	case EV_WORKER_START:
		if (guarded)
			worker_start(w, &n->worker[e->arg]);
		break;
	case EV_SERVICE_START:
		if (guarded && proc_runs(n, PROC_SUPERVISOR) && !n->proc[PROC_SERVICE].alive) {
			n->proc[PROC_SERVICE].alive = true;
			decider_flush_hello(w, n);
		}
		break;
	case EV_DISK_OPEN:
		decider_open_disk(w, &n->worker[e->arg], e->epoch);
		break;
	case EV_POLL_HANDLE:
		voter_poll_handled(w, n, e);
		break;
	case EV_VOTER_ORPHAN:
		orphaned(w, n);
		break;
	case EV_DAEMON_START:
		if (n->boot == e->epoch)
			proc_start_daemon(w, n);
		break;
	case EV_CS_START:
		if (n->boot == e->epoch && n->power && !n->vq.up) {
			vq_start(w, n);
			if (n->proc[PROC_VOTER].alive)
				voter_notify(w, n);
		}
		break;
	case EV_HELLO:
		decider_take_hello(w, n, (uint32_t)e->arg);
		break;
	case EV_CONT:
		if (e->arg == CONT_NODE) {
			if (n->boot == e->epoch)
				thaw(w, n);
		} else if (n->proc[e->arg].epoch == e->epoch) {
			proc_cont(w, n, (enum proc_id)e->arg);
		}
		break;
	case EV_PATH_OK:
		if (n->boot == e->epoch)
			path_ok(w, &n->worker[e->arg]);
		break;
	default:
		voter_event(w, n, e);
	}
}
