/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/plan/plan.h"

#include <stdlib.h>
#include <string.h>

#include "config/corosync_conf.h"
#include "qarbctl/change/plan/nodes_off.h"
#include "qarbctl/change/plan/quorum_needed.h"
#include "qarbctl/change/edit/diff.h"
#include "qarbctl/change/plan/before_after.h"
#include "qarbctl/change/plan/gains_and_costs.h"
#include "qarbctl/change/plan/harmful_settings.h"
#include "qarbctl/change/tasks/past_changes.h"
#include "qarbctl/change/tasks/maintenance.h"
#include "qarbctl/change/plan/operation_timeouts.h"
#include "qarbctl/change/tasks/park.h"
#include "qarbctl/change/tasks/transition_delay.h"
#include "qarbctl/change/steps/steps.h"
#include "qarbctl/change/preflight/live_settings.h"
#include "qarbctl/node/end_consensus.h"
#include "rules/timing.h"

static bool plan_needs_initialise(const struct change *change)
{
	const struct job *job = &change->job;
	/* A change that leaves the file as it is can only be a repair. */
	bool repair = node_same(job->before.text, job->after.text);

	if (job_leaves(job) || job->after.suits_qdevice)
		return false;
	return change->options->initialise || repair ||
	       !node_same_arbiters(&job->before.config, &job->after.config);
}

/* Whether qarbd cannot take the new file by a reload. */
static bool plan_needs_restart(const struct job *job)
{
	static struct config_problems ignored;
	const struct config *old = &job->before.config, *new = &job->after.config;

	/* Without the device, the members could lack the quorum of the longer node list. */
	if (job_resizes(job))
		return false;
	/* Two nodes must not vote while they count in different ways. */
	if (job_leaves(job) || job->before.device_votes != job->after.device_votes)
		return true;
	if (config_reload_check(old, new, &ignored) != RC_OK)
		return true;
	return new->watchdog[0] != 0 && config_watchdog_ms(new) > config_watchdog_ms(old);
}

/* In a reload, the votes of the device and the quorum change one after the other. */
static bool plan_reload_drops_quorum(const struct job *job)
{
	uint32_t nodes = min_u32(config_total_votes(&job->before.cluster),
				 config_total_votes(&job->after.cluster));
	uint32_t device = min_u32(job->before.device_votes, job->after.device_votes);

	return job_resizes(job) && nodes + device < max_u32(job->before.quorum, job->after.quorum);
}

/* Without qarbd these agents fail, and Pacemaker would move services. */
bool plan_needs_maintenance(const struct job *job)
{
	if (plan_reload_drops_quorum(job))
		return maintenance_is_ours();
	if (!job->flags.pause || !maintenance_is_ours())
		return false;
	if (job->flags.too_few || park_may_drop_quorum(job) || park_may_evict(job))
		return true;
	/* An earlier run may have switched it on for a reason that is gone. */
	return maintenance_has_agents() || maintenance_is_marked();
}

/* Then the way back must initialise the old set, too. */
static bool plan_retires_a_set(const struct job *job)
{
	return job->flags.others_off && job->before.config.policy.arbiter_count > 1;
}

static bool plan_is_one_way(const struct job *job)
{
	const struct config *old = &job->before.config;

	/* That node may return with the new file, and vote with the new arbiters. */
	if (job->flags.dropped)
		return true;
	/* An old file that qarbd refuses may have two_node. */
	if (job->before.device == NODE_QARB && !job->before.valid)
		return true;
	/* If an arbiter stays, the way back must initialise the old set. That set would make its
	 * first decision only when all of its arbiters are there. */
	if (node_common_arbiters(&job->before.config, &job->after.config) == 0 &&
	    !plan_retires_a_set(job))
		return false;
	for (uint32_t i = 0; i < old->policy.arbiter_count; i++)
		if (!node_has_arbiter(&job->after.config, &old->arbiter[i]) &&
		    (node_knows_silent(old, i) || !node_reaches(old, i)))
			return true;
	return false;
}

