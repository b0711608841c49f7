/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Times as Pacemaker and sbd write them. */
#ifndef QARB_CONFIG_DURATION_H
#define QARB_CONFIG_DURATION_H

#include <stdint.h>

/* in: text, a whole number of seconds, or a whole number with a unit, such as 500ms or 2min.
 * out: ms, unchanged on failure.  returns: whether the text is such a time. */
bool duration_read(const char *text, uint64_t *ms);

#endif
