/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tells the decider whether Pacemaker runs on another member. */
#include "qarbd/service/service.h"

#include "sys/clock.h"

enum { PACEMAKERS_LOOK_MS = 1000 };

/* Corosync reports the changes of a group only to its members, and qarbd must not join that one. */
uint64_t pacemakers_watch(struct exchange *x)
{
	uint64_t now_ms = clock_now_ms();
	struct members found;
	bool others_run;

	/* With a qnetd, the peer's hellos show its Pacemaker. */
	if (!x->joined || (x->peer_listens && !policy_has_slots(&x->config->policy)))
		return UINT64_MAX;
	if (now_ms < x->look_due_ms)
		return x->look_due_ms;
	x->look_due_ms = now_ms + PACEMAKERS_LOOK_MS;
	if (atomic_load(&x->m->lacks_roles) || !cpg_messages_find_controllers(&found))
		return x->look_due_ms;
	others_run = found.count > (members_contain(&found, x->config->own_node_id) ? 1U : 0U);
	if (atomic_exchange(&x->m->others_run, others_run) != others_run)
		shm_wake(x->m, PROC_DECIDER);
	return x->look_due_ms;
}
