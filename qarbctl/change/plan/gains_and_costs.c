/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/plan/gains_and_costs.h"

#include "cib/fencing/fences_first.h"
#include "config/sbd_cover.h"
#include "model/kind.h"
#include "qarbctl/change/plan/unseen_uplink.h"
#include "qarbctl/predict/times.h"
#include "rules/cutoff.h"

/* A smaller difference is lost in the noise of a failover. */
enum { GAIN_LEAST_MS = 2000 };

/* With a watchdog of 5 s, sbd can need 10 s from the loss of quorum to the reset, and a node that
 * is cut off loses quorum later than its peer begins to wait. */
enum { GAIN_FENCING_WAIT_LEAST_S = 15 };

/* The short lease, without the time for the clocks and the last poll. */
enum { GAIN_SBD_OUTAGE_MS = QNETD_SBD_LEASE_MS - 1000 };

static double gains_and_costs_seconds(uint64_t ms)
{
	return (double)ms / 1000;
}

struct gains_and_costs_failover gains_and_costs_failover(const struct node_file *file,
							 const struct expected_times *outlook)
{
	const struct policy *p = &file->config.policy;
	uint64_t ms = timing_detection_ms(&file->cluster.policy);

	/* The heartbeat of corosync-qdevice is 0.8 of its timeout. The qnetd waits for 1.5 of them,
	 * of which up to one has passed when the node dies. */
	if (file->device == NODE_QDEVICE) {
		uint64_t timeout_ms = node_time_ms(file, KEY_timeout_ms);

		return (struct gains_and_costs_failover){ max_u64(ms, timeout_ms * 2 / 5),
							  max_u64(ms, timeout_ms * 6 / 5) };
	}
	if (file->device == NODE_QARB && policy_has_slots(p))
		ms = expected_times_advance(outlook, p, timing_own_takeover_ms(p)).failover_ms;
	else if (file->device == NODE_QARB)
		ms = max_u64(timing_detection_ms(p), timing_qnetd_takeover_ms(p));
	return (struct gains_and_costs_failover){ ms, ms };
}

static uint64_t gains_and_costs_most_ms(const struct node_file *file)
{
	return gains_and_costs_failover(file, &(struct expected_times){}).most_ms;
}

static bool is_faster(const struct job *job)
{
	return job->before.device == NODE_QDEVICE &&
	       gains_and_costs_most_ms(&job->after) + GAIN_LEAST_MS <=
		       gains_and_costs_most_ms(&job->before);
}

static bool gains_and_costs_sbd_covers(const struct policy *p)
{
	struct sbd_times sbd;
	struct fences_first cib;

	if (policy_has_slots(p))
		return false;
	sbd = sbd_read_times(nullptr);
	cib = fences_first_decide(FENCES_FIRST_SAVED);
	return timing_sbd_covers(p, sbd_cover_spare_s(&sbd, &cib));
}

uint32_t gains_and_costs_outage_ms(const struct policy *p)
{
	return gains_and_costs_sbd_covers(p) ? min_u32(p->outage_ms, GAIN_SBD_OUTAGE_MS)
					     : p->outage_ms;
}

static uint32_t gains_and_costs_lease_ms(const struct policy *p)
{
	if (policy_has_slots(p))
		return timing_long_lease_ms(p);
	return max_u32(gains_and_costs_outage_ms(p), p->hold_ms);
}

static void print_over_qdevice(const struct job *job)
{
	const struct policy *p = &job->after.config.policy;

	if (is_faster(job))
		(void)printf("gain: a failover begins within about %.1f s of a death (now up to "
			     "%.1f s). Fencing and the start of the services come on top.\n",
			     gains_and_costs_seconds(gains_and_costs_most_ms(&job->after)),
			     gains_and_costs_seconds(gains_and_costs_most_ms(&job->before)));
	if (p->outage_ms != 0 && job->after.cluster.nodes.count == 2)
		(void)printf(
			"gain: a node that already serves alone keeps quorum through an outage "
			"of the arbiter of %.0f s.\n",
			gains_and_costs_seconds(gains_and_costs_outage_ms(p)));
}

/* With a qnetd, shorter times of sbd would bring the long wait for the vote back. */
static bool shortens_sbd(const struct job *job)
{
	bool had_qnetd = job->before.device == NODE_QDEVICE || job->before.suits_qdevice;

	return had_qnetd && policy_has_slots(&job->after.config.policy) &&
	       sbd_least_timeout_s(&job->after.config.policy) < sbd_diskless_timeout_s();
}

