/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tasks that check a node. They change nothing. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "config/corosync_conf.h"
#include "qarbctl/change/edit/diff.h"
#include "qarbctl/change/plan/harmful_settings.h"
#include "qarbctl/change/tasks/corosync_timeout.h"
#include "qarbctl/change/edit/device_model.h"
#include "qarbctl/change/preflight/unloaded_edits.h"
#include "qarbctl/change/tasks/key_files.h"
#include "qarbctl/change/preflight/live_settings.h"
#include "qarbctl/change/tasks/task.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/health/check.h"
#include "qarbctl/node/outdated.h"
#include "qarbctl/node/end_consensus.h"
#include "qarbctl/node/unit.h"
#include "qarbctl/node/votes.h"

static bool file_is_of_cluster(const char *cluster)
{
	static struct conf f;
	const char *name;

	conf_load(&f, nullptr);
	name = config_find(&f.items, "totem.cluster_name");
	return name != nullptr && strcmp(name, cluster) == 0;
}

bool task_identify(const struct job *job)
{
	const char *cluster = job->after.cluster.cluster_name;
	struct disk_ring ring;

	if (job->flags.catch_up && corosync_timeout_ask_ring(job->node_id, &ring) != RC_OK &&
	    file_is_of_cluster(cluster))
		return true;
	if (corosync_timeout_ask_ring(job->node_id, &ring) != RC_OK || ring.self != job->node_id ||
	    strcmp(ring.cluster_name, cluster) != 0)
		COMMAND_FAIL(COMMAND_FAILED, "no corosync runs here as node %u of cluster %s",
			     job->node_id, cluster);
	return true;
}

/* If Pacemaker is stopped, its saved CIB answers. A node without Pacemaker has neither. */
static bool has_timeout(const char *property)
{
	const struct cibprograms_call saved = {
		PROGRAM_CRM_ATTRIBUTE, .args = { "--query", "--quiet", "--name", property },
		.cib_file = "/var/lib/pacemaker/cib/cib.xml"
	};

	if (!PACEMAKER_QUERY(CRM_ATTRIBUTE, "--query", "--quiet", "--default=0", "--name",
			     property) &&
	    !local_query_pacemaker(saved))
		return false;
	return strtol(local_output, nullptr, 10) != 0;
}

/* Pacemaker 3.0.2 renamed the property. */
static void refuse_fencing_by_timeout(void)
{
	static const char *const names[] = { "stonith-watchdog-timeout",
					     "fencing-watchdog-timeout" };

	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		if (has_timeout(names[i]))
			COMMAND_FAIL(COMMAND_UNSAFE,
				     "end_consensus is unsafe with the cluster property %s: fence "
				     "with a device and remove it, or choose another profile",
				     names[i]);
}

static void check_patience(const struct job *job, struct config_problems *problems)
{
	static struct conf f;

	conf_begin(&f, job->after.text);
	corosync_timeout_begin();
	(void)end_consensus_check_file(&f.items, &job->after.config, problems);
	corosync_timeout_end();
}

/* A cluster that already has end_consensus must still be able to replace an arbiter. */
static void refuse_new_end_consensus(const struct job *job)
{
	static struct config_problems problems;

	problems.count = 0;
	if (!job->before.config.policy.end_consensus)
		check_patience(job, &problems);
	if (problems.count != 0)
		COMMAND_FAIL(COMMAND_UNSAFE, "%s; choose another profile", problems.line[0]);
}

static void refuse_conflict_with_sbd(const struct job *job)
{
	static struct config_problems problems;
	const struct policy *p = &job->after.config.policy;
	bool rises = p->sync_timeout_ms > job->before.config.policy.sync_timeout_ms;

	if (!sbd_spares(nullptr, p, &problems) || !sbd_allows(nullptr, p, &problems))
		COMMAND_FAIL(COMMAND_UNSAFE, "%s", problems.line[0]);
	if (rises && !sbd_is_in_force(p, &problems))
		COMMAND_FAIL(COMMAND_UNSAFE, "%s", problems.line[0]);
}

