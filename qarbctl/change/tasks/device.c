/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tasks that stop, start and enable the quorum device, and wait for its vote. */
#include <string.h>
#include <unistd.h>

#include "model/config_key.h"
#include "qarbctl/change/tasks/corosync_timeout.h"
#include "qarbctl/change/tasks/maintenance.h"
#include "qarbctl/change/edit/device_model.h"
#include "qarbctl/change/tasks/park.h"
#include "qarbctl/change/tasks/task.h"
#include "qarbctl/change/preflight/unit_check.h"
#include "qarbctl/node/unit.h"
#include "qarbctl/status/text.h"
#include "rules/timing.h"
#include "sys/clock.h"
#include "sys/parkmark.h"

enum { RELOAD_MS = 3000 };

bool task_maintenance_on(const struct job *)
{
	return maintenance_on();
}

bool task_maintenance_off(const struct job *)
{
	return maintenance_off();
}

static bool pcs_manages_cluster(void)
{
	return access(MODEL_PCS_HOSTS, F_OK) == 0;
}

static bool start_standin(void)
{
	if (!LOCAL_RUN("systemctl", "start", QDEVICE))
		return false;
	return !unit_is_enabled("corosync") || LOCAL_RUN("systemctl", "enable", QDEVICE);
}

bool task_enable(const struct job *job)
{
	bool standin = unit_is_standin();

	/* task_start() has done all that is needed. */
	if (job_goal(job)->suits_qdevice)
		return true;
	/* The unit may be missing. corosync-qdevice sometimes fails when it is stopped. */
	(void)LOCAL_ASK("systemctl", "reset-failed", QDEVICE);
	if (!standin)
		(void)LOCAL_ASK("systemctl", "disable", QDEVICE);
	if (!LOCAL_RUN("systemctl", "enable", "qarbd"))
		return false;
	if (unit_is_enabled("qarb-fence-bridge") &&
	    !LOCAL_RUN("systemctl", "start", "qarb-fence-bridge"))
		return false;
	if (!device_model_has_pcs() && !job_goal(job)->config.model_net)
		return true;
	if (!standin && !unit_install_whole())
		return false;
	return start_standin();
}

/* Take back task_enable(). Otherwise the stand-in would be started in place of corosync-qdevice.
 * in: device, the one that the node returns to. */
static bool undo_enable(enum node_device device)
{
	if (!unit_remove_own())
		return false;
	if (device == NODE_QDEVICE && (!pcs_manages_cluster() || unit_is_enabled("corosync")))
		(void)LOCAL_ASK("systemctl", "enable", QDEVICE);
	return LOCAL_RUN("systemctl", "disable", "qarbd");
}

bool task_disable(const struct job *job)
{
	if (!LOCAL_RUN("systemctl", "unmask", "qarbd") || !undo_enable(job->after.device))
		return false;
	/* That is the stand-in of the package qarb-qdevice. */
	if (job->after.device == NODE_NO_DEVICE && unit_is_standin() &&
	    !LOCAL_RUN("systemctl", "disable", "--now", QDEVICE))
		return false;
	(void)LOCAL_ASK("systemctl", "stop", "qarb-fence-bridge"); /* It may not be installed. */
	return true;
}

/* Something may have started qarbd again, directly or through the stand-in. */
static bool stop_restarted_qarbd(void)
{
	return unit_has("qarbd", "ActiveState", "inactive") ||
	       LOCAL_RUN("systemctl", "stop", "qarbd");
}

/* The mask keeps a node that drops out now from voting with a file that the others do not have. */
bool task_stop(const struct job *job)
{
	bool has_qdevice = job->before.suits_qdevice || job->after.suits_qdevice ||
			   job->before.device == NODE_QDEVICE;

	if (park_is_needed(job))
		return park_begin(job);
	/* An earlier run may have come as far as task_disable(). */
	if (job->after.device == NODE_QDEVICE && job->flags.resumed && !job->before.suits_qdevice &&
	    !unit_is_standin())
		(void)LOCAL_ASK("systemctl", "disable", QDEVICE);
	if (has_qdevice && unit_exists() && !LOCAL_RUN("systemctl", "stop", QDEVICE))
		return false;
	if (!LOCAL_RUN("systemctl", "stop", "qarbd"))
		return false;
	/* qarbd ends with an error if a dead arbiter could not record its shutdown. */
	if (LOCAL_ASK("systemctl", "is-failed", "qarbd"))
		(void)LOCAL_ASK("systemctl", "reset-failed", "qarbd");
	if (!LOCAL_RUN("systemctl", "mask", "qarbd") || !stop_restarted_qarbd())
		return false;
	unit_check_refuse_restarted(job);
	return true;
}

