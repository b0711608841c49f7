/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Run a child process with a timeout, wait for it, and collect its output. This is for command-line
 * tools. The daemon must not wait, so it uses checkrun.h.
 */
#ifndef QARB_SYS_CHILD_H
#define QARB_SYS_CHILD_H

#include <limits.h>
#include <signal.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

struct child_options {
	/* Call this function in the child instead of executing argv[0]. */
	int (*function)(int argc, char **argv);
	void (*prepare)(void); /* if set, the child calls it before the exec */
	int input_fd;	       /* standard input; 0: /dev/null, but a function keeps its own */
	/* Discard the stream. By default both streams are collected as one text. */
	bool drop_stdout;
	bool drop_stderr;
	int error_fd;	   /* if not 0, standard error goes there */
	size_t output_max; /* the rest of the output is discarded; 0: no limit */
	/* If set, it sees each part of the output. Once it says yes, the child is ended, and that
	 * counts as the exit status 0. */
	bool (*has_enough)(const char *part);
	uint32_t timeout_ms;
	/* If set, a line for standard error, in case the child still runs after CHILD_NOTE_MS. */
	const char *slow_note;
	/* If set, the child gets its own process group, so that Ctrl-C does not reach it. Once a
	 * signal handler sets *interrupt, the child has at most grace_ms left. */
	const volatile sig_atomic_t *interrupt;
	uint32_t grace_ms;
};

enum { CHILD_NOTE_MS = 3000 };

enum {
	CHILD_NOT_RUN = -1, /* errno has the reason */
	CHILD_INTERRUPTED = -2,
	CHILD_TIMED_OUT = -3,
};

/* A child that is out of time gets SIGTERM, and SIGKILL 2 s later.
 * in: argv, ended by nullptr; argv[0] is searched in PATH, and no shell is involved.
 * out: output, ended by NUL, for the caller to free; nullptr if the child was not started.
 * returns: the exit status, 128 plus the number of a fatal signal, or one of the codes above. */
int child_run(const char *const argv[], const struct child_options *o, char **output);

/* For child_options.prepare. The PATH of a monitoring system often lacks /usr/sbin. */
void child_search_sbin(void);
/* Run a program with that PATH. returns: its standard output, to be freed; nullptr if it fails. */
char *child_output_of(const char *const argv[], uint32_t timeout_ms);

/* Start a child as child_run() does, but wait for nothing, not even for the exec.
 * out: output_fd, which does not block; failed_fd, where an errno arrives if the exec fails.
 * returns: the pid, or -1 with errno set and nothing left open. */
pid_t child_start(const char *const argv[], const struct child_options *o, int *output_fd,
		  int *failed_fd);

/* Make the path of a program that is installed beside this one. The PATH of a monitoring system
 * often lacks that place. */
bool child_find_sibling(const char *name, char path[PATH_MAX]);

/* Close this descriptor and all higher ones, as a child does after a fork. */
void child_close_from(int first);

#endif
