/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A pair of nodes, and the search for one problem of `qarbctl health`. */
#ifndef QARB_TESTS_FIXTURE_CAUSES_H
#define QARB_TESTS_FIXTURE_CAUSES_H

#include "fixture_cluster.h"
#include "qarbctl/health/health.h"

static const struct shape pair = { .nodes = 2, .arbiters = 1 };

static inline const struct problem *find(const struct health *h, const char *code)
{
	for (uint32_t i = 0; i < h->problem_count; i++)
		if (strcmp(problem_types[h->problems[i]->id].code, code) == 0)
			return h->problems[i];
	return nullptr;
}

static inline const struct health *assert_first(const char *code, const char *remedy)
{
	const struct health *h = health_judge(&shown);

	assert_int_not_equal(h->problem_count, 0);
	assert_string_equal(problem_types[h->problems[0]->id].code, code);
	if (strstr(h->problems[0]->remedy.text, remedy) == nullptr)
		fail_msg("the remedy of %s is: %s", code, h->problems[0]->remedy.text);
	return h;
}

#endif
