/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How qarbctl calls ssh. */
#ifndef QARBCTL_CHANGE_SSH_H
#define QARBCTL_CHANGE_SSH_H

enum { SSH_FAILED = 255 }; /* the exit code of ssh itself */

/* The command line that runs a program as root on another node, without a password.
 * in: host, its name or address; words, at most 8, which must need no quotes in a shell.
 * returns: argv, valid until the next call. */
const char *const *change_ssh(const char *name, const char *host, const char *const words[]);
#define CHANGE_SSH "ssh", "-oConnectTimeout=10", "-oLogLevel=ERROR", "-lroot"

#endif
