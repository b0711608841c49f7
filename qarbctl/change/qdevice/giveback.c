/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A qarbd that is alone leaves its vote behind when it stops, and corosync counts that vote for
 * quorum.device.timeout. So quorum stays if corosync-qdevice votes within that time.
 */
#include "qarbctl/change/qdevice/giveback.h"

#include <string.h>
#include <unistd.h>

#include "qarbctl/change/tasks/corosync_timeout.h"
#include "qarbctl/change/steps/cpg_barrier.h"
#include "qarbctl/change/tasks/task.h"
#include "qarbctl/change/steps/transport.h"
#include "qarbctl/change/preflight/unit_check.h"
#include "qarbctl/node/unit.h"
#include "sys/clock.h"

/* returns: the name of the node that is down, or nullptr unless exactly one of two is a member. */
static const char *giveback_missing_peer(const struct node_file *file)
{
	const struct nodelist *nodes = &file->cluster.nodes;
	bool first, second;

	if (nodes->count != 2)
		return nullptr;
	first = transport_is_member(&(struct change_node){ .id = nodes->node_id[0] });
	second = transport_is_member(&(struct change_node){ .id = nodes->node_id[1] });
	if (first == second)
		return nullptr;
	return file->cluster.node_name[first ? 1 : 0];
}

static void giveback_check(struct job *job)
{
	job->flags.voteless = task_leaves_without_vote(job);
	if (job->flags.voteless && corosync_timeout_ask_quorum().needs_device)
		COMMAND_FAIL(
			COMMAND_UNSAFE,
			"this node has quorum only by a vote that qarbd holds without the qnetd, "
			"and " QDEVICE " would lose it: first start the qnetd or the other node");
	if (!task_unedited(job) || !task_check_leaving(job))
		command_exit(COMMAND_FAILED);
	task_require_unit_writes(job);
	unit_check_require(job);
}

static void giveback_print_plan(const char *peer)
{
	const struct ipc_status *s = local_ask_qarbd();

	(void)printf("Plan for this node only, because %s is not a member:\n"
		     "  - replace qarbd by " QDEVICE " as the quorum device\n"
		     "  - keep the qnetd as arbiter, and leave corosync.conf as it is\n",
		     peer);
	if (s != nullptr && corosync_timeout_ask_quorum().needs_device)
		(void)printf(
			"warning: this node needs the device's vote, which corosync keeps for "
			"%u ms. If corosync-qdevice has none by then, the services stop. If %s "
			"runs behind a split, the qnetd can give the vote to that node.\n",
			s->arb.policy.timeout_ms, peer);
}

/* The reloads of systemd come first, because they can take seconds. */
static bool giveback_switch(const struct conf *f)
{
	if (!node_mark(UNIT_TRIAL, false) || !unit_remove_dropin())
		return false;
	if (unit_is_standin() && !unit_switch_off())
		return false;
	return unit_restart_qdevice(&f->items);
}

/* votequorum does not show which program has cast the vote. */
static bool giveback_await_vote(void)
{
	uint64_t end_ms = clock_now_ms() + TASK_SPARE_MS;

	(void)puts("Waiting for the vote of " QDEVICE ".");
	while (clock_now_ms() < end_ms) {
		if (LOCAL_ASK(QDEVICE "-tool", "-sv") &&
		    strstr(local_output, "(cast vote)") != nullptr)
			return true;
		clock_sleep_ms(TASK_POLL_MS);
	}
	return false;
}

static int giveback_run(const struct job *job, const struct conf *f, const char *peer)
{
	bool had_vote = corosync_timeout_ask_quorum().device_votes;
	bool runs = giveback_switch(f);
	bool votes = runs && !job->flags.voteless && giveback_await_vote();

	if (!runs || (had_vote && !votes)) {
		(void)command_refuse(COMMAND_FAILED,
				     QDEVICE " does not vote, so qarbd returns: see "
					     "'journalctl -u " QDEVICE "'");
		(void)LOCAL_RUN("systemctl", "stop", QDEVICE);
		(void)unit_start_standin();
		return COMMAND_FAILED;
	}
	(void)printf(QDEVICE
		     " %s on this node. Now run 'qarbctl remove' on %s, or when it is back.\n",
		     votes ? "votes" : "runs without a vote", peer);
	return COMMAND_DONE;
}

int giveback_if_alone(const struct change_options *o, const struct conf *f)
{
	static struct job job;
	const char *peer;
	uint32_t self;

	if (!config_suits_qdevice(&f->items) || geteuid() != 0)
		return COMMAND_GO_ON;
	/* A run that was killed may have removed the drop-in already. */
	if (!f->taken_over && local_ask_qarbd() == nullptr)
		return COMMAND_GO_ON;
	node_parse_as(&job.before, f->text, true);
	node_parse_as(&job.after, f->text, false);
	job.flags = (struct job_flags){ .pause = true, .old_taken = true };
	corosync_timeout_fit(&job.before.cluster.policy);
	corosync_timeout_report("nothing was changed");
	peer = giveback_missing_peer(&job.before);
	if (peer == nullptr)
		return COMMAND_GO_ON;
	if (cpg_barrier_join(&job.before.cluster.nodes, &self))
		return command_refuse(COMMAND_UNSAFE, "another node is changing the cluster");
	giveback_check(&job);
	giveback_print_plan(peer);
	local_confirm(o);
	if (!o->yes)
		giveback_check(&job);
	local_catch_signals();
	return giveback_run(&job, f, peer);
}
