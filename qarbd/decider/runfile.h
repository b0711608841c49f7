/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A mapped file in /run, in which a decider leaves its memory to the next daemon. */
#ifndef QARBD_DECIDER_RUNFILE_H
#define QARBD_DECIDER_RUNFILE_H

#include <stddef.h>
#include <stdint.h>

/* This may block, but a write to the mapping does not. The file begins with `layout`. One that has
 * another number is emptied.  returns: nullptr after a failure, which is logged. */
void *runfile_map(const char *path, size_t size, uint64_t layout);

#endif
