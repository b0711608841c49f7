/* SPDX-License-Identifier: GPL-2.0-or-later */
/* data: the option --data of both simulators. */
#ifndef QARB_DATA_RUNNER_H
#define QARB_DATA_RUNNER_H

#include <stdint.h>

struct release;

struct data_options {
	uint64_t seed;	      /* not 0: show this one schedule */
	const char *story;    /* or with that seed the story of this rule */
	uint64_t first, runs; /* otherwise play these, and print TAP */
	bool rules;	      /* and each story, with and without its rule */
	const struct release *previous;
};

/* returns: the exit status. */
int data_main(const struct data_options *o);
/* Has this rule a story, with any arbiter? */
bool data_has_story(const char *rule);

#endif
