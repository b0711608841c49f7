/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The faults of `qarbctl drill`. The kernel ends each of them, even if this program is killed. */
#ifndef QARBCTL_DRILL_FAULT_H
#define QARBCTL_DRILL_FAULT_H

#include <stdint.h>

enum fault { FAULT_SPLIT, FAULT_ARBITER, FAULT_HANG, FAULT_COUNT };

/* This line is printed when the fault has begun. */
#define FAULT_BEGUN "The fault has begun.\n"

/* Cause a fault on this node. It ends early after a signal, or when nobody reads standard output
 * any more. A process that was paused goes on when this program exits.
 * returns: the exit code; the reason was printed. */
int fault_cause(enum fault fault, uint32_t seconds);

#endif
