/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs the commands of qarb-witness in a shell. Include this after cmocka.h. */
#ifndef QARB_TESTS_FIXTURE_WITNESS_COMMAND_H
#define QARB_TESTS_FIXTURE_WITNESS_COMMAND_H

#include <limits.h>

#include "fixture_witness.h"

static char out[65536];

/* Run a shell command. $W is qarb-witness, $S the state directory, and $T the test's own.
 * returns: the exit status; `out` has the output. */
static inline int run(const char *command)
{
	FILE *f = popen(command, "re");
	int status;

	assert_non_null(f);
	out[fread(out, 1, sizeof(out) - 1, f)] = 0;
	status = pclose(f);
	assert_true(WIFEXITED(status));
	return WEXITSTATUS(status);
}
#define witness(words) run("\"$W\" --state=\"$S\" " words " 2>&1")

static inline void assert_printed(const char *text)
{
	if (strstr(out, text) == nullptr)
		fail_msg("no '%s' in:\n%s", text, out);
}

/* Call this when the directories are known. returns: 0 or -1. */
static inline int commands_prepare(void)
{
	char built[BLKDEV_PATH_SIZE], program[PATH_MAX];

	witness_built("qarb-witness", built);
	if (realpath(built, program) == nullptr)
		return -1;
	return setenv("W", program, 1) | setenv("S", witness_state, 1) |
	       setenv("T", fixture_folder, 1);
}

/* Repeat a command until it prints this text. */
static inline void await_printed(const char *command, const char *text)
{
	for (int i = 0; i < WITNESS_START_TRIES / 10; i++) {
		(void)run(command);
		if (strstr(out, text) != nullptr)
			break;
		(void)usleep(50000);
	}
	assert_printed(text);
}

#endif
