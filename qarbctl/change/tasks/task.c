/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `qarbctl step RELEASE TASK NODE-ID FLAGS` does one task of a change on this node. Standard input
 * has the files and keys of the change (job.h). So nothing that an administrator wrote passes
 * through ssh's shell.
 *
 * The shell that runs it may print anything, or run another program instead. So each line of the
 * answer has a prefix, and its last line names the task, the node and the result:
 *
 *   qarbctl-step-says: qarbd is not running: start it first
 *   qarbctl-step-ends: check 2 failed
 *
 * Tasks and flags may mean something else in another release. Every release must refuse a call
 * from another one with COMMAND_USAGE.
 */
#include "qarbctl/change/tasks/task.h"

#include <errno.h>
#include <stdio_ext.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/number.h"
#include "qarbctl/change/tasks/corosync_timeout.h"
#include "sys/child.h"

#define TASK_SAYS "qarbctl-step-says: "
#define TASK_ENDS "qarbctl-step-ends: "

enum { TASK_WAIT_MS = 900000, TASK_SHELL_NOT_FOUND = 127 };
/* The words of the command line. */
enum { WORD_STEP, WORD_RELEASE, WORD_TASK, WORD_NODE_ID, WORD_FLAGS, WORD_COUNT };

static const char *const result_words[] = {
	[TASK_SUCCEEDED] = "succeeded",
	[TASK_FAILED] = "failed",
	[TASK_REFUSED] = "refused",
	[TASK_OTHER_RELEASE] = "not-understood",
};

static const struct {
	const char *word;
	bool (*run)(const struct job *job);
	const char *awaited;
} tasks[TASK_COUNT] = {
#define TASK(id, word, function, awaited) [id] = { word, function, awaited },
#include "qarbctl/change/tasks/tasks.def"
};

static enum task task_find(const char *word)
{
	for (enum task task = TASK_NONE + 1; task < TASK_COUNT; task++)
		if (strcmp(word, tasks[task].word) == 0)
			return task;
	return TASK_NONE;
}

