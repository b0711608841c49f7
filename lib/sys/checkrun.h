/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One run of one check, in a process of its own that may block for any time. It reports
 * the outcome as soon as it is known, kills whatever the check left behind, and ends when
 * nothing is left.
 */
#ifndef QARB_SYS_CHECKRUN_H
#define QARB_SYS_CHECKRUN_H

#include <sys/types.h>

#include "model/fitness.h"

/* The directories that are searched for a program that is given without a path. */
#define CHECKRUN_PATH "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

struct checkrun {
	pid_t pid; /* 0: none */
	int fd;	   /* readable when the outcome is there, and when the run has ended */
	bool outcome_taken;
};

/* in: more, for the environment: "NAME=value", ended by NULL; NULL: only QARB_CHECK, the check's
 * name.
 * out: r.
 * returns: whether the check was started; if not, errno has the reason. */
bool checkrun_start(const struct check_config *c, const char *const *extra_env, struct checkrun *r);
/* Call this after r->fd was readable.
 * out: outcome, on true.
 * returns: whether an outcome came; r->pid is 0 when nothing is left of the run. */
bool checkrun_take(struct checkrun *r, struct check_outcome *outcome);
/* out: text, how a run has ended. */
void checkrun_describe(const struct check_outcome *o, char *text, size_t size);
/* Kill everything that is left of the run, without waiting for it. */
void checkrun_drop(struct checkrun *r);

#endif
