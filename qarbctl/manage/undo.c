/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qarbctl undo: takes back the last change. The steps of an unfinished one are undone. A finished
 * one is taken out of the file, and that file is the goal of a new change, with all its checks.
 */
#include "qarbctl/manage/undo.h"

#include <stdlib.h>
#include <unistd.h>

#include "config/corosync_conf.h"
#include "qarbctl/change/edit/revert.h"
#include "qarbctl/change/tasks/transition_delay.h"
#include "qarbctl/node/unfinished.h"

static const char undo_help[] =
	"Usage: qarbctl undo [OPTION]...\n"
	"Take back the last change that qarbctl has made to the cluster, finished or not.\n"
	"What others have changed in corosync.conf since then stays.\n"
	"\n" CHANGE_HELP;

/* As revert_carry_edits(). The steps also depend on the nodes and on the kind of device. */
static bool undo_carry_edits(struct past_changes_change *saved, const char *present)
{
	static struct job job;
	static struct node_file edited;

	node_parse(&job.before, saved->before);
	node_parse(&job.after, saved->after);
	if (job_resizes(&job) || !revert_carry_edits(saved, present))
		return false;
	node_parse(&edited, saved->before);
	return edited.device == job.before.device;
}

/* After an edit of corosync.conf, other commands ignore an unfinished change. But its device may
 * still be stopped.  out: f, its old file.  returns: its new file, or nullptr if there is none. */
static const char *undo_find_goal(struct change_options *o, struct conf *f)
{
	struct past_changes_change saved;
	char *old, *new;

	if (unfinished_exists())
		return unfinished_goal();
	old = node_load_conf(NODE_SAVED_OLD);
	new = node_load_conf(NODE_SAVED_NEW);
	saved = (struct past_changes_change){ .before = old, .after = new };
	if (old != nullptr && new != nullptr) {
		if (!undo_carry_edits(&saved, f->text))
			COMMAND_FAIL(COMMAND_UNSAFE,
				     "a change is unfinished, and later edits conflict with it: "
				     "copy " NODE_SAVED_OLD " to " CTL_CONFIG
				     " on all nodes, and run this command again");
		conf_begin(f, saved.before);
		f->origin = saved.before;
		f->taken_over = f->origin_taken_over = access(NODE_SAVED_OLD_TAKEN, F_OK) == 0;
		o->edited_goal = saved.after;
	}
	free(old);
	free(new);
	return o->edited_goal;
}

static int undo_steps(struct change_options *o, struct conf *f, const char *goal)
{
	static struct job job;

	if (goal != nullptr) {
		node_parse(&job.before, f->origin);
		node_parse(&job.after, goal);
	}
	/* Such a change has no way back: see job_lowers_quorum(). The opposite change is safe from
	 * any state between the two files, because it goes to the lower quorum if a node is lost.
	 */
	if (goal != nullptr && job_lowers_quorum(&job)) {
		f->origin = goal;
		f->origin_taken_over = unfinished_goal_is_taken_over();
		o->reverts = true;
	} else {
		o->undo = true;
	}
	return change_apply(o, f);
}

int undo_unfinished(struct change_options *o, struct conf *f)
{
	return undo_steps(o, f, undo_find_goal(o, f));
}

static void undo_delay(struct change_options *o, struct conf *f)
{
	enum transition_delay delay = transition_delay_ask();

	if (delay == DELAY_ADVISED && !node_same(f->text, f->origin))
		o->drops_delay = true;
	else if (delay == DELAY_ADVISED || delay == DELAY_UNKNOWN)
		config_problem(&f->notes,
			       "transition-delay stays. While Pacemaker runs, this removes "
			       "it: " TRANSITION_DELAY_REMOVE);
	else if (delay != DELAY_UNSET)
		config_problem(&f->notes, "transition-delay stays as it is: it was edited since.");
}

static int undo_finished(struct change_options *o, struct conf *f)
{
	static struct node_file before, after, present;
	struct past_changes_change last = past_changes_find(HISTORY_LAST);

	if (last.before == nullptr) {
		(void)puts("Nothing to do: this node knows of no change that can be taken back.");
		return COMMAND_DONE;
	}
	node_parse_as(&before, last.before, last.before_taken_over);
	node_parse_as(&after, last.after, last.after_taken_over);
	node_parse_as(&present, f->text, f->taken_over);
	if (present.device != after.device)
		return command_refuse(COMMAND_FAILED,
				      "the cluster has another quorum device than after the last "
				      "change: the earlier files are in " HISTORY);
	if (before.device != NODE_QARB)
		revert_setup(f, last, false);
	else
		revert_change(f, last);
	f->taken_over = last.before_taken_over;
	if (last.added_delay)
		undo_delay(o, f);
	/* Then there is no plan that would show the notes. */
	if (node_same(f->text, f->origin) && f->taken_over == f->origin_taken_over)
		corosync_conf_show(stdout, "note: ", &f->notes);
	o->reverts = true;
	return change_apply(o, f);
}

int undo_main(int argc, char **argv)
{
	static struct conf f;
	struct change_options o = {};
	const struct command_option options[] = { CHANGE_OPTIONS(o), { 0 } };
	const struct command_line line = { "undo", undo_help, options, 0, 0, nullptr };
	const char *goal;

	ctl_parse(&line, &argc, &argv);
	change_begin(&f);
	goal = undo_find_goal(&o, &f);
	if (goal == nullptr)
		return undo_finished(&o, &f);
	if (access(NODE_SAVED_REVERTS, F_OK) != 0)
		return undo_steps(&o, &f, goal);
	/* As with every command, a second run finishes the work of the first. */
	conf_begin(&f, goal);
	f.taken_over = unfinished_goal_is_taken_over();
	o.reverts = true;
	return change_apply(&o, &f);
}