/* The unit corosync-qdevice stays enabled or disabled as it is. It may be disabled, so qarbd must
 * also start with corosync. */
static bool start_with_qnetd(const struct job *job)
{
	/* task_enable() was for the arbiters of the other file. */
	if (!job_source(job)->suits_qdevice && !undo_enable(NODE_QDEVICE))
		return false;
	return unit_start_standin();
}

static bool start_qdevice(const struct job *job)
{
	static struct conf f;
	/* With more nodes, the stand-in of the package runs corosync-qdevice anyway. */
	bool is_pair = job_goal(job)->cluster.nodes.count <= QNETD_NODES_MAX;

	if (!(is_pair ? unit_restore_original() : unit_remove_own()))
		return false;
	if (unit_runs(UNIT_STANDIN) && !LOCAL_RUN("systemctl", "stop", QDEVICE))
		return false;
	if (!stop_restarted_qarbd())
		return false;
	if (job_source(job)->suits_qdevice) {
		conf_begin(&f, job_goal(job)->text);
		unit_restore_times(&f.items);
		(void)LOCAL_ASK("systemctl", "stop", "qarb-fence-bridge");
		if (!LOCAL_RUN("systemctl", "disable", "qarbd"))
			return false;
	}
	return LOCAL_RUN("systemctl", "start", QDEVICE);
}

bool task_start(const struct job *job)
{
	const struct node_file *goal = job_goal(job);

	if (!LOCAL_RUN("systemctl", "unmask", "qarbd"))
		return false;
	/* An earlier run may have parked qarbd, while more nodes were off. */
	if (park_is_needed(job) || access(PARKMARK, F_OK) == 0)
		return park_end(job);
	if (node_is_taken_over(goal))
		return start_with_qnetd(job);
	/* A change that takes qarb out may have come as far as task_disable(). */
	if (goal->device == NODE_QARB)
		return LOCAL_RUN("systemctl", "start", "qarbd") &&
		       (!job_leaves(job) || task_enable(job));
	/* Only an earlier run can have come as far as task_enable(). */
	if (job->flags.back && job->flags.resumed && !job->after.suits_qdevice &&
	    !undo_enable(goal->device))
		return false;
	return goal->device != NODE_QDEVICE || start_qdevice(job);
}

/* qarbd takes a reload a moment after corosync, and may refuse it. */
static bool has_new_words(const struct job *job, const struct policy *running)
{
	const struct policy *source = &job_source(job)->config.policy;
	const struct policy *goal = &job_goal(job)->config.policy;

	FOR_EACH_KEY (k) {
		if (!k->in_policy || k->type != KEY_WORD)
			continue;
		if (config_key_get(k, source) != config_key_get(k, goal) &&
		    config_key_get(k, running) != config_key_get(k, goal))
			return false;
	}
	return true;
}

static bool has_new_times(const struct arb_status *s, const struct policy *p)
{
	const struct policy *used = &s->policy;

	if (used->dead_ms != timing_lengthened(p, s->slow_round_ms).dead_ms ||
	    used->rest_ms != p->rest_ms || used->end_consensus != p->end_consensus)
		return false;
	/* With a qnetd, qarbd chooses votequorum's times while it runs. */
	if (!policy_has_slots(p))
		return true;
	return used->timeout_ms == p->timeout_ms && used->sync_timeout_ms == p->sync_timeout_ms;
}

/* One node has just initialised the arbiters. Does this node find something else?
 * returns: the reason for a missing vote, which is `otherwise` if it does not. */
