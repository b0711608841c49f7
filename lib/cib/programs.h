/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The environment variables that lead Pacemaker's tools and libraries away from the live CIB. */
#ifndef QARB_CIB_PROGRAMS_H
#define QARB_CIB_PROGRAMS_H

/* Remove them from this process, and so from its children. Call this before any use of Pacemaker.
 * returns: the name of one that had a value, or NULL. */
const char *cibprograms_clear(void);

#endif
