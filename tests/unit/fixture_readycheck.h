/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs qarb-check in a child process, and judges its one line. */
#ifndef QARB_TESTS_FIXTURE_READYCHECK_H
#define QARB_TESTS_FIXTURE_READYCHECK_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "qarb-check/checks.h"

static char said[512];
static void (*before_check)(void); /* runs in the child */

/* in: words, separated by blanks.  returns: the exit status. */
static inline int check(const char *words)
{
	char line[512], *rest = line, *argv[16];
	int argc = 0, ends[2], status;
	FILE *output;
	pid_t pid;

	(void)snprintf(line, sizeof(line), "qarb-check %s", words);
	while ((argv[argc] = strsep(&rest, " ")) != nullptr)
		argc++;
	assert_int_equal(pipe(ends), 0);
	(void)fflush(nullptr);
	pid = fork();
	if (pid == 0) {
		(void)dup2(ends[1], STDOUT_FILENO);
		(void)dup2(ends[1], STDERR_FILENO);
		if (before_check != nullptr)
			before_check();
		_exit(command_end(checks_main(argc, argv)));
	}
	(void)close(ends[1]);
	output = fdopen(ends[0], "r");
	assert_non_null(output);
	said[fread(said, 1, sizeof(said) - 1, output)] = 0;
	(void)fclose(output);
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFEXITED(status));
	return WEXITSTATUS(status);
}

static inline void expect(const char *words, int status, const char *phrase)
{
	int got = check(words);
	const char *end = strchr(said, '\n');

	if (got != status || strstr(said, phrase) == nullptr || end == nullptr || end[1] != 0)
		fail_msg("%s: exit status %d, not %d, or not one line with '%s':\n%s", words, got,
			 status, phrase, said);
}

#endif
