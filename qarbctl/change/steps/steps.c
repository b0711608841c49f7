/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/steps/steps.h"

#include "qarbctl/change/tasks/park.h"

static bool always(const struct job *)
{
	return true;
}

static bool if_maintenance(const struct job *job)
{
	return job->flags.maintenance;
}

static bool if_adds_delay(const struct job *job)
{
	return job->flags.adds_delay;
}

static bool if_drops_delay(const struct job *job)
{
	return job->flags.drops_delay;
}

static bool if_pause(const struct job *job)
{
	return job->flags.pause;
}

static bool if_initialise(const struct job *job)
{
	return job->flags.initialise;
}

static bool if_file_changes(const struct job *job)
{
	return !job_keeps_file(job);
}

/* With a qnetd, the unit corosync-qdevice starts qarbd, and no arbiter needs to be emptied. */
static bool if_qnetd_stays(const struct job *job)
{
	return job->before.suits_qdevice && job->after.suits_qdevice;
}

static bool if_qarbd_goes(const struct job *job)
{
	return job_leaves(job) && !if_qnetd_stays(job);
}

static bool if_qarbd_starts(const struct job *job)
{
	return job->flags.pause && !job_leaves(job);
}

static bool if_qarbd_stays(const struct job *job)
{
	return if_qarbd_starts(job) && !if_qnetd_stays(job);
}

static bool if_qdevice_votes(const struct job *job)
{
	return job->after.device == NODE_QDEVICE && !job->flags.voteless;
}

static bool if_voteless(const struct job *job)
{
	return job->flags.voteless;
}

static bool if_no_device(const struct job *job)
{
	return job->after.device == NODE_NO_DEVICE;
}

static bool if_others_off(const struct job *job)
{
	return job->flags.others_off;
}

static bool if_vote_is_due(const struct job *job)
{
	return !job_leaves(job) && !job->flags.too_few;
}

static void print_keys(const struct job *job)
{
	const struct config *c = &job->after.config;

	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		if (job->key[i] != nullptr)
			(void)printf("       and the key of %s, where needed\n",
				     c->arbiter[i].device);
}

static void print_parking(const struct job *job)
{
	if (park_is_needed(job))
		(void)puts("       qarbd goes on running, but without its arbiters");
}

static void print_new_arbiters(const struct job *job)
{
	const struct config *c = &job->after.config;

	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		(void)printf("       %s%s\n", c->arbiter[i].device, c->arbiter[i].label);
}

