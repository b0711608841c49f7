/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Makes sure that descriptors 0, 1 and 2 are open. Otherwise the next file that a program opens,
 * such as a lock or a quorum disk, would get one of these numbers and receive its messages.
 */
#ifndef QARB_SYS_STDFDS_H
#define QARB_SYS_STDFDS_H

#include <stdbool.h>

/* Open /dev/null for each missing descriptor. Call this first in main().
 * in: flags, for open(2). With O_RDWR, output is discarded. With O_RDONLY, writes fail, so the exit
 * status shows that the output was lost.
 * returns: whether all three are open. */
bool stdfds_fill(int flags);

#endif
