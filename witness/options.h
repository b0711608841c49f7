/* SPDX-License-Identifier: GPL-2.0-or-later */
/* witness: the options of qarb-witness, and what it does with them. */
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
};

/* Run nbdkit in this process, or in a child in the background.
 * returns: the exit code, if nbdkit does not run. */
int serve_run(const struct witness_options *c);

/* Choose the keys: those in the folder `tls` of the state directory, which are made if there are
 * none.
 * out: argument, of nbdkit.
 * returns: the exit code. */
int keys_choose(const struct witness_options *c, char *argument, uint32_t size);

/* Warn of a certificate that has expired, or will within a month. */
void keys_warn(const char *state);

/* The commands that show or remove disks. returns: the exit code. */
int commands_list(const struct witness_options *c);
int commands_status(const struct witness_options *c);
int commands_remove(const struct witness_options *c, const char *cluster);

#endif
