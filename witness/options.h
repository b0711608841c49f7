/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The options and commands of qarb-witness. */
#ifndef QARB_WITNESS_OPTIONS_H
#define QARB_WITNESS_OPTIONS_H

#include "cli/command.h"

#define WITNESS_STATE "/var/lib/qarb-witness"

enum { WITNESS_LISTEN_MAX = 8 };

struct witness_options {
	const char *state;
	struct command_list listen; /* addresses; none: all */
	uint64_t port;
	uint64_t clusters;
	bool foreground;
	bool tls;
	bool force;
	enum command_form form; /* of status */
};

/* Run nbdkit in this process, or in a child in the background.
 * returns: the exit code, unless this process has become nbdkit. */
int serve_run(const struct witness_options *c);

/* Find the keys in the subdirectory `tls` of the state directory. Generate a key if there is none.
 * out: argument, the option that passes the keys to nbdkit.
 * returns: the exit code. */
int keys_choose(const struct witness_options *c, char *argument, uint32_t size);

/* Warn if the certificate has expired or expires within 30 days. */
void keys_warn(const char *state);

/* The commands list, status and remove.
 * in: dir, the open state directory. For status it may be -1: the directory does not exist.
 * returns: the exit code. */
int commands_list(const struct witness_options *c, int dir);
int commands_status(const struct witness_options *c, int dir);
int commands_remove(const struct witness_options *c, int dir, const char *cluster);

/* Report an errno of the state directory. returns: the exit code. */
int commands_refuse_state(const struct witness_options *c, int error);
/* Ask the service before a command that may cost nodes their vote.
 * in: except_key, do not count nodes that use the key of this name; may be NULL.
 * out: count, the connected nodes of the cluster; 0 with --force.
 * returns: COMMAND_DONE, or the exit code after printing why the count is not known. */
int commands_count_nodes(const struct witness_options *c, int dir, const char *cluster,
			 const char *except_key, uint32_t *count);

#endif
