/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the arbiters that members have lost, and the witnesses that cannot write. */
#include <string.h>

#include "qarbctl/status/health.h"
#include "wire/witnessaddr.h"

/* The I/O process reports only in words that an arbiter has lost its content. */
static bool is_emptied(const struct disk_status *state, const struct ipc_disk *d)
{
	return state->foreign || strstr(d->failure, "no quorum disk") != NULL ||
	       strstr(d->failure, "not the quorum disk that was used before") != NULL;
}

/* returns: why arbiter k is lost, or PROBLEM_NONE if only the paths of some nodes are to blame. */
static enum problem_id cause_of(const struct health *h, uint32_t k)
{
	const struct disk_status *state = &h->s->arb.disk[k];
	const struct ipc_disk *d = &h->s->disk[k];
	bool reached = (h->reached >> k & 1) != 0;

	if (is_emptied(state, d) && !reached && d->device[0] != 0)
		return PROBLEM_ARBITER_EMPTIED;
	if (state->phase == DISK_OUT)
		return PROBLEM_ARBITER_OUT;
	if (!state->shared)
		return PROBLEM_ARBITER_NOT_SHARED;
	if (reached)
		return PROBLEM_NONE;
	return witnessaddr_is(d->device) ? PROBLEM_WITNESS_SILENT : PROBLEM_DISK_SILENT;
}

static void raise_cause(struct health *h, const struct health_node *n, uint32_t k,
			enum problem_id id)
{
	struct problem_facts f = { .arbiters = 1U << k };

	if (id == PROBLEM_WITNESS_SILENT || id == PROBLEM_DISK_SILENT) {
		f.age_ms = n->lost_ms[k];
		f.detail = h->s->disk[k].failure;
	}
	problem_raise(h, id, &f);
}

/* in and out: explained, the arbiters whose cause has been raised. */
static void check_member(struct health *h, const struct health_node *n, uint32_t *explained)
{
	uint32_t paths;
	uint8_t first;

	if (health_writes_nowhere(h, n))
		return;
	for (uint32_t rest = n->lost & ~*explained; rest != 0; rest &= rest - 1) {
		uint8_t k = slot_first(rest);
		enum problem_id id = cause_of(h, k);

		if (id == PROBLEM_NONE)
			continue;
		raise_cause(h, n, k, id);
		*explained |= 1U << k;
	}
	paths = n->lost & ~*explained;
	if (paths == 0)
		return;
	first = slot_first(paths);
	PROBLEM_RAISE(h, ARBITER_CUT_OFF, .node = n, .arbiters = paths, .age_ms = n->lost_ms[first],
		      .what = witnessaddr_is(h->s->disk[first].device) ? "network" : "storage",
		      .detail = n == h->this_node ? h->s->disk[first].failure : "");
}

void detect_arbiters(struct health *h)
{
	/* A member without the vote comes first. Only this node knows why it has none. */
	const uint64_t order[] = { h->self & ~h->voters, h->members & ~h->voters & ~h->self,
				   h->voters };
	uint32_t explained = 0;

	for (uint32_t rest = h->without_storage; rest != 0; rest &= rest - 1) {
		uint8_t k = slot_first(rest);
		enum storage_state storage = h->s->disk[k].storage;

		if (storage == STORAGE_FULL)
			PROBLEM_RAISE(h, STORAGE_FULL, .arbiters = 1U << k);
		else
			PROBLEM_RAISE(h, STORAGE_FAILS, .arbiters = 1U << k,
				      .what = storage_state_text(storage));
	}
	for (size_t i = 0; i < ARRAY_SIZE(order); i++)
		for (uint64_t rest = order[i]; rest != 0; rest &= rest - 1)
			check_member(h, &h->node[slot_first(rest)], &explained);
}
