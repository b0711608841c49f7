/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `qarbctl step RELEASE TASK NODE-ID FLAGS` does one task of a change on this node. Standard input
 * has the texts of the job. So nothing that an administrator wrote passes through ssh's shell.
 *
 * Tasks and flags may mean something else in another release. Every release must refuse a call
 * from another one with COMMAND_USAGE. Release 0.3.0 sends no RELEASE, and refuses a fourth word.
 */
#include "qarbctl/change/task.h"

#include <stdio_ext.h>
#include <string.h>
#include <unistd.h>

#include "base/number.h"
#include "qarbctl/change/ssh.h"
#include "sys/child.h"

enum { TASK_WAIT_MS = 900000 };

static const struct {
	const char *word;
	bool (*run)(const struct job *job);
} tasks[TASK_COUNT] = {
#define TASK(id, word, function) [id] = { word, function },
#include "qarbctl/change/tasks.def"
};

static enum task task_find(const char *word)
{
	for (enum task task = TASK_NONE + 1; task < TASK_COUNT; task++)
		if (strcmp(word, tasks[task].word) == 0)
			return task;
	return TASK_NONE;
}

int step_main(int argc, char **argv)
{
	static struct job job;
	uint64_t node_id, flags;
	enum task task;

	if (argc != 5 || strcmp(argv[1], QARB_VERSION) != 0)
		return command_refuse(COMMAND_USAGE,
				      "step is only for qarbctl of the same release, and this node "
				      "has " QARB_VERSION);
	task = task_find(argv[2]);
	if (task == TASK_NONE || !number_read(argv[3], UINT32_MAX, &node_id) ||
	    !number_read(argv[4], UINT32_MAX, &flags))
		return command_refuse(COMMAND_USAGE,
				      "step is only for qarbctl of the same release");
	job.node_id = (uint32_t)node_id;
	job.flags = (struct job_flags){ 0 };
	job_merge_flags(&job.flags, (uint32_t)flags);
	__fpurge(stdin); /* the rest of the answer to the question */
	job_read_texts(&job);
	return tasks[task].run(&job) ? COMMAND_DONE : COMMAND_FAILED;
}

static enum task_result task_result_of(int exit_code)
{
	if (exit_code == COMMAND_DONE)
		return TASK_SUCCEEDED;
	if (exit_code == COMMAND_UNSAFE)
		return TASK_REFUSED;
	if (exit_code == COMMAND_USAGE)
		return TASK_OTHER_RELEASE;
	return TASK_FAILED;
}

/* in: host, NULL for this node.  out: text.  returns: as child_run(). */
static int task_run(const struct task_call *call, const char *name, const char *host, char **text)
{
	const char *const argv[] = { "qarbctl",
				     "step",
				     QARB_VERSION,
				     tasks[call->task].word,
				     status_text("%u", call->node_id),
				     status_text("%u", job_pack_flags(&call->job->flags)),
				     NULL };
	struct child_options o = { .input_fd = job_write_texts(call->job),
				   .drop_stdout = true,
				   .timeout_ms = TASK_WAIT_MS,
				   .interrupt = &change_signal,
				   .grace_ms = call->interruptible ? 0 : TASK_WAIT_MS };
	int code;

	if (host == NULL) {
		o.function = step_main;
		code = child_run(argv + 1, &o, text);
	} else {
		code = child_run(change_ssh(name, host, argv), &o, text);
	}
	(void)close(o.input_fd);
	return code;
}

struct task_reply task_run_here(const struct task_call *call)
{
	struct task_reply reply;

	reply.result = task_result_of(task_run(call, NULL, NULL, &reply.text));
	return reply;
}

struct task_reply task_run_by_ssh(const struct task_call *call, const char *name, const char *host)
{
	struct task_reply reply;
	int code = task_run(call, name, host, &reply.text);

	if (code == SSH_FAILED || code == CHILD_TIMED_OUT || code == CHILD_NOT_RUN)
		reply.result = TASK_UNANSWERED;
	else
		reply.result = task_result_of(code);
	return reply;
}
