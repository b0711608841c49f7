/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Carries out the core's actions. */
#include <string.h>

#include "base/check.h"
#include "qarbd/decider/decider.h"

static void apply_publish(struct decider *d, const struct publication *p)
{
	bool changed = p->generation != d->published.generation ||
		       p->answer != d->published.answer || p->poll_ms != d->published.poll_ms ||
		       p->repeat_ms != d->published.repeat_ms;

	/* No block may be written while a poll has been outstanding for longer than the poll_ms
	 * that this node's slot publishes. */
	for (uint32_t i = 0; i < d->diskio_count; i++)
		d->diskio[i].poll_ms = p->poll_ms;
	d->published = *p;
	LATEST_PUT(&d->m->publication, p);
	/* Do not wake the voter if a yes was only extended. It sees that before its next poll. */
	if (changed || p->answer != ANSWER_YES)
		shm_wake(d->m, PROC_VOTER);
}

static void apply_hello(struct decider *d, const struct action *a, uint64_t now_ms)
{
	struct hello_record r = { a->arbiter_index, a->u.hello };

	/* This node has not lost its arbiter if its writes are only held back by a hanging poll. */
	if (a->u.hello.sequence == HELLO_CUT_OFF &&
	    diskio_poll_hangs(&d->diskio[a->arbiter_index], now_ms))
		return;
	LATEST_PUT(&d->m->hello[a->arbiter_index], &r);
	shm_wake(d->m, PROC_CLUSTER);
}

static void apply_log_event(struct decider *d, const struct action *a, uint64_t now_ms)
{
	struct log_event_record r = { now_ms, a->arbiter_index, a->u.log };

	queue_put(&d->m->log_events.queue, &r, sizeof(r));
	shm_wake(d->m, PROC_SERVICE);
}

static void apply_evict(struct decider *d, const struct action *a)
{
	CHECK(a->u.evict.place < EVICT_ORDERS_MAX);
	d->order[a->u.evict.place] = a->u.evict.order;
	memset(&d->orders, 0, sizeof(d->orders));
	for (uint32_t i = 0; i < EVICT_ORDERS_MAX; i++) {
		if (d->order[i].id != 0)
			d->orders.order[d->orders.count++] = d->order[i];
	}
	LATEST_PUT(&d->m->orders, &d->orders);
	shm_wake(d->m, PROC_SERVICE);
}

/* A later request to stop must not replace a request to reboot. */
static void apply_self(struct decider *d, enum self_act act)
{
	if ((uint32_t)act > atomic_load(&d->m->self_wanted))
		atomic_store(&d->m->self_wanted, (uint32_t)act);
	shm_wake(d->m, PROC_SUPERVISOR);
}

static void apply_one(struct decider *d, const struct action *a, uint64_t now_ms)
{
	switch (a->type) {
	case ACTION_WRITE_SLOT:
		CHECK(a->arbiter_index < d->diskio_count);
		diskio_write(&d->diskio[a->arbiter_index], a->token, a->u.write.slot_index,
			     a->u.write.copy, &d->actions.block[a->arbiter_index], now_ms);
		break;
	case ACTION_READ:
		CHECK(a->arbiter_index < d->diskio_count);
		diskio_read(&d->diskio[a->arbiter_index], a->token, a->u.mask, now_ms);
		break;
	case ACTION_PUBLISH:
		apply_publish(d, &a->u.publication);
		break;
	case ACTION_HELLO:
		apply_hello(d, a, now_ms);
		break;
	case ACTION_EVICT:
		apply_evict(d, a);
		break;
	case ACTION_VERDICT:
		queue_put(&d->m->verdicts.queue, &a->u.verdict, sizeof(a->u.verdict));
		shm_wake(d->m, PROC_SERVICE);
		break;
	case ACTION_SELF:
		apply_self(d, a->u.self);
		break;
	case ACTION_LOG:
		apply_log_event(d, a, now_ms);
		break;
	case ACTION_LEFT:
		atomic_store(&d->m->unwatched, arb_unwatched(&d->arb) ? 1 : 0);
		atomic_store(&d->m->left, 1);
		shm_wake(d->m, PROC_SUPERVISOR);
		break;
	case ACTION_TYPE_COUNT:
		CHECK(false);
	}
}

void apply_actions(struct decider *d, uint64_t now_ms)
{
	for (uint32_t i = 0; i < d->actions.count; i++)
		apply_one(d, &d->actions.action[i], now_ms);
}
