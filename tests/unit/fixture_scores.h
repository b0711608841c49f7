/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hides this machine's CIB and its promotion scores, because packages are also built on nodes. */
#ifndef QARB_TESTS_FIXTURE_SCORES_H
#define QARB_TESTS_FIXTURE_SCORES_H

#include "cib/scheduler/score.h"

/* The promotion scores of the saved CIB, as with PAF. */
static struct cibscore_kept cib_scores;
static unsigned int cib_reads;

struct cibscore_kept __wrap_cibscore_read_kept(const char *path);

struct cibscore_kept __wrap_cibscore_read_kept(const char *)
{
	cib_reads++;
	return cib_scores;
}

static bool cib_is_saved;

bool __wrap_health_pacemaker_is_configured(void);

bool __wrap_health_pacemaker_is_configured(void)
{
	return cib_is_saved;
}

#endif