const struct change_step steps[] = {
	{
		.phase = PHASE_PREPARE,
		.sentence = "Save the old corosync.conf on all nodes",
		.is_needed = always,
		.print_details = print_keys,
		.tasks = { { TASK_SAVE, ON_ALL_NODES } },
		.undo_sentence = "Restore any other saved files",
		.undo = { { TASK_RESTORE_KEYS, ON_ALL_NODES } },
	},
	{
		.phase = PHASE_PREPARE,
		.sentence = "Set Pacemaker's transition-delay",
		.is_needed = if_adds_delay,
		.tasks = { { TASK_ADD_DELAY, ON_ONE_NODE } },
		.undo_sentence = "Remove Pacemaker's transition-delay",
		.undo = { { TASK_DROP_DELAY, ON_ONE_NODE } },
	},
	{
		.phase = PHASE_PREPARE,
		.sentence = "Remove Pacemaker's transition-delay",
		.is_needed = if_drops_delay,
		.tasks = { { TASK_DROP_DELAY, ON_ONE_NODE } },
		.undo_sentence = "Set Pacemaker's transition-delay",
		.undo = { { TASK_ADD_DELAY, ON_ONE_NODE } },
	},
	{
		.phase = PHASE_PREPARE,
		.sentence = "Switch maintenance mode on",
		.is_needed = if_maintenance,
		.tasks = { { TASK_MAINTENANCE_ON, ON_ONE_NODE } },
		.undo_sentence = "Switch maintenance mode off",
		.undo = { { TASK_MAINTENANCE_OFF, ON_ONE_NODE } },
	},
	{
		.phase = PHASE_PREPARE,
		.sentence = "Let the members vote without an arbiter, if their quorum needs that",
		.is_needed = if_others_off,
		.tasks = { { TASK_DECREE, ON_ALL_NODES } },
		.undo_sentence = "Return to the usual votes",
		.undo = { { TASK_RETURN_VOTES, ON_ALL_NODES }, { TASK_PUBLISH_LATE, ON_ONE_NODE } },
	},
	{
		.phase = PHASE_STOP,
		.sentence = "Stop the quorum device on all nodes",
		.is_needed = if_pause,
		.print_details = print_parking,
		.tasks = { { TASK_STOP, ON_ALL_NODES_THIS_ONE_LAST } },
		.undo_sentence = "Start the old quorum device, if any, on all nodes",
		.undo = { { TASK_START, ON_ALL_NODES }, { TASK_AWAIT_VOTE, ON_ALL_NODES } },
	},
	/* This comes first, because an arbiter that goes may be a new one under another address. */
	{
		.phase = PHASE_SWITCH,
		.sentence = "Retire the arbiters that go, so that they give no more votes",
		.is_needed = if_others_off,
		.tasks = { { TASK_RETIRE, ON_ONE_NODE } },
		.undo_sentence = "Reinstate the retired arbiters",
		.undo = { { TASK_REINSTATE, ON_ONE_NODE } },
	},
	{
		.phase = PHASE_SWITCH,
		.sentence = "Initialise the arbiters",
		.is_needed = if_initialise,
		.print_details = print_new_arbiters,
		.tasks = { { TASK_INITIALISE, ON_ONE_NODE } },
		.undo_sentence = "Release the new arbiters",
		.undo = { { TASK_INITIALISE, ON_ONE_NODE }, { TASK_RELEASE, ON_ONE_NODE } },
	},
	{
		.phase = PHASE_SWITCH,
		.sentence = "Write corosync.conf on all nodes",
		.is_needed = if_file_changes,
		.tasks = { { TASK_PUBLISH, ON_ONE_NODE }, { TASK_WRITE, ON_ALL_NODES } },
		.undo_sentence = "Restore corosync.conf on all nodes, and reload it",
		.undo = { { TASK_PUBLISH, ON_ONE_NODE },
			  { TASK_WRITE, ON_ALL_NODES },
			  { TASK_RELOAD_TOKEN, ON_ONE_NODE },
			  { TASK_RELOAD, ON_ALL_NODES } },
	},
	/* The undo of the step before also undoes this one. */
	{
		.phase = PHASE_SWITCH,
		.sentence = "Reload corosync.conf",
		.is_needed = if_file_changes,
		.tasks = { { TASK_RELOAD_TOKEN, ON_ONE_NODE }, { TASK_RELOAD, ON_ALL_NODES } },
	},
	{
		.phase = PHASE_TRY,
		.sentence = "Start qarbd on all nodes",
		.is_needed = if_qarbd_starts,
		.tasks = { { TASK_START, ON_ALL_NODES } },
		.undo_sentence = "Stop qarbd on all nodes",
		.undo = { { TASK_STOP, ON_ALL_NODES_THIS_ONE_LAST } },
	},
	{
		.phase = PHASE_TRY,
		.sentence = "Wait for the vote on all nodes",
		.is_needed = if_vote_is_due,
		.tasks = { { TASK_AWAIT_VOTE, ON_ALL_NODES } },
	},
	{
		.phase = PHASE_TRY,
		.sentence = "Start corosync-qdevice on all nodes, and wait for its vote",
		.is_needed = if_qdevice_votes,
		.tasks = { { TASK_START, ON_ALL_NODES }, { TASK_AWAIT_QUORUM, ON_ALL_NODES } },
		.undo_sentence = "Stop corosync-qdevice on all nodes",
		.undo = { { TASK_STOP, ON_ALL_NODES_THIS_ONE_LAST } },
	},
	{
		.phase = PHASE_TRY,
		.sentence = "Start corosync-qdevice on all nodes",
		.is_needed = if_voteless,
		.tasks = { { TASK_START, ON_ALL_NODES }, { TASK_AWAIT_QUORUM, ON_ALL_NODES } },
		.undo_sentence = "Stop corosync-qdevice on all nodes",
		.undo = { { TASK_STOP, ON_ALL_NODES_THIS_ONE_LAST } },
	},
	{
		.phase = PHASE_TRY,
		.sentence = "Wait for quorum on all nodes",
		.is_needed = if_no_device,
		.tasks = { { TASK_AWAIT_QUORUM, ON_ALL_NODES } },
	},
	{
		.phase = PHASE_KEEP,
		.sentence = "Disable qarbd, and empty its arbiters",
		.is_needed = if_qarbd_goes,
		.tasks = { { TASK_DISABLE, ON_ALL_NODES }, { TASK_RELEASE, ON_ONE_NODE } },
	},
	{
		.phase = PHASE_KEEP,
		.sentence = "Record which nodes still have the old file",
		.is_needed = if_others_off,
		.tasks = { { TASK_LIST_OUTDATED, ON_ALL_NODES } },
	},
	{
		.phase = PHASE_KEEP,
		.sentence = "Return to the usual votes",
		.is_needed = if_others_off,
		.tasks = { { TASK_RETURN_VOTES, ON_ALL_NODES },
			   { TASK_PUBLISH_LATE, ON_ONE_NODE } },
	},
	{
		.phase = PHASE_KEEP,
		.sentence = "Let qarbd start with corosync from now on",
		.is_needed = if_qarbd_stays,
		.tasks = { { TASK_ENABLE, ON_ALL_NODES }, { TASK_RELEASE, ON_ONE_NODE } },
	},
	{
		.phase = PHASE_KEEP,
		.sentence = "Switch maintenance mode off",
		.is_needed = if_maintenance,
		.tasks = { { TASK_MAINTENANCE_OFF, ON_ONE_NODE } },
	},
	{
		.phase = PHASE_KEEP,
		.sentence = "Let Pacemaker forget the removed node",
		.is_needed = job_removes_for_good,
		.tasks = { { TASK_REMOVE_FROM_PACEMAKER, ON_ALL_NODES } },
	},
};

const size_t steps_count = ARRAY_SIZE(steps);

uint32_t steps_number(const struct job *job, const struct change_step *step)
{
	uint32_t number = 1;

	for (const struct change_step *earlier = steps; earlier < step; earlier++)
		if (earlier->is_needed(job))
			number++;
	return number;
}

uint32_t steps_total(const struct job *job)
{
	return steps_number(job, steps + steps_count) - 1;
}

const struct change_step *steps_first(enum phase phase)
{
	const struct change_step *step = steps;

	while (step->phase != phase)
		step++;
	return step;
}
