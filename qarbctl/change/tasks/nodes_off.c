/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The tasks of a change that leaves nodes out. Such a node returns with the old file, perhaps cut
 * off from the others. What keeps it from getting a second vote:
 *
 * - An arbiter that goes is retired before the new device starts. No qarbd uses it afterwards.
 * - An arbiter that stays is initialised, and then lists the new set. A node whose file has another
 *   number of arbiters refuses it. With the same number, the node needs a majority of the new set
 *   like any other node (protocol.md#arbiters).
 *
 * Nothing helps if the arbiters that go, and cannot be reached, are a majority of the old set.
 */
#include "qarbctl/change/tasks/past_changes.h"
#include "qarbctl/change/tasks/corosync_timeout.h"
#include "qarbctl/change/tasks/park.h"
#include "qarbctl/change/tasks/reload.h"
#include "qarbctl/change/tasks/task.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/node/declare.h"
#include "qarbctl/node/outdated.h"

static bool goes(const struct job *job, uint32_t old_arbiter)
{
	return !node_has_arbiter(&job->after.config, &job->before.config.arbiter[old_arbiter]);
}

bool task_leaves_old_majority(const struct job *job)
{
	const struct config *old = &job->before.config;
	uint32_t unreached = 0;

	if (job->absent.count == 0)
		return false;
	for (uint32_t i = 0; i < old->policy.arbiter_count; i++)
		if (goes(job, i) &&
		    (node_knows_silent(old, i) || disk_look(old, i) == DISK_UNREACHABLE))
			unreached |= 1U << i;
	return arbiters_are_majority(unreached, old->policy.arbiter_count);
}

/* qarbd cannot be asked, because it may not be running, or may have put an arbiter out of use. */
static void refuse_writers(const struct job *job, const struct members *nodes,
			   const struct config *c, uint32_t arbiter)
{
	uint32_t writer = disk_find_writer(c, arbiter, nodes);

	if (writer != 0)
		COMMAND_FAIL(COMMAND_UNSAFE, "%s is not off: it writes to arbiter %s",
			     node_name(job_source(job), writer), c->arbiter[arbiter].name);
}

/* A disk without a header gives no vote, and may hold something else by now. An empty witness or
 * bucket is retired all the same, so that the node that returns is not told to initialise it. */
static bool needs_retiring(const struct config *old, uint32_t arbiter)
{
	enum disk_service service = disk_look(old, arbiter);

	if (service == DISK_EMPTY)
		return (policy_remote(&old->policy) >> arbiter & 1) != 0;
	return service == DISK_IN_SERVICE;
}

/* Storage that is only full may still take the write. */
static bool takes_no_writes(const struct ipc_disk *d)
{
	if (d->storage != STORAGE_WORKS && d->storage != STORAGE_FULL)
		return true;
	return d->failure_code == FAILURE_READ_ONLY;
}

/* Otherwise the change would fail only after it has stopped the device. */
static void refuse_unwritable_arbiters(const struct job *job)
{
	static struct ipc_response r;
	const struct config *old = &job->before.config;

	if (ctl_ask_running(&(struct ipc_request){ .type = IPC_STATUS }, &r) != COMMAND_DONE)
		return;
	for (uint32_t i = 0; i < old->policy.arbiter_count; i++) {
		if (!goes(job, i) || !takes_no_writes(&r.status.disk[i]) ||
		    node_knows_silent(old, i))
			continue;
		if (needs_retiring(old, i))
			COMMAND_FAIL(
				COMMAND_UNSAFE,
				"arbiter %s answers, but cannot be written, so it cannot be "
				"retired: repair it or switch it off, and run the command again",
				old->arbiter[i].name);
	}
}

bool task_others_are_off(const struct job *job)
{
	const struct config *old = &job->before.config, *new = &job->after.config;
	struct disk_ring ring;

	for (uint32_t i = 0; i < job->absent.count; i++)
		if (corosync_timeout_ask_ring(job->absent.node_id[i], &ring) == RC_OK &&
		    ring.joined)
			COMMAND_FAIL(COMMAND_UNSAFE, "%s has joined: run the command again",
				     node_name(&job->after, job->absent.node_id[i]));
	/* If a silent arbiter has just come back, no step overwrites it while a node writes to it.
	 */
	for (uint32_t i = 0; i < old->policy.arbiter_count; i++)
		if (!node_knows_silent(old, i))
			refuse_writers(job, &job->absent, old, i);
	/* A node that has dropped out of an earlier run may use the new arbiters. */
	for (uint32_t i = 0; job->flags.resumed && i < new->policy.arbiter_count; i++)
		if (!node_has_arbiter(old, &new->arbiter[i]))
			refuse_writers(job, &job->absent, new, i);
	if (!job->flags.back)
		refuse_unwritable_arbiters(job);
	return true;
}

bool task_removed_are_off(const struct job *job)
{
	const struct config *c = &job_source(job)->config;
	struct members removed = job_removed(job);

	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		refuse_writers(job, &removed, c, i);
	return true;
}

bool task_decree(const struct job *job)
{
	park_keep_quorum(job);
	return true;
}

bool task_return_votes(const struct job *job)
{
	struct members present = job_present(job);
	bool declares = job->flags.too_few && !job->flags.back && !job->flags.node_lost;
	const char *failure = declares ? declare_others_off(&present) : nullptr;

	if (failure != nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "%s: see 'qarbctl status'", failure);
	if (declares && !declare_await_quorum())
		COMMAND_FAIL(COMMAND_FAILED, "there is no quorum with the usual votes");
	park_await_usual_vote(job);
	return true;
}

bool task_retire(const struct job *job)
{
	const struct config *old = &job->before.config;

	if (!job->flags.unretired && task_leaves_old_majority(job))
		COMMAND_FAIL(COMMAND_FAILED, "the old arbiter no longer answers, so the plan does "
					     "not hold: run the command again");
	for (uint32_t i = 0; i < old->policy.arbiter_count; i++)
		if (goes(job, i) && needs_retiring(old, i))
			disk_prepare(old, i, DISK_RETIRE_OWN);
	return true;
}

/* The arbiters keep one decision together. So if one was retired, all must be initialised. */
bool task_reinstate(const struct job *job)
{
	const struct config *old = &job->before.config;
	bool retired = false;

	for (uint32_t i = 0; i < old->policy.arbiter_count && !retired; i++)
		retired = disk_look(old, i) == DISK_RETIRED;
	for (uint32_t i = 0; i < old->policy.arbiter_count && retired; i++)
		disk_prepare(old, i, DISK_RESET_OWN);
	return true;
}

bool task_publish_late(const struct job *job)
{
	const char *goal = job_goal(job)->text, *pve = node_load_or_fail(NODE_PVE_CONFIG);

	if (pve == nullptr || node_same(pve, goal))
		return true;
	return local_write(NODE_PVE_CONFIG, node_raise_version(goal, pve), 0640);
}

static bool record_missed_change(const struct job *job)
{
	static struct job missed;
	const char *present = node_load_conf_or_fail(CTL_CONFIG);

	if (present == nullptr || node_same(present, job->after.text))
		return true;
	node_parse(&missed.before, present);
	node_parse(&missed.after, job->after.text);
	return past_changes_add(&missed);
}

/* Keep the old file in the history, and install the new one and the keys. */
static bool take_missed_files(const struct job *job)
{
	struct members rest = outdated_without(&job->absent, job->node_id);

	if (!record_missed_change(job))
		return false;
	if (!outdated_save(OUTDATED, &rest))
		return false;
	if (!task_save(job))
		return false;
	return local_write(CTL_CONFIG, job->after.text, 0644);
}

/* The node may have died in the middle of a change. */
static bool forget_earlier_commands(const struct job *job)
{
	if (!task_forget(job))
		return false;
	return LOCAL_RUN("systemctl", "unmask", "qarbd");
}

bool task_catch_up(const struct job *job)
{
	struct members listed;
	struct disk_ring ring;

	(void)outdated_load(OUTDATED, &listed);
	if (members_contain(&listed, job->sender_id))
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "%s has missed a change that this node has: run the command here. If "
			     "it is up to date, remove " OUTDATED " here",
			     node_name(&job->after, job->sender_id));
	if (!take_missed_files(job) || !forget_earlier_commands(job))
		return false;
	/* If the file has a config_version, corosync has ended when it met the newer nodes. */
	if (corosync_timeout_ask_ring(job->node_id, &ring) != RC_OK)
		return LOCAL_RUN("systemctl", "try-restart", "qarbd");
	if (!reload_corosync())
		return false;
	return LOCAL_RUN("systemctl", "restart", "qarbd");
}
