/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The weights that agents report to the service. The table is in shared memory, and only
 * this process writes it, so it survives a restart of the service. The decider adds up the weights
 * and expires their leases, so weights expire even if the service hangs.
 */
#include "qarbd/service/ipc/server.h"
#include "rules/weight.h"

#include <stdckdint.h>
#include <stdio.h>
#include <string.h>

#include "qarbd/service/service.h"
#include "qarbd/shared/log.h"

static void ipc_weight_publish(struct shm *m, const struct weight_table *t)
{
	struct weight_table before = {};

	(void)LATEST_GET(&m->leases, &before);
	LATEST_PUT(&m->leases, t);
	shm_wake(m, PROC_DECIDER);
	weight_file_follow(&before, t);
}

static void ipc_weight_set(struct shm *m, struct weight_table *t, const struct ipc_request *q,
			   uint64_t now_ms, struct ipc_response *r)
{
	uint32_t before = weight_table_sum(t, now_ms);
	uint32_t after;

	r->rc = weight_table_set(t, q->u.weight.name, q->u.weight.value, q->u.weight.lease_ms,
				 now_ms);
	if (r->rc == RC_BADVALUE)
		(void)snprintf(r->text, sizeof(r->text), "weight: invalid instance name or lease");
	else if (r->rc != RC_OK)
		(void)snprintf(r->text, sizeof(r->text),
			       "weight: at most %d instances can have a weight", (int)WEIGHTS_MAX);
	if (r->rc != RC_OK)
		return;
	after = weight_table_sum(t, now_ms);
	/* Most requests are renewals, which are not worth logging. */
	if (after != before)
		log_info("weight instance=%s weight=%u sum=%u msg=\"a resource adds weight to this "
			 "node\"",
			 q->u.weight.name, q->u.weight.value, after);
	ipc_weight_publish(m, t);
}

/* With workload: auto, also list the weight that the fence bridge has computed. Its name
 * contains a blank, so it cannot clash with an instance. */
static void ipc_weight_list_found(const struct shm *m, struct ipc_weights *w)
{
	struct bridge_record bridge;
	struct config config;

	if (LATEST_GET(&m->config, &config) == 0 || !config.policy.workload_auto ||
	    LATEST_GET(&m->bridge, &bridge) == 0)
		return;
	if (ckd_add(&w->sum, w->sum, bridge.facts.weight))
		w->sum = UINT32_MAX;
	if (w->count < WEIGHTS_MAX)
		w->weight[w->count++] = (struct ipc_weight){ "workload: auto", bridge.facts.weight,
							     UINT64_MAX };
}

static void ipc_weight_list(const struct shm *m, const struct weight_table *t, uint64_t now_ms,
			    struct ipc_response *r)
{
	for (uint32_t i = 0; i < t->count; i++) {
		struct ipc_weight *w = &r->weights.weight[r->weights.count];
		uint64_t until = t->lease[i].until_ms;

		if (until <= now_ms)
			continue;
		memcpy(w->name, t->lease[i].name, sizeof(w->name));
		w->value = t->lease[i].weight;
		w->left_ms = until == UINT64_MAX ? UINT64_MAX : until - now_ms;
		r->weights.count++;
	}
	r->weights.sum = weight_table_sum(t, now_ms);
	ipc_weight_list_found(m, &r->weights);
}

void ipc_weight_answer(struct shm *m, const struct ipc_request *q, uint64_t now_ms,
		       struct ipc_response *r)
{
	struct weight_table t = {};

	(void)LATEST_GET(&m->leases, &t);
	memset(r, 0, sizeof(*r));
	r->type = q->type;
	if (q->type == IPC_WEIGHT) {
		ipc_weight_set(m, &t, q, now_ms, r);
	} else if (q->type == IPC_WEIGHT_LIST) {
		ipc_weight_list(m, &t, now_ms, r);
	} else if (weight_table_clear(&t, q->u.weight.name)) {
		/* Clearing a weight that does not exist is not an error: an agent may stop twice.
		 */
		log_info("weight instance=%s cleared sum=%u msg=\"a resource no longer adds weight "
			 "to this node\"",
			 q->u.weight.name, weight_table_sum(&t, now_ms));
		ipc_weight_publish(m, &t);
	}
}
