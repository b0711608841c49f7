/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How the results of its checks make a node fit or unfit.
 * The checks are the configured heuristics. */
#ifndef QARB_RULES_FITNESS_H
#define QARB_RULES_FITNESS_H

#include "model/fitness.h"

/* returns: the longest split_timeout_ms; 0 without checks. */
uint32_t fitness_run_ms(const struct heuristics *h);
/* Initialise a check that has never run. Its score counts until the first result. */
void fitness_begin(struct check_state *s, const struct check_config *c);
/* Record the outcome of one run. The first outcome takes effect at once. After that, a change needs
 * `tko` consecutive equal outcomes.
 * returns: whether `passes` changed. */
bool fitness_take(struct check_state *s, const struct check_config *c,
		  const struct check_outcome *outcome, uint64_t now_ms);
/* Compute f. s has one state for each check of h. */
void fitness_compute(const struct heuristics *h, const struct check_states *s, struct fitness *f);

#endif
