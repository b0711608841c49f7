/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks the fence bridge of each member whether its node could take over (client/inquiry.h). */
#ifndef QARBCTL_HEALTH_INQUIRY_H
#define QARBCTL_HEALTH_INQUIRY_H

#include "qarbctl/health/health.h"

/* Nodes and their sets are those of struct health. */
struct inquiry {
	uint64_t asked;		 /* 0 if this is no time for questions */
	uint64_t bridges;	 /* the nodes that the question can reach */
	char *answer[NODES_MAX]; /* or nullptr */
};

/* Send the question, so that the nodes work while the other detectors do. */
void inquiry_ask(struct health *h);
/* returns: the answers to the last question that was awaited. */
const struct inquiry *inquiry_known(void);
const struct inquiry *inquiry_await(const struct health *h);
/* Find the next line that begins with these words.  in and out: at, an answer or nullptr.
 * returns: the rest of the line, as text_make(); or nullptr. */
const char *inquiry_next_line(const char **at, const char *words);

#endif