static const char *why_not_granted(const struct job *job, const struct ipc_status *s,
				   const char *otherwise)
{
	static char text[TEXT_SENTENCE_SIZE];

	if (!job->flags.initialise || job->flags.back)
		return otherwise;
	for (uint32_t k = 0; k < s->arb.arbiter_count; k++) {
		enum arbiter_failure failure = status_failure(s, k);

		if (failure == FAILURE_NOT_SHARED || failure == FAILURE_NOT_INITIALISED ||
		    failure == FAILURE_OTHER_CLUSTER) {
			(void)snprintf(text, sizeof(text),
				       "arbiter %s is not shared: this node does not find there "
				       "what another one has written",
				       s->disk[k].name);
			return text;
		}
	}
	return otherwise;
}

/* returns: why the change is not in force here, or nullptr. */
static const char *why_no_vote(const struct job *job)
{
	static struct ipc_response r;
	const struct arb_status *s = &r.status.arb;
	const struct policy *p = &job_goal(job)->config.policy;

	if (ctl_ask_running(&(struct ipc_request){ .type = IPC_STATUS }, &r) != COMMAND_DONE)
		return "qarbd is not running, or refuses its configuration";
	/* Without a reload, the times follow the token that corosync runs with. */
	if (!job_keeps_file(job) && !has_new_times(s, p))
		return "qarbd has not taken the new times";
	if (r.status.config_refused || !has_new_words(job, &s->policy))
		return "qarbd has not taken the new settings";
	if (r.status.node_count != job_goal(job)->cluster.nodes.count)
		return "qarbd has not taken the new node list";
	if (!s->registered)
		return "corosync has not registered the quorum device";
	if (!status_has_vote(&r.status) || (s->alone && s->grants == 0 && !job->flags.back))
		return why_not_granted(job, &r.status, status_vote_reason(&r.status));
	if (job->flags.initialise && !job->flags.back && s->grants < s->arbiter_count)
		return why_not_granted(job, &r.status, "not every arbiter grants it");
	/* qarbd casts a new vote only after a test of the ring. */
	if (!corosync_timeout_ask_quorum().device_votes)
		return "corosync does not count it";
	return nullptr;
}

/* votequorum does not show which program has cast the vote. */
static bool await_qdevice(void)
{
	for (uint32_t ms = 0; ms < TASK_SPARE_MS; ms += TASK_POLL_MS) {
		if (corosync_timeout_ask_quorum().device_votes && local_ask_qarbd() == nullptr)
			return true;
		clock_sleep_ms(TASK_POLL_MS);
	}
	return false;
}

bool task_voting(const struct job *job)
{
	if (job_goal(job)->device == NODE_QDEVICE)
		return await_qdevice();
	/* qarbd needs a moment to notice a reload. */
	for (uint32_t ms = 0; ms < RELOAD_MS && why_no_vote(job) != nullptr; ms += TASK_POLL_MS)
		clock_sleep_ms(TASK_POLL_MS);
	return why_no_vote(job) == nullptr;
}

/* Without quorum, a wait for an arbiter that was dead before the change and still is saves no
 * service. It only delays the second run, which can bring quorum back. */
static bool waits_in_vain(const struct job *job)
{
	return job->flags.back && job->flags.unretired && !corosync_timeout_ask_quorum().quorate &&
	       task_leaves_old_majority(job);
}

uint64_t task_vote_limit_ms(const struct policy *p)
{
	/* Two members wait for no lease of a qnetd. */
	if (!policy_has_slots(p))
		return TASK_SPARE_MS;
	return 2 * timing_own_takeover_ms(p) + TASK_SPARE_MS;
}

bool task_await_vote(const struct job *job)
{
	const struct node_file *goal = job_goal(job);
	uint64_t limit_ms = task_vote_limit_ms(&goal->config.policy);
	const char *why = nullptr;

	if (goal->device != NODE_QARB)
		return true;
	if (waits_in_vain(job)) {
		(void)command_refuse(COMMAND_FAILED, "no vote: the old arbiter cannot be reached");
		return true;
	}
	for (uint64_t ms = 0; ms < limit_ms; ms += TASK_POLL_MS) {
		why = why_no_vote(job);
		if (why == nullptr)
			return true;
		clock_sleep_ms(TASK_POLL_MS);
	}
	(void)command_refuse(COMMAND_FAILED, "no vote: %s (see 'journalctl -u qarbd')", why);
	/* The cluster may have had no vote before the change, either. */
	return job->flags.back;
}
