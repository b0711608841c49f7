/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Takes a running cluster to a new corosync.conf, as doc/qarbctl-setup.8 describes. A command calls
 * change_begin(), edits the text, and calls change_apply().
 */
#ifndef QARBCTL_CHANGE_CHANGE_H
#define QARBCTL_CHANGE_CHANGE_H

#include <signal.h>

#include "qarbctl/change/conf.h"
#include "qarbctl/shared/ctl.h"

struct change_options {
	bool yes;
	bool dry_run;
	bool no_ssh;
	bool initialise; /* initialise the arbiters even if they stay the same */
	bool repair;	 /* do that if the file stays the same, and a node has no vote */
	bool undo;	 /* take back an unfinished change */
	/* If set, it replaces the new file unless the routers answer on all nodes. */
	const struct conf *without_routers;
};

/* The rows of a command's option table, and their help. */
/* clang-format off */
#define CHANGE_OPTIONS(o)                                                                          \
	{ "yes", 'y', .flag = &(o).yes },                                                          \
	{ "dry-run", 'n', .flag = &(o).dry_run },                                                  \
	{ "no-ssh", 0, .flag = &(o).no_ssh }
/* clang-format on */
#define CHANGE_HELP                                                                                \
	"  -y, --yes             do not ask before the change\n"                                   \
	"  -n, --dry-run         check and show the plan, but change nothing\n"                    \
	"      --no-ssh          wait until the same command runs on every other node\n"

/* Load the file to edit: corosync.conf, or after an unfinished change the file that was in force
 * before it. So the same command computes the same result again. */
void change_begin(struct conf *f);
/* Validate the new file, check all nodes, show the plan with f->notes, ask, and do the steps. Only
 * the steps that the difference between the files needs are done.
 * returns: the exit code; the reason was printed. */
int change_apply(const struct change_options *o, const struct conf *f);

/* ---- action.c: helpers for every command that changes something */

/* Ask whether to go on, unless `yes` is set. Any other answer ends the program, and so does a dry
 * run. Print the plan first. */
void change_confirm(const struct change_options *o);

/* After this call SIGINT, SIGTERM and SIGHUP only set change_signal, and SIGPIPE is ignored. */
void change_catch_signals(void);
extern volatile sig_atomic_t change_signal;

/* Run a program on this node, such as CHANGE_RUN("systemctl", "start", "qarbd"). A signal does not
 * interrupt it. CHANGE_RUN() prints why it failed, and CHANGE_ASK() prints nothing.
 * returns: whether it succeeded. */
#define CHANGE_RUN(...) change_run((const char *const[]){ __VA_ARGS__, NULL }, true)
#define CHANGE_ASK(...) change_run((const char *const[]){ __VA_ARGS__, NULL }, false)
bool change_run(const char *const argv[], bool report);
/* What the last program printed. It is never NULL after change_run(). */
extern char *change_output;

/* The command line that runs a program as root on another node, without a password.
 * in: host, its name or address; words, at most 8, which must need no quotes in a shell.
 * returns: argv, valid until the next call. */
const char *const *change_ssh(const char *name, const char *host, const char *const words[]);
#define CHANGE_SSH "ssh", "-oConnectTimeout=10", "-oLogLevel=ERROR", "-lroot"

/* Replace a file atomically and durably. An existing file keeps its mode, unless mode is 0600.
 * returns: whether it was written; the reason was printed. */
bool change_write(const char *path, const char *text, unsigned int mode);

#endif