/* Pacemaker must never wait for less than a watchdog needs, so its property comes last. */
static void print_sbd(const struct job *job)
{
	const struct policy *p = &job->after.config.policy;
	uint32_t now_s = sbd_diskless_timeout_s(), least_s = sbd_least_timeout_s(p);
	uint32_t wait_s = max_u32(2 * least_s, GAIN_FENCING_WAIT_LEAST_S);

	(void)printf("gain: sbd without a disk needs a watchdog of only %u s (now %u s), and "
		     "Pacemaker a fencing wait of %u s. Afterwards, in this order (sbd.md):\n",
		     least_s, now_s, wait_s);
	(void)printf("  do: set SBD_WATCHDOG_TIMEOUT=%u on all nodes\n"
		     "  do: stop and start the cluster on one node after the other\n"
		     "  do: set the cluster property stonith-watchdog-timeout (or "
		     "fencing-watchdog-timeout) to %u\n",
		     least_s, wait_s);
}

static void print_eviction(const struct fences_first *fence)
{
	if (fences_first_evicts_hangs(fence))
		(void)puts("gain: a node whose Pacemaker stops answering is fenced, if its "
			   "services can run elsewhere.");
}

bool gains_and_costs_knows_last(const struct policy *p, const struct fences_first *fence)
{
	return p->cold_start != COLD_START_ANY && (policy_has_slots(p) || fence->has_roles);
}

static void print_gains(const struct job *job, const struct fences_first *fence)
{
	const struct policy *p = &job->after.config.policy;

	if (job->before.device == NODE_QDEVICE)
		print_over_qdevice(job);
	if (shortens_sbd(job))
		print_sbd(job);
	if (job->before.device == NODE_NO_DEVICE &&
	    config_total_votes(&job->after.cluster) % 2 == 0)
		(void)puts("gain: after a split into halves, the arbiter gives quorum to one of "
			   "them.");
	if (gains_and_costs_knows_last(p, fence))
		(void)puts(
			"gain: after the whole cluster was down, a node that was off longer does "
			"not start alone.");
	if (p->evict)
		print_eviction(fence);
}

/* The provider of a metered store answers for its state. */
static bool needs_state_of_a_machine(const struct config *c)
{
	for (uint32_t i = 0; i < c->policy.arbiter_count; i++) {
		const struct arbiter_kind *kind = kind_of(c->arbiter[i].device);

		if (kind->has_slots && kind->is_remote && !kind->is_metered)
			return true;
	}
	return false;
}

static void print_cost(const char *id, const char *text)
{
	(void)printf("cost: %s (costs.md#%s).\n", text, id);
}

static void print_isolation(const struct policy *p)
{
	double seconds = gains_and_costs_seconds(timing_detection_ms(p) + cutoff_wait_ms(p));

	print_cost("isolated-waits",
		   text_make("a node that is cut off serves until it is fenced, or begins "
			     "to stop after %.0f s",
			     seconds));
}

static void print_eviction_cost(const struct fences_first *fence)
{
	if (fence->hang_obstacle[0] == 0)
		print_cost("eviction", "a node can be evicted although its services still work");
}

static void print_costs(const struct job *job, const struct fences_first *fence)
{
	const struct policy *p = &job->after.config.policy;
	bool has_weights = p->workload_auto && fence->known;
	bool knows_last = gains_and_costs_knows_last(p, fence);

	if (needs_state_of_a_machine(&job->after.config))
		print_cost("witness-state",
			   "a witness that has lost its state heals only with all nodes up");
	if (knows_last && policy_has_slots(p))
		print_cost("newest-data",
			   "a node that may have older data waits for the node that served");
	if (!knows_last && has_weights)
		print_cost("newest-data",
			   "after an outage of the arbiter, an idle node waits some seconds");
	if (is_faster(job) && !p->end_consensus)
		print_cost("early-failover",
			   text_make("a pause of over %.1f s counts as a death",
				     gains_and_costs_seconds(timing_detection_ms(p))));
	if (p->outage_ms != 0)
		print_cost("holder-lease",
			   text_make("if a node fails while it serves alone, another one "
				     "waits %.0f s or more",
				     gains_and_costs_seconds(gains_and_costs_lease_ms(p))));
	if (fence->fences_first || gains_and_costs_sbd_covers(p))
		print_isolation(p);
	if (p->evict)
		print_eviction_cost(fence);
	print_cost("resources", "qarbd locks memory, and needs some traffic and CPU time");
}

static bool is_new_setup(const struct job *job)
{
	bool leaves_qnetd = job->before.suits_qdevice && !job->after.suits_qdevice;

	return job->after.device == NODE_QARB && (job->before.device != NODE_QARB || leaves_qnetd);
}

