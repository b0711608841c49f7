/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The question, the signals, and asking qarbd or running a program on this node. */
#include "qarbctl/node/local.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sys/child.h"

enum { LOCAL_WAIT_MS = 330000 }; /* systemd allows qarbd 300 s to stop */
/* The exit codes of Pacemaker's programs (crm_error -X -l), and of the env that may start them. */
enum {
	EXIT_NOT_RUNNING = 102,
	EXIT_NO_SUCH_THING = 105,
	EXIT_NO_SINGLE_VALUE = 109,
	EXIT_NOT_INSTALLED = 127,
};

volatile sig_atomic_t local_signal;
char *local_output;
/* With this as its interrupt, a child has its own process group and outlasts a Ctrl-C. */
static const volatile sig_atomic_t never;

const struct ipc_status *local_ask_qarbd(void)
{
	static struct ipc_response r;

	if (ctl_ask_running(&(struct ipc_request){ .type = IPC_STATUS }, &r) != COMMAND_DONE)
		return nullptr;
	return &r.status;
}

void local_confirm(const struct change_options *o)
{
	char answer[16] = "";

	if (o->dry_run) {
		(void)puts("This was a dry run: nothing was changed.");
		command_exit(COMMAND_DONE);
	}
	if (o->yes)
		return;
	(void)fputs("Go on? [y/N] ", stdout);
	(void)fflush(stdout);
	if (fgets(answer, sizeof(answer), stdin) == nullptr)
		(void)putchar('\n');
	answer[strcspn(answer, " \r\n")] = 0;
	if (strcasecmp(answer, "y") != 0 && strcasecmp(answer, "yes") != 0)
		COMMAND_FAIL(COMMAND_FAILED, "nothing was changed (--yes skips the question)");
}

static void note_signal(int number)
{
	local_signal = number;
}

void local_catch_signals(void)
{
	(void)signal(SIGINT, note_signal);
	(void)signal(SIGTERM, note_signal);
	(void)signal(SIGHUP, note_signal);
	(void)signal(SIGPIPE, SIG_IGN);
}

static const char *output_as_one_line(const char *errors)
{
	char *rest = text_make("%s\n%s", errors, local_output);
	const char *text = "";

	for (const char *line; (line = strsep(&rest, "\r\n")) != nullptr;)
		if (line[0] != 0)
			text = text_make("%s%s%s", text, text[0] != 0 ? "; " : "", line);
	return text;
}

/* in: words, the program and its first argument. */
static bool conclude(const char *const words[], int code, const char *errors, bool report)
{
	for (size_t n = strlen(local_output); n > 0 && local_output[n - 1] == '\n'; n--)
		local_output[n - 1] = 0;
	if (code != 0 && report)
		(void)command_refuse(COMMAND_FAILED, "%s %s failed: %s", words[0],
				     words[1] != nullptr ? words[1] : "",
				     code == CHILD_TIMED_OUT ? "out of time"
							     : output_as_one_line(errors));
	return code == 0;
}

bool local_run(const char *const argv[], bool report)
{
	const struct child_options o = { .timeout_ms = LOCAL_WAIT_MS, .interrupt = &never };
	int code;

	free(local_output);
	code = child_run(argv, &o, &local_output);
	if (local_output == nullptr)
		local_output = strdup(strerror(errno));
	if (local_output == nullptr)
		abort();
	return conclude(argv, code, "", report);
}

/* Whether the program has found nothing, or has no Pacemaker to ask. */
static bool pacemaker_says_no(const struct cibprograms_result *r)
{
	if (r->code == CHILD_NOT_RUN)
		return strcmp(r->errors, strerror(ENOENT)) == 0;
	return r->code == EXIT_NOT_RUNNING || r->code == EXIT_NO_SUCH_THING ||
	       r->code == EXIT_NO_SINGLE_VALUE || r->code == EXIT_NOT_INSTALLED;
}

/* The caller frees the errors. The output becomes local_output. */
static struct cibprograms_result run_pacemaker(struct cibprograms_call call)
{
	struct cibprograms_result r;

	call.interrupt = &never;
	r = cibprograms_run(&call);
	free(local_output);
	local_output = r.output;
	return r;
}

bool local_run_pacemaker(struct cibprograms_call call, bool report)
{
	const char *const words[] = { cibprograms_name(call.program), call.args[0] };
	struct cibprograms_result r = run_pacemaker(call);
	bool good = conclude(words, r.code, r.errors, report);

	free(r.errors);
	return good;
}

bool local_query_pacemaker(struct cibprograms_call call)
{
	const char *const words[] = { cibprograms_name(call.program), call.args[0] };
	struct cibprograms_result r = run_pacemaker(call);
	bool no = pacemaker_says_no(&r);
	bool yes = conclude(words, r.code, r.errors, !no);

	free(r.errors);
	if (!yes && !no)
		COMMAND_FAIL(COMMAND_FAILED, "Pacemaker does not answer: see 'crm_mon -1'");
	return yes;
}
