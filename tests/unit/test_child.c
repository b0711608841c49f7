/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Child processes with a timeout. */
#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "sys/child.h"
#include "sys/clock.h"

static volatile sig_atomic_t interrupted;

static void expect(const char *script, struct child_options o, int code, const char *output)
{
	const char *const argv[] = { "sh", "-c", script, nullptr };
	char *text;

	if (o.timeout_ms == 0)
		o.timeout_ms = 20000;
	assert_int_equal(child_run(argv, &o, &text), code);
	assert_string_equal(text, output);
	free(text);
	assert_true(waitpid(-1, nullptr, WNOHANG) < 0 && errno == ECHILD);
}

static void a_missing_program_is_not_run(void **)
{
	const char *const argv[] = { "/nonexistent/program", nullptr };
	char *text;

	assert_int_equal(child_run(argv, &(struct child_options){}, &text), CHILD_NOT_RUN);
	assert_int_equal(errno, ENOENT);
	assert_null(text);
}

static void a_program_reads_the_given_input(void **)
{
	int input[2];

	assert_true(pipe(input) == 0 && write(input[1], "text", 4) == 4 && close(input[1]) == 0);
	expect("cat", (struct child_options){ .input_fd = input[0] }, 0, "text");
	(void)close(input[0]);
}

static void status_and_chosen_streams_are_returned(void **)
{
	const char *script = "cat; echo out; echo err >&2; exit 3";

	(void)signal(SIGCHLD, SIG_IGN);
	expect(script, (struct child_options){}, 3, "out\nerr\n");
	expect(script, (struct child_options){ .drop_stdout = true }, 3, "err\n");
	expect(script, (struct child_options){ .drop_stderr = true }, 3, "out\n");
	expect("kill -9 $$", (struct child_options){}, 128 + SIGKILL, "");
	expect("seq 100000", (struct child_options){ .output_max = 4 }, 0, "1\n2\n");
}

static void a_child_that_ignores_sigterm_is_killed(void **)
{
	(void)signal(SIGTERM, SIG_IGN);
	expect("echo a; exec sleep 60", (struct child_options){ .timeout_ms = 50 }, CHILD_TIMED_OUT,
	       "a\n");
	(void)signal(SIGTERM, SIG_DFL);
}

static void an_interrupt_leaves_only_the_grace_period(void **)
{
	struct child_options o = { .interrupt = &interrupted };
	uint64_t start_ms = clock_now_ms();

	interrupted = 1;
	expect("sleep 60", o, CHILD_INTERRUPTED, "");
	assert_true(clock_now_ms() < start_ms + 10000);
	o.grace_ms = 10000;
	expect("sleep 0.1; echo done", o, 0, "done\n");
}

static int print_arguments(int argc, char **argv)
{
	(void)printf("%d %s", argc, argv[2]);
	return 5;
}

static void a_function_runs_in_place_of_the_program(void **)
{
	expect("x", (struct child_options){ .function = print_arguments }, 5, "3 x");
}

static void only_a_slow_child_gets_its_note_and_only_once(void **)
{
	const struct child_options o = { .slow_note = "waiting" };
	int saved = dup(STDERR_FILENO), ends[2];
	char text[32] = "";

	assert_true(pipe(ends) == 0 && dup2(ends[1], STDERR_FILENO) >= 0 && close(ends[1]) == 0);
	expect("sleep 3.5; echo done", o, 0, "done\n");
	expect("true", o, 0, "");
	assert_true(dup2(saved, STDERR_FILENO) >= 0 && close(saved) == 0);
	assert_true(read(ends[0], text, sizeof(text) - 1) >= 0 && close(ends[0]) == 0);
	assert_string_equal(text, "waiting\n");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_missing_program_is_not_run),
		cmocka_unit_test(a_program_reads_the_given_input),
		cmocka_unit_test(status_and_chosen_streams_are_returned),
		cmocka_unit_test(a_child_that_ignores_sigterm_is_killed),
		cmocka_unit_test(an_interrupt_leaves_only_the_grace_period),
		cmocka_unit_test(a_function_runs_in_place_of_the_program),
		cmocka_unit_test(only_a_slow_child_gets_its_note_and_only_once),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
