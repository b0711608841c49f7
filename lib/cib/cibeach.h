/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks what is lost with each of several nodes, and why. Above two nodes, it uses two processes. */
#ifndef QARB_CIB_CIBEACH_H
#define QARB_CIB_CIBEACH_H

#include "cib/cibloss.h"

struct cibeach_answer {
	struct cibloss loss;
	struct cibloss_causes causes;
};

/* out: answers, in the order of `nodes`. */
void cibeach_ask(struct cibloss_cluster *l, const struct members *nodes,
		 struct cibeach_answer *answers);

#endif
