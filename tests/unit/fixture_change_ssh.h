/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How the mock cluster of fixture_change.h runs a task: on this node, or through ssh. */
#ifndef QARB_TESTS_FIXTURE_CHANGE_SSH_H
#define QARB_TESTS_FIXTURE_CHANGE_SSH_H

#include "fixture_change_state.h"

static inline int mock_count(const char *const argv[])
{
	int count = 0;

	while (argv[count] != nullptr)
		count++;
	return count;
}

/* Call a function as child_run() would. A process of its own would take most of the tests' time. */
static inline int mock_call(const char *const argv[], const struct child_options *o, char **output)
{
	int printed = memfd_create("printed", 0);
	int saved_out = dup(STDOUT_FILENO), saved_err = dup(STDERR_FILENO);
	jmp_buf here, *outer = mock_exit;

	(void)fflush(stdout);
	(void)dup2(o->input_fd, STDIN_FILENO);
	(void)dup2(printed, STDERR_FILENO);
	if (!o->drop_stdout)
		(void)dup2(printed, STDOUT_FILENO);
	mock_exit = &here;
	if (setjmp(here) == 0)
		mock_code = o->function(mock_count(argv), (char **)(uintptr_t)argv);
	mock_exit = outer;
	(void)fflush(stdout);
	(void)dup2(saved_out, STDOUT_FILENO);
	(void)dup2(saved_err, STDERR_FILENO);
	*output = calloc(1, 4 * MOCK_TEXT_SIZE);
	(void)!pread(printed, *output, 4 * MOCK_TEXT_SIZE - 1, 0);
	(void)close(printed);
	(void)close(saved_out);
	(void)close(saved_err);
	return mock_code;
}

static inline int mock_answer(char **output, const char *text, int code)
{
	*output = strdup(text);
	return code;
}

/* Run a command as root on the other node, or on a witness. */
static inline int mock_remote(const char *const argv[], int input_fd, char **output)
{
	const struct child_options o = { .function = step_main, .input_fd = input_fd };
	int code;

	for (int i = 0; argv[i] != nullptr; i++)
		if (argv[i][0] == 0 || argv[i][strspn(argv[i], LETTERS_AND_DIGITS "/._-")] != 0)
			mock_violate("a word for ssh would need quotes");
	if (strcmp(argv[0], "cat") == 0)
		return mock_answer(output, "lab@1:" MOCK_SECRET "\n", 0);
	if (strcmp(argv[1], "--version") == 0)
		return mock_answer(output, "qarbctl 1.1.0\n", 0);
	if (mock->older_release && mock_count(argv + 1) != 4)
		return mock_answer(output,
				   "qarbctl: step is only for qarbctl of the same release\n",
				   COMMAND_USAGE);
	mock_here = 1 - mock_here;
	code = mock_call(argv + 1, &o, output);
	mock_here = 1 - mock_here;
	if (!mock->lost)
		return code;
	free(*output);
	return mock_answer(output, "Timeout, server not responding.\n", 255);
}

/* ssh joins the words, and a shell splits them again. */
static inline int mock_shell(const char *user, const char *const argv[], int input_fd,
			     char **output)
{
	const char *chatter = mock->chatter != nullptr ? mock->chatter : "";
	bool echo = strcmp(argv[0], "echo") == 0 && strcmp(argv[1], ";") == 0;
	char *printed;
	bool sudo;
	int code;

	if (mock->forced_output != nullptr)
		return mock_answer(output, mock->forced_output, mock->forced_code);
	argv += echo ? 2 : 0;
	sudo = strcmp(argv[0], "sudo") == 0 && strcmp(argv[1], "-n") == 0;
	if (sudo == (strcmp(user, "root") == 0))
		mock_violate("root uses sudo, or another user does not");
	code = mock_remote(sudo ? argv + 2 : argv, input_fd, &printed);
	if (asprintf(output, "%s%s%s%s", chatter, echo ? "\n" : "", printed, chatter) < 0)
		abort();
	free(printed);
	return code;
}

static inline bool mock_ssh_connects(const char *host)
{
	if (host[0] == 'w')
		return !mock->no_witness_ssh;
	mock->ssh_calls++;
	if (mock->ssh_calls >= mock->ssh_fails_from && mock->ssh_calls <= mock->ssh_fails_until)
		return false;
	return !mock->lost;
}

static inline int mock_ssh(const char *const argv[], const struct child_options *o, char **output)
{
	const char *user = mock->ssh_config_user != nullptr ? mock->ssh_config_user : "root";

	if (strcmp(argv[1], "-G") == 0)
		return mock_answer(output, text_make("host x\nuser %s\nport 22\n", user), 0);
	for (; strcmp(*argv, "--") != 0; argv++)
		if (strcmp(*argv, "-l") == 0)
			user = argv[1];
	if (!mock_ssh_connects(argv[1]))
		return mock_answer(output, "ssh: No route to host\n", 255);
	if (strcmp(user, mock->ssh_user != nullptr ? mock->ssh_user : "root") != 0)
		return mock_answer(output, "Permission denied (publickey).\n", 255);
	return mock_shell(user, argv + 2, o->input_fd, output);
}

#endif
