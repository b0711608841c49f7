/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The rows of problems.def and remedies.def. */
#include <string.h>

#include "qarbctl/health/problem.h"

const struct remedy_type remedy_types[] = {
#define REMEDY(name, code, place, needs, command, sentence)                                        \
	{ code, place, needs, command, sentence },
#include "qarbctl/health/remedies.def"
};

const struct problem_type problem_types[] = {
#define PROBLEM(name, code, severity, voids, remedy, sentence)                                     \
	{ code, severity, voids, REMEDY_##remedy, sentence },
#include "qarbctl/health/problems.def"
};

enum problem_id problem_find(const char *code)
{
	for (enum problem_id id = 0; id < PROBLEM_COUNT; id++)
		if (strcmp(problem_types[id].code, code) == 0)
			return id;
	return PROBLEM_NONE;
}

bool problem_is_gap(enum problem_id id)
{
	return id == PROBLEM_UNEXAMINED || id == PROBLEM_NODE_UNASKED ||
	       id == PROBLEM_REPLICA_UNCHECKED || id == PROBLEM_FENCING_UNCHECKED;
}

bool problem_is_outage(enum problem_id id)
{
	return id <= PROBLEM_RESOURCE_STARTING;
}
