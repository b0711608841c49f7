/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tasks that stop, start and enable the quorum device, and wait for its vote. */
#include <string.h>
#include <unistd.h>

#include "model/config_key.h"
#include "model/timing.h"
#include "qarbctl/change/maintenance.h"
#include "qarbctl/change/task.h"
#include "sys/clock.h"

#define QDEVICE "corosync-qdevice"
/* pcs starts and stops corosync-qdevice with any quorum device, and gives up if that fails. So a
 * unit of that name stands in for it, and starts qarbd. */
#define STANDIN "/etc/systemd/system/" QDEVICE ".service"

enum { RELOAD_MS = 3000 };

bool task_maintenance_on(const struct job *job)
{
	(void)job;
	return maintenance_on();
}

bool task_maintenance_off(const struct job *job)
{
	(void)job;
	return maintenance_off();
}

static bool pcs_manages_cluster(void)
{
	return access(TASK_PCS_HOSTS, F_OK) == 0;
}

/* pcs starts the local node even if it knows no hosts. */
static bool pcs_may_start_cluster(void)
{
	static const char *const paths[] = { "/usr/sbin/pcs", "/usr/bin/pcs",
					     "/usr/local/sbin/pcs" };

	for (size_t i = 0; i < ARRAY_SIZE(paths); i++)
		if (access(paths[i], X_OK) == 0)
			return true;
	return pcs_manages_cluster();
}

static bool is_enabled(const char *unit)
{
	return CHANGE_ASK("systemctl", "is-enabled", unit);
}

static bool has_standin(void)
{
	return CHANGE_ASK("systemctl", "cat", QDEVICE) && strstr(change_output, "qarbd") != NULL;
}

static bool install_standin(void)
{
	const char *unit = node_load("/usr/share/qarb/" QDEVICE ".service");

	if (unit == NULL)
		unit = node_load("/usr/local/share/qarb/" QDEVICE ".service");
	if (unit == NULL || access(STANDIN, F_OK) == 0)
		COMMAND_FAIL(COMMAND_FAILED, "copy qarb's " QDEVICE ".service to " STANDIN);
	return change_write(STANDIN, unit, 0644) && CHANGE_RUN("systemctl", "daemon-reload");
}

static bool remove_standin(void)
{
	if (access(STANDIN, F_OK) != 0 || !has_standin())
		return true;
	return CHANGE_RUN("systemctl", "disable", "--now", QDEVICE) &&
	       CHANGE_RUN("rm", "-f", STANDIN) && CHANGE_RUN("systemctl", "daemon-reload");
}

static bool start_standin(void)
{
	if (!CHANGE_RUN("systemctl", "start", QDEVICE))
		return false;
	return !is_enabled("corosync") || CHANGE_RUN("systemctl", "enable", QDEVICE);
}

bool task_enable(const struct job *job)
{
	bool standin = has_standin();

	(void)job;
	/* The unit may be missing. corosync-qdevice sometimes fails when it is stopped. */
	(void)CHANGE_ASK("systemctl", "reset-failed", QDEVICE);
	if (!standin)
		(void)CHANGE_ASK("systemctl", "disable", QDEVICE);
	if (!CHANGE_RUN("systemctl", "enable", "qarbd"))
		return false;
	if (is_enabled("qarb-fence-bridge") &&
	    !CHANGE_RUN("systemctl", "start", "qarb-fence-bridge"))
		return false;
	if (!pcs_may_start_cluster())
		return true;
	if (!standin && !install_standin())
		return false;
	return start_standin();
}

/* Take back task_enable(). Otherwise the stand-in would be started in place of corosync-qdevice.
 * in: device, the one that the node returns to. */
static bool undo_enable(enum node_device device)
{
	if (!remove_standin())
		return false;
	if (device == NODE_QDEVICE && (!pcs_manages_cluster() || is_enabled("corosync")))
		(void)CHANGE_ASK("systemctl", "enable", QDEVICE);
	return CHANGE_RUN("systemctl", "disable", "qarbd");
}

bool task_disable(const struct job *job)
{
	if (!CHANGE_RUN("systemctl", "unmask", "qarbd") || !undo_enable(job->after.device))
		return false;
	/* That is the stand-in of the package qarb-qdevice. */
	if (has_standin() && !CHANGE_RUN("systemctl", "disable", "--now", QDEVICE))
		return false;
	(void)CHANGE_ASK("systemctl", "stop", "qarb-fence-bridge"); /* It may not be installed. */
	return true;
}

