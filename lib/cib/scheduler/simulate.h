/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prepares a copy of a CIB for crm_simulate, and runs that program. */
#ifndef QARB_CIB_SCHEDULER_SIMULATE_H
#define QARB_CIB_SCHEDULER_SIMULATE_H

#include "cib/services.h"

/* Run the scheduler once. in: deadline_ms, by clock_now_ms().
 * returns: the transition graph, which the caller frees; or nullptr, with a sentence in
 * *failure. */
xmlNode *cibsimulate_plan(const xmlNode *cib, uint64_t deadline_ms, const char **failure);

/* Mark a node as just returned or as safely down. In both cases nothing runs on it. */
void cibsimulate_set_state(xmlNode *state, bool up);
/* Mark a node and its guests as fenced, and choose another DC.  in: c, opened on this CIB. */
void cibsimulate_lose_node(const struct cibservices_cluster *c, xmlNode *cib, xmlNode *state);
/* returns: a hash of the text; never 0. */
uint64_t cibsimulate_digest(const char *text);
/* returns: a number that changes when the scheduler's answer for this CIB may change; never 0. */
uint64_t cibsimulate_digest_cib(const char *text, const xmlNode *cib);

#endif
