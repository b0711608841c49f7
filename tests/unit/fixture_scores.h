/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hides the promotion scores in this machine's CIB, because packages are also built on nodes. */
#ifndef QARB_TESTS_FIXTURE_SCORES_H
#define QARB_TESTS_FIXTURE_SCORES_H

#include <stdbool.h>

/* Whether the saved CIB has promotion scores, as with PAF. */
static bool cib_keeps_scores;

bool __wrap_cibscore_any_is_permanent(const char *path);

bool __wrap_cibscore_any_is_permanent(const char *path)
{
	(void)path;
	return cib_keeps_scores;
}

#endif