void plan_choose(struct change *change)
{
	struct job *job = &change->job;

	job->flags.initialise = plan_needs_initialise(change);
	job->flags.pause = job->flags.initialise || job_keeps_file(job) || plan_needs_restart(job);
	job->flags.maintenance = plan_needs_maintenance(job);
	job->flags.voteless = task_leaves_without_vote(job);
	job->flags.one_way = plan_is_one_way(job) || (job->flags.pause && job_lowers_quorum(job));
}

static void plan_print_title(const struct change *change)
{
	const struct job *job = &change->job;

	(void)printf("Plan for cluster %s (", change->cluster.cluster_name);
	for (uint32_t n = 0; n < change->node_count; n++)
		(void)printf("%s%s", n > 0 ? ", " : "", change->node[n].name);
	(void)puts("). This command will:");
	before_after_print_parts(job);
	if (job_keeps_file(job))
		(void)puts("  - keep the qnetd as arbiter, and leave corosync.conf as it is");
	else if (node_same(job->before.text, job->after.text))
		(void)puts("  - leave the settings in corosync.conf as they are");
	else
		(void)puts("  - change corosync.conf on these nodes, and reload it");
	if (job->flags.adds_delay)
		(void)puts("  - set Pacemaker's transition-delay to " TRANSITION_DELAY);
	if (job->flags.drops_delay)
		(void)puts("  - remove Pacemaker's transition-delay");
	if (job->flags.maintenance)
		(void)puts("  - keep Pacemaker in maintenance mode meanwhile");
}

static void plan_print_steps(const struct job *job)
{
	(void)puts("Steps:");
	for (const struct change_step *step = steps; step < steps + steps_count; step++) {
		if (!step->is_needed(job))
			continue;
		(void)printf("  %u. %s\n", steps_number(job, step), step->sentence);
		if (step->print_details != nullptr)
			step->print_details(job);
	}
}

static void plan_print_file_warnings(const struct config *c, const struct conf *f)
{
	static struct config_problems warnings;

	config_warn(&f->items, c, &warnings);
	end_consensus_warn_of_fencing(&c->policy, &warnings);
	if (c->policy.end_consensus &&
	    PACEMAKER_ASK(CIBADMIN, "--query", "--scope", "configuration"))
		operation_timeouts_warn(local_output, timing_detection_ms(&c->policy), &warnings);
	corosync_conf_show(stdout, "warning: ", &warnings);
}

/* in: lines, may be nullptr. */
static void plan_print_findings(const struct change *change, const struct change_node *node,
				const char *lines)
{
	char *rest = lines != nullptr ? text_make("%s", lines) : nullptr;

	for (const char *line; (line = strsep(&rest, "\r\n")) != nullptr;) {
		if (strncmp(line, SURVEY_DETAIL, strlen(SURVEY_DETAIL)) == 0) {
			if (change->options->verbose)
				(void)printf("note: %s: %s\n", node->name,
					     line + strlen(SURVEY_DETAIL));
		} else if (strncmp(line, SURVEY_NOTE, strlen(SURVEY_NOTE)) == 0) {
			(void)printf("note: %s: %s\n", node->name, line + strlen(SURVEY_NOTE));
		} else if (line[0] != 0) {
			(void)printf("warning: %s: %s\n", node->name, line);
		}
	}
}

/* Without ssh, each command shows the warnings of its own node. */
static void plan_print_node_warnings(const struct change *change, const struct change_node *node)
{
	struct task_reply reply;

	if (!team_ask(change, node, TASK_WARN, &reply))
		return;
	if (reply.result != TASK_SUCCEEDED)
		(void)printf("warning: %s: its warnings are not known\n", node->name);
	plan_print_findings(change, node, reply.text);
	free(reply.text);
}