static bool is_old_or_new(const struct job *job, const char *text)
{
	return node_same(text, job->before.text) || node_same(text, job->after.text);
}

/* returns: the path of a file that has something which the change would overwrite, or nullptr. */
static const char *foreign_file(const struct job *job)
{
	const char *present = job->flags.others_off ? node_load_conf(CTL_CONFIG)
						    : node_load(CTL_CONFIG);
	const char *pve = node_load_or_fail(NODE_PVE_CONFIG);

	if (!is_old_or_new(job, present))
		return CTL_CONFIG;
	/* Proxmox copies an edit to the nodes only later, and only if its version is higher. */
	if (pve != nullptr)
		return is_old_or_new(job, pve) ? nullptr : NODE_PVE_CONFIG;
	if (!job->flags.resumed && node_version(present) > node_version(job->after.text))
		return CTL_CONFIG;
	return nullptr;
}

/* A node that died in a change still has it, although the others have ended it without that node.
 * They may have retired the arbiters of its old file. */
static void refuse_undo_of_ended_change(const struct job *job)
{
	struct members present = job_present(job), missed = outdated_also_in(&present, OUTDATED);

	if (missed.count != 0 && access(NODE_SAVED_OLD, F_OK) != 0)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "this node has ended the change without %s: run 'qarbctl arbiter "
			     "sync' on %s",
			     node_name(&job->after, missed.node_id[0]),
			     node_name(&job->after, job->node_id));
}

bool task_unedited(const struct job *job)
{
	const char *path = foreign_file(job);

	if (job->flags.back)
		refuse_undo_of_ended_change(job);
	if (path != nullptr) {
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "%s was edited meanwhile, and the plan would overwrite that", path);
	}
	return true;
}

static void refuse_foreign_file(const struct job *job)
{
	const char *path = foreign_file(job), *text;

	if (path == nullptr)
		return;
	text = node_load(path);
	COMMAND_FAIL(COMMAND_UNSAFE,
		     "%s differs from the other copies (%s): if a node was off during a change, "
		     "run 'qarbctl arbiter sync' on one that was not; otherwise copy the right one "
		     "to all nodes, and reload it",
		     path,
		     text != nullptr ? diff_describe(text, job->before.text) : "it is missing");
}

static void refuse_nowayout(const char *watchdog)
{
	if (watchdog[0] != 0 && nowayout_is(nullptr, watchdog))
		COMMAND_FAIL(COMMAND_UNSAFE, "%s has nowayout, and resets the node if qarbd stops",
			     watchdog);
}

/* A change that only reloads needs a running qarbd. Any other must be able to stop it. */
static void refuse_unfit_daemon(const struct job *job)
{
	if (!job->flags.pause && !unit_is_active("qarbd"))
		COMMAND_FAIL(COMMAND_FAILED, "qarbd is not running: %s",
			     job->before.suits_qdevice ? "run 'qarbctl setup' first"
						       : "start it first");
	if (job->flags.pause && job->before.suits_qdevice && quorumstate_ask().needs_device)
		COMMAND_FAIL(COMMAND_UNSAFE, "this node would lose quorum while the device is "
					     "stopped: first add the second node");
	if (job->flags.pause) {
		refuse_nowayout(job->before.config.watchdog);
		refuse_nowayout(job->after.config.watchdog);
	}
}

/* The node that comes or goes does not run, so the members may need the device for quorum. */
static void refuse_resize_without_quorum(const struct job *job)
{
	struct members present = job_present(job);

	if (!corosync_timeout_ask_quorum().device_votes)
		COMMAND_FAIL(COMMAND_UNSAFE, "this node lacks the vote: see 'qarbctl health'");
	if (!votes_suffice(&job->after.config, &present, true))
		COMMAND_FAIL(COMMAND_UNSAFE, "the members would lose quorum until the new node has "
					     "joined: give it fewer votes");
}

