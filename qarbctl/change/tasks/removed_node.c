/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A removed node that stays in the CIB holds up the next start of the whole cluster, because
 * Pacemaker waits until it has fenced that node. */
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

#include "cib/fencing/fences_first.h"
#include "qarbctl/change/tasks/task.h"
#include "qarbctl/node/local.h"
#include "sys/child.h"

enum { FORGET_WAIT_MS = 300000, FORGET_NOT_LOADED = 127 };

/* The id also finds a node that has no name in corosync.conf.
 * in: option, may be nullptr.  returns: whether Pacemaker was reached. Any other failure ends the
 * program. */
static bool removed_node_run(uint32_t node_id, const char *option)
{
	const struct child_options o = { .drop_stdout = true, .timeout_ms = FORGET_WAIT_MS };
	char path[PATH_MAX], *errors;
	const char *const argv[] = { path, "forget", text_make("%u", node_id), option, nullptr };
	int code;

	if (!child_find_sibling("qarb-crm", path))
		return false;
	code = child_run(argv, &o, &errors);
	if (code == COMMAND_NOT_RUNNING || code == CHILD_NOT_RUN || code == FORGET_NOT_LOADED) {
		free(errors);
		return false;
	}
	if (code != COMMAND_DONE) {
		(void)fputs(code > 0 ? errors : "qarb-crm forget has not ended in time\n", stderr);
		command_exit(code == COMMAND_UNSAFE ? COMMAND_UNSAFE : COMMAND_FAILED);
	}
	free(errors);
	return true;
}

static bool removed_node_has_cib(void)
{
	return access(FENCES_FIRST_SAVED, F_OK) == 0;
}

bool task_check_removal(const struct job *job)
{
	if (removed_node_has_cib())
		(void)removed_node_run(job_removed(job).node_id[0], "--dry-run");
	return true;
}

bool task_remove_from_pacemaker(const struct job *job)
{
	uint32_t node_id = job_removed(job).node_id[0];

	if (removed_node_has_cib() && !removed_node_run(node_id, nullptr))
		command_warn("Pacemaker cannot be asked here. If it runs on no node, start it, and "
			     "run 'qarb-crm forget %s'",
			     node_name(&job->before, node_id));
	return true;
}