/* The process that does a task. */
static int task_main(int, char **argv)
{
	static struct job job;
	enum task task = task_find(argv[WORD_TASK]);
	uint64_t node_id, flags;

	if (task == TASK_NONE || !number_read(argv[WORD_NODE_ID], UINT32_MAX, &node_id) ||
	    !number_read(argv[WORD_FLAGS], UINT32_MAX, &flags))
		return command_refuse(COMMAND_USAGE,
				      "step is only for qarbctl of the same release");
	job.node_id = (uint32_t)node_id;
	job.flags = (struct job_flags){};
	job_merge_flags(&job.flags, (uint32_t)flags);
	__fpurge(stdin); /* the rest of the answer to the question */
	job_read_texts(&job);
	corosync_timeout_fit(&job.before.cluster.policy);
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

static const char *task_last_line(const char *const words[], enum task_result result)
{
	return text_make(TASK_ENDS "%s %s %s", words[WORD_TASK], words[WORD_NODE_ID],
			 result_words[result]);
}

int step_main(int argc, char **argv)
{
	const struct child_options o = { .function = task_main,
					 .drop_stdout = true,
					 .timeout_ms = TASK_WAIT_MS };
	const char *const *words = (const char *const *)argv;
	char *text, *rest;
	int code;

	if (argc != WORD_COUNT || strcmp(words[WORD_RELEASE], QARB_VERSION) != 0)
		return command_refuse(COMMAND_USAGE,
				      "step is only for qarbctl of the same release, and this node "
				      "has " QARB_VERSION);
	code = child_run(words, &o, &text);
	rest = text;
	for (const char *line; (line = strsep(&rest, "\r\n")) != nullptr;)
		if (line[0] != 0)
			(void)printf(TASK_SAYS "%s\n", line);
	free(text);
	(void)puts(task_last_line(words, task_result_of(code)));
	return code >= COMMAND_DONE && code <= COMMAND_NOT_PERMITTED ? code : COMMAND_FAILED;
}

/* out: words, the command line from "step" on, ended by nullptr. */
static void task_make_words(const struct task_call *call, const char *words[WORD_COUNT + 1])
{
	words[WORD_STEP] = "step";
	words[WORD_RELEASE] = QARB_VERSION;
	words[WORD_TASK] = tasks[call->task].word;
	words[WORD_NODE_ID] = text_make("%u", call->node_id);
	words[WORD_FLAGS] = text_make("%u", job_pack_flags(&call->job->flags));
	words[WORD_COUNT] = nullptr;
}

/* The caller must close input_fd. */
static struct child_options task_make_options(const struct task_call *call)
{
	const char *note = text_make("note: %s: waiting for %s",
				     node_name(&call->job->after, call->node_id),
				     tasks[call->task].awaited);

	return (struct child_options){ .input_fd = job_write_texts(call->job),
				       .timeout_ms = TASK_WAIT_MS,
				       .slow_note = note,
				       .interrupt = &local_signal,
				       .grace_ms = call->interruptible ? 0 : TASK_WAIT_MS };
}

struct task_reply task_run_here(const struct task_call *call)
{
	struct child_options o = task_make_options(call);
	const char *words[WORD_COUNT + 1];
	struct task_reply reply = {};

	o.function = task_main;
	o.drop_stdout = true;
	task_make_words(call, words);
	reply.result = task_result_of(child_run(words, &o, &reply.text));
	(void)close(o.input_fd);
	return reply;
}

/* out: reply, only if the output has the last line of the answer.  returns: whether it has. */
static bool task_find_answer(const char *output, const char *const words[],
			     struct task_reply *reply)
{
	char *rest = text_make("%s", output);
	const char *said = "";

	for (const char *line; (line = strsep(&rest, "\r\n")) != nullptr;) {
		if (strncmp(line, TASK_SAYS, strlen(TASK_SAYS)) == 0)
			said = text_make("%s%s\n", said, line + strlen(TASK_SAYS));
		for (enum task_result r = 0; r < ARRAY_SIZE(result_words); r++) {
			if (strcmp(line, task_last_line(words, r)) == 0) {
				*reply = (struct task_reply){ .result = r, .text = strdup(said) };
				return true;
			}
		}
	}
	return false;
}

/* A forced command or a broken shell ends in the same way, whatever it is asked to run. */
static bool task_reaches_qarbctl(const struct ssh_login *login)
{
	static const char *const command[] = { "qarbctl", "--version", nullptr };
	const struct child_options o = { .timeout_ms = TASK_SPARE_MS, .interrupt = &local_signal };
	char *output;
	int code = child_run(ssh_command(login, command), &o, &output);

	free(output);
	return code == COMMAND_DONE;
}

/* in: code, of a call of ssh that has brought no answer. */
static enum task_result task_explain_silence(int code, const struct ssh_login *login)
{
	if (code == CHILD_INTERRUPTED)
		return TASK_FAILED;
	if (code == SSH_FAILED || code < 0)
		return TASK_UNANSWERED;
	/* Every release refuses with this code. */
	if (code == COMMAND_USAGE && task_reaches_qarbctl(login))
		return TASK_OTHER_RELEASE;
	return TASK_NOT_RUN;
}

struct task_reply task_run_by_ssh(const struct task_call *call, const struct ssh_login *login)
{
	const struct child_options o = task_make_options(call);
	const char *command[1 + WORD_COUNT + 1] = { "qarbctl" };
	const char **words = command + 1;
	struct task_reply reply;
	char *output;
	int code;

	task_make_words(call, words);
	code = child_run(ssh_command(login, command), &o, &output);
	if (output == nullptr)
		output = strdup(text_make("ssh: %s", strerror(errno)));
	(void)close(o.input_fd);
	if (output == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	if (task_find_answer(output, words, &reply)) {
		free(output);
		return reply;
	}
	/* The administrator has ended the task. What the shell has printed is of no interest. */
	if (code == CHILD_INTERRUPTED)
		output[0] = 0;
	return (struct task_reply){ task_explain_silence(code, login), output,
				    code == TASK_SHELL_NOT_FOUND };
}
