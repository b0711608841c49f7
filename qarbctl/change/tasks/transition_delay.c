/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/tasks/transition_delay.h"

#include "qarbctl/change/tasks/task.h"
#include "qarbctl/node/local.h"

static enum transition_delay transition_delay_ask_for(const char *name)
{
	long long ms;

	if (!PACEMAKER_ASK(CRM_ATTRIBUTE, "--query", "--quiet", "--default=unset", "--name", name))
		return DELAY_UNKNOWN;
	if (strcmp(local_output, "unset") == 0)
		return DELAY_UNSET;
	if (strcmp(local_output, TRANSITION_DELAY) == 0)
		return DELAY_ADVISED;
	ms = cibvalue_ms(local_output);
	return ms >= 0 && ms < cibvalue_ms(TRANSITION_DELAY) ? DELAY_SHORT : DELAY_OTHER;
}

/* Pacemaker 2 also reads the property's old name. */
enum transition_delay transition_delay_ask(void)
{
	enum transition_delay delay = transition_delay_ask_for("transition-delay");

	return delay == DELAY_UNSET ? transition_delay_ask_for("crmd-transition-delay") : delay;
}

bool transition_delay_set(void)
{
	return PACEMAKER_RUN(CRM_ATTRIBUTE, "--name", "transition-delay", "--update",
			     TRANSITION_DELAY);
}

/* Either value is harmless, so a Pacemaker that has stopped must not block the way back. */
static bool transition_delay_may_stay(const struct job *job, enum transition_delay delay)
{
	if (delay != DELAY_UNKNOWN || job->flags.back || job->flags.resumed)
		return true;
	COMMAND_FAIL(COMMAND_FAILED, "Pacemaker does not answer the question for transition-delay");
}

bool task_add_delay(const struct job *job)
{
	enum transition_delay delay = transition_delay_ask();

	return delay == DELAY_UNSET ? transition_delay_set()
				    : transition_delay_may_stay(job, delay);
}

bool task_drop_delay(const struct job *job)
{
	enum transition_delay delay = transition_delay_ask();

	if (delay != DELAY_ADVISED)
		return transition_delay_may_stay(job, delay);
	return PACEMAKER_RUN(CRM_ATTRIBUTE, "--name", "transition-delay", "--delete");
}
