/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The check and the wait of a change whose new file does not have qarb. */
#include "model/config_key.h"
#include "qarbctl/change/tasks/past_changes.h"
#include "qarbctl/change/tasks/corosync_timeout.h"
#include "qarbctl/change/tasks/maintenance.h"
#include "qarbctl/change/preflight/find_qnetd.h"
#include "qarbctl/change/tasks/task.h"
#include "qarbctl/health/check.h"
#include "qarbctl/node/unit.h"
#include "sys/clock.h"

#define LEAVE_OR_NO_DEVICE ", or run 'qarbctl remove --no-device'"

enum { LEAVE_WAIT_MS = 60000 };

static const char *leave_value(const struct conf *f, const char *key, const char *fallback)
{
	const char *value = config_find(&f->items, key);

	return value != nullptr ? value : fallback;
}

void task_require_qnetd(const struct job *job, const char *other_way)
{
	static struct conf f;
	const char *host, *port, *why;

	conf_begin(&f, job->after.text);
	host = leave_value(&f, DEVICE "net.host", "");
	port = leave_value(&f, DEVICE "net.port", "5403");
	if (unit_find_qdevice() == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "corosync-qdevice is not installed: install it%s",
			     other_way);
	if (job->flags.voteless)
		return;
	why = find_qnetd_why_unreachable(host, port);
	if (why != nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "corosync-qnetd on %s, port %s: %s: start it%s", host,
			     port, why, other_way);
}

static bool leave_blames_certificates(enum arbiter_failure failure)
{
	return failure == FAILURE_NO_KEY || failure == FAILURE_BAD_CERTIFICATE ||
	       failure == FAILURE_TLS_DIFFERS;
}

bool task_leaves_without_vote(const struct job *job)
{
	bool keeps_qnetd = job->before.suits_qdevice && job->after.suits_qdevice;
	enum arbiter_failure failure;

	if (!job_leaves(job) || !keeps_qnetd || !job->before.valid)
		return false;
	failure = find_qnetd_try(&job->before.config).failure;
	/* A connection outlasts its certificates, so there may still be a vote to lose. */
	if (leave_blames_certificates(failure))
		return !corosync_timeout_ask_quorum().device_votes;
	return failure != FAILURE_NONE;
}

static void refuse_wrong_certificates(const struct job *job, const struct conf *f)
{
	static struct config_problems ignored;
	static struct config c;
	struct qnetd_trial trial;

	/* qarbd refuses a qnetd for more than two nodes, but the section net is read anyway. */
	if (job->flags.voteless ||
	    (config_parse(&f->items, &c, &ignored) != RC_OK && c.net.host[0] == 0))
		return;
	trial = find_qnetd_try(&c);
	/* Unlike qarbd, corosync-qdevice then does without TLS. */
	if (trial.failure == FAILURE_TLS_DIFFERS && c.net.tls == NET_TLS_ON)
		return;
	if (leave_blames_certificates(trial.failure))
		COMMAND_FAIL(COMMAND_FAILED, "corosync-qdevice could not use the qnetd: %s",
			     trial.why);
}

/* sbd follows the sync_timeout of any device. */
static void refuse_qdevice_with_sbd(const struct job *job)
{
	static struct config_problems problems;
	struct policy p = job->after.cluster.policy;

	p.sync_timeout_ms = node_time_ms(&job->after, KEY_sync_timeout_ms);
	if (sbd_diskless_timeout_s() != 0 &&
	    p.sync_timeout_ms < node_time_ms(&job->after, KEY_timeout_ms))
		COMMAND_FAIL(
			COMMAND_UNSAFE,
			"sync_timeout %u is below the timeout of corosync-qdevice, so sbd could "
			"reset a node that survives: first restore the longer times (sbd.md)",
			p.sync_timeout_ms);
	if (!sbd_spares(nullptr, &p, &problems) || !sbd_is_in_force(&p, &problems))
		COMMAND_FAIL(COMMAND_UNSAFE, "%s", problems.line[0]);
}

/* A node that was replaced or added must not drop a device that this node would bring back. */
static void refuse_forgotten_device(const struct job *job)
{
	static struct conf old;
	const char *before;

	if (!job->flags.lacks_history || job->after.device != NODE_NO_DEVICE)
		return;
	before = past_changes_find(HISTORY_SETUP).before;
	if (before == nullptr)
		return;
	conf_begin(&old, before);
	if (config_has_device(&old.items))
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "it knows the quorum device from before 'qarbctl setup': run "
			     "'qarbctl remove' on that node to get it back" LEAVE_OR_NO_DEVICE);
}

bool task_check_leaving(const struct job *job)
{
	static struct conf f;

	if (maintenance_has_agents())
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "the resources of ocf:qarb and fence_qarb fail without "
			     "qarbd: remove them first");
	refuse_forgotten_device(job);
	if (job->after.device == NODE_QDEVICE) {
		conf_begin(&f, job->after.text);
		task_require_qnetd(job, LEAVE_OR_NO_DEVICE);
		refuse_wrong_certificates(job, &f);
		refuse_qdevice_with_sbd(job);
	}
	check_require_corosync(ctl_memory_file(job->after.text));
	return true;
}

bool task_await_quorum(const struct job *job)
{
	bool needs_vote = job->after.device == NODE_QDEVICE;

	for (uint32_t ms = 0; ms < LEAVE_WAIT_MS; ms += TASK_POLL_MS) {
		struct quorumstate state = corosync_timeout_ask_quorum();

		if (state.quorate && (state.device_votes == needs_vote || job->flags.voteless))
			return true;
		clock_sleep_ms(TASK_POLL_MS);
	}
	if (needs_vote)
		COMMAND_FAIL(
			COMMAND_FAILED,
			"corosync-qdevice does not vote (see 'journalctl -u corosync-qdevice')");
	COMMAND_FAIL(COMMAND_FAILED, "no quorum (see 'corosync-quorumtool -s')");
}
