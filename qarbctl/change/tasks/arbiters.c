/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tasks that write to the arbiters. No qarbd may use these arbiters meanwhile. */
#include <sys/wait.h>
#include <unistd.h>

#include "qarbctl/change/tasks/task.h"
#include "qarbctl/disk/disk.h"

static bool an_arbiter_stays(const struct job *job)
{
	const struct config *old = &job->before.config, *new = &job->after.config;

	if (node_common_arbiters(old, new) != 0)
		return true;
	for (uint32_t i = 0; i < new->policy.arbiter_count; i++)
		if (disk_is_among(new, i, old))
			return true;
	return false;
}

bool task_initialise(const struct job *job)
{
	const struct config *goal = &job_goal(job)->config;

	/* The old arbiters are untouched, unless one of them is also a new one. */
	if (job->flags.back && !an_arbiter_stays(job))
		return true;
	for (uint32_t i = 0; i < goal->policy.arbiter_count; i++)
		disk_prepare(goal, i, DISK_RESET_OWN);
	return true;
}

/* disk_prepare() ends its process if it fails. Its message is not shown. */
static bool try_to_reset(const struct config *c, uint32_t arbiter)
{
	pid_t pid = fork();
	int status;

	if (pid == 0) {
		(void)dup2(STDOUT_FILENO, STDERR_FILENO);
		disk_prepare(c, arbiter, DISK_RESET_OWN);
		_exit(0);
	}
	return pid > 0 && waitpid(pid, &status, 0) == pid && status == 0;
}

static void release(const struct config *c, uint32_t arbiter, const struct config *goal)
{
	const struct arbiter_config *a = &c->arbiter[arbiter];

	if (node_reaches(c, arbiter) &&
	    (disk_is_among(c, arbiter, goal) || try_to_reset(c, arbiter)))
		return;
	if (a->label[0] != 0)
		command_warn("the disk %s could not be emptied: a command that refuses it later "
			     "says how to do that",
			     a->label);
	else
		command_warn("%s could not be emptied: if a command refuses it later, run '%s'",
			     a->device, disk_init_command(a->name, a->device, false));
}

/* Reset the arbiters that are left behind, so that they can be added again. They may be gone. */
bool task_release(const struct job *job)
{
	const struct config *source = &job_source(job)->config, *goal = &job_goal(job)->config;

	/* They stay retired, and can be added again all the same. */
	if (job->flags.others_off && !job->flags.back)
		return true;
	/* A qnetd stores nothing. */
	if (!policy_has_slots(&source->policy))
		return true;
	for (uint32_t i = 0; i < source->policy.arbiter_count; i++)
		if (!node_has_arbiter(goal, &source->arbiter[i]))
			release(source, i, goal);
	return true;
}
