/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Parsing of unsigned decimal numbers. */
#ifndef QARB_BASE_NUMBER_H
#define QARB_BASE_NUMBER_H

#include <stdint.h>

/* Only digits are accepted: no sign, blank or unit.
 * out: number, unchanged on failure.
 * returns: whether text is a number of at most max. */
bool number_read(const char *text, uint64_t max, uint64_t *number);

#endif
