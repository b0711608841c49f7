/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/last_line.h"

#include "qarbctl/change/steps/team.h"
#include "qarbctl/change/steps/transport.h"
#include "qarbctl/node/declare.h"

/* returns: such as "node2 has dropped out". */
static const char *lost_nodes(const struct change *change)
{
	const char *names = "";
	uint32_t count = 0;

	for (uint32_t n = 0; n < change->node_count; n++)
		if (change->node[n].lost)
			names = text_make("%s%s%s", names, count++ > 0 ? ", " : "",
					  change->node[n].name);
	return text_make("%s %s dropped out", names, count == 1 ? "has" : "have");
}

/* A node can drop out although it is up.  returns: the condition for going on. */
static const char *when_back(const struct change *change)
{
	for (uint32_t n = 0; n < change->node_count; n++) {
		if (!change->node[n].lost || transport_is_member(&change->node[n]))
			continue;
		return change->options->others_are_off
			       ? "When each node is a member or certainly powered off"
			       : "When all nodes are members";
	}
	return change->transport->when_reached;
}

int last_line_refused(const struct change *change)
{
	if (!team_is_complete(change))
		return command_refuse(COMMAND_FAILED, "%s: nothing was changed",
				      lost_nodes(change));
	return command_refuse(change->unsafe ? COMMAND_UNSAFE : COMMAND_FAILED,
			      "a check failed: nothing was changed");
}

static const char *why_undone(const struct change *change)
{
	if (change->options->undo)
		return "undone";
	return change->interrupted ? "interrupted" : "failed";
}

int last_line_undone(struct change *change)
{
	const char *why = why_undone(change);
	int code = change->options->undo ? COMMAND_DONE : COMMAND_FAILED;

	/* The undo goes on without the vote, because the cluster may have had none before. */
	if (change->job.before.device == NODE_QDEVICE &&
	    team_do(change, TASK_VOTING, ON_ALL_NODES) != TEAM_DONE)
		return command_refuse(
			COMMAND_FAILED,
			"%s: the settings are as they were before, but corosync-qdevice does not "
			"vote on all nodes: see 'systemctl status corosync-qdevice qarbd'",
			why);
	if (change->job.before.valid && team_do(change, TASK_VOTING, ON_ALL_NODES) != TEAM_DONE)
		return command_refuse(COMMAND_FAILED,
				      "%s: the settings are as they were before, but not all nodes "
				      "have the vote: see 'qarbctl health'",
				      why);
	if (change->job.flags.others_off && declare_is_in_force())
		return command_refuse(code,
				      "%s: the settings are as they were before, and 'qarbctl "
				      "alone' is in force: see 'qarbctl health'",
				      why);
	return command_refuse(code, "%s: the cluster is as it was before", why);
}

static const char *last_line_cause(enum run_steps_end end)
{
	switch (end) {
	case COURSE_STEP_FAILED:
		return "a step has failed";
	case COURSE_UNDO_FAILED:
		return "a step of the undo has failed";
	case COURSE_NOT_STOPPED:
		return "the new device could not be stopped everywhere";
	case COURSE_NOT_CLOSED:
		return "the saved files could not be put away";
	case COURSE_DONE:
	case COURSE_UNDONE:
	case COURSE_NODE_MISSING:
	case COURSE_NO_WAY_BACK:
		break;
	}
	return "another command has failed";
}

static const char *last_line_remedy(const struct change *change)
{
	if (change->options->undo ||
	    (change->job.flags.one_way && !job_lowers_quorum(&change->job)))
		return "run the same command again";
	/* That command would finish its own work. */
	if (change->job.flags.reverts)
		return "run 'qarbctl undo' again, or go back with 'qarbctl setup --undo'";
	return "run the same command again, or go back with 'qarbctl undo'";
}

int last_line_unfinished(const struct change *change, enum run_steps_end end)
{
	const char *what = change->options->undo ? "the undo" : "the change";
	const char *cause = last_line_cause(end), *when = "When the cause is removed";

	if (end == COURSE_NO_WAY_BACK)
		return command_refuse(COMMAND_FAILED,
				      "the change is unfinished, and there is no way "
				      "back: run the change's command again");
	if (end == COURSE_STEP_FAILED || end == COURSE_UNDO_FAILED) {
		if (!team_is_complete(change))
			cause = text_make("%s, and %s", cause, lost_nodes(change));
	} else if (!team_is_complete(change)) {
		cause = lost_nodes(change);
		when = when_back(change);
	}
	return command_refuse(COMMAND_FAILED, "%s is unfinished: %s. %s, %s", what, cause, when,
			      last_line_remedy(change));
}
