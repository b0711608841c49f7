/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Calls a command of qarbctl like a user, and keeps its output. Makes a directory with a disk and a
 * configuration.
 */
#ifndef QARB_TESTS_FIXTURE_TOOL_H
#define QARB_TESTS_FIXTURE_TOOL_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_device.h"
#include "fixture_no_sbd.h"

/* Where commands look for programs. If corosync is installed, `check` asks it, but the files of
 * these tests are too short for corosync. */
static const char *programs = "/nonexistent";

enum { WORDS_MAX = 12, OUTPUT_SIZE = 65536 };

static char conf[BLKDEV_PATH_SIZE];
static char out[OUTPUT_SIZE];
static char err[OUTPUT_SIZE];

/* The times are short, so that the takeover time is short. */
static const char conf_text[] =
	"totem {\n cluster_name: demo\n}\n"
	"quorum {\n device {\n  timeout: 125\n  sync_timeout: 250\n"
	"  qarb {\n   dead_ms: 250\n  }\n }\n}\n"
	"nodelist {\n node {\n  nodeid: 1\n }\n node {\n  nodeid: 2\n }\n}\n";

static inline void write_conf(const char *text)
{
	assert_true(fixture_file("conf", 0, conf));
	assert_true(fixture_put(conf, text, strlen(text), 0));
}

static inline int make_folder(void **)
{
	if (!fixture_folder_make())
		return -1;
	write_conf(conf_text);
	return 0;
}

static inline int remove_folder(void **)
{
	(void)fixture_folder_remove();
	return 0;
}

static inline int begin_capture(int fd, const char *name)
{
	char file[BLKDEV_PATH_SIZE];
	int saved = dup(fd);
	int to;

	assert_true(fixture_file(name, 0, file));
	to = open(file, O_WRONLY | O_CLOEXEC);
	assert_true(saved >= 0 && to >= 0 && dup2(to, fd) == fd);
	(void)close(to);
	return saved;
}

static inline void end_capture(int fd, int saved, const char *name, char *text)
{
	char file[BLKDEV_PATH_SIZE];
	FILE *f;

	assert_true(dup2(saved, fd) == fd);
	(void)close(saved);
	fixture_path(name, file);
	f = fopen(file, "re");
	assert_non_null(f);
	text[fread(text, 1, OUTPUT_SIZE - 1, f)] = 0;
	(void)fclose(f);
}

/* Where a command continues that would end the program. Its child processes really end. */
static jmp_buf *exit_point;
static pid_t exit_pid;
static int exit_status;

[[noreturn]] void __real_command_exit(int exit_code);
[[noreturn]] void __wrap_command_exit(int exit_code);

void __wrap_command_exit(int exit_code)
{
	if (exit_point == nullptr || getpid() != exit_pid)
		__real_command_exit(exit_code);
	exit_status = exit_code;
	longjmp(*exit_point, 1);
}

/* returns: the exit code of the command, whether it returns or calls command_exit(). */
static inline int run_to_exit(int (*run)(int argc, char **argv), int argc, char **argv)
{
	jmp_buf *outer = exit_point;
	jmp_buf here;

	exit_point = &here;
	exit_pid = getpid();
	if (setjmp(here) == 0)
		exit_status = run(argc, argv);
	exit_point = outer;
	return exit_status;
}

/* Run the main function of a command with these words. The first word is its name, and nullptr ends
 * them.
 * returns: the exit code; out and err have the output. */
static inline int call(int (*run)(int argc, char **argv), ...)
{
	char copy[WORDS_MAX][BLKDEV_PATH_SIZE];
	char before[4096];
	char *argv[WORDS_MAX + 1];
	const char *word;
	va_list words;
	int argc = 0;
	int saved[2];
	int exit_code;

	va_start(words, run);
	while (argc < WORDS_MAX && (word = va_arg(words, const char *)) != nullptr) {
		(void)snprintf(copy[argc], BLKDEV_PATH_SIZE, "%s", word);
		argv[argc] = copy[argc];
		argc++;
	}
	va_end(words);
	argv[argc] = nullptr;
	(void)fflush(stdout);
	(void)fflush(stderr);
	saved[0] = begin_capture(1, "out");
	saved[1] = begin_capture(2, "err");
	(void)snprintf(before, sizeof(before), "%s", getenv("PATH") ? getenv("PATH") : "");
	(void)setenv("PATH", programs, 1);
	exit_code = run_to_exit(run, argc, argv);
	(void)setenv("PATH", before, 1);
	(void)fflush(stdout);
	(void)fflush(stderr);
	end_capture(1, saved[0], "out", out);
	end_capture(2, saved[1], "err", err);
	return exit_code;
}

/* The command printed one line on stderr that contains `phrase`, and nothing on stdout. */
static inline void refused(int got, int want, const char *phrase)
{
	if (got != want || out[0] != 0 || !strstr(err, phrase) || !strchr(err, '\n') ||
	    strchr(err, '\n')[1] != 0)
		fail_msg("exit code %d (not %d), or not one line with '%s':\n%s%s", got, want,
			 phrase, err, out);
}

#endif
