/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The checks of qarb-check(8). Each takes the command line from its own name on, and prints its
 * result in one line. It returns COMMAND_DONE if it passes, COMMAND_FAILED if it fails, and
 * COMMAND_USAGE if the arguments are wrong.
 */
#ifndef QARB_CHECK_CHECKS_H
#define QARB_CHECK_CHECKS_H

#include "cli/command.h"

extern const char checks_help[];

/* Run the check that argv[1] names. */
int checks_main(int argc, char **argv);
int checks_gateway(int argc, char **argv);

/* Print why a check fails.  returns: COMMAND_FAILED. */
[[gnu::format(printf, 1, 2)]]
int checks_fail(const char *format, ...);
/* Whether the text can be a host name or an address. */
bool checks_is_host(const char *text);

#endif