static bool begins_to_evict(const struct job *job)
{
	return job->after.config.policy.evict && !job->before.config.policy.evict;
}

static void print_first_eviction(void)
{
	struct fences_first fence = fences_first_decide(FENCES_FIRST_SAVED);

	if (fence.hang_obstacle[0] != 0)
		(void)printf("note: a node that hangs is not evicted, because %s.\n",
			     fence.hang_obstacle);
	else
		(void)puts("note: make sure that each fence device hits the right node.");
}

/* crm writes a token of 5000, with which qarbd is hardly faster than corosync-qdevice. */
static void print_long_token(const struct node_file *file)
{
	uint32_t token_ms = node_time_ms(file, KEY_token);
	uint32_t usual_ms = config_keys[KEY_token].fallback;

	if (token_ms > usual_ms)
		(void)printf(
			"note: Corosync's token of %u ms makes every failover slow. To see what a\n"
			"  shorter one gives, run afterwards: qarbctl timing --tolerate=3\n",
			token_ms);
}

static void print_unseen_uplink(const struct config *c)
{
	const char *reason = unseen_uplink_cables_count(c) ? unseen_uplink_reason() : nullptr;

	if (reason != nullptr)
		(void)printf("note: a node that no client reaches can win a split: %s.\n"
			     "  To let a ping decide, run afterwards: qarbctl set gateway=auto\n",
			     reason);
}

static void print_qnetd_wait(const struct policy *p)
{
	(void)printf(
		"warning: with this fencing and a qnetd, a healthy node can wait %.0f s for the\n"
		"  vote. Its services stop meanwhile, and sbd without a disk resets it.\n"
		"  Take a witness instead, or keep corosync-qdevice (sbd.md).\n",
		gains_and_costs_seconds(timing_qnetd_wait_ms(p)));
}

static bool ends_sbd_cover(const struct job *job)
{
	const struct policy *new = &job->after.config.policy;

	if (job->before.device != NODE_QARB || job->after.device != NODE_QARB || !job->before.valid)
		return false;
	return gains_and_costs_sbd_covers(&job->before.config.policy) && !policy_has_slots(new) &&
	       !gains_and_costs_sbd_covers(new);
}

void gains_and_costs_print_advice(const struct job *job)
{
	const struct config *new = &job->after.config;
	struct fences_first fence;

	if (!job->after.valid)
		return;
	if (needs_state_of_a_machine(new) && !needs_state_of_a_machine(&job->before.config))
		(void)puts("note: a witness records who has the vote: restore it from a backup or "
			   "snapshot only while all nodes are up.");
	if (new->policy.end_consensus && !job->before.config.policy.end_consensus)
		print_cost("early-failover", "a lasting split is decided late, and a short "
					     "pause can count as a death");
	if (ends_sbd_cover(job))
		print_qnetd_wait(&new->policy);
	if (!is_new_setup(job)) {
		if (begins_to_evict(job))
			print_first_eviction();
		return;
	}
	print_long_token(&job->after);
	if (job->before.device != NODE_QARB)
		print_unseen_uplink(new);
	if (new->policy.cold_start == COLD_START_LAST && policy_has_slots(&new->policy))
		(void)puts("note: with shared data, a wait at boot gains nothing. Run afterwards: "
			   "qarbctl set cold_start=any");
	fence = fences_first_decide(FENCES_FIRST_SAVED);
	if (gains_and_costs_knows_last(&new->policy, &fence) && !policy_has_slots(&new->policy))
		print_cost("newest-data",
			   "if a node stays dead after a power cut of both, the other needs "
			   "'qarbctl alone'.\n  A witness or cold_start=any avoids that");
	if (shortens_sbd(job))
		(void)puts("note: afterwards sbd can have a shorter watchdog timeout (sbd.md).");
	if (gains_and_costs_sbd_covers(&new->policy)) {
		(void)puts("note: qarb relies on sbd's times, so do not shorten them "
			   "(sbd.md).");
		return;
	}
	if (!fence.fences_first)
		print_cost("without-fencing",
			   text_make("in doubt a node stops or waits, because Pacemaker "
				     "does not fence first: %s",
				     fence.reason));
	if (fence.leaves_running && !policy_has_slots(&new->policy))
		print_qnetd_wait(&new->policy);
}

void gains_and_costs_print_all(const struct job *job)
{
	struct fences_first fence;

	if (!job->after.valid)
		return;
	fence = fences_first_decide(FENCES_FIRST_SAVED);
	if (is_new_setup(job)) {
		print_gains(job, &fence);
		print_costs(job, &fence);
	} else if (begins_to_evict(job)) {
		print_eviction(&fence);
		print_eviction_cost(&fence);
	}
}
