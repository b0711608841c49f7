/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Predicts a split from the present state of a running cluster. */
#ifndef QARBCTL_HEALTH_WINNER_H
#define QARBCTL_HEALTH_WINNER_H

#include "qarbctl/health/health.h"
#include "qarbctl/predict/predict.h"

/* Take the state of the members from a running cluster. out: weight, indexed like the list. */
void health_take_state(const struct health *h, const struct nodelist *list,
		       uint32_t weight[NODES_MAX], struct predict_split *s);
/* Simulate one split of a running cluster. in: only the parts of s.
 * returns: as predict_begin(). */
bool health_predict(const struct health *h, struct predict_split *s, struct predict_result *r);

#endif
