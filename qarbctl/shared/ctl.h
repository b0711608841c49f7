/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Helpers for the commands of qarbctl: reading the configuration, and querying the daemon. */
#ifndef QARBCTL_SHARED_CTL_H
#define QARBCTL_SHARED_CTL_H

#include "cli/command.h"
#include "config/config.h"
#include "wire/ipcwire.h"

/* Read a configuration file.  in: path; NULL: /etc/corosync/corosync.conf.
 * returns: COMMAND_DONE, or the exit code; the reason was printed. */
int ctl_read(const char *path, struct config_items *items);
/* Read and validate a configuration file. Every problem is printed. returns: as ctl_read(). */
int ctl_config(const char *path, struct config *c);

/* Send a request to the daemon.
 * out: r, valid only with COMMAND_DONE.
 * returns: COMMAND_DONE, or the exit code; the reason was printed. */
int ctl_ask(const struct ipc_request *q, struct ipc_response *r);
/* Like ctl_ask(), but returns COMMAND_NOT_RUNNING without a message if the daemon is not running or
 * has no configuration yet. */
int ctl_ask_running(const struct ipc_request *q, struct ipc_response *r);

/* Write as much of a text as a terminal of this size shows. */
void monitor_cut(FILE *to, const char *text, size_t rows, size_t columns);

/* The commands. in: argv[0], the command's name. returns: the exit code. */
int status_main(int argc, char **argv);
int why_main(int argc, char **argv);
int timing_main(int argc, char **argv);
int check_main(int argc, char **argv);
int convert_main(int argc, char **argv);
int heuristics_main(int argc, char **argv);
int explain_main(int argc, char **argv);
int replay_main(int argc, char **argv);
int weight_main(int argc, char **argv);
int evict_main(int argc, char **argv);
int poison_main(int argc, char **argv);
int trace_main(int argc, char **argv);
int report_main(int argc, char **argv);
int monitor_main(int argc, char **argv);
int timeline_main(int argc, char **argv);
int disk_main(int argc, char **argv);

#endif
