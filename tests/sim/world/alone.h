/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: `qarbctl alone`, and what the daemon keeps of its decree. */
#ifndef QARB_SIM_ALONE_H
#define QARB_SIM_ALONE_H

#include "model/event.h"

struct world;
struct node;

/* All of it ends with a loss of power. The times are those of the node. */
struct alone {
	struct decree_scope file;
	uint64_t asked_until_ms;
	uint64_t first_until_ms, last_until_ms; /* the ends of the yeses by the last decree */
};

/* The command sends one request. */
void alone_declare(struct world *w, struct node *n);
/* A decider starts. */
void alone_recall(struct world *w, struct node *n);
/* After a step of the decider, before its actions.  returns: whether a notice is due. */
bool alone_remember(struct world *w, struct node *n);
/* Does the node vote by decree, or may it begin or go on to? */
bool alone_may_vote(const struct world *w, const struct node *n);

#endif
