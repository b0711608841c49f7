/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The data of a trace's `snapshot` line: bytes in hexadecimal, runs of zeros as `zN.`. */
#ifndef QARB_WIRE_TRACESNAP_H
#define QARB_WIRE_TRACESNAP_H

#include <stdbool.h>
#include <stddef.h>

/* out: text, without a NUL.  returns: its length, below text_size; 0 if it does not fit. */
size_t tracesnap_write(const void *state, size_t size, char *text, size_t text_size);
/* in: text, which needs no NUL.  out: state.  returns: whether the text encodes exactly size
 * bytes. */
bool tracesnap_read(const char *text, size_t length, void *state, size_t size);

#endif
