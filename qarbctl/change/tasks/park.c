/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/tasks/park.h"

#include "qarbctl/change/tasks/corosync_timeout.h"
#include "qarbctl/change/tasks/task.h"
#include "qarbctl/node/declare.h"
#include "qarbctl/node/unit.h"
#include "qarbctl/node/votes.h"
#include "rules/decree.h"
#include "rules/timing.h"
#include "sys/clock.h"
#include "sys/parkmark.h"

enum {
	PARK_POLL_MS = 500, /* by then qarbd has noticed a reload */
	PARK_GRACE_MS = DECREE_SETTLE_MS / 2,
};

bool park_is_needed(const struct job *job)
{
	struct members present = job_present(job);

	return job->absent.count != 0 && !votes_suffice(&job->before.config, &present, false);
}

/* If qarbd does not raise quorum.device.timeout, the vote may run out during its restart. If qarbd
 * does not run, the quorum comes from the votes that `qarbctl alone` has set in corosync
 * (stranded.h), and the reload ends it. */
bool park_may_drop_quorum(const struct job *job)
{
	if (!park_is_needed(job) || !corosync_timeout_ask_quorum().quorate)
		return false;
	return timing_grace_ms(job->before.config.policy.outage_ms) == 0 || !declare_is_possible();
}

static bool park_looks_like_a_fault(const struct policy *p)
{
	bool has_disk = (uint32_t)__builtin_popcount(policy_remote(p)) < p->arbiter_count;

	return p->evict && (has_disk || p->evict_cut_off == CUT_OFF_ON);
}

bool park_may_evict(const struct job *job)
{
	if (!park_is_needed(job) || job_present(job).count == 1)
		return false;
	return park_looks_like_a_fault(&job->before.config.policy) ||
	       park_looks_like_a_fault(&job->after.config.policy);
}

void park_keep_quorum(const struct job *job)
{
	struct members present = job_present(job);
	const char *failure;

	/* Nobody has declared that a node is off which has dropped out of this run. */
	if (!park_is_needed(job) || job->flags.node_lost)
		return;
	if (!corosync_timeout_ask_quorum().quorate || !declare_is_possible())
		return;
	failure = declare_others_off(&present);
	if (failure != nullptr && !job->flags.back)
		COMMAND_FAIL(COMMAND_FAILED, "%s: see 'qarbctl status'", failure);
}

/* The grace, a longer quorum.device.timeout, carries the vote through a restart. qarbd sets it a
 * moment after `qarbctl alone` has come into force, and again after each reload. */
static void park_await_grace(void)
{
	for (uint32_t ms = 0; ms < PARK_GRACE_MS; ms += PARK_POLL_MS) {
		const struct ipc_status *s;

		clock_sleep_ms(PARK_POLL_MS);
		s = local_ask_qarbd();
		if (s == nullptr || !s->arb.alone || s->arb.policy.grace_ms != 0)
			return;
	}
}

bool park_begin(const struct job *job)
{
	park_keep_quorum(job);
	park_await_grace();
	if (!local_write(PARKMARK, "", 0600))
		return false;
	/* An earlier run may have masked qarbd. */
	return !unit_is_active("qarbd") || LOCAL_RUN("systemctl", "restart", "qarbd");
}

bool park_end(const struct job *job)
{
	/* On the way back, this node may not have been parked yet. */
	if (job->flags.back)
		park_keep_quorum(job);
	park_await_grace();
	return local_remove(PARKMARK) && LOCAL_RUN("systemctl", "restart", "qarbd");
}

/* Wait until `qarbctl alone` has ended, or the next command would assume that the administrator ran
 * it. */
void park_await_usual_vote(const struct job *job)
{
	if (job->flags.too_few || (job->flags.back && job->flags.unretired))
		return;
	for (uint32_t ms = 0; ms < DECREE_SETTLE_MS + TASK_SPARE_MS; ms += PARK_POLL_MS) {
		const struct ipc_status *s = local_ask_qarbd();

		if (s == nullptr || !s->arb.alone)
			return;
		clock_sleep_ms(PARK_POLL_MS);
	}
}
