/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hides this machine's CIB and its promotion scores, because packages are also built on nodes. */
#ifndef QARB_TESTS_FIXTURE_SCORES_H
#define QARB_TESTS_FIXTURE_SCORES_H

/* Whether the saved CIB has promotion scores, as with PAF. */
static bool cib_keeps_scores;
static unsigned int cib_reads;

bool __wrap_cibscore_any_is_permanent(const char *path);

bool __wrap_cibscore_any_is_permanent(const char *)
{
	cib_reads++;
	return cib_keeps_scores;
}

static bool cib_is_saved;

bool __wrap_health_pacemaker_is_configured(void);

bool __wrap_health_pacemaker_is_configured(void)
{
	return cib_is_saved;
}

#endif
