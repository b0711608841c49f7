/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: a node's part of a renewal. Its worker and its service each take a step now and then. */
#include <string.h>

#include "base/mutant.h"
#include "rules/timing.h"
#include "tests/sim/world/world.h"

enum { STEP_MS = 250 };

/* The `epoch` of an EV_RENEWAL. */
enum { STEP_WORKER, STEP_SERVICE, STEP_MESSAGE };

static void step_later(struct world *w, const struct node *n, uint32_t step)
{
	uint64_t us = w->story ? STEP_MS * MS : rng_range(&w->renewals.rng, MS, STEP_MS * MS * 2);

	queue_push(w, w->now + us, EV_RENEWAL, n->index, step, 0);
}

void renewal_open(struct world *w)
{
	if (!w->renewals.on)
		return;
	w->renewals.rng.state = w->seed ^ 0x2e2e3a1;
	disks_open(w);
	for (uint32_t i = 0; i < w->nodes; i++) {
		step_later(w, &w->node[i], STEP_WORKER);
		step_later(w, &w->node[i], STEP_SERVICE);
	}
}

void renewal_daemon(struct node *n)
{
	n->renewal = (struct node_renewal){ .recorded = n->renewal.recorded };
}

/* ---- the worker ---- */

bool renewal_has_left(const struct world *w, const struct worker *k)
{
	const struct node_renewal *r = &k->node->renewal;

	return w->renewals.on && (r->gone || r->life != k->life);
}

static void fill_facts(const struct world *w, uint32_t life, struct disk_facts *facts)
{
	const struct disk_id *id = &w->renewals.disk[life].id;

	memcpy(facts->uuid, id->uuid, UUID_SIZE);
	facts->renewed = id->generation != 0;
}

static bool reaches_witness(const struct world *w, const struct node *n)
{
	const struct sim_arbiter *s = &w->arbiter[0];

	return n->worker[0].path == PATH_OK && s->path == PATH_OK && s->witness->up &&
	       witness_answers_at(w, s->witness) == w->now;
}

static void note_unsaved(struct world *w, struct node *n, bool may_be_unsaved)
{
	if (n->renewal.may_be_unsaved == may_be_unsaved ||
	    !RULE(a_disk_in_memory_has_no_long_lease))
		return;
	n->renewal.may_be_unsaved = may_be_unsaved;
	n->decider.config_changed = true;
	decider_wake(w, n);
}

static void use_disk(struct world *w, struct node *n)
{
	struct event e = { .type = EVENT_DISK_OPENED };
	uint32_t life = w->arbiter[0].life;
	bool moves = n->renewal.life != 0 && n->renewal.life != life;

	if (n->renewal.life != life)
		note_unsaved(w, n, w->renewals.disk[life].id.generation != 0);
	n->renewal.life = life;
	n->renewal.gone = false;
	if (!moves)
		return;
	TRACE(w, "node %u: moves to disk %u", n->id, life);
	fill_facts(w, life, &e.u.facts);
	if (n->decider.has_disk)
		decider_post(w, n, &e, CHANNEL_WRITE);
}

/* As renew_admit(). */
static enum renewal_stance admit(struct world *w, struct node *n, const struct disk_id *found)
{
	struct node_renewal *r = &n->renewal;
	bool is_other = r->life != 0 && r->life != w->arbiter[0].life;
	enum renewal_verdict verdict = renewal_judge(&r->recorded, found);

	if (verdict == DISK_WAS_GIVEN_UP) {
		w->cover[COVER_DISK_GIVEN_UP] += r->sight.stance != RENEWAL_WANTS;
		return RENEWAL_WANTS;
	}
	if (is_other && found->generation == 0)
		return RENEWAL_ABSENT;
	if (verdict == DISK_MUST_BE_RECORDED) {
		r->to_record = *found;
		return RENEWAL_ABSENT;
	}
	use_disk(w, n);
	return renewal_stance_with_disk(disks_storage(w), n->dog.held);
}

static void look(struct world *w, struct node *n)
{
	struct node_renewal *r = &n->renewal;
	const struct sim_arbiter *s = &w->arbiter[0];

	if (!reaches_witness(w, n)) {
		r->sight.stance = RENEWAL_ABSENT;
		return;
	}
	r->sight.disk = disks_present(w);
	r->gone |= r->life != 0 && (s->witness->empty || r->life != s->life);
	if (!r->gone && r->life == w->renewals.saved_life)
		note_unsaved(w, n, false);
	if (s->witness->empty)
		r->sight.stance = RENEWAL_WANTS;
	else if (r->life != 0 && !r->gone)
		r->sight.stance = renewal_stance_with_disk(disks_storage(w), n->dog.held);
	else
		r->sight.stance = admit(w, n, &r->sight.disk);
}

