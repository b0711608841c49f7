/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When this node has first seen the result of each operation of a promotable resource. The CIB's
 * own times are from the clocks of other nodes, and those can be wrong, above all after a boot. */
#ifndef QARB_CIB_SEEN_H
#define QARB_CIB_SEEN_H

#include "cib/xml.h"

#define CIBSEEN_NEVER UINT64_MAX

/* A file that a boot removes. Tests change this path. */
extern const char *cibseen_path;

/* The fence bridge calls this after each change of the CIB. in: cib, the root element. */
void cibseen_note(const xmlNode *cib, uint64_t now_ms);
/* in: op, an lrm_rsc_op that does not recur.
 * returns: a time of clock_now_ms() at which it had ended, or CIBSEEN_NEVER. */
uint64_t cibseen_at_ms(const xmlNode *op);

#endif
