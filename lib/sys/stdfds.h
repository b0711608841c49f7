/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Descriptors 0, 1 and 2 of a program that was started without them. Otherwise the next
 * file that it opens, such as a lock or a quorum disk, would get their number and be written to
 * like the terminal.
 */
#ifndef QARB_SYS_STDFDS_H
#define QARB_SYS_STDFDS_H

#include <stdbool.h>

/* Open /dev/null for those that are missing. This is the first thing that a program does.
 * in: flags, of open(2). With O_RDWR the output is lost silently. With O_RDONLY writing fails, so
 * that the exit status shows that no one got the answer.
 * returns: whether all are there. */
bool stdfds_fill(int flags);

#endif
