/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Raises the problems that facts.def names for the errors and warnings of `qarbctl status`. So no
 * cluster with such a line is HEALTHY. */
#include <string.h>

#include "qarbctl/health/health.h"

static const enum problem_id problem_of[] = {
#define FACT(name, id, level, problem, text) [KIND_##name] = PROBLEM_##problem,
#include "qarbctl/status/facts.def"
};

/* Some facts only repeat what another detector has explained better. */
static bool is_explained(const struct health *h, enum problem_id id, const struct problem_facts *f)
{
	bool about_arbiter = id == PROBLEM_DISK_SILENT || id == PROBLEM_ARBITER_OUT ||
			     id == PROBLEM_ARBITER_NOT_SHARED;

	for (uint32_t i = 0; i < h->problem_count; i++) {
		const struct problem *p = h->problems[i];

		if (id == PROBLEM_NO_VOTE && p->id == PROBLEM_NOT_FIT && p->node == f->node)
			return true;
		if (id == PROBLEM_CONFIG_DIFFERS &&
		    (p->id == PROBLEM_ALONE || p->id == PROBLEM_DEVICE_WITHOUT_VOTES))
			return true;
		if (problem_types[p->id].severity < BY_SURVIVAL && p->id != id)
			continue;
		if (!p->accepted && (id == PROBLEM_NO_VOTE || id == PROBLEM_NO_CONTENDER))
			return true;
		if (about_arbiter && (p->arbiters & f->arbiters) != 0)
			return true;
		if (p->id == id && p->node == f->node && p->arbiters == f->arbiters)
			return true;
	}
	return false;
}

static void add_particulars(const struct health *h, const struct fact *fact, enum problem_id id,
			    struct problem_facts *f)
{
	const struct ipc_status *s = h->s;

	if (id == PROBLEM_NO_COROSYNC)
		f->value = health_cluster_unit(h);
	if (id == PROBLEM_OTHER_DEVICE)
		f->what = s->other_device;
	if (id == PROBLEM_ARBITER_NOT_SHARED)
		f->what = "the other nodes";
	if (id == PROBLEM_BAD_TIMES)
		f->what = fact->text;
	if (id == PROBLEM_WAIT_FOR_ALL)
		f->nodes = h->missing;
	if (id == PROBLEM_STANDS_STILL)
		f->age_ms = s->arb.now_ms - s->gathers_since_ms;
	if (id == PROBLEM_NO_WATCHDOG)
		f->detail = s->watchdog_failure;
	if (id == PROBLEM_KEY_UNUSABLE || id == PROBLEM_BUCKET_CREDENTIALS_AT_RISK)
		f->detail = s->disk[slot_first(f->arbiters)].key_warning;
	if (id == PROBLEM_BUCKET_HISTORY)
		f->what = s->disk[slot_first(f->arbiters)].history;
	if ((id == PROBLEM_NOT_FIT || id == PROBLEM_CHECK_FAILS) && f->node == h->this_node)
		f->detail = s->failing;
}

static void raise_fact(struct health *h, const struct fact *fact)
{
	enum problem_id id = problem_of[fact->kind];
	struct problem_facts f = {};

	for (uint32_t i = 0; i < h->s->node_count; i++)
		if (h->node[i].node_id == fact->node_id)
			f.node = &h->node[i];
	for (uint32_t k = 0; k < h->s->arb.arbiter_count; k++)
		if (strcmp(h->s->disk[k].name, fact->arbiter) == 0)
			f.arbiters = 1U << k;
	if (id == PROBLEM_NONE || is_explained(h, id, &f))
		return;
	if (fact->arbiter[0] != 0 && !status_has_corosync(h->s))
		return;
	if (f.arbiters != 0)
		id = problem_for_arbiter(id, h->s->disk[slot_first(f.arbiters)].device);
	add_particulars(h, fact, id, &f);
	problem_raise(h, id, &f);
}

void detect_status_warnings(struct health *h)
{
	const struct facts *facts = facts_collect(h->s);

	for (uint32_t i = 0; i < facts->count; i++)
		if (problem_of[facts->fact[i].kind] != PROBLEM_NO_VOTE)
			raise_fact(h, &facts->fact[i]);
	/* Any of the others may explain a missing vote. */
	for (uint32_t i = 0; i < facts->count; i++)
		if (problem_of[facts->fact[i].kind] == PROBLEM_NO_VOTE)
			raise_fact(h, &facts->fact[i]);
}