/* The mask keeps a node that drops out now from voting with a file that the others do not have. */
bool task_stop(const struct job *job)
{
	bool has_qdevice = job->before.device == NODE_QDEVICE || job->after.device == NODE_QDEVICE;

	/* An earlier run may have come as far as task_disable(). */
	if (job->after.device == NODE_QDEVICE && job->flags.resumed && !has_standin())
		(void)CHANGE_ASK("systemctl", "disable", QDEVICE);
	if (has_qdevice && CHANGE_ASK("systemctl", "cat", QDEVICE) &&
	    !CHANGE_RUN("systemctl", "stop", QDEVICE))
		return false;
	return CHANGE_RUN("systemctl", "stop", "qarbd") && CHANGE_RUN("systemctl", "mask", "qarbd");
}

/* For a change that takes qarb out.  in: device, that of the goal. */
static bool start_for_leaving(const struct job *job, enum node_device device)
{
	if (device == NODE_QARB)
		return CHANGE_RUN("systemctl", "start", "qarbd") && task_enable(job);
	return remove_standin() && CHANGE_RUN("systemctl", "start", QDEVICE);
}

bool task_start(const struct job *job)
{
	enum node_device device = job_goal(job)->device;

	if (!CHANGE_RUN("systemctl", "unmask", "qarbd"))
		return false;
	if (job_leaves(job))
		return start_for_leaving(job, device);
	if (device == NODE_QARB)
		return CHANGE_RUN("systemctl", "start", "qarbd");
	/* Only an earlier run can have come as far as task_enable(). */
	if (job->flags.resumed && !undo_enable(device))
		return false;
	if (device == NODE_QDEVICE)
		return CHANGE_RUN("systemctl", "start", QDEVICE);
	return true;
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

/* returns: why the change is not in force here, or NULL. */
static const char *why_no_vote(const struct job *job)
{
	static struct ipc_response r;
	const struct arb_status *s = &r.status.arb;
	const struct policy *p = &job_goal(job)->config.policy;

	if (ctl_ask_running(&(struct ipc_request){ .type = IPC_STATUS }, &r) != COMMAND_DONE)
		return "qarbd is not running, or refuses its configuration";
	if (s->policy.dead_ms != p->dead_ms || s->policy.timeout_ms != p->timeout_ms ||
	    s->policy.sync_timeout_ms != p->sync_timeout_ms ||
	    s->policy.end_consensus != p->end_consensus)
		return "qarbd has not taken the new times";
	if (r.status.config_refused || !has_new_words(job, &s->policy))
		return "qarbd has not taken the new settings";
	if (r.status.node_count != job_goal(job)->cluster.nodes.count)
		return "qarbd has not taken the new node list";
	if (!s->registered)
		return "corosync has not registered the quorum device";
	if (!status_has_vote(&r.status))
		return status_reason(s->reason);
	if (job->flags.initialise && !job->flags.back && s->grants < s->arbiter_count)
		return "not every arbiter grants it";
	return NULL;
}

bool task_voting(const struct job *job)
{
	/* qarbd needs a moment to notice a reload. */
	for (uint32_t ms = 0; ms < RELOAD_MS && why_no_vote(job) != NULL; ms += TASK_POLL_MS)
		clock_sleep_ms(TASK_POLL_MS);
	return why_no_vote(job) == NULL;
}

bool task_await_vote(const struct job *job)
{
	const struct node_file *goal = job_goal(job);
	uint64_t limit_ms = 2 * timing_own_takeover_ms(&goal->config.policy) + TASK_SPARE_MS;
	const char *why = NULL;

	if (goal->device != NODE_QARB)
		return true;
	for (uint64_t ms = 0; ms < limit_ms; ms += TASK_POLL_MS) {
		why = why_no_vote(job);
		if (why == NULL)
			return true;
		clock_sleep_ms(TASK_POLL_MS);
	}
	(void)command_refuse(COMMAND_FAILED, "no vote: %s (see 'journalctl -u qarbd')", why);
	/* The cluster may have had no vote before the change, either. */
	return job->flags.back;
}