static void plan_print_risks(const struct job *job)
{
	if (job->flags.one_way && job_lowers_quorum(job))
		(void)puts("note: once the quorum device has stopped, the change is finished even "
			   "if a "
			   "node\n  fails or you interrupt it.");
	if (job_removed(job).count != 0)
		(void)printf("warning: %s keeps the old corosync.conf, and must never start "
			     "corosync with it.\n",
			     node_name(&job->before, job_removed(job).node_id[0]));
	if (job_removes_for_good(job))
		(void)puts("note: Pacemaker forgets that node and its attributes, unless you add "
			   "--temporary.");
	if (job->flags.voteless)
		(void)puts(
			"warning: the qnetd cannot be used now, so the command does not wait for a "
			"vote.");
	if (nodes_off_warn_of_quorum(job))
		return;
	if (plan_reload_drops_quorum(job))
		(void)puts("Quorum can be lost for a moment in the reload.");
	else if (job->flags.pause)
		(void)puts("The services keep running, unless a node fails during the change.");
	else
		(void)puts("The services keep running, and nothing is restarted.");
}

static const char *plan_way_back(const struct job *job)
{
	if (job->flags.dropped)
		return "There is no way back, because a missing node may already have the new "
		       "file.";
	if (job->flags.one_way && !job_lowers_quorum(job))
		return "There is no way back, because the old setup is broken.";
	if (job_added(job).count != 0)
		return text_make("Afterwards, 'qarbctl node remove %s' takes this back.",
				 node_name(&job->after, job_added(job).node_id[0]));
	if (job_removed(job).count != 0)
		return "To go back, use 'qarbctl node add'.";
	if (job->flags.reverts)
		return "To go back, repeat the command that made the change.";
	if (job->before.device == NODE_QDEVICE)
		return "Afterwards, 'qarbctl remove' brings corosync-qdevice back.";
	if (job->before.device == NODE_NO_DEVICE)
		return "Afterwards, 'qarbctl remove' takes the quorum device out again.";
	if (job->before.device == job->after.device && node_same(job->before.text, job->after.text))
		return "There is nothing to take back.";
	return "Afterwards, 'qarbctl undo' takes all of this back.";
}

static void plan_print_diff(const struct job *job)
{
	const char *source = job_source(job)->text, *goal = job_goal(job)->text;

	if (job_keeps_file(job) || node_same(source, goal))
		return;
	(void)puts("--- " CTL_CONFIG "\n+++ " CTL_CONFIG " (planned)");
	diff_print(stdout, source, goal);
	if (!job->flags.back)
		(void)puts("A dated copy of the old file stays in " HISTORY ".");
}

/* The nodes may be anywhere between the two files, so there is no table of now and afterwards. */
static void plan_print_undo(const struct change *change)
{
	(void)printf("Plan: take back the unfinished change, so that all nodes have " NODE_SAVED_OLD
		     "%s.\n",
		     change->options->edited_goal != nullptr ? ", and keep the later edits" : "");
	if (change->options->verbose)
		plan_print_diff(&change->job);
	nodes_off_print_plan(&change->job);
}

static void plan_print_notes(const struct change *change, const struct conf *f)
{
	corosync_conf_show(stdout, "note: ", &f->notes);
	if (!job_leaves(&change->job)) {
		harmful_settings_print_cold_start(&change->job);
		plan_print_file_warnings(&change->job.after.config, f);
		for (uint32_t n = 0; n < change->node_count; n++)
			plan_print_node_warnings(change, &change->node[n]);
	}
	for (uint32_t n = 0; n < change->node_count; n++)
		plan_print_findings(change, &change->node[n], change->node[n].rehearsed);
	if (change->options->shows_pacemaker)
		live_settings_pacemaker(&change->job);
	gains_and_costs_print_advice(&change->job);
	quorum_needed_print(&change->job);
}

void plan_print(const struct change *change, const struct conf *f)
{
	const struct job *job = &change->job;

	if (job->flags.back) {
		plan_print_undo(change);
		return;
	}
	plan_print_title(change);
	before_after_print_table(job);
	if (change->options->verbose) {
		plan_print_diff(job);
		plan_print_steps(job);
		corosync_conf_show(stdout, "note: ", &f->reasons);
		gains_and_costs_print_all(job);
	}
	plan_print_notes(change, f);
	plan_print_risks(job);
	nodes_off_warn_of_dropouts(change);
	nodes_off_print_plan(job);
	(void)puts(plan_way_back(job));
	if (!change->options->verbose)
		(void)puts("For the steps, the diff and all drawbacks, add --verbose.");
}
