/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prepares a copy of a CIB for crm_simulate, and runs that program. */
#ifndef QARB_CIB_SCHEDULER_SIMULATE_H
#define QARB_CIB_SCHEDULER_SIMULATE_H

#include "cib/xml.h"

/* Run the scheduler once. in: deadline_ms, by clock_now_ms().
 * returns: the transition graph, which the caller frees; or NULL, with a sentence in *failure. */
xmlNode *cibsimulate_plan(const xmlNode *cib, uint64_t deadline_ms, const char **failure);

/* Mark a node as just returned or as safely down. In both cases nothing runs on it. */
void cibsimulate_set_state(xmlNode *state, bool up);
/* Choose another DC if this node is the DC. crm_simulate holds no election. */
void cibsimulate_replace_dc(xmlNode *cib, const xmlNode *state);
/* returns: a hash of the text; never 0. */
uint64_t cibsimulate_digest(const char *text);
/* returns: a number that changes when the scheduler's answer for this CIB may change; never 0. */
uint64_t cibsimulate_digest_cib(const char *text, const xmlNode *cib);

#endif
