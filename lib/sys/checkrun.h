/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs one check without blocking the caller. A runner process starts the program, reports the
 * outcome as soon as it is known, kills any processes that the check left behind, and then exits.
 * A heuristic of corosync-qdevice (check_is_exec) gets what that program would give it instead.
 */
#ifndef QARB_SYS_CHECKRUN_H
#define QARB_SYS_CHECKRUN_H

#include <sys/types.h>

#include "model/fitness.h"

/* The directories that are searched for a program that is given without a path. */
#define CHECKRUN_PATH "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

enum { ARGWORDS_MAX = CHECK_PROGRAM_SIZE / 2 };

/* Split a command line into words, with the quoting rules of sh. Nothing is expanded.
 * in: buffer, which must be larger than the text.
 * out: word, pointers into buffer, ended by nullptr.
 * returns: nullptr, or why the text is not a command line. */
const char *argwords_split(const char *text, char *buffer, size_t size,
			   char *word[ARGWORDS_MAX + 1]);
/* Append a word to a line. Quote it so that argwords_split() and sh both take it literally. */
void argwords_append(char *line, size_t size, const char *word);
/* Write a heuristic of corosync-qdevice, which has other rules for quotes, for argwords_split().
 * in: command, shorter than CHECK_PROGRAM_SIZE.  out: line, cut off if it does not fit.
 * returns: false if the program has no path. */
bool argwords_from_qdevice(const char *command, char *line, size_t size);

struct checkrun {
	pid_t pid; /* 0: none */
	int fd;	   /* readable when the outcome is there, and when the run has ended */
	bool outcome_taken;
};

/* in: extra_env, "NAME=value" strings ended by nullptr. If it is nullptr, QARB_CHECK is set to the
 * name of the check.
 * out: r.
 * returns: whether the check was started; if not, errno has the reason. */
bool checkrun_start(const struct check_config *c, const char *const *extra_env, struct checkrun *r);
/* For a command: run all checks at once, as the daemon does, and wait for them.
 * in: trial, whether to drop the variables of a login session, and keep the output of every check.
 */
void checkrun_all(const struct heuristics *h, bool trial, struct check_outcome outcome[CHECKS_MAX]);
/* Call this when r->fd is readable.
 * out: outcome, on true.
 * returns: whether there is an outcome. r->pid becomes 0 once all processes of the run are gone. */
bool checkrun_take(struct checkrun *r, struct check_outcome *outcome);
/* out: text, a description of the outcome. */
void checkrun_describe(const struct check_outcome *o, char *text, size_t size);
/* Make the runner kill the check. This does not wait. */
void checkrun_drop(struct checkrun *r);

#endif
