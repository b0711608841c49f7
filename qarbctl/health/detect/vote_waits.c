/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what qarbd waits for before it grants the vote, and for how long at most. Only the leader
 * knows the waits of a decision. */
#include "model/kind.h"
#include "qarbctl/health/health.h"

static const enum problem_id problem_of[] = {
	[WAIT_NONE] = PROBLEM_NONE,
	[WAIT_CLASSIFY] = PROBLEM_WAIT_CLASSIFY,
	[WAIT_RESTART] = PROBLEM_WAIT_RESTART,
	[WAIT_SETTLE] = PROBLEM_WAIT_SETTLE,
	[WAIT_CONTENDER] = PROBLEM_NONE, /* it has no end, and is a line of facts.def */
	[WAIT_HELLO] = PROBLEM_WAIT_HELLO,
	[WAIT_HOLDERS] = PROBLEM_WAIT_HOLDERS,
	[WAIT_CHECKS] = PROBLEM_WAIT_CHECKS,
};

/* returns: the nodes of a set of slots, as a set of struct health. */
static uint64_t nodes_of(const struct health *h, const struct disk_status *d, uint64_t slots)
{
	uint64_t nodes = 0;

	FOR_EACH_SLOT (slot, slots) {
		for (uint32_t i = 0; i < h->s->node_count; i++)
			if (h->node[i].node_id == d->peer[slot].node_id)
				nodes |= slot_bit(i);
	}
	return nodes;
}

/* A wait ends only with the next heartbeat, so its time may be over already. */
static void raise_wait(struct health *h, enum problem_id id, uint64_t until_ms, uint64_t nodes)
{
	if (id == PROBLEM_NONE || until_ms == 0)
		return;
	problem_raise(h, id,
		      &(struct problem_facts){
			      .what = nodes != 0 ? health_names(h, nodes, false, "and") : "a node",
			      .left_ms = max_u64(status_left(h->s, until_ms), 1) });
}

uint64_t health_late_write_ms(const struct health *h, uint32_t k)
{
	const struct ipc_disk *d = &h->s->disk[k];

	if (d->write_failed_ms == 0 || kind_of(d->device)->is_remote)
		return 0;
	return status_left(h->s, d->write_failed_ms + h->s->arb.policy.late_ms);
}

void detect_vote_waits(struct health *h)
{
	const struct arb_status *a = &h->s->arb;
	const struct disk_status *d = &a->disk[0];

	if (a->arbiter_count == 0 || !status_has_corosync(h->s))
		return;
	if (a->quorate && h->voters == h->members)
		return;
	raise_wait(h, PROBLEM_WAIT_OWN_SLOT, a->adopt_at_ms, 0);
	if (!status_current(h->s))
		return;
	raise_wait(h, PROBLEM_WAIT_ELECTION, a->elect_at_ms, 0);
	raise_wait(h, problem_of[d->waiting], d->waiting_until_ms,
		   nodes_of(h, d, d->waiting_slots));
}
