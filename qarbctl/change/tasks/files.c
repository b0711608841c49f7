/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tasks that write files: the saved copies, the keys, and corosync.conf. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "qarbctl/change/tasks/past_changes.h"
#include "qarbctl/change/edit/device_model.h"
#include "qarbctl/change/preflight/unloaded_edits.h"
#include "qarbctl/change/tasks/reload.h"
#include "qarbctl/change/tasks/key_files.h"
#include "qarbctl/change/tasks/task.h"
#include "qarbctl/change/preflight/unit_check.h"
#include "qarbctl/node/outdated.h"
#include "qarbctl/node/unit.h"
#include "qarbctl/node/writable.h"
#include "sys/clock.h"

#define TWO_NODE "quorum.two_node"

/* A key that works is never replaced. */
bool task_needs_key(const struct job *job, uint32_t arbiter)
{
	return job->key[arbiter] != nullptr && !node_reaches(&job->after.config, arbiter);
}

static const char *key_path(const struct job *job, uint32_t arbiter)
{
	const struct arbiter_config *a = &job->after.config.arbiter[arbiter];

	return a->key[0] != 0 ? a->key : key_files_path(nullptr, a->device, ACCESS_KEY);
}

static const char *ca_path(const struct job *job, uint32_t arbiter)
{
	return key_files_path(nullptr, job->after.config.arbiter[arbiter].device, ACCESS_CA);
}

static void require_write(const char *path)
{
	const char *why = writable_why_not(path);

	if (why != nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "%s", why);
}

void task_require_unit_writes(const struct job *job)
{
	require_write(UNIT_LOCAL);
	if (job->before.device != job->after.device)
		require_write(UNIT_LOCAL "/corosync.service.wants");
	if (job->before.suits_qdevice || job->after.suits_qdevice)
		require_write(UNIT_DROPIN);
}

void task_require_writes(const struct job *job)
{
	require_write(NODE_SAVED);
	require_write(HISTORY);
	if (!job_keeps_file(job))
		require_write(CTL_CONFIG);
	if (job->flags.pause)
		task_require_unit_writes(job);
	for (uint32_t i = 0; i < job->after.config.policy.arbiter_count; i++) {
		const char *why = job->key[i] != nullptr ? writable_why_not(key_path(job, i))
							 : nullptr;

		if (why != nullptr && task_needs_key(job, i))
			COMMAND_FAIL(COMMAND_FAILED, "%s", why);
	}
}

/* in: kind, "key" or "ca".
 * returns: the path of the copy of an arbiter's earlier file. The copy is empty if it had none. */
static const char *saved_path(const char *kind, uint32_t arbiter)
{
	return text_make(NODE_SAVED "/%s%u", kind, arbiter);
}

static bool save_key(const char *path, const char *copy)
{
	const char *old;

	if (node_load_or_fail(copy) != nullptr)
		return true; /* An earlier run has saved it. */
	old = node_load_or_fail(path);
	return local_write(copy, old != nullptr ? old : "", 0600);
}

static bool install_file(const char *path, const char *copy, const char *text)
{
	return save_key(path, copy) && local_write(path, text, 0600);
}

static bool install_key(const struct job *job, uint32_t arbiter)
{
	const char *dir = access_ops_of(job->after.config.arbiter[arbiter].device)->key_dir;

	if (dir == nullptr || !local_make_directory(dir, 0700))
		return false;
	if (job->ca[arbiter] != nullptr &&
	    !install_file(ca_path(job, arbiter), saved_path("ca", arbiter), job->ca[arbiter]))
		return false;
	return install_file(key_path(job, arbiter), saved_path("key", arbiter), job->key[arbiter]);
}

static bool file_has(const char *path, const char *text)
{
	char *present = node_load(path);
	bool same = present != nullptr && strcmp(present, text) == 0;

	free(present);
	return same;
}

static bool restore_file(const char *path, const char *copy)
{
	const char *old = node_load_or_fail(copy);

	if (old == nullptr)
		return true; /* The file was not replaced. */
	if (old[0] == 0)
		return local_remove(path);
	return file_has(path, old) || local_write(path, old, 0600);
}

static bool restore_key(const struct job *job, uint32_t arbiter)
{
	if (ca_path(job, arbiter)[0] != 0 &&
	    !restore_file(ca_path(job, arbiter), saved_path("ca", arbiter)))
		return false;
	return restore_file(key_path(job, arbiter), saved_path("key", arbiter));
}

/* A listed node that has taken part in this change is up to date. One that has not stays listed.
 * in: all, whether every node that was left out belongs on the list. */
static bool update_list(const struct job *job, const char *path, bool all)
{
	struct members listed, next = all ? job->absent : outdated_also_in(&job->absent, path);

	(void)outdated_load(path, &listed);
	return members_same(&next, &listed) || outdated_save(path, &next);
}

bool task_list_outdated(const struct job *job)
{
	return update_list(job, OUTDATED, job_outdates_absent(job)) &&
	       update_list(job, OUTDATED_UNRETIRED, job->flags.unretired);
}

bool task_record(const struct job *job)
{
	/* The nodes that have taken part are up to date, however they got the file. */
	return task_list_outdated(job) && past_changes_add(job);
}