/* task_save() installs the job's key unless this node's key works. So only the job's key must work,
 * and trying both would cost another login.
 * returns: the new configuration, with the job's keys for the witnesses. */
static const struct config *with_new_keys(const struct job *job)
{
	static struct config c;

	c = job->after.config;
	for (uint32_t i = 0; i < c.policy.arbiter_count; i++)
		if (!kind_of(c.arbiter[i].device)->has_credentials && job->key[i] != nullptr)
			(void)snprintf(c.arbiter[i].key, sizeof(c.arbiter[i].key), "%s",
				       ctl_memory_file(job->key[i]));
	return &c;
}

static void borrow_credentials(const struct job *job, uint32_t arbiter)
{
	if (kind_of(job->after.config.arbiter[arbiter].device)->has_credentials &&
	    task_needs_key(job, arbiter))
		key_files_borrow(job, arbiter);
}

static void refuse_unfit_arbiters(const struct job *job)
{
	const struct config *c = with_new_keys(job);

	for (uint32_t i = 0; i < c->policy.arbiter_count; i++) {
		bool own = job->flags.resumed ||
			   node_has_arbiter(&job->before.config, &c->arbiter[i]);

		borrow_credentials(job, i);
		disk_prepare(c, i, own ? DISK_CHECK_OWN : DISK_CHECK_NEW);
		key_files_return();
	}
}

bool task_reaches(const struct job *job, uint32_t arbiter)
{
	const struct config *c = with_new_keys(job);
	char path[BLKDEV_PATH_SIZE];
	bool reached;

	/* The disk was read. Another node has initialised it, and qarbd follows that later. */
	if (disk_locate(c, arbiter, path) == RC_BADUUID)
		return true;
	borrow_credentials(job, arbiter);
	reached = node_reaches(c, arbiter);
	key_files_return();
	return reached;
}

/* The command itself has measured those that have a trial. */
static void measure_new_arbiters(const struct job *job, struct config_problems *warnings)
{
	const struct config *c = with_new_keys(job);

	for (uint32_t i = 0; i < c->policy.arbiter_count && policy_has_slots(&c->policy); i++) {
		if (node_has_arbiter(&job->before.config, &c->arbiter[i]) ||
		    access_ops_of(c->arbiter[i].device)->trial != nullptr)
			continue;
		borrow_credentials(job, i);
		live_settings_line(c, i, warnings);
		key_files_return();
	}
}

static bool passes_qarbctl_check(const char *text)
{
	char command[] = "check", option[] = "-c";
	char *argv[] = { command, option, ctl_memory_file(text), nullptr };

	return check_main(3, argv) == COMMAND_DONE;
}

bool task_check(const struct job *job)
{
	refuse_foreign_file(job);
	refuse_unfit_daemon(job);
	unloaded_edits_require_reload(job);
	task_require_writes(job);
	if (job_leaves(job))
		return task_check_leaving(job);
	live_settings_require_votequorum(job);
	if (job->after.suits_qdevice && job->flags.pause)
		task_require_qnetd(job, "");
	else if (job->flags.pause && (device_model_has_pcs() || job->after.config.model_net))
		unit_refuse_foreign_whole();
	if (job_resizes(job))
		refuse_resize_without_quorum(job);
	refuse_conflict_with_sbd(job);
	harmful_settings_require_takeover(job);
	if (job->after.config.policy.end_consensus)
		refuse_fencing_by_timeout();
	refuse_new_end_consensus(job);
	if (job->flags.initialise)
		refuse_unfit_arbiters(job);
	return passes_qarbctl_check(job->after.text);
}

bool task_warn(const struct job *job)
{
	static struct config_problems warnings;

	warnings.count = 0;
	(void)check_warn_of_node(&job->after.config, nullptr, true, &warnings);
	check_patience(job, &warnings);
	live_settings_votequorum(job, &warnings);
	measure_new_arbiters(job, &warnings);
	corosync_conf_show(stderr, "", &warnings);
	return true;
}
