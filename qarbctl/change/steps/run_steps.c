/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The rule behind this file: no node may vote with the old file while another one votes with the
 * new file, because after a split both could have quorum. A node that has dropped out may be only
 * cut off. So the others must go the way that cannot conflict with what that node may be doing:
 *
 *   it drops out in   it may be                             so the others
 *   PHASE_PREPARE     voting with the old file              go back
 *   PHASE_STOP        voting with the old file, or masked   go back
 *   PHASE_SWITCH      masked, with either file              go back
 *   PHASE_TRY         voting with the new file, or masked   go on
 *   PHASE_KEEP        voting with the new file              go on
 *
 * Either way the saved files stay, so that the same command can finish the change when the node is
 * back. The functions below name the exceptions. If the only command dies, no node does anything
 * more: each stays as its last task has left it, until the command is run again.
 *
 * If the new file lowers the quorum, a masked node can have quorum with it. Such a change is
 * one-way: the others go on from PHASE_SWITCH on.
 *
 * While nodes are off, qarbd may run without its arbiters instead of being masked (tasks/park.h).
 * The table counts that as masked: such a qarbd votes only through `qarbctl alone`, and that vote
 * ends when a member drops out.
 *
 * A change without a pause keeps its arbiters, so its two files cannot conflict. It takes the same
 * course, but without the steps that stop and start the device.
 */
#include "qarbctl/change/steps/run_steps.h"

#include "qarbctl/change/steps/steps.h"

/* Do a step, or on the way back undo it. It ends at the first task that is not done. */
static enum team_result run_steps_take(struct change *change, const struct change_step *step)
{
	const struct job *job = &change->job;
	const struct step_task *tasks = job->flags.back ? step->undo : step->tasks;

	if (!step->is_needed(job) || tasks[0].task == TASK_NONE)
		return TEAM_DONE;
	(void)printf("[%s%u/%u] %s\n", job->flags.back ? "undo " : "", steps_number(job, step),
		     steps_total(job), job->flags.back ? step->undo_sentence : step->sentence);
	for (size_t i = 0; i < STEP_TASKS_MAX && tasks[i].task != TASK_NONE; i++) {
		enum team_result result = team_do(change, tasks[i].task, tasks[i].scope);

		if (result != TEAM_DONE)
			return result;
	}
	return TEAM_DONE;
}

/* Like run_steps_take(), but if a node drops out, the others repeat the step without it.
 * returns: whether the nodes that remain have done the step. */
static bool take_despite_losses(struct change *change, const struct change_step *step)
{
	enum team_result result;

	do
		result = run_steps_take(change, step);
	while (result == TEAM_NODE_LOST);
	return result == TEAM_DONE;
}

/* Remove the saved files, unless a node is missing.  in: end, the result if that works. */
static enum run_steps_end run_steps_close(struct change *change, enum run_steps_end end)
{
	if (!team_is_complete(change))
		return COURSE_NODE_MISSING;
	if (team_do(change, TASK_FORGET, ON_ALL_NODES_THIS_ONE_LAST) != TEAM_DONE)
		return COURSE_NOT_CLOSED;
	return end;
}

/* Go forward from the beginning of a phase to the end, whatever signal comes or node drops out. */
static enum run_steps_end run_steps_commit(struct change *change, enum phase phase)
{
	change->job.flags.back = false;
	change->committed = true;
	for (const struct change_step *step = steps_first(phase); step < steps + steps_count;
	     step++)
		if (!take_despite_losses(change, step))
			return COURSE_STEP_FAILED;
	if (team_is_complete(change) && team_do(change, TASK_RECORD, ON_ALL_NODES) == TEAM_FAILED)
		return COURSE_STEP_FAILED;
	return run_steps_close(change, COURSE_DONE);
}

/* Undo this step and all earlier ones, whatever node drops out. The new device must not run. */
static enum run_steps_end undo_from(struct change *change, const struct change_step *last)
{
	change->job.flags.back = true;
	for (size_t left = (size_t)(last - steps) + 1; left > 0; left--)
		if (!take_despite_losses(change, &steps[left - 1]))
			return COURSE_UNDO_FAILED;
	return run_steps_close(change, COURSE_UNDONE);
}

static enum run_steps_end undo_switch(struct change *change)
{
	return undo_from(change, steps_first(PHASE_TRY) - 1);
}

/* Undo PHASE_TRY.  in: reached, the phase of this run.
 * returns: whether the new device is known to be stopped on every node. */
static bool stop_new_device(struct change *change, enum phase reached)
{
	/* An earlier run may have switched maintenance mode off again. */
	bool monitored = reached == PHASE_PREPARE && change->job.flags.maintenance;

	change->job.flags.back = true;
	if (!team_is_complete(change))
		return false;
	if (monitored && team_do(change, TASK_MAINTENANCE_ON, ON_ONE_NODE) != TEAM_DONE)
		return false;
	for (const struct change_step *step = steps_first(PHASE_KEEP) - 1; step->phase == PHASE_TRY;
	     step--)
		if (run_steps_take(change, step) != TEAM_DONE)
			return false;
	return true;
}

/* Go back although the new device may run somewhere.  in: reached, the phase of this run. */
static enum run_steps_end undo_try(struct change *change, enum phase reached)
{
	if (change->job.flags.one_way)
		return COURSE_NO_WAY_BACK;
	if (stop_new_device(change, reached)) {
		/* As in run_steps_forward(), but in the other direction. */
		if (!team_is_in_step(change))
			return COURSE_NODE_MISSING;
		return undo_switch(change);
	}
	/* The missing node may vote with the new file, and the others are ready to do the same. */
	if (reached == PHASE_TRY && !team_is_complete(change))
		return run_steps_commit(change, PHASE_TRY);
	/* It is not known with which file a node votes, so neither way is safe. */
	return COURSE_NOT_STOPPED;
}

/* The step has failed, a node has dropped out in it, or a signal has come. */
static enum run_steps_end run_steps_turn(struct change *change, const struct change_step *step)
{
	if (step->phase == PHASE_TRY)
		return undo_try(change, PHASE_TRY);
	if (!change->job.flags.resumed)
		return undo_from(change, step);
	/* An earlier run may have done any step. By PHASE_SWITCH, its device is stopped again. */
	if (step->phase == PHASE_SWITCH)
		return undo_switch(change);
	return undo_try(change, step->phase);
}

enum run_steps_end run_steps_forward(struct change *change)
{
	for (const struct change_step *step = steps; step->phase != PHASE_KEEP; step++) {
		bool commits = step->phase == PHASE_SWITCH && change->job.flags.one_way;

		/* Up to here a split makes a side go back, and from here on it makes a side go on.
		 * One side can be a meeting ahead of the other. So one more meeting lies between,
		 * and a side for which it fails does neither: its device stays stopped. */
		if ((commits || step == steps_first(PHASE_TRY)) && !team_is_in_step(change))
			return COURSE_NODE_MISSING;
		if (commits)
			return run_steps_commit(change, PHASE_SWITCH);
		if (run_steps_take(change, step) != TEAM_DONE || change->interrupted)
			return run_steps_turn(change, step);
	}
	return run_steps_commit(change, PHASE_KEEP);
}

enum run_steps_end run_steps_back(struct change *change)
{
	return undo_try(change, PHASE_PREPARE);
}