bool task_forget(const struct job *)
{
	return local_remove_directory(NODE_SAVED);
}

static bool save_absent_nodes(const struct job *job)
{
	struct members always = job->absent;

	if (job->flags.resumed)
		always = outdated_also_in(&job->absent, NODE_SAVED_ABSENT);
	return outdated_save(NODE_SAVED_ABSENT, &always);
}

bool task_save(const struct job *job)
{
	if (!job->flags.resumed && !task_forget(job))
		return false;
	if (!local_make_directory(NODE_SAVED, 0700))
		return false;
	if (job->flags.reverts && !local_write(NODE_SAVED_REVERTS, "", 0600))
		return false;
	if (job->flags.others_off && !save_absent_nodes(job))
		return false;
	if (!node_mark(NODE_SAVED_OLD_TAKEN, job->flags.old_taken) ||
	    !node_mark(NODE_SAVED_NEW_TAKEN, job->flags.new_taken))
		return false;
	if (!node_mark(NODE_SAVED_ADDS_DELAY, job->flags.adds_delay) ||
	    !node_mark(NODE_SAVED_DROPS_DELAY, job->flags.drops_delay))
		return false;
	if (!local_write(NODE_SAVED_NEW, job->after.text, 0600) ||
	    !local_write(NODE_SAVED_OLD, job->before.text, 0600))
		return false;
	for (uint32_t i = 0; i < job->after.config.policy.arbiter_count; i++)
		if (task_needs_key(job, i) && !install_key(job, i))
			return false;
	return true;
}

bool task_restore_keys(const struct job *job)
{
	for (uint32_t i = 0; i < job->after.config.policy.arbiter_count; i++)
		if (!restore_key(job, i))
			return false;
	return true;
}

/* The change may be going back because this file cannot be written. */
static bool write_config(const struct job *job, const char *text)
{
	if (job->flags.back && file_has(CTL_CONFIG, text))
		return true;
	return local_write(CTL_CONFIG, text, 0644);
}

bool task_publish(const struct job *job)
{
	const char *goal = job_goal(job)->text, *pve = node_load_or_fail(NODE_PVE_CONFIG);

	/* The tools would wait for the missing nodes, and Proxmox needs quorum. */
	if (job->flags.others_off)
		return true;
	if (pve != nullptr && node_same(pve, goal))
		return true;
	if (pve != nullptr)
		return local_write(NODE_PVE_CONFIG, node_raise_version(goal, pve), 0640);
	if (!write_config(job, goal))
		return false;
	/* Both tools wait a minute for a dead node. If they fail, task_write() does their work. */
	if (job->flags.node_lost)
		return true;
	if (access(MODEL_PCS_HOSTS, F_OK) == 0)
		(void)LOCAL_ASK("timeout", "10", "pcs", "cluster", "sync", "corosync");
	else
		(void)LOCAL_ASK("timeout", "10", "crm", "corosync", "push");
	return true;
}

bool task_write(const struct job *job)
{
	if (job->flags.others_off || access(NODE_PVE_CONFIG, F_OK) != 0)
		return write_config(job, job_goal(job)->text);
	for (uint32_t ms = 0; !node_same(node_load(CTL_CONFIG), job_goal(job)->text);
	     ms += TASK_POLL_MS) {
		if (ms > TASK_SPARE_MS)
			COMMAND_FAIL(COMMAND_FAILED, "pve-cluster has not updated " CTL_CONFIG);
		clock_sleep_ms(TASK_POLL_MS);
	}
	return true;
}

static bool has_two_node(const struct node_file *file)
{
	static struct conf f;

	conf_begin(&f, file->text);
	return config_find(&f.items, TWO_NODE) != nullptr;
}

/* A running sbd follows a new value of two_node, but misses that a reload deletes the key. It would
 * go on needing both nodes, and reset the one that survives. */
static bool announce_end_of_two_node(void)
{
	if (!LOCAL_RUN("corosync-cmapctl", "-s", TWO_NODE, "u8", "0"))
		return false;
	/* Without ssh, the reload of another node may have deleted it already. */
	(void)LOCAL_ASK("corosync-cmapctl", "-d", TWO_NODE);
	return true;
}

/* Up to corosync 3.1.10, a reload derives knet's timers from the previous token, so only the next
 * reload changes them. That can take the links down, and totem then needs its join messages. But it
 * may discard these until a timer has fired that still runs for a fifth of the old token. */
bool task_reload_token(const struct job *job)
{
	uint32_t old_ms = job_source(job)->cluster.policy.token_ms;

	if (old_ms == job_goal(job)->cluster.policy.token_ms)
		return true;
	/* On the way back, task_reload() deals with a failure. */
	if (!reload_corosync())
		return job->flags.back;
	clock_sleep_ms(old_ms / 4);
	return true;
}

/* Every node reloads, but the result is only that of the node that asks. */
bool task_reload(const struct job *job)
{
	/* If corosync has also rejected the new file, the way back may need no reload. */
	if (!reload_corosync())
		return job->flags.back && unloaded_edits_restore(job);
	unit_check_refuse_restarted(job);
	if (has_two_node(job_source(job)) && !has_two_node(job_goal(job)))
		return announce_end_of_two_node();
	return true;
}
