/* SPDX-License-Identifier: GPL-2.0-or-later */
/* base: whole numbers as people and files write them. */
#ifndef QARB_BASE_NUMBER_H
#define QARB_BASE_NUMBER_H

#include <stdbool.h>
#include <stdint.h>

/* Digits alone: no sign, blank or unit.  out: number, unchanged if text is none.
 * returns: whether text is a number of at most max. */
bool number_read(const char *text, uint64_t max, uint64_t *number);

#endif
