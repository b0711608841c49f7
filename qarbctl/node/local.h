/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Helpers for every command that changes something. They concern only this node. */
#ifndef QARBCTL_NODE_LOCAL_H
#define QARBCTL_NODE_LOCAL_H

#include <signal.h>

#include "cib/programs.h"
#include "qarbctl/node/options.h"
#include "qarbctl/shared/ctl.h"

/* Ask whether to go on, unless `yes` is set. Any other answer ends the program, and so does a dry
 * run. Print the plan first. */
void local_confirm(const struct change_options *o);

/* After this call SIGINT, SIGTERM and SIGHUP only set local_signal, and SIGPIPE is ignored. */
void local_catch_signals(void);
extern volatile sig_atomic_t local_signal;

/* Run a program on this node, such as LOCAL_RUN("systemctl", "start", "qarbd"). A signal does not
 * interrupt it. LOCAL_RUN() prints why it failed, and LOCAL_ASK() prints nothing.
 * returns: whether it succeeded. */
#define LOCAL_RUN(...) local_run((const char *const[]){ __VA_ARGS__, nullptr }, true)
#define LOCAL_ASK(...) local_run((const char *const[]){ __VA_ARGS__, nullptr }, false)
bool local_run(const char *const argv[], bool report);
/* The same for Pacemaker's programs, such as PACEMAKER_ASK(CRM_NODE, "--list"). Their warnings do
 * not get into local_output. */
#define PACEMAKER_RUN(name, ...)                                                                   \
	local_run_pacemaker((struct cibprograms_call){ PROGRAM_##name, .args = { __VA_ARGS__ } },  \
			    true)
#define PACEMAKER_ASK(name, ...)                                                                   \
	local_run_pacemaker((struct cibprograms_call){ PROGRAM_##name, .args = { __VA_ARGS__ } },  \
			    false)
bool local_run_pacemaker(struct cibprograms_call call, bool report);
/* For a caller that acts on a "no". returns: false only if Pacemaker has no such thing, does not
 * run or is not installed. Any other failure ends the program. */
#define PACEMAKER_QUERY(name, ...)                                                                 \
	local_query_pacemaker((struct cibprograms_call){ PROGRAM_##name, .args = { __VA_ARGS__ } })
bool local_query_pacemaker(struct cibprograms_call call);
/* What the last program printed. It is never nullptr after any of these. */
extern char *local_output;

/* returns: the status until the next call, or nullptr unless qarbd runs and has a configuration. */
const struct ipc_status *local_ask_qarbd(void);

/* ---- local_files.c: a function that returns bool has printed the reason for a failure */

/* Replace a file durably. Unless mode is 0600, an existing file keeps its links, owner, group and
 * mode. That is atomic unless the file has hard links. */
bool local_write(const char *path, const char *text, unsigned int mode);
/* Remove a file, or a directory with all that it holds. Neither needs to exist. */
bool local_remove(const char *path);
bool local_remove_directory(const char *path);
/* Create a directory and its parent, unless they exist.  in: mode, for the directory only. */
bool local_make_directory(const char *path, unsigned int mode);
/* returns: the paths that match, ended by nullptr, until the next call. If a directory exists but
 * cannot be read, the program ends. */
char *const *local_find(const char *pattern);

#endif
