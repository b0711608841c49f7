/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/evict/backlog.h"

#include "cib/scheduler/simulate.h"

enum { BACKLOG_WAIT_MS = 2000 }; /* qarbd gives the bridge up after EVICTWIRE_LOST_MS */

static bool backlog_pacemaker_stops(void)
{
	const char *const ask[] = { "crmadmin", "--pacemakerd", "--output-as=xml", NULL };
	char *text = cibsimulate_output_of(ask, BACKLOG_WAIT_MS);
	xmlNode *result = text != NULL ? cibxml_parse(text) : NULL;
	bool stops = cibxml_has(cibxml_child(result, "pacemakerd"), "state", "shutting_down");

	cibxml_free(result);
	free(text);
	return stops;
}

bool backlog_refresh(void)
{
	const char *const refresh[] = { "attrd_updater", "--refresh", NULL };
	char *text = cibsimulate_output_of(refresh, BACKLOG_WAIT_MS);
	bool done = text != NULL;

	free(text);
	return done;
}

void backlog_fetch(struct bridge *b)
{
	(void)backlog_refresh();
	if (backlog_pacemaker_stops())
		b->pacemaker_stops = true;
}