/* The witness may have changed since the worker has looked. */
static void step_worker(struct world *w, struct node *n)
{
	struct node_renewal *r = &n->renewal;

	if (renewal_is_due(&r->order, &r->sight, clock_local_ms(w, n)) && reaches_witness(w, n))
		(void)disks_renew(w, r->order.generation);
	memset(&r->order, 0, sizeof(r->order));
	look(w, n);
}

bool renewal_opens(struct world *w, struct node *n, struct disk_facts *facts, uint32_t *life)
{
	if (n->renewal.life == 0)
		look(w, n);
	*life = n->renewal.life;
	if (*life != 0)
		fill_facts(w, *life, facts);
	return *life != 0;
}

/* ---- the service ---- */

static void send(struct world *w, const struct node *n, const struct renewal_message *message)
{
	struct renewals *all = &w->renewals;
	uint32_t place = all->sent++ % RENEWAL_MESSAGES;

	if (n->vq.ring < 0 || n->vq.sync || !totem_ring_intact(w, n->vq.ring))
		return;
	all->message[place] = *message;
	FOR_EACH_SLOT (i, w->net.ring[n->vq.ring].members)
		queue_push(w, w->now + MS, EV_RENEWAL, i, STEP_MESSAGE,
			   (uint64_t)n->id << 32 | place);
}

/* in: message, from node_id; nullptr if none has arrived. */
static void step_service(struct world *w, struct node *n, uint32_t node_id,
			 const struct renewal_message *message)
{
	struct node_renewal *r = &n->renewal;
	const struct nodelist nodes = config_nodelist(w, n);
	const struct voter_report voter = decider_voter_report(w, n);
	const struct renewal_facts f = { .now_ms = clock_local_ms(w, n),
					 .node_id = n->id,
					 .nodes = &nodes,
					 .ring = &voter.members,
					 .sight = r->sight,
					 .recorded = r->recorded.generation };
	struct renewal_message out;

	if (message == nullptr) {
		if (renewal_ask(&r->poll, &f, &out))
			send(w, n, &out);
	} else if (!message->is_consent) {
		if (renewal_answer(&r->poll, &f, message, &out))
			send(w, n, &out);
	} else if (renewal_count(&r->poll, &f, node_id, message, &r->order)) {
		TRACE(w, "node %u: all nodes consent to a renewal", n->id);
		w->cover[COVER_CONSENTED]++;
	}
}

static void record(struct world *w, struct node *n)
{
	struct node_renewal *r = &n->renewal;

	if (renewal_judge(&r->recorded, &r->to_record) != DISK_MUST_BE_RECORDED)
		return;
	r->recorded = r->to_record;
	TRACE(w, "node %u: records generation %llu", n->id,
	      (unsigned long long)r->recorded.generation);
}

void renewal_event(struct world *w, const struct ev *e)
{
	struct node *n = &w->node[e->node];
	bool serves = n->power && proc_runs(n, PROC_SERVICE);

	if (e->epoch == STEP_MESSAGE) {
		if (serves)
			step_service(w, n, (uint32_t)(e->arg >> 32),
				     &w->renewals.message[(uint32_t)e->arg]);
		return;
	}
	step_later(w, n, e->epoch);
	disks_try_saving(w);
	if (e->epoch == STEP_WORKER && n->power && worker_runs(&n->worker[0]))
		step_worker(w, n);
	if (e->epoch != STEP_SERVICE || !serves)
		return;
	record(w, n);
	if (n->renewal.sight.stance == RENEWAL_WANTS)
		step_service(w, n, 0, nullptr);
}

/* ---- for the judges ---- */

bool renewal_is_blocked(const struct world *w)
{
	const struct past_disk *d = &w->renewals.disk[w->arbiter[0].life];
	bool is_needed = w->arbiter[0].witness->empty || (d->id.generation != 0 && !d->has_granted);
	bool is_possible = true;
	bool has_watchdog = false;
	bool was_given_up = false;

	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *n = &w->node[i];

		is_possible &= winner_can_cast(w, n);
		has_watchdog |= n->dog.held;
		was_given_up |= renewal_judge(&n->renewal.recorded, &d->id) == DISK_WAS_GIVEN_UP;
	}
	/* A node that still uses the disk keeps it for its watchdog. */
	if (was_given_up && has_watchdog && !w->arbiter[0].witness->empty)
		return true;
	return (is_needed || was_given_up) && !is_possible;
}
