/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs qarbctl with all that a unit gives to its own program: user, variables, limits, sandbox. */
#ifndef QARBCTL_CHANGE_PREFLIGHT_UNIT_COPY_H
#define QARBCTL_CHANGE_PREFLIGHT_UNIT_COPY_H

#define UNITCOPY "qarb-rehearsal"

/* The unit itself is not touched. If systemd cannot start the copy, the program ends.
 * in: arguments, words that need no quotes; input_fd, a file for standard input.
 * returns: as text_make(), what qarbctl has printed. nullptr if there can be no copy: systemd does
 * not run, the unit is missing or masked, or a security module forbids to pass the files. */
char *unit_copy_run(const char *unit, const char *arguments, int input_fd);

#endif
